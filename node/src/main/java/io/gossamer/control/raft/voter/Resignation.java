package io.gossamer.control.raft.voter;

import io.gossamer.control.raft.ConsensusSetup;
import io.gossamer.control.raft.PeerCalls;
import io.gossamer.control.raft.ratis.RatisDivision;
import io.gossamer.control.raft.ratis.RatisDivision.Peer;
import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.model.NodeTrait;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Gives up this node's vote before it leaves for good. A leader takes itself out (the only voter of two nodes first takes
 * the other in), and with it voters that are not there, if the others could not decide otherwise; a follower hands nothing over and waits until the leader, who hears of its leaving by gossip, has
 * dropped it: a voter that is gone before it is dropped costs a small group its quorum.
 */
public final class Resignation {
    private static final long LOOK_MILLIS = 100;

    private final ConsensusSetup setup;
    private final VoterSeat seat;
    private final PeerCalls peers;
    private final ScheduledExecutorService work;

    public Resignation(ConsensusSetup setup, VoterSeat seat, PeerCalls peers, ScheduledExecutorService work) {
        this.setup = setup;
        this.seat = seat;
        this.peers = peers;
        this.work = work;
    }

    public CompletableFuture<Void> run() {
        CompletableFuture<Void> done = new CompletableFuture<>();
        work.execute(() -> step(done));
        return done;
    }

    private void step(CompletableFuture<Void> done) {
        if (done.isDone()) {
            return;
        }
        Optional<RatisDivision> division = seat.division();
        if (division.isEmpty() || !seat.isVoter()) {
            done.complete(null);
            return;
        }
        RatisDivision.Status status = division.get().status();
        CompletableFuture<Void> change = CompletableFuture.completedFuture(null);
        if (status.leaderReady() && status.settled()) {
            change = status.voters().size() > 1 ? dropSelf(division.get(), status) : addOther(division.get(), status);
            if (change == null) {
                done.complete(null); // nobody is there to take over: the group ends with this node
                return;
            }
        }
        change.whenComplete((changed, failure) -> work.schedule(() -> step(done), LOOK_MILLIS, TimeUnit.MILLISECONDS));
    }

    private CompletableFuture<Void> dropSelf(RatisDivision division, RatisDivision.Status status) {
        MembershipView members = setup.membership().get();
        List<Peer> next = heirs(status.voters(), seat.peerId(), peer -> RaftHome.nodeOf(peer.id())
                .flatMap(members::member)
                .filter(member -> member.state() == MemberState.ALIVE)
                .isPresent());
        return division.changeVoters(status.voters(), next);
    }

    /**
     * Who votes once the leader is gone: all others, or where too few of them are there to decide, an odd number of those that are. The
     * next leader takes in more. With nobody there it makes no difference.
     */
    static List<Peer> heirs(List<Peer> voters, String leaving, Predicate<Peer> isThere) {
        List<Peer> others =
                voters.stream().filter(peer -> !peer.id().equals(leaving)).toList();
        List<Peer> there = others.stream().filter(isThere).toList();
        boolean canDecide = there.size() > others.size() / 2;
        return canDecide || there.isEmpty() ? others : there.subList(0, there.size() - (there.size() + 1) % 2);
    }

    private CompletableFuture<Void> addOther(RatisDivision division, RatisDivision.Status status) {
        Optional<NodeId> other = setup.membership().get().members().stream()
                .filter(member ->
                        member.state() == MemberState.ALIVE && !member.id().equals(setup.self()))
                .filter(member -> !NodeTrait.NON_VOTER.isOn(member))
                .map(Member::id)
                .findFirst();
        return other.map(node -> peers.prepare(node, seat.key().orElseThrow()).thenCompose(reply -> {
                    List<Peer> next = new ArrayList<>(status.voters());
                    next.add(new Peer(reply.getPeerId(), reply.getAddress()));
                    return reply.getReady()
                            ? division.changeVoters(status.voters(), next)
                            : CompletableFuture.<Void>completedFuture(null);
                }))
                .orElse(null);
    }
}
