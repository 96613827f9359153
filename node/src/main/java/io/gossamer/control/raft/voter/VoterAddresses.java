package io.gossamer.control.raft.voter;

import io.gossamer.control.raft.ConsensusSetup;
import io.gossamer.control.raft.GroupKey;
import io.gossamer.control.raft.ratis.RatisDivision.Peer;
import io.gossamer.model.Member;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Where gossip says that voters are, beside where this node's Raft server dials them. On the control thread. */
final class VoterAddresses {
    private static final Logger LOG = LoggerFactory.getLogger(VoterAddresses.class);

    /** Gossip may be younger than a server that just started; and what changes beside gossip is found out after that. */
    private static final long SETTLED_NANOS = 10_000_000_000L;

    private final ConsensusSetup setup;
    private Map<String, String> dialled = Map.of();
    private long startedNanos;
    private long comparedAtVersion;
    private long comparedNanos;
    private boolean moved;

    VoterAddresses(ConsensusSetup setup) {
        this.setup = setup;
    }

    /** By peer id, of all who say that they vote in this group. */
    Map<String, String> ofGossip(GroupKey key) {
        Map<String, String> addresses = new TreeMap<>();
        for (Member member : setup.membership().get().members()) {
            member.profile()
                    .raftSeat()
                    .filter(seat -> seat.groupId().equals(key.groupId())
                            && member.profile().ports().raft() > 0)
                    .ifPresent(seat ->
                            addresses.put(seat.peerId(), member.profile().raft().toString()));
        }
        return addresses;
    }

    /** A server was started with these. */
    void dial(Map<String, String> addresses, long nowNanos) {
        dialled = addresses;
        startedNanos = nowNanos;
        comparedNanos = nowNanos - SETTLED_NANOS;
        moved = false;
    }

    /** Is a voter other than {@code self} elsewhere than the server dials it? Cheap while gossip has nothing new. */
    boolean hasMoved(GroupKey key, String self, List<Peer> voters, long nowNanos) {
        long version = setup.membership().get().version();
        boolean isAsBefore = version == comparedAtVersion && nowNanos - comparedNanos < SETTLED_NANOS;
        if (nowNanos - startedNanos < SETTLED_NANOS || isAsBefore) {
            return moved;
        }
        comparedAtVersion = version;
        comparedNanos = nowNanos;
        Map<String, String> newer = ofGossip(key);
        for (Peer voter : voters) {
            String used = dialled.getOrDefault(voter.id(), voter.address());
            Optional<String> now = Optional.ofNullable(newer.get(voter.id()));
            if (!voter.id().equals(self) && now.isPresent() && !now.get().equals(used)) {
                if (!moved) {
                    String name = VoterNames.of(setup.membership().get(), voter.id());
                    LOG.info("voter {} moved from {} to {}", name, used, now.get());
                }
                moved = true;
                return true;
            }
        }
        moved = false;
        return false;
    }
}
