package io.gossamer.history.changes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.util.Timestamps;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.daemon.EmbeddedNode;
import io.gossamer.proto.Change;
import io.gossamer.proto.ChangeListGrpc;
import io.gossamer.proto.ListChangesReply;
import io.gossamer.proto.ListChangesRequest;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("extended")
class ChangesIT {
    private static Change deploy(String id, long atMillis) {
        return Change.newBuilder()
                .setId(id)
                .setKind("deploy")
                .setService("payments")
                .setSummary(id)
                .setAt(Timestamps.fromMillis(atMillis))
                .build();
    }

    private static ChangeLog log(EmbeddedNode node) {
        return node.module(ChangesModule.class).log();
    }

    @Test
    void theMeshListsEachChangeOnceAtItsEarliestTimeAndKeepsItOverARestart(@TempDir Path directory) throws Exception {
        long now = System.currentTimeMillis();
        Change piped = Change.newBuilder()
                .setId("run-7")
                .setService("cart")
                .setTo("2.0")
                .build();
        Change stored;
        try (EmbeddedNode n1 = EmbeddedNode.start(directory, "n1", Map.of())) {
            ChangeListGrpc.ChangeListBlockingStub api = ChangeListGrpc.newBlockingStub(n1.channel());
            try (EmbeddedNode n2 = EmbeddedNode.start(
                    directory,
                    "n2",
                    Map.of("network.join", "127.0.0.1:" + n1.ports().gossip(), "mirror.enabled", "false"))) {
                await().until(() -> n1.module(MembershipModule.class).node().isMember(n2.id()));
                log(n1).record(deploy("both", now - 5_000));
                log(n1).record(deploy("both", now - 1_000));
                log(n2).record(deploy("both", now - 9_000));
                log(n2).record(deploy("old", now - 90_000));
                stored = api.addChange(piped);

                ListChangesReply all = log(n1).list(now - 60_000, now + 600_000).get();
                assertThat(all.getChangesList()).containsExactly(stored, deploy("both", now - 9_000));
                assertThat(stored.getSummary()).isEqualTo("cart 2.0 was deployed");
                assertThat(all.getUnreachedList()).isEmpty();
                ListChangesReply newest = api.changes(ListChangesRequest.newBuilder()
                        .setService("payments")
                        .setLimit(1)
                        .build());
                assertThat(newest.getChangesList()).extracting(Change::getId).containsExactly("both");
                assertThat(newest.getTruncated()).isTrue();
            }
            assertThat(log(n1).list(0, now).get().getUnreachedList())
                    .extracting(each -> each.getNode().getName())
                    .containsExactly("n2");
            assertThatThrownBy(() ->
                            api.addChange(piped.toBuilder().setKind("rollout").build()))
                    .hasMessageContaining("unknown kind 'rollout'");
            assertThatThrownBy(() -> api.addChange(
                            piped.toBuilder().setSummary("x".repeat(501)).build()))
                    .hasMessageContaining("summary is longer than 500");
            assertThatThrownBy(() -> api.addChange(deploy("later", now + 86_400_000)))
                    .hasMessageContaining("not in the future");
            assertThatThrownBy(() -> api.addChange(Change.getDefaultInstance())).hasMessageContaining("no summary");
        }
        try (EmbeddedNode n1 = EmbeddedNode.start(directory, "n1", Map.of())) {
            assertThat(ChangeListGrpc.newBlockingStub(n1.channel()).addChange(piped))
                    .isEqualTo(stored);
            assertThat(log(n1).list(now - 60_000, now + 600_000).get().getChangesList())
                    .containsExactly(stored, deploy("both", now - 5_000));
        }
    }
}
