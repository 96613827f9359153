package io.gossamer.lab.weeks;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.alerting.route.Grouping;
import io.gossamer.alerting.route.Route;
import io.gossamer.alerting.route.Routing;
import io.gossamer.alerting.rule.AlertRules;
import io.gossamer.alerting.rule.DetectorRegistry;
import io.gossamer.alerting.state.Evaluator;
import io.gossamer.config.GossamerConfig;
import io.gossamer.control.Commands;
import io.gossamer.control.ControlLimits;
import io.gossamer.control.ControlState;
import io.gossamer.control.ControlView;
import io.gossamer.control.StateTime;
import io.gossamer.diagnosis.DiagnosisConfig;
import io.gossamer.diagnosis.cause.Explanation;
import io.gossamer.diagnosis.incident.Analyst;
import io.gossamer.diagnosis.incident.CauseDetector;
import io.gossamer.diagnosis.incident.Findings;
import io.gossamer.model.Capability;
import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.model.NodePorts;
import io.gossamer.model.NodeProfile;
import io.gossamer.model.RaftView;
import io.gossamer.model.Tally;
import io.gossamer.model.Zone;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.NotificationOutcome;
import io.gossamer.proto.NotificationRecord;
import io.gossamer.proto.NotificationState;
import io.gossamer.services.ServiceAlertConfig;
import io.gossamer.services.ServiceMonitor;
import io.gossamer.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A leader with the daemon's rules, grouping and outbox, and one receiver. No spans are stored, so no analysis finds a cause. */
final class Pager implements Analyst {
    static final NodeId NODE = new NodeId(1, 1);

    /** A firing notification: an alert's first, a rise of its severity, or a reminder. */
    record Sent(int second, String severity, String summary, boolean reminder) {}

    final ServiceMonitor monitor;
    final List<Sent> sent = new ArrayList<>();

    private final Clock clock;
    private final ControlState state = new ControlState(ControlLimits.SHIPPED, new Tally("control"));
    private final StateTime stateTime = new StateTime();
    private final Grouping grouping = Grouping.defaults(Duration.ofHours(4));
    private final Map<String, String> severities = new HashMap<>();
    private final Evaluator evaluator;
    private final MembershipView members;
    private Findings findings = Findings.NONE;
    private long index;

    Pager(GossamerConfig settings, Clock clock) {
        this.clock = clock;
        ServiceAlertConfig config = settings.section(ServiceAlertConfig.SECTION);
        monitor = new ServiceMonitor(() -> config, clock);
        CauseDetector incidents = new CauseDetector(
                this,
                monitor,
                config,
                settings.section(DiagnosisConfig.SECTION).causeWait(),
                () -> stateTime.now(clock.monotonicNanos()));
        DetectorRegistry registry = new DetectorRegistry();
        registry.onProblem(problem -> {
            throw new IllegalStateException(problem);
        });
        registry.replace("tracing", monitor.detectors(config));
        registry.replace("diagnosis", List.of(incidents));
        registry.explainWith(incidents::explain);
        evaluator = new Evaluator(
                AlertRules.shipped(Duration.ofMinutes(5)).with(registry),
                List.of(),
                grouping.repeatInterval(),
                new Routing(List.of(new Routing.Destination(Route.catchAll("ops", grouping), false, true)), List.of()),
                stateTime);
        NodeProfile profile = new NodeProfile(
                "n1",
                new Zone(""),
                "127.0.0.1",
                new NodePorts(1, 2, 3, 4, 5),
                Map.of(),
                "weeks",
                0,
                Optional.empty(),
                Capability.all());
        members = new MembershipView(
                1,
                NODE,
                NODE,
                List.of(new Member(NODE, profile, MemberState.ALIVE, 1, 0, List.of(), 0)),
                Optional.empty(),
                false,
                0);
    }

    @Override
    public void watch(Request request) {
        findings = findings.next(request, Explanation.NONE, clock.monotonicNanos());
    }

    @Override
    public Findings findings() {
        return findings;
    }

    ControlView view() {
        return state.view();
    }

    boolean hasOpenAlerts() {
        return !state.view().open().isEmpty();
    }

    /** Whether an alert has only just fired, so that each second may bring its page. */
    boolean isAboutToPage() {
        return hasOpenAlerts()
                && state.view().open().values().stream()
                        .anyMatch(alert ->
                                clock.wallMillis() - alert.getFiringAt().getWallUnixMillis() < 20_000);
    }

    /** Whether every open alert has fired, so that only its end or another symptom is to be expected. */
    boolean isSettled() {
        return monitor.symptoms().size() < state.view().open().size()
                && state.view().open().values().stream()
                        .allMatch(alert -> alert.hasFiringAt() && !alert.hasClearSince());
    }

    void tick(int second) {
        long now = clock.monotonicNanos();
        RaftView raft = new RaftView(
                RaftView.Role.LEADER,
                1,
                Optional.of(NODE),
                List.of(new RaftView.Voter(NODE, "n1", "127.0.0.1:1")),
                Optional.empty(),
                1,
                "n1",
                index,
                index,
                0,
                Optional.of(now),
                true,
                "");
        MeshPicture picture = new MeshPicture(
                now,
                clock.wallMillis(),
                0,
                members,
                raft,
                List.of(),
                new TreeMap<>(),
                state.view(),
                false,
                new TreeMap<>(),
                new TreeMap<>(),
                new TreeMap<>());
        evaluator.onTick(picture, true).forEach(command -> state.apply(++index, command.toByteArray()));
        for (AlertRecord alert : List.copyOf(state.view().open().values())) {
            alert.getNotificationsList().stream()
                    .filter(record -> record.getState() == NotificationState.NOTIFICATION_QUEUED)
                    .forEach(record -> deliver(alert, record, second));
        }
    }

    private void deliver(AlertRecord alert, NotificationRecord record, int second) {
        if (clock.wallMillis() - record.getQueuedAt().getWallUnixMillis()
                < grouping.groupWait().toMillis()) {
            return;
        }
        boolean reminder = alert.getSeverity().equals(severities.put(alert.getId(), alert.getSeverity()));
        sent.add(new Sent(second, alert.getSeverity(), alert.getSummary(), reminder));
        NotificationOutcome outcome = NotificationOutcome.newBuilder()
                .setAlertId(alert.getId())
                .setReceiver(record.getReceiver())
                .setTransition(record.getTransition())
                .setSequence(record.getSequence())
                .setState(NotificationState.NOTIFICATION_SENT)
                .build();
        state.apply(
                ++index,
                Commands.notified(stateTime.stamp(clock.monotonicNanos(), clock.wallMillis()), List.of(outcome))
                        .toByteArray());
    }
}
