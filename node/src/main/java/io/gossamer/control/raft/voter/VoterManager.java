package io.gossamer.control.raft.voter;

import com.google.protobuf.ByteString;
import io.gossamer.control.raft.ConsensusSetup;
import io.gossamer.control.raft.ratis.RatisDivision;
import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.model.NodeTrait;
import io.gossamer.proto.CheckVoteReply;
import io.gossamer.proto.CheckVoteReply.Vote;
import io.gossamer.proto.CheckVoteRequest;
import io.gossamer.proto.CheckVoteRequest.Intent;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * The leader's side of a departure. A leader never removes itself, which would cost an election timeout: it hands over, and its
 * successor's {@link Autopilot} removes it. Confined to the control thread.
 *
 * <p>Departing voters tell all voters directly. Gossip is not enough, because a stopping leader no longer receives it, and a node
 * that leaves must be able to stay if its vote cannot be moved.
 */
@NullMarked
public final class VoterManager {
    private static final long NOTICE_NANOS = Duration.ofSeconds(2).toNanos();
    private static final long HAND_OVER_PAUSE_NANOS = Duration.ofMillis(200).toNanos();
    /** The followers connect to each other in this time, while writes go on. */
    private static final long PREPARATION_NANOS = Duration.ofMillis(300).toNanos();

    private static final int NOTICES_MAX = 64;
    /** When a whole mesh shuts down, a stopping leader still takes every spare for alive. */
    private static final int FAILURES_WHILE_STOPPING_MAX = 2;

    private final ConsensusSetup setup;
    private final VoterSeat seat;
    private final Autopilot autopilot;
    private final HandOver handOver;
    private final Map<NodeId, Notice> notices = new HashMap<>();
    private CompletableFuture<Boolean> handingOver = CompletableFuture.completedFuture(false);
    private long handOverDueNanos;

    private record Notice(MemberState state, long atNanos) {}

    public VoterManager(ConsensusSetup setup, VoterSeat seat, Autopilot autopilot, HandOver handOver) {
        this.setup = setup;
        this.seat = seat;
        this.autopilot = autopilot;
        this.handOver = handOver;
        this.handOverDueNanos = setup.clock().monotonicNanos();
    }

    /** Takes the next step if this node leads. Returns whether the voters or the leader are about to change. */
    public boolean tick() {
        long now = setup.clock().monotonicNanos();
        notices.values().removeIf(notice -> now - notice.atNanos() > NOTICE_NANOS);
        Optional<RatisDivision> leading = seat.division().filter(RatisDivision::isLeader);
        if (leading.isEmpty() || seat.key().isEmpty() || seat.isSeeding()) {
            return false;
        }
        if (!handingOver.isDone() || autopilot.isUnderWay()) {
            return true;
        }
        MembershipView view = viewWithNotices();
        Predicate<NodeId> stays = node -> stays(view, node);
        if (!stays.test(setup.self())
                && view.member(setup.self()).isPresent()
                && handOver.hasSuccessor(leading.get(), stays)) {
            if (now - handOverDueNanos >= 0) {
                handOverDueNanos = now + HAND_OVER_PAUSE_NANOS;
                handingOver = handOver.run("this node gives up its vote", stays);
            }
            return true;
        }
        if (Autopilot.isStopping(view) && autopilot.failuresInRow() >= FAILURES_WHILE_STOPPING_MAX) {
            return false;
        }
        return autopilot.tick(leading.get(), seat.key().get(), view);
    }

    /** Notes the sender's intent, also on a follower, which may lead in a moment. */
    public CheckVoteReply answer(CheckVoteRequest request) {
        Optional<NodeId> node = RaftHome.nodeOf(request.getPeerId());
        boolean ownGroup = seat.key()
                .filter(key -> request.getGroupId()
                        .equals(ByteString.copyFrom(key.groupId().bytes())))
                .isPresent();
        if (node.isEmpty() || !ownGroup) {
            return CheckVoteReply.getDefaultInstance();
        }
        boolean departs = request.getIntent() == Intent.STOP || request.getIntent() == Intent.LEAVE;
        if (departs) {
            note(node.get(), request.getIntent() == Intent.STOP ? MemberState.STOPPED : MemberState.LEFT);
        }
        boolean due = tick();
        // Read before the status, because the change may end at any moment.
        boolean adding = autopilot.isAdding(node.get());
        boolean changing = departs ? due : autopilot.isUnderWay();
        Optional<RatisDivision.Status> led =
                seat.status().filter(status -> status.leaderReady() && status.term() >= request.getTerm());
        if (led.isEmpty()) {
            return CheckVoteReply.getDefaultInstance();
        }
        RatisDivision.Status status = led.get();
        Vote vote;
        if (!status.settled() || adding) {
            vote = Vote.CHANGING;
        } else if (!status.isVoter(request.getPeerId())) {
            vote = Vote.RELEASED;
        } else {
            vote = changing ? Vote.CHANGING : Vote.KEPT;
        }
        return CheckVoteReply.newBuilder()
                .setVote(vote)
                .setNeeded(isNeeded(status, node.get()))
                .build();
    }

    private void note(NodeId node, MemberState state) {
        if (!notices.containsKey(node)) {
            if (notices.size() >= NOTICES_MAX) {
                return;
            }
            autopilot.hurry();
            handOver.prepare(node);
            if (node.equals(setup.self())) {
                handOverDueNanos = setup.clock().monotonicNanos() + PREPARATION_NANOS;
            }
        }
        notices.put(node, new Notice(state, setup.clock().monotonicNanos()));
    }

    /** An uncommitted change also needs a majority of the previous voters, so every vote counts until it is committed. */
    private boolean isNeeded(RatisDivision.Status status, NodeId node) {
        MembershipView view = viewWithNotices();
        long others = status.voters().stream()
                .flatMap(voter -> RaftHome.nodeOf(voter.id()).stream())
                .filter(voter -> !voter.equals(node) && stays(view, voter))
                .count();
        return !status.settled() || 2 * others <= status.voters().size();
    }

    private static boolean stays(MembershipView view, NodeId node) {
        return view.member(node)
                .filter(member -> member.state() == MemberState.ALIVE && !NodeTrait.NON_VOTER.isOn(member))
                .isPresent();
    }

    private MembershipView viewWithNotices() {
        MembershipView view = setup.membership().get();
        if (notices.isEmpty()) {
            return view;
        }
        return new MembershipView(
                view.version(),
                view.self(),
                view.meshId(),
                view.members().stream().map(this::withNotice).toList(),
                view.isolatedSinceNanos(),
                view.frozen(),
                view.localHealth());
    }

    private Member withNotice(Member member) {
        Notice notice = notices.get(member.id());
        return notice == null || !member.state().isCounted()
                ? member
                : new Member(
                        member.id(),
                        member.profile(),
                        notice.state(),
                        member.incarnation(),
                        notice.atNanos(),
                        member.accusers(),
                        member.accusersNeeded());
    }
}
