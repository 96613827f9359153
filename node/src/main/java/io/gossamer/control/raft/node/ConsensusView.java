package io.gossamer.control.raft.node;

import io.gossamer.control.raft.AppliedState;
import io.gossamer.control.raft.ConsensusSetup;
import io.gossamer.control.raft.GroupHeader;
import io.gossamer.control.raft.GroupKey;
import io.gossamer.control.raft.founding.Founding;
import io.gossamer.control.raft.observer.ControlFollower;
import io.gossamer.control.raft.ratis.RatisDivision;
import io.gossamer.control.raft.voter.RaftHome;
import io.gossamer.control.raft.voter.VoterSeat;
import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.model.NodeProfile;
import io.gossamer.model.RaftView;
import io.gossamer.model.RaftView.Role;
import io.gossamer.model.RaftView.Voter;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Puts together what this node knows of the group, from its own server or from a voter's word, and what is wrong. */
final class ConsensusView {
    /** So that it is said half a minute after the start at the latest. */
    private static final long UNFOUNDED_SAID_NANOS = 25_000_000_000L;
    /** Longer than any election: who is awake because of it wants to know what to do. */
    private static final long LEADERLESS_SAID_NANOS = 15_000_000_000L;

    private static final String NO_LEADER =
            "no Raft leader for more than " + LEADERLESS_SAID_NANOS / 1_000_000_000L + " s";

    /** The others have a leader: who reads it on this node must not look for a mesh without one. */
    private static final String LEFT_OUT = "the other voters have a Raft leader that this node cannot reach: check this"
            + " node's disk and connectivity between the Raft ports (`gossamer raft`)";

    private static final String NO_PEER =
            "this node has not found its mesh: no peer responds. Check its network, and that network.join names a live node";
    private static final String LEFT =
            "this node left its mesh, and no peer that is still in it responds. To join a mesh: gossamer join HOST. To start a new one: gossamer raft bootstrap";

    private final ConsensusSetup setup;
    private final VoterSeat seat;
    private final ControlFollower follower;
    private final Founding founding;
    private final AppliedState applied;
    private final BooleanSupplier isVouchedFor;
    private volatile RaftView view;
    /** When a leader was last known, or this node began to look for one. */
    private long ledNanos;

    /** @param isVouchedFor whether another voter says that this one's group decides, though this one hears no leader */
    ConsensusView(
            ConsensusSetup setup,
            VoterSeat seat,
            ControlFollower follower,
            Founding founding,
            AppliedState applied,
            BooleanSupplier isVouchedFor) {
        this.isVouchedFor = isVouchedFor;
        this.setup = setup;
        this.seat = seat;
        this.follower = follower;
        this.founding = founding;
        this.applied = applied;
        this.ledNanos = setup.clock().monotonicNanos();
        this.view = build();
    }

    RaftView view() {
        return view;
    }

    /** Newer than the view: asked at every proposal. */
    Optional<NodeId> leader() {
        return seat.isVoter()
                ? seat.division().flatMap(RatisDivision::leader).flatMap(RaftHome::nodeOf)
                : follower.heard().flatMap(heard -> heard.header().leader());
    }

    /** On the control thread. @return whether role, leader, term, voters, quorum or problem changed */
    boolean refresh() {
        RaftView before = view;
        view = build();
        return before.role() != view.role()
                || before.term() != view.term()
                || before.quorum() != view.quorum()
                || !Objects.equals(before.leader(), view.leader())
                || !before.voters().equals(view.voters())
                || !before.problem().equals(view.problem());
    }

    private RaftView build() {
        Optional<RatisDivision.Status> status = seat.status().filter(s -> s.isVoter(seat.peerId()));
        Optional<GroupHeader> header = status.isPresent() ? seat.header() : Optional.empty();
        RaftView now = status.isPresent() && header.isPresent() ? voterView(status.get(), header.get()) : outsideView();
        boolean hasJustHeard = view != null && view.role() == Role.WAITING && now.role() != Role.WAITING;
        if (hasJustHeard || (now.leader().isPresent() && now.quorum())) {
            ledNanos = setup.clock().monotonicNanos();
        }
        return now.withProblem(problem(now));
    }

    private RaftView voterView(RatisDivision.Status status, GroupHeader header) {
        Role role =
                status.leaderReady() ? Role.LEADER : status.role().equals("FOLLOWER") ? Role.FOLLOWER : Role.CANDIDATE;
        Optional<Long> contact =
                status.leaderSilentMillis().map(millis -> setup.clock().monotonicNanos() - millis * 1_000_000L);
        return new RaftView(
                role,
                status.term(),
                header.leader(),
                header.voters(),
                Optional.of(header.groupId()),
                header.epoch(),
                seat.peerId(),
                status.commitIndex(),
                status.appliedIndex(),
                status.snapshotIndex(),
                contact,
                header.quorum() || isVouchedFor.getAsBoolean(),
                "");
    }

    private RaftView outsideView() {
        Optional<ControlFollower.Heard> heard = follower.heard();
        Optional<NodeId> mesh = setup.hooks().meshId();
        long gossipEpoch = mesh.map(
                        id -> ControlFollower.newestEpoch(setup.membership().get(), id))
                .orElse(0L);
        boolean known = heard.isPresent() || gossipEpoch > 0 || seat.key().isPresent();
        Optional<GroupHeader> header = heard.map(ControlFollower.Heard::header);
        boolean fresh = follower.isFresh();
        List<Voter> voters = header.map(GroupHeader::voters).orElse(List.of());
        long epoch = header.map(GroupHeader::epoch)
                .orElse(seat.key().map(GroupKey::epoch).orElse(gossipEpoch));
        return new RaftView(
                known ? Role.OBSERVER : Role.WAITING,
                header.map(GroupHeader::term).orElse(0L),
                fresh ? header.flatMap(GroupHeader::leader) : Optional.empty(),
                voters,
                epoch > 0 ? mesh.map(id -> new GroupKey(id, epoch).groupId()) : Optional.empty(),
                epoch,
                seat.peerId(),
                header.map(GroupHeader::index).orElse(0L),
                Math.max(0, applied.index()),
                0,
                heard.flatMap(ControlFollower.Heard::leaderNanos),
                fresh,
                "");
    }

    private String problem(RaftView now) {
        if (!seat.problem().isEmpty()) {
            return seat.problem();
        }
        boolean foundingNow = now.role() == Role.WAITING && founding.isFounder();
        if (foundingNow && !founding.problem().isEmpty()) {
            return founding.problem();
        }
        long leaderlessNanos = setup.clock().monotonicNanos() - ledNanos;
        if (leaderlessNanos < (now.role() == Role.WAITING ? UNFOUNDED_SAID_NANOS : LEADERLESS_SAID_NANOS)) {
            return setup.hooks()
                    .meshId()
                    .map(mesh -> TwoGroups.problem(setup.membership().get(), mesh))
                    .orElse("");
        }
        if (now.role() == Role.WAITING) {
            if (setup.hooks().hasLeft()) {
                return LEFT;
            }
            boolean hadMesh =
                    setup.hooks().meshId().isPresent() && !setup.hooks().solo();
            return hadMesh && !setup.hasJoin() && knowsNobody() ? NO_PEER : unfounded(setup.hasJoin() && knowsNobody());
        }
        if (now.quorum()) {
            return LEFT_OUT;
        }
        if (now.voters().isEmpty()) {
            return noVoterAnswered(setup.membership().get().members().stream()
                    .filter(member -> !member.id().equals(setup.self()))
                    .map(Member::profile)
                    .toList());
        }
        List<String> silent = now.voters().stream()
                .filter(voter -> !isAlive(voter.node()))
                .map(voter -> name(voter.node()))
                .sorted()
                .toList();
        if (!silent.isEmpty() && knowsNobody()) {
            return NO_PEER;
        }
        return leaderless(silent, now.voters().size());
    }

    /** Until a voter answers, only gossip says which peers are voters. */
    static String noVoterAnswered(List<NodeProfile> peers) {
        List<String> voters = peers.stream()
                .filter(peer -> peer.raftSeat().isPresent())
                .map(peer -> peer.name() + " at " + peer.grpc())
                .sorted()
                .toList();
        return NO_LEADER + ": no voter has answered this node. "
                + (voters.isEmpty()
                        ? "Check that the voters are running and reachable"
                        : "Check that it can reach " + String.join(", ", voters)
                                + ", or change network.advertise there");
    }

    /** Giving voters up is refused while the others are a quorum, so it is not advised then. */
    static String leaderless(List<String> silent, int voters) {
        if (silent.isEmpty()) {
            return NO_LEADER
                    + " although every voter responds: check connectivity between their Raft ports (`gossamer raft`)";
        }
        boolean one = silent.size() == 1;
        String who = NO_LEADER + ": " + String.join(", ", silent) + (one ? " does" : " do") + " not answer";
        if (2 * (voters - silent.size()) > voters) {
            return who
                    + ", but the other voters form a quorum: check connectivity between their Raft ports (`gossamer raft`)";
        }
        return who + (one ? ". Start it; if it is" : ". Start them; if they are")
                + " gone permanently: gossamer raft recover --gone " + String.join(",", silent);
    }

    /** Who has not found its mesh must not be told to found a second one. */
    static String unfounded(boolean stillJoining) {
        if (stillJoining) {
            return "this node has not found its mesh: no seed in network.join (--join) has responded yet. Still"
                    + " retrying; check that a daemon runs there, that the address uses its gossip port, and that network.secret is"
                    + " the same on both";
        }
        return "no Raft group is known after " + UNFOUNDED_SAID_NANOS / 1_000_000_000L
                + " s: none was bootstrapped. On one node: gossamer raft bootstrap";
    }

    private boolean knowsNobody() {
        return setup.membership().get().members().size() <= 1;
    }

    private boolean isAlive(NodeId node) {
        MembershipView members = setup.membership().get();
        // Who hears nobody accuses nobody either: to membership the others still live.
        boolean isHeard = members.isolatedSinceNanos().isEmpty();
        return node.equals(setup.self())
                || isHeard
                        && members.member(node)
                                // So long without a leader a suspicion is enough: a last survivor never concludes more.
                                .map(member -> member.state() == MemberState.ALIVE)
                                .orElse(false);
    }

    private String name(NodeId node) {
        return setup.membership().get().member(node).map(Member::name).orElse(node.shortText());
    }
}
