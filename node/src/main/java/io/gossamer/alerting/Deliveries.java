package io.gossamer.alerting;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.alerting.dispatch.DeliveryHealth;
import io.gossamer.alerting.dispatch.Dispatcher;
import io.gossamer.alerting.state.DeputyOutbox;
import io.gossamer.alerting.state.Receiver;
import io.gossamer.control.Commands;
import io.gossamer.control.ControlView;
import io.gossamer.control.service.ReplicationModule;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.module.NodeContext;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.model.RaftView;
import io.gossamer.model.Tally;
import io.gossamer.notify.LogNotifier;
import io.gossamer.notify.Notifier.Delivery;
import io.gossamer.notify.NotifyDriver;
import io.gossamer.notify.web.Heartbeat;
import io.gossamer.proto.AlertChange;
import io.gossamer.proto.AlertNotification;
import io.gossamer.proto.AlertPhase;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.Command;
import io.gossamer.proto.NotificationOutcome;
import io.gossamer.proto.StateMoment;
import io.gossamer.proto.StateStamp;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Connects the dispatcher, heartbeats and delivery health to this node. It outlives reloads. Runs on the alert thread unless stated. */
final class Deliveries {
    private final NodeContext context;
    private final MembershipModule membership;
    private final ReplicationModule replication;
    private final Tally tally;
    private final DeliveryHealth health;
    private final Dispatcher dispatcher;
    private final Deputy deputy;
    private volatile boolean needsVoters;
    private Set<String> deputyFor = Set.of();
    private volatile Runnable wakeUp = () -> {};
    private @Nullable ReceiverSet current;
    private Optional<NodeId> lastLeader = Optional.empty();

    Deliveries(NodeContext context, MembershipModule membership, ReplicationModule replication, Tally tally) {
        this.context = context;
        this.membership = membership;
        this.replication = replication;
        this.tally = tally;
        this.deputy = new Deputy(context.self());
        this.health = new DeliveryHealth(
                context.clock(),
                (kind, receiver, text) -> context.events().add(kind, receiver, text, Map.of("receiver", receiver)));
        this.dispatcher = new Dispatcher(new Dispatcher.Environment(
                sender(),
                this::propose,
                this::record,
                this::countPartlySent,
                () -> wakeUp.run(),
                new Random(new SecureRandom().nextLong())));
    }

    /** Sets what requests a call of {@link #tick}. */
    void onWork(Runnable action) {
        wakeUp = action;
    }

    /** Thread-safe. */
    DeliveryHealth health() {
        return health;
    }

    NotifyDriver.Sender sender() {
        return new NotifyDriver.Sender(
                context.config().network().cluster(),
                context.config().node().name(),
                node -> membership.directory().ref(node).getName());
    }

    /** Thread-safe. */
    List<AlertNotification> active(String receiver, AlertParts parts) {
        return dispatcher.active(
                receiver, parts.receivers().routing(), replication.control().view(), parts.fallback());
    }

    void use(ReceiverSet next) {
        ReceiverSet before = current;
        current = next;
        health.forget(name -> before == null || !before.fingerprint(name).equals(next.fingerprint(name)));
        dispatcher.configure(next.routing(), next.allChannels());
        next.entries()
                .keySet()
                .forEach(name ->
                        List.of("sent", "refused", "failed_attempts").forEach(counter -> tally.add(counter, name, 0)));
    }

    private void followLeader(RaftView raft) {
        if (raft.leader().isPresent() && !raft.leader().equals(lastLeader)) {
            health.forget(name -> true); // another node may have sent since
        }
        lastLeader = raft.leader();
    }

    /** Thread-safe. */
    Deputy deputy() {
        return deputy;
    }

    /** Whether delivery depends on which receivers the other voters have. Thread-safe. */
    boolean needsVoters() {
        return needsVoters;
    }

    /** Returns whether it should be called again before the next second. */
    boolean tick(AlertParts parts, RaftView raft) {
        followLeader(raft);
        ControlView view = replication.control().view();
        MembershipView members = membership.view();
        long now = context.clock().monotonicNanos();
        deputyFor = deputy.duties(parts.receivers().alertReceivers(), view, raft, members, now);
        Dispatcher.Voters voters = new Dispatcher.Voters(deputyFor, deputy.servedBy(voter -> true, raft, members));

        boolean soon = dispatcher.tick(new Dispatcher.Moment(
                view,
                parts.fallback(),
                raft.isLeader() ? OptionalLong.of(raft.term()) : OptionalLong.empty(),
                voters,
                replication.stateNanosNow(),
                now,
                context.clock().wallMillis()));
        needsVoters = deputy.leaderLacksReceivers() || dispatcher.lacksReceivers();
        return soon;
    }

    /** Once per evaluation: queues notifications for the receivers that this node serves in the leader's place. */
    void queueAsDeputy(AlertParts parts, MeshPicture picture) {
        if (deputyFor.isEmpty()) {
            return;
        }
        List<Receiver> webhooks = parts.receivers().unrouted().stream()
                .filter(notifier -> deputyFor.contains(notifier.name()))
                .map(notifier -> new Receiver(notifier.name(), notifier.sendsResolved()))
                .toList();
        StateMoment now = StateMoment.newBuilder()
                .setStateNanos(replication.stateNanosNow())
                .setWallUnixMillis(picture.wallUnixMillis())
                .build();
        List<AlertChange> changes = DeputyOutbox.changes(
                picture.control(),
                webhooks,
                context.config().alerting().repeatAfter(),
                parts.receivers().routing().only(deputyFor),
                now);

        for (Command command : Commands.alertsInParts(stamp(), changes)) {
            var unused = replication.consensus().propose(command.toByteArray()).thenRun(wakeUp);
        }
    }

    private StateStamp stamp() {
        return replication
                .stateTime()
                .stamp(context.clock().monotonicNanos(), context.clock().wallMillis());
    }

    private void countPartlySent(String receiver) {
        tally.count("sent", receiver);
        health.countSent(receiver);
    }

    /** After a completed evaluation. A heartbeat means that an alert could be decided and delivered now. */
    void beat(MeshPicture picture) {
        followLeader(picture.raft());
        ReceiverSet receivers = current;
        if (receivers == null || !picture.raft().isLeader() || !picture.raft().quorum()) {
            return;
        }
        for (ReceiverSet.Entry entry : receivers.entries().values()) {
            if (entry.notifier() instanceof Heartbeat heartbeat && !allFail(receivers, picture.control())) {
                heartbeat.beat(picture.nowNanos(), this::record);
            }
        }
    }

    private static boolean allFail(ReceiverSet receivers, ControlView view) {
        Map<String, AlertRecord> failing = ReceiverFailingDetector.open(view);
        failing.values().removeIf(alert -> alert.getPhase() != AlertPhase.PHASE_FIRING);
        List<String> names = receivers.alertReceivers().stream()
                .filter(name -> !name.equals(LogNotifier.NAME))
                .toList();
        return !names.isEmpty() && failing.keySet().containsAll(names);
    }

    private void record(String receiver, Delivery delivery) {
        String failure = delivery instanceof Delivery.Refused ? "refused" : "failed_attempts";
        tally.count(delivery instanceof Delivery.Delivered ? "sent" : failure, receiver);
        health.record(receiver, delivery);
    }

    private void propose(List<NotificationOutcome> outcomes) {
        for (Command command : Commands.notifiedInParts(stamp(), outcomes)) {
            var unused = replication.consensus().propose(command.toByteArray()).whenComplete((index, failure) -> {
                tally.count("outcomes_proposed", failure == null ? "ok" : "failed");
                wakeUp.run();
            });
        }
    }
}
