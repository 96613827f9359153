package io.gossamer.alerting;

import io.gossamer.alerting.dispatch.DeliveryHealth;
import io.gossamer.config.value.Nearest;
import io.gossamer.control.Commands;
import io.gossamer.control.ControlView;
import io.gossamer.control.service.ReplicationModule;
import io.gossamer.core.events.EventLog;
import io.gossamer.core.membership.MemberDirectory;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.module.Registry;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Fanout;
import io.gossamer.core.rpc.Permission;
import io.gossamer.model.Member;
import io.gossamer.model.NodeId;
import io.gossamer.model.RaftView;
import io.gossamer.notify.Digest;
import io.gossamer.notify.Message;
import io.gossamer.notify.Notifier;
import io.gossamer.notify.Notifier.Delivery;
import io.gossamer.notify.NotifyDriver;
import io.gossamer.notify.receiver.InertNotifier;
import io.gossamer.proto.AlertChange;
import io.gossamer.proto.AlertNotification;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.NodeRef;
import io.gossamer.proto.NotificationState;
import io.gossamer.proto.NotificationsGrpc;
import io.gossamer.proto.ReceiverStatus;
import io.gossamer.proto.ReceiversReply;
import io.gossamer.proto.ReceiversRequest;
import io.gossamer.proto.TestReceiverReply;
import io.gossamer.time.Clock;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports the receivers' health through RPCs, status and metrics, compares the voters' settings, and sends test messages. */
final class ReceiverService {
    private static final Logger LOG = LoggerFactory.getLogger(ReceiverService.class);

    private final Clock clock;
    private final MembershipModule membership;
    private final ReplicationModule replication;
    private final Deliveries deliveries;
    private final Supplier<AlertParts> parts;
    private final AtomicReference<List<String>> differences = new AtomicReference<>(List.of());

    ReceiverService(
            Clock clock,
            MembershipModule membership,
            ReplicationModule replication,
            Deliveries deliveries,
            Supplier<AlertParts> parts) {
        this.clock = clock;
        this.membership = membership;
        this.replication = replication;
        this.deliveries = deliveries;
        this.parts = parts;
    }

    void register(Registry registry) {
        registry.rpcs()
                .async(
                        NotificationsGrpc.getReceiversMethod(),
                        Permission.READ,
                        (request, caller) ->
                                request.getLocalOnly() ? CompletableFuture.completedFuture(local()) : gather());
        registry.rpcs()
                .async(
                        NotificationsGrpc.getTestReceiverMethod(),
                        Permission.OPERATE,
                        (request, caller) -> test(request.getName()));
        registry.addProblems(this::problems);
        gauge(
                registry,
                "gossamer_receiver_failing",
                "1 if the last delivery to the receiver failed",
                receiver -> receiver.getError().isEmpty() ? 0 : 1);
        gauge(registry, "gossamer_receiver_queued", "Notifications waiting in the outbox", ReceiverStatus::getQueued);
    }

    private void gauge(Registry registry, String name, String help, ToIntFunction<ReceiverStatus> value) {
        MultiGauge gauge = MultiGauge.builder(name)
                .description(help)
                .register(registry.metrics().meters());
        registry.metrics()
                .beforeScrape(() -> gauge.register(
                        local().getReceiversList().stream()
                                .map(receiver -> MultiGauge.Row.of(
                                        Tags.of("receiver", receiver.getName()), value.applyAsInt(receiver)))
                                .toList(),
                        true));
    }

    /** By receiver: what the leader has replicated, and what this node saw itself. */
    private Map<String, String> errors() {
        Map<String, String> errors = deliveries.health().errors();
        errors.entrySet()
                .removeIf(error -> error.getValue().isEmpty()
                        || parts.get().receivers().notifier(error.getKey()).isEmpty());
        errors.putAll(parts.get().receivers().unavailable());
        ReceiverFailingDetector.open(replication.control().view())
                .forEach((name, alert) -> errors.putIfAbsent(name, ReceiverFailingDetector.cause(alert)));
        return errors;
    }

    private List<String> problems() {
        List<String> problems = new ArrayList<>(Objects.requireNonNull(differences.get()));
        parts.get().differenceTo(replication.control().view().receivers()).ifPresent(problems::add);
        errors().forEach((name, error) -> problems.add(
                DeliveryHealth.describe(name, error) + "; fix it, then run `gossamer receivers test " + name + "`"));
        return problems;
    }

    private ReceiversReply local() {
        ReceiverSet receivers = parts.get().receivers();
        ControlView view = replication.control().view();
        Map<String, String> errors = errors();
        Map<String, Long> queued = Stream.of(
                        view.open().values(),
                        view.resolved(),
                        parts.get().fallback().alerts())
                .flatMap(Collection::stream)
                .flatMap(alert -> alert.getNotificationsList().stream()
                        .filter(record -> record.getState() == NotificationState.NOTIFICATION_QUEUED
                                || record.getPendingCount() > 0)
                        .map(record -> receivers.routing().names().owner(alert, record)))
                .collect(Collectors.groupingBy(name -> name, Collectors.counting()));
        ReceiversReply.Builder reply = ReceiversReply.newBuilder()
                .setSource(deliveries.sender().nodeName())
                .setRoutingFingerprint(receivers.routingFingerprint());
        receivers.entries().forEach((name, entry) -> {
            DeliveryHealth.Totals totals = deliveries.health().totals(name);
            String healthy = totals.sent() == 0 ? "unused" : "ok";
            ReceiverStatus.Builder status = reply.addReceiversBuilder()
                    .setName(name)
                    .setType(entry.type())
                    .setTakesAlerts(receivers.alertReceivers().contains(name))
                    .setFingerprint(entry.fingerprint())
                    .setState(errors.containsKey(name) ? "failing" : healthy)
                    .setError(errors.getOrDefault(name, ""))
                    .setQueued(queued.getOrDefault(name, 0L).intValue())
                    .setSent(totals.sent())
                    .setFailed(totals.failed());
            if (totals.sent() > 0) {
                status.setLastSentAt(EventLog.timestamp(totals.lastSentUnixMillis()));
            }
        });
        return reply.build();
    }

    /** Called periodically. Only voters ask, and only if they have receivers or the leader has. */
    void compareVoters() {
        boolean voter = replication.consensus().view().voters().stream()
                .anyMatch(each -> each.node().equals(membership.directory().self()));
        if (!voter
                || (parts.get().receivers().entries().isEmpty()
                        && replication.control().view().receivers().size() <= 1
                        && !deliveries.needsVoters())) {
            differences.set(List.of());
            return;
        }
        var unused = gather().thenAccept(reply -> {
            List<String> before = Objects.requireNonNull(differences.getAndSet(reply.getWarningsList()));
            reply.getWarningsList().stream()
                    .filter(warning -> !before.contains(warning))
                    .forEach(LOG::warn);
        });
    }

    private CompletableFuture<ReceiversReply> gather() {
        RaftView raft = replication.consensus().view();
        MemberDirectory members = membership.directory();
        ReceiversReply local = local();
        List<NodeRef> voters = new ArrayList<>();
        List<String> warnings = new ArrayList<>();
        for (Member voter : raft.voters().stream()
                .flatMap(each -> membership.view().member(each.node()).stream())
                .toList()) {
            if (!voter.id().equals(members.self()) && voter.state().isCounted()) {
                voters.add(members.ref(voter.id()));
            }
        }
        ReceiversRequest request =
                ReceiversRequest.newBuilder().setLocalOnly(true).build();
        return membership
                .fanout()
                .all(voters, Fanout.call(NotificationsGrpc.getReceiversMethod(), request))
                .thenApply(gathered -> {
                    deliveries.deputy().learn(alertReceivers(gathered.replies()));
                    gathered.replies().values().forEach(other -> warnings.addAll(differences(local, other)));
                    Collections.sort(warnings);
                    return raft.leader().map(members::ref).map(gathered.replies()::get).orElse(local).toBuilder()
                            .addAllWarnings(warnings)
                            .addAllUnreached(gathered.unreached())
                            .build();
                });
    }

    private static Map<NodeId, Set<String>> alertReceivers(Map<NodeRef, ReceiversReply> replies) {
        Map<NodeId, Set<String>> byVoter = new HashMap<>();
        replies.forEach((voter, reply) -> byVoter.put(
                NodeId.parse(voter.getId()),
                reply.getReceiversList().stream()
                        .filter(ReceiverStatus::getTakesAlerts)
                        .map(ReceiverStatus::getName)
                        .collect(Collectors.toSet())));
        return byVoter;
    }

    /** A receiver that a host cannot set up is already shared, so it gets that host's reason instead of the advice to share it. */
    static List<String> differences(ReceiversReply own, ReceiversReply other) {
        List<String> warnings = new ArrayList<>();
        unavailable(other)
                .forEach(receiver -> warnings.add("Voter " + other.getSource() + " cannot notify receiver "
                        + receiver.getName() + ": " + receiver.getError()));
        Set<String> notSetUp = Stream.concat(unavailable(own), unavailable(other))
                .map(ReceiverStatus::getName)
                .collect(Collectors.toSet());
        difference(own, other, notSetUp).ifPresent(warnings::add);
        return warnings;
    }

    private static Stream<ReceiverStatus> unavailable(ReceiversReply reply) {
        return reply.getReceiversList().stream()
                .filter(receiver -> receiver.getType().equals(InertNotifier.UNAVAILABLE.name()));
    }

    private static Optional<String> difference(ReceiversReply own, ReceiversReply other, Set<String> ignored) {
        Map<String, String> ours = fingerprints(own);
        Map<String, String> theirs = fingerprints(other);
        String differing = Stream.concat(ours.keySet().stream(), theirs.keySet().stream())
                .distinct()
                .filter(name -> !ignored.contains(name) && !Objects.equals(ours.get(name), theirs.get(name)))
                .collect(Collectors.joining(", "));
        return differing.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "Receiver settings differ between %s and voter %s (%s), so a failover can change who is notified; share one alerting section with `gossamer config apply`"
                                .formatted(own.getSource(), other.getSource(), differing));
    }

    private static Map<String, String> fingerprints(ReceiversReply reply) {
        Map<String, String> fingerprints = new TreeMap<>(Map.of("routes or thresholds", reply.getRoutingFingerprint()));
        reply.getReceiversList().forEach(receiver -> fingerprints.put(receiver.getName(), receiver.getFingerprint()));
        return fingerprints;
    }

    private CompletableFuture<TestReceiverReply> test(String name) {
        ReceiverSet receivers = parts.get().receivers();
        String node = deliveries.sender().nodeName();
        Notifier notifier = receivers
                .notifier(name)
                .orElseThrow(() -> new CallFailure(
                        CallFailure.Kind.NOT_FOUND,
                        node + " has no receiver named '" + name + "'"
                                + Nearest.hint(name, receivers.entries().keySet()),
                        "`gossamer receivers` lists them"));
        return Delivery.guarded(() -> notifier.sendGroup(testMessage(name)))
                .completeOnTimeout(
                        Delivery.failed("no answer within 2 minutes; the attempt continues"), 2, TimeUnit.MINUTES)
                .thenApply(delivery -> {
                    boolean delivered = delivery instanceof Delivery.Delivered;
                    if (delivered) {
                        deliveries.health().record(name, delivery);
                        reportPassedTest(name);
                    } else {
                        deliveries.health().countFailed(name);
                        LOG.warn("Test message to receiver {} failed: {}", name, delivery.cause());
                    }
                    return TestReceiverReply.newBuilder()
                            .setDelivered(delivered)
                            .setError(delivery.cause())
                            .setSender(node)
                            .build();
                });
    }

    private Message testMessage(String receiver) {
        NotifyDriver.Sender sender = deliveries.sender();
        String id = Digest.of(sender.nodeName() + clock.monotonicNanos());
        AlertNotification alert = AlertNotification.newBuilder()
                .setVersion(1)
                .setAlertId(id)
                .setIdempotencyKey(id + "-firing")
                .setSequence(1)
                .setStatus("firing")
                .setCluster(sender.cluster())
                .setSender(sender.nodeName())
                .setScope("local")
                .setRule("test")
                .setSeverity("info")
                .setSubject(sender.nodeName())
                .setSummary("Test message for receiver " + receiver + ". No action is needed.")
                .setStartsAt(Instant.ofEpochMilli(clock.wallMillis()).toString())
                .build();
        return new Message(
                alert.getIdempotencyKey(),
                Message.Kind.TEST,
                sender,
                Message.of(alert).groups(),
                deliveries.active(receiver, parts.get()),
                List.of());
    }

    /** A refused message is not retried, so without this the leader would not learn that the receiver works again. */
    private void reportPassedTest(String name) {
        AlertRecord alert =
                ReceiverFailingDetector.open(replication.control().view()).get(name);
        if (alert != null) {
            AlertChange change = AlertChange.newBuilder()
                    .setExpectedRevision(alert.getRevision())
                    .setAfter(alert.toBuilder().setTestsPassed(alert.getTestsPassed() + 1))
                    .build();
            var unused = replication.decisions().decide(stamp -> Commands.alerts(stamp, List.of(change)));
        }
    }
}
