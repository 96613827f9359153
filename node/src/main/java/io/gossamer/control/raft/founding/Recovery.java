package io.gossamer.control.raft.founding;

import io.gossamer.control.raft.AppliedState;
import io.gossamer.control.raft.ConsensusSetup;
import io.gossamer.control.raft.GroupHeader;
import io.gossamer.control.raft.GroupKey;
import io.gossamer.control.raft.PeerCalls;
import io.gossamer.control.raft.RefusedException;
import io.gossamer.control.raft.observer.ControlFollower;
import io.gossamer.control.raft.ratis.RatisDivision;
import io.gossamer.control.raft.voter.RaftHome;
import io.gossamer.control.raft.voter.VoterSeat;
import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.model.RaftView.Voter;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The way back from a quorum that is lost for good: {@code gossamer raft recover --gone NODE,...} on one survivor.
 *
 * <ol>
 *   <li>A person names the voters that will never come back. Those that are alive cannot be named, and if the others are
 *       a quorum, nothing is recovered: they need to be started.
 *   <li>Another surviving voter that has applied more than this node is asked first; it is then the one to recover on.
 *   <li>This node puts its old log aside (renamed), and founds the next epoch's group with itself alone, whose first
 *       entries are the state it had. Then voters are added as always.
 *   <li>Voters of an older epoch that a leader of the newer one answers give up by themselves, also if they are most of
 *       the old ones and have a leader again: a person has said that they are gone. No group with a live quorum yields to
 *       what gossip says alone ({@link io.gossamer.control.raft.voter.NewerEpoch}).
 * </ol>
 *
 * <p>Decisions that the lost quorum made and this survivor never learnt of are lost: at most those of the last moment. What its log has
 * counts, committed or not: who was started again since does not know the difference, and would go back to its last snapshot.
 */
public final class Recovery {
    private static final Logger LOG = LoggerFactory.getLogger(Recovery.class);

    private static final int ASKED_MAX = 4;

    private final ConsensusSetup setup;
    private final RaftHome home;
    private final VoterSeat seat;
    private final ControlFollower follower;
    private final PeerCalls peers;
    private final AppliedState applied;

    public Recovery(
            ConsensusSetup setup,
            RaftHome home,
            VoterSeat seat,
            ControlFollower follower,
            PeerCalls peers,
            AppliedState applied) {
        this.setup = setup;
        this.home = home;
        this.seat = seat;
        this.follower = follower;
        this.peers = peers;
        this.applied = applied;
    }

    /** On the control thread; may take seconds. Throws IOException with the reason for a person. */
    public String recover(NodeId meshId, List<NodeId> gone, boolean quorum) throws IOException {
        if (quorum) {
            throw new RefusedException("the group has a quorum: there is nothing to recover");
        }
        checkLogIsRead();
        List<Voter> voters = voters(meshId);
        checkGone(gone, voters);
        checkNobodyWasFaster(meshId);
        checkNoneKnowsMore(gone, voters);
        if (seat.division().isPresent()) {
            seat.division().get().applyAll();
        }
        byte[] state = applied.snapshotNow();
        long epoch = 1 + Math.max(home.epochMax(), follower.epochSeen());
        GroupKey key = new GroupKey(meshId, epoch);
        follower.stop();
        seat.succeed(key, state);
        follower.forget(); // not before: after a failure it is all that this node knows of the old voters
        LOG.warn("Recovered Raft: epoch {} starts from this node's state; removed voters: {}", epoch, gone);
        return "Raft epoch " + epoch
                + " was created from this node's state; voters are added from the live members, and the rest of the old group joins automatically";
    }

    /** What was decided since the last snapshot is in the log alone, and only a running server reads it. */
    private void checkLogIsRead() throws RefusedException {
        if (seat.key().isPresent()
                && seat.division().filter(RatisDivision::isAlive).isEmpty()) {
            String why = seat.problem().isEmpty() ? "it is starting" : seat.problem();
            throw new RefusedException("this node's state is in its Raft log, but the Raft server is not running ("
                    + why + "): try again in a few seconds, or recover on another node");
        }
    }

    /** As this node last knew them: of its own log, of a voter's word, or of gossip alone. */
    private List<Voter> voters(NodeId meshId) {
        Optional<GroupHeader> own = seat.header();
        if (own.isPresent()) {
            return own.get().voters();
        }
        if (follower.heard().isPresent()) {
            return follower.heard().get().header().voters();
        }
        MembershipView view = setup.membership().get();
        long epoch = ControlFollower.newestEpoch(view, meshId);
        List<Voter> voters = new ArrayList<>();
        for (Member member : view.members()) {
            if (epoch > 0 && GroupKey.seatEpoch(member, meshId) == epoch) {
                String peerId = member.profile().raftSeat().orElseThrow().peerId();
                voters.add(
                        new Voter(member.id(), peerId, member.profile().raft().toString()));
            }
        }
        return voters;
    }

    private void checkGone(List<NodeId> gone, List<Voter> voters) throws IOException {
        MembershipView view = setup.membership().get();
        for (NodeId node : gone) {
            if (runs(view, node)) {
                throw new RefusedException(name(view, node) + " is still alive");
            }
            if (voters.stream().noneMatch(voter -> voter.node().equals(node))) {
                throw new RefusedException(name(view, node) + " is not a voter; voters are " + names(view, voters));
            }
        }
        List<Voter> left = new ArrayList<>(voters);
        left.removeIf(voter -> gone.contains(voter.node()));
        if (voters.isEmpty()) {
            throw new RefusedException("no Raft group is known: run gossamer raft bootstrap");
        }
        if (2 * left.size() > voters.size()) {
            left.removeIf(voter -> runs(view, voter.node()));
            throw new RefusedException("the remaining voters form a quorum"
                    + (left.isEmpty()
                            ? " and are all running: they will elect a leader; see gossamer raft"
                            : ": start " + names(view, left) + ", or list more voters with --gone"));
        }
    }

    /** Who hears nobody accuses nobody, so to its membership the lost ones live for ever: then the person's word counts. */
    private boolean runs(MembershipView view, NodeId node) {
        boolean isHeard = view.isolatedSinceNanos().isEmpty()
                && view.member(node)
                        .filter(member -> member.state() == MemberState.ALIVE)
                        .isPresent();
        return node.equals(setup.self()) || isHeard;
    }

    private static String names(MembershipView view, List<Voter> voters) {
        return voters.stream().map(voter -> name(view, voter.node())).collect(Collectors.joining(", "));
    }

    private static String name(MembershipView view, NodeId node) {
        return view.member(node).map(Member::name).orElse(node.shortText());
    }

    /** Two groups that lead themselves would never become one. */
    private void checkNobodyWasFaster(NodeId meshId) throws IOException {
        long own = seat.key().map(GroupKey::epoch).orElse(0L);
        for (Member member : setup.membership().get().members()) {
            long epoch = GroupKey.seatEpoch(member, meshId);
            if (member.state().isCounted() && !member.id().equals(setup.self()) && own > 0 && epoch > own) {
                throw recoveredBy(member, epoch);
            }
        }
    }

    private static RefusedException recoveredBy(Member member, long epoch) {
        return new RefusedException("the group was already recovered on " + member.name() + " as epoch " + epoch
                + ": this node will join it automatically");
    }

    /** Who has just recovered the group is no voter until its new one is seeded. */
    private Optional<GroupHeader> headerOf(Member voter) throws IOException {
        for (int asked = 1; ; asked++) {
            try {
                return Optional.of(peers.header(voter.id()).join());
            } catch (CompletionException silent) {
                boolean isNone = silent.getCause() instanceof StatusRuntimeException told
                        && told.getStatus().getCode() == Status.Code.FAILED_PRECONDITION;
                if (!isNone || asked == ASKED_MAX) {
                    LOG.warn("Voter {} did not report its log position", voter.name());
                    return Optional.empty();
                }
            }
            try {
                TimeUnit.SECONDS.sleep(1);
            } catch (InterruptedException stopping) {
                Thread.currentThread().interrupt();
                throw new RefusedException("this node is stopping");
            }
        }
    }

    private void checkNoneKnowsMore(List<NodeId> gone, List<Voter> voters) throws IOException {
        long known = Math.max(
                applied.index(), seat.division().map(RatisDivision::lastIndex).orElse(0L));
        TreeMap<Long, String> ahead = new TreeMap<>();
        for (Voter voter : voters) {
            if (gone.contains(voter.node()) || voter.node().equals(setup.self())) {
                continue;
            }
            Optional<Member> member = setup.membership().get().member(voter.node());
            if (member.filter(m -> m.state().isCounted()).isEmpty()) {
                continue;
            }
            Optional<GroupHeader> header = headerOf(member.get());
            if (header.isPresent()
                    && header.get().epoch() > seat.key().map(GroupKey::epoch).orElse(Long.MAX_VALUE)) {
                throw recoveredBy(member.get(), header.get().epoch());
            }
            long knows =
                    header.map(said -> Math.max(said.index(), said.logIndex())).orElse(0L);
            if (knows > Math.max(0, known)) {
                ahead.put(knows, member.get().name());
            }
        }
        if (!ahead.isEmpty()) {
            throw new RefusedException(ahead.lastEntry().getValue() + " has a newer log (" + ahead.lastKey() + ", here "
                    + known + "): run the command there");
        }
    }
}
