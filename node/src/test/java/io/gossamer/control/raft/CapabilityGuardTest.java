package io.gossamer.control.raft;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.UnknownFieldSet;
import io.gossamer.model.Capability;
import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.model.NodePorts;
import io.gossamer.model.NodeProfile;
import io.gossamer.model.RaftView;
import io.gossamer.model.Zone;
import io.gossamer.proto.Command;
import io.gossamer.proto.Tick;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CapabilityGuardTest {
    private static final int LAST_RELEASED_FIELD = 204;
    private static final byte[] NEW_COMMAND =
            UnknownFieldSet.newBuilder().mergeVarintField(210, 1).build().toByteArray();
    private final MembershipView view = new MembershipView(
            1,
            new NodeId(0, 1),
            new NodeId(9, 9),
            List.of(member(1, Capability.all()), member(2, 0)),
            Optional.empty(),
            false,
            0);

    @Test
    void aNewCommandWaitsForEveryVoter() {
        assertThat(CapabilityGuard.refusal(NEW_COMMAND, voters(1, 2), view))
                .hasValue("every voter must support 'config-redaction': upgrade n2");
        assertThat(CapabilityGuard.refusal(NEW_COMMAND, voters(1, 3), view)).isPresent();
        assertThat(CapabilityGuard.refusal(NEW_COMMAND, voters(), view)).isPresent();
        assertThat(CapabilityGuard.refusal(NEW_COMMAND, voters(1), view)).isEmpty();
        assertThat(Capability.CONFIG_REDACTION.membersLacking(view)).containsExactly("n2");
    }

    @Test
    void aVoterThatWasNotHeardIsNotCalledOutdated() {
        assertThat(CapabilityGuard.refusal(NEW_COMMAND, voters(1, 3), view))
                .hasValue("this node has no contact with these voters: " + new NodeId(0, 3).shortText());
        assertThat(CapabilityGuard.refusal(NEW_COMMAND, voters(1, 2, 3), view))
                .hasValue("every voter must support 'config-redaction': upgrade n2");
    }

    @Test
    void aReleasedCommandNeedsNothing() {
        byte[] tick =
                Command.newBuilder().setTick(Tick.getDefaultInstance()).build().toByteArray();
        assertThat(CapabilityGuard.refusal(tick, voters(1, 2), view)).isEmpty();
    }

    @Test
    void everyNewCommandBelongsToACapability() {
        assertThat(Command.getDescriptor().getFields())
                .allMatch(field -> field.getNumber() <= LAST_RELEASED_FIELD
                        || CapabilityGuard.owner(field.getNumber()).isPresent());
    }

    private static Member member(int number, long capabilities) {
        NodeProfile profile = new NodeProfile(
                "n" + number,
                new Zone("a"),
                "127.0.0.1",
                new NodePorts(1, 2, 3, 4, 5),
                Map.of(),
                "v",
                0,
                Optional.empty(),
                capabilities);
        return new Member(new NodeId(0, number), profile, MemberState.ALIVE, 1, 0, List.of(), 1);
    }

    private static RaftView voters(int... numbers) {
        List<RaftView.Voter> voters = Arrays.stream(numbers)
                .mapToObj(number -> new RaftView.Voter(new NodeId(0, number), "", ""))
                .toList();
        return new RaftView(
                RaftView.Role.LEADER,
                1,
                Optional.empty(),
                voters,
                Optional.empty(),
                0,
                "",
                0,
                0,
                0,
                Optional.empty(),
                true,
                "");
    }
}
