package io.gossamer.alerting;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.alerting.dispatch.DeliveryHealth;
import io.gossamer.alerting.dispatch.Dispatcher;
import io.gossamer.control.Commands;
import io.gossamer.control.ControlView;
import io.gossamer.control.service.ReplicationModule;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.module.NodeContext;
import io.gossamer.model.Capability;
import io.gossamer.model.NodeId;
import io.gossamer.model.RaftView;
import io.gossamer.model.Tally;
import io.gossamer.notify.LogNotifier;
import io.gossamer.notify.Notifier.Delivery;
import io.gossamer.notify.NotifyDriver;
import io.gossamer.notify.web.Heartbeat;
import io.gossamer.proto.AlertNotification;
import io.gossamer.proto.AlertPhase;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.Command;
import io.gossamer.proto.NotificationOutcome;
import io.gossamer.proto.StateStamp;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/** Connects the dispatcher, heartbeats and delivery health to this node. It outlives reloads. Runs on the alert thread unless stated. */
final class Deliveries {
    private final NodeContext context;
    private final MembershipModule membership;
    private final ReplicationModule replication;
    private final Tally tally;
    private final DeliveryHealth health;
    private final Dispatcher dispatcher;
    private volatile Runnable wakeUp = () -> {};
    private @Nullable ReceiverSet current;
    private Optional<NodeId> lastLeader = Optional.empty();

    Deliveries(NodeContext context, MembershipModule membership, ReplicationModule replication, Tally tally) {
        this.context = context;
        this.membership = membership;
        this.replication = replication;
        this.tally = tally;
        this.health = new DeliveryHealth(context.clock(), (kind, receiver, text) -> context.events()
                .add(kind, receiver, text, Map.of("receiver", receiver)));
        this.dispatcher = new Dispatcher(new Dispatcher.Environment(
                sender(), this::propose, this::record, () -> wakeUp.run(), new Random(new SecureRandom().nextLong())));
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
        return dispatcher.active(receiver, replication.control().view(), parts.fallback());
    }

    void use(ReceiverSet next) {
        ReceiverSet before = current;
        current = next;
        health.forget(name -> before == null || !before.fingerprint(name).equals(next.fingerprint(name)));
        dispatcher.configure(next.routing(), next.channels());
        next.entries().keySet().forEach(name -> List.of("sent", "refused", "failed_attempts")
                .forEach(counter -> tally.add(counter, name, 0)));
    }

    private void followLeader(RaftView raft) {
        if (raft.leader().isPresent() && !raft.leader().equals(lastLeader)) {
            health.forget(name -> true); // another node may have sent since
        }
        lastLeader = raft.leader();
    }

    void tick(AlertParts parts, RaftView raft) {
        followLeader(raft);
        if (!parts.receivers().routing().receivers().isEmpty()) {
            dispatcher.tick(new Dispatcher.Moment(
                    replication.control().view(),
                    parts.fallback(),
                    raft.isLeader() ? OptionalLong.of(raft.term()) : OptionalLong.empty(),
                    Capability.ALERT_ROUTING.onAllVoters(raft, membership.view()),
                    replication.stateNanosNow(),
                    context.clock().monotonicNanos(),
                    context.clock().wallMillis()));
        }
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
        StateStamp stamp = replication
                .stateTime()
                .stamp(context.clock().monotonicNanos(), context.clock().wallMillis());
        for (Command command : Commands.notifiedInParts(stamp, outcomes)) {
            var unused = replication.consensus().propose(command.toByteArray()).whenComplete((index, failure) -> {
                tally.count("outcomes_proposed", failure == null ? "ok" : "failed");
                wakeUp.run();
            });
        }
    }
}
