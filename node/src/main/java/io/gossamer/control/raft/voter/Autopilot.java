package io.gossamer.control.raft.voter;

import com.google.common.base.Throwables;
import io.gossamer.control.raft.CapabilityGuard;
import io.gossamer.control.raft.ConsensusSetup;
import io.gossamer.control.raft.GroupKey;
import io.gossamer.control.raft.PeerCalls;
import io.gossamer.control.raft.ratis.RatisDivision;
import io.gossamer.control.raft.ratis.RatisDivision.Peer;
import io.gossamer.control.raft.voter.VoterPlan.Change;
import io.gossamer.control.raft.voter.VoterPlan.Voter;
import io.gossamer.model.Capability;
import io.gossamer.model.MemberState;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.model.Tally;
import io.gossamer.proto.PrepareVoterReply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out {@link VoterPlan} on the leader: one change at a time, each node asked first, compare-and-set, never
 * retried as it was but planned anew.
 */
public final class Autopilot {
    private static final Logger LOG = LoggerFactory.getLogger(Autopilot.class);
    private static final long CHANGE_TIMEOUT_MILLIS = 30_000;
    private static final long EXCLUDED_NANOS_MIN = 4_000_000_000L;
    private static final long EXCLUDED_NANOS_MAX = 120_000_000_000L;
    private static final int EXCLUDED_MAX = 256;

    private final ConsensusSetup setup;
    private final PeerCalls peers;
    private final Tally tally;
    private final Runnable changed;
    private final Map<NodeId, Exclusion> excluded = new HashMap<>();
    private volatile boolean underWay;
    private List<NodeId> adding = List.of();

    private long pauseUntilNanos = Long.MIN_VALUE;
    private int failuresInRow;
    private volatile Optional<String> lastFailure = Optional.empty();

    /** A candidate that failed: left alone for a while, longer each time. */
    private record Exclusion(long untilNanos, long lengthNanos) {}

    public Autopilot(ConsensusSetup setup, PeerCalls peers, Tally tally, Runnable changed) {
        this.setup = setup;
        this.peers = peers;
        this.tally = tally;
        this.changed = changed;
    }

    /** The number of voters that a mesh with so many eligible members has. */
    public static int votersFor(int members) {
        return VoterPlan.votersFor(members);
    }

    /** Why the last promotion failed, unless a change has succeeded since. Any thread. */
    public Optional<String> lastFailure() {
        return lastFailure;
    }

    /** Whether a change has been started and has not ended. */
    boolean isUnderWay() {
        return underWay;
    }

    /** Whether the change under way makes this node a voter. */
    boolean isAdding(NodeId node) {
        return underWay && adding.contains(node);
    }

    int failuresInRow() {
        return failuresInRow;
    }

    /** Forgets earlier failures: a voter that departs cannot wait for a back-off. */
    synchronized void hurry() {
        excluded.clear();
        failuresInRow = 0;
        pauseUntilNanos = Long.MIN_VALUE;
    }

    /**
     * On the control thread, about once a second and after every change.
     *
     * @return whether a change is under way or due
     */
    boolean tick(RatisDivision division, GroupKey key, MembershipView view) {
        if (underWay) {
            return true;
        }
        RatisDivision.Status status = division.status();
        if (!status.settled()) {
            return true;
        }
        long now = setup.clock().monotonicNanos();
        Optional<Change> change = VoterPlan.next(inputs(status, view, now));
        if (change.isEmpty() && status.voters().size() == 1 && isStopping(view)) {
            // The quorum ends with this node, so a spare that has just failed is better than none.
            forgetExclusions();
            change = VoterPlan.next(inputs(status, view, now));
        }
        boolean paused = pauseUntilNanos != Long.MIN_VALUE && now - pauseUntilNanos < 0;
        if (change.isPresent() && !paused) {
            carryOut(division, key, status.voters(), change.get());
        }
        return change.isPresent();
    }

    static boolean isStopping(MembershipView view) {
        return view.member(view.self())
                .filter(self -> self.state() == MemberState.STOPPED)
                .isPresent();
    }

    private synchronized void forgetExclusions() {
        excluded.clear();
    }

    private synchronized VoterPlan.Inputs inputs(RatisDivision.Status status, MembershipView view, long now) {
        List<Voter> voters = new ArrayList<>();
        for (Peer peer : status.voters()) {
            Optional<NodeId> node = RaftHome.nodeOf(peer.id());
            Optional<Long> silent = Optional.ofNullable(
                            status.followerSilentMillis().get(peer.id()))
                    .map(TimeUnit.MILLISECONDS::toNanos);
            node.ifPresent(id -> voters.add(new Voter(id, peer.id(), silent)));
        }
        excluded.values().removeIf(exclusion -> now - exclusion.untilNanos() > EXCLUDED_NANOS_MAX);
        TreeSet<NodeId> leftAlone = new TreeSet<>();
        excluded.forEach((node, exclusion) -> {
            if (now - exclusion.untilNanos() < 0) {
                leftAlone.add(node);
            }
        });
        return new VoterPlan.Inputs(
                setup.self(),
                voters,
                view,
                leftAlone,
                setup.config().voterReplaceAfter().toNanos(),
                now);
    }

    private void carryOut(RatisDivision division, GroupKey key, List<Peer> current, Change change) {
        adding = change.add();
        underWay = true;
        tally.count("voter_changes_tried");
        List<CompletableFuture<Peer>> prepared = new ArrayList<>();
        for (NodeId node : change.add()) {
            prepared.add(prepare(node, key));
        }
        CompletableFuture.allOf(prepared.toArray(CompletableFuture[]::new))
                .thenCompose(ready -> {
                    List<Peer> next = new ArrayList<>(current);
                    next.removeIf(peer -> change.drop().contains(peer.id()));
                    prepared.forEach(peer -> next.add(peer.join()));
                    LOG.info("voters: {} → {} ({})", names(current), names(next), change.reason());
                    return division.changeVoters(current, next).orTimeout(CHANGE_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
                })
                .whenComplete((done, failure) -> finished(division, change, failure));
    }

    private CompletableFuture<Peer> prepare(NodeId node, GroupKey key) {
        if (wouldLoseState(node)) {
            exclude(node);
            return CompletableFuture.failedFuture(
                    new IOException(VoterNames.of(setup.membership().get(), node)
                            + " cannot vote until it is upgraded: the mesh uses features that it lacks"));
        }
        return peers.prepare(node, key)
                .thenCompose(reply -> {
                    boolean own = RaftHome.nodeOf(reply.getPeerId()).equals(Optional.of(node));
                    return reply.getReady() && own
                            ? CompletableFuture.completedFuture(new Peer(reply.getPeerId(), reply.getAddress()))
                            : CompletableFuture.<Peer>failedFuture(refusal(node, reply));
                })
                .whenComplete((peer, failure) -> {
                    if (failure != null) {
                        exclude(node);
                    }
                });
    }

    private boolean wouldLoseState(NodeId candidate) {
        long lacking = Capability.all()
                & ~setup.membership()
                        .get()
                        .member(candidate)
                        .map(member -> member.profile().capabilities())
                        .orElse(0L);
        return lacking != 0
                && CapabilityGuard.requiredBy(setup.state().snapshot()).stream()
                        .anyMatch(used -> (used.mask() & lacking) != 0);
    }

    private IOException refusal(NodeId node, PrepareVoterReply reply) {
        return new IOException(VoterNames.of(setup.membership().get(), node) + " cannot vote: " + reply.getProblem());
    }

    private String names(List<Peer> voters) {
        MembershipView view = setup.membership().get();
        return voters.stream().map(peer -> VoterNames.of(view, peer.id())).collect(Collectors.joining(", "));
    }

    private void finished(RatisDivision division, Change change, Throwable failure) {
        if (failure == null) {
            tally.count("voter_changes_done");

            failuresInRow = 0;
            lastFailure = Optional.empty();
            pauseUntilNanos = Long.MIN_VALUE;
        } else {
            tally.count("voter_changes_failed");
            LOG.warn("voters unchanged ({}): {}", change.reason(), failure.toString());
            if (!change.add().isEmpty()) {
                lastFailure = Optional.of(describe(change, failure));
            }
            change.add().forEach(this::exclude);
            failuresInRow++;
            long pauseNanos = Math.min(60_000_000_000L, 500_000_000L << Math.min(7, failuresInRow));
            pauseUntilNanos = setup.clock().monotonicNanos() + pauseNanos;
            if (failure.getCause() instanceof java.util.concurrent.TimeoutException) {
                // Staging that never ends refuses every later change: only a new leader gets rid of it.
                division.transferLeadership(Optional.empty(), 3_000);
            }
        }
        underWay = false;
        changed.run();
    }

    private String describe(Change change, Throwable failure) {
        MembershipView view = setup.membership().get();
        Throwable root = Throwables.getRootCause(failure);
        return "Failed to make "
                + change.add().stream().map(node -> VoterNames.of(view, node)).collect(Collectors.joining(", "))
                + " a voter: "
                + Objects.requireNonNullElse(root.getMessage(), "no answer in time")
                + "; retrying. Check its disk, its version and its Raft port";
    }

    private synchronized void exclude(NodeId node) {
        if (excluded.size() >= EXCLUDED_MAX && !excluded.containsKey(node)) {
            return;
        }
        long now = setup.clock().monotonicNanos();
        Exclusion before = excluded.get(node);
        long length = before == null
                ? EXCLUDED_NANOS_MIN
                : Math.min(
                        EXCLUDED_NANOS_MAX,
                        now - before.untilNanos() < 0 ? before.lengthNanos() : 2 * before.lengthNanos());
        excluded.put(node, new Exclusion(now + length, length));
    }
}
