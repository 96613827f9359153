package io.gossamer.alerting;

import io.gossamer.alerting.mute.SilenceRecords;
import io.gossamer.control.Commands;
import io.gossamer.control.ControlState;
import io.gossamer.control.ControlView;
import io.gossamer.control.MuteTimes;
import io.gossamer.control.service.ReplicationModule;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.rpc.Fanout;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.RpcRegistry;
import io.gossamer.model.RaftView;
import io.gossamer.proto.ClocksGrpc;
import io.gossamer.proto.Command;
import io.gossamer.proto.NodeRef;
import io.gossamer.proto.ReadClockReply;
import io.gossamer.proto.ReadClockRequest;
import io.gossamer.proto.RetimeMutes;
import io.gossamer.proto.SilenceRecord;
import io.gossamer.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** On the leader: compares the voters' clocks while there are silences or drains, and has {@link MuteTimes} applied when they disagree with them. */
final class MuteClock {

    private static final long INTERVAL_NANOS = Duration.ofSeconds(10).toNanos();

    private final Clock clock;
    private final MembershipModule membership;
    private final ReplicationModule replication;
    private final long startUnixMillis;
    private final long startNanos;

    // Used by the thread that calls check.
    private long term = -1;
    /** The state time of a command of this term. The log is fully applied by then, and every later command had a leader. */
    private CompletableFuture<Long> runningSince = new CompletableFuture<>();

    private Set<Object> checked = Set.of();
    private long checkedNanos;

    MuteClock(Clock clock, MembershipModule membership, ReplicationModule replication) {
        this.clock = clock;
        this.membership = membership;
        this.replication = replication;
        this.startUnixMillis = clock.wallMillis();
        this.startNanos = clock.monotonicNanos();
    }

    void register(RpcRegistry rpcs) {
        rpcs.unary(
                ClocksGrpc.getReadClockMethod(),
                Permission.PEER,
                (request, caller) -> ReadClockReply.newBuilder()
                        .setUnixMillis(clock.wallMillis())
                        .build());
    }

    /** Called after each evaluation. */
    void check() {
        RaftView raft = replication.consensus().view();
        if (!raft.isLeader() || !raft.quorum()) {
            return;
        }
        if (raft.term() != term || runningSince.isCompletedExceptionally()) {
            term = raft.term();
            checked = Set.of();
            runningSince = replication.decisions().decide(Commands::tick).thenApply(ControlView::stateNanos);
        }
        Set<Object> mutes = mutes();
        // Only new ones count, not retimed ones: clocks that differ would otherwise cause a command every second.
        boolean due = !checked.containsAll(mutes) || clock.monotonicNanos() - checkedNanos >= INTERVAL_NANOS;
        if (!mutes.isEmpty() && due) {
            checked = mutes;
            checkedNanos = clock.monotonicNanos();
            var unused = runningSince.thenAccept(since -> compare(raft, since));
        }
    }

    private Set<Object> mutes() {
        ControlView view = replication.control().view();
        long now = replication.stateNanosNow();
        return Stream.<Object>concat(
                        view.silences().values().stream()
                                .filter(silence -> !SilenceRecords.isExpired(silence, now))
                                .map(SilenceRecord::getId),
                        view.drains().values().stream()
                                .filter(drain -> drain.getUntil().getStateNanos() > now)
                                .map(drain -> List.of(drain.getNode(), drain.getForNanos())))
                .collect(Collectors.toSet());
    }

    /** Acts on each answer, so that a dead voter delays nothing. */
    private void compare(RaftView raft, long since) {
        List<NodeRef> others = raft.voterNodes().stream()
                .filter(voter -> !voter.equals(membership.directory().self()))
                .map(membership.directory()::ref)
                .toList();
        if (others.isEmpty()) {
            // Nobody can confirm a step forward, so only the clock at the start counts.
            retime(
                    Math.min(clock.wallMillis(), startUnixMillis + (clock.monotonicNanos() - startNanos) / 1_000_000),
                    since,
                    true);
            return;
        }
        List<Long> offsets = new ArrayList<>(List.of(0L));
        AtomicBoolean done = new AtomicBoolean();
        var unused = membership
                .fanout()
                .each(
                        others,
                        voter -> Fanout.call(ClocksGrpc.getReadClockMethod(), ReadClockRequest.getDefaultInstance()),
                        (voter, reply) -> {
                            offsets.add(reply.getUnixMillis() - clock.wallMillis());
                            OptionalLong agreed =
                                    MuteTimes.agreed(offsets, raft.voters().size());
                            if (agreed.isPresent() && done.compareAndSet(false, true)) {
                                retime(clock.wallMillis() + agreed.getAsLong(), since, false);
                            }
                        });
    }

    private void retime(long unixMillis, long since, boolean soleClock) {
        RetimeMutes retime = RetimeMutes.newBuilder()
                .setAgreedUnixMillis(unixMillis)
                .setRunningSinceStateNanos(since)
                .setSoleClock(soleClock)
                .build();
        if (MuteTimes.isNeeded(replication.control().view(), retime, replication.stateNanosNow())) {
            var unused = replication
                    .decisions()
                    .decide(stamp -> Command.newBuilder()
                            .setVersion(ControlState.VERSION)
                            .setStamp(stamp)
                            .setRetimeMutes(retime)
                            .build());
        }
    }
}
