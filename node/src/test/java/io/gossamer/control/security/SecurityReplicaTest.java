package io.gossamer.control.security;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.gossamer.control.ControlLimits;
import io.gossamer.control.ControlState;
import io.gossamer.control.SecurityTable;
import io.gossamer.core.tls.Sha256;
import io.gossamer.model.NodeId;
import io.gossamer.model.RaftView;
import io.gossamer.model.Tally;
import io.gossamer.proto.Command;
import io.gossamer.proto.SecurityChange;
import io.gossamer.proto.SecurityState;
import io.gossamer.proto.TokenRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecurityReplicaTest {
    private static final SecurityChange CREATE = SecurityChange.newBuilder()
            .setCreateToken(TokenRecord.newBuilder()
                    .setId("a")
                    .setName("ci")
                    .setSha256(ByteString.copyFrom(Sha256.of("gsm_a")))
                    .setExpiresUnixMillis(1000))
            .build();
    private static final SecurityState CREATED = SecurityTable.apply(SecurityState.getDefaultInstance(), CREATE);
    private static final SecurityState REVOKED = SecurityTable.apply(
            CREATED, SecurityChange.newBuilder().setRevokeToken("a").build());

    @TempDir
    Path directory;

    private static RaftView group(int number, boolean quorum) {
        return new RaftView(
                RaftView.Role.FOLLOWER,
                1,
                Optional.empty(),
                List.of(),
                Optional.of(new NodeId(0, number)),
                0,
                "",
                0,
                0,
                0,
                Optional.empty(),
                quorum,
                "");
    }

    @Test
    void neitherLogReplayNorARepeatedCommandRevivesARevokedToken() throws IOException {
        SecurityReplica replica = new SecurityReplica(new SecurityStore(directory));
        replica.offer(REVOKED, 9, group(1, true));
        replica.save();
        SecurityReplica restarted = new SecurityReplica(new SecurityStore(directory));
        restarted.offer(CREATED, 5, group(1, true));
        assertThat(restarted.token("gsm_a")).isEmpty();
        assertThat(SecurityTable.apply(REVOKED, CREATE)).isEqualTo(REVOKED);
    }

    @Test
    void aNewGroupReplacesTheStateOnlyWithAQuorum() throws IOException {
        SecurityReplica replica = new SecurityReplica(new SecurityStore(directory));
        replica.offer(CREATED, 5, group(1, true));
        replica.offer(SecurityState.getDefaultInstance(), 1, group(2, false));
        assertThat(replica.token("gsm_a")).isPresent();
        replica.offer(SecurityState.getDefaultInstance(), 1, group(2, true));
        assertThat(replica.token("gsm_a")).isEmpty();
    }

    @Test
    void tokensExpireAndSurviveASnapshot() {
        assertThat(SecurityTable.isActive(CREATED.getTokens(0), 999)).isTrue();
        assertThat(SecurityTable.isActive(CREATED.getTokens(0), 1000)).isFalse();
        ControlState state = new ControlState(ControlLimits.SHIPPED, new Tally("control"));

        state.apply(1, Command.newBuilder().setSecurity(CREATE).build().toByteArray());
        ControlState restored = new ControlState(ControlLimits.SHIPPED, new Tally("control"));
        restored.restore(1, state.snapshot());
        assertThat(restored.security()).isEqualTo(CREATED);
    }
}
