package io.gossamer.lab.replay;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.alerting.dispatch.Duty;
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
import io.gossamer.diagnosis.BackgroundAnalyst;
import io.gossamer.diagnosis.DiagnosisConfig;
import io.gossamer.diagnosis.LiveAnalysis;
import io.gossamer.diagnosis.TopologyAnalysis;
import io.gossamer.diagnosis.cause.Explanation;
import io.gossamer.diagnosis.incident.CauseDetector;
import io.gossamer.inventory.HostRule;
import io.gossamer.lab.stock.Notification;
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
import io.gossamer.notify.NotifyDriver;
import io.gossamer.proto.AlertPhase;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.Change;
import io.gossamer.proto.Command;
import io.gossamer.proto.EvidenceFrame;
import io.gossamer.proto.NotificationOutcome;
import io.gossamer.proto.NotificationRecord;
import io.gossamer.proto.NotificationState;
import io.gossamer.services.ServiceAlertConfig;
import io.gossamer.services.ServiceMonitor;
import io.gossamer.time.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The leader of a replay: the daemon's own rules, analysis and replicated state, and one receiver with the default group wait. */
final class ReplayedLeader {
    private static final String RECEIVER = "ops";
    private static final NotifyDriver.Sender SENDER = new NotifyDriver.Sender("lab", "leader");

    final ServiceMonitor monitor;
    final RecordedExcuses excuses = new RecordedExcuses();
    final List<Notification> sent = new ArrayList<>();

    private final Clock clock;
    private final List<ReplayedNode> nodes;
    private final ControlState state = new ControlState(ControlLimits.SHIPPED, new Tally("control"));
    private final StateTime stateTime = new StateTime();
    private final Evaluator evaluator;
    private final BackgroundAnalyst analyst;
    private final Queue<Runnable> analyses = new ArrayDeque<>();
    private final Grouping grouping = Grouping.defaults(Duration.ofHours(4));
    private final ReplayedMesh mesh;
    private long index;

    ReplayedLeader(List<ReplayedNode> nodes, Collection<Change> changes, GossamerConfig settings, Clock clock) {
        this.nodes = nodes;
        this.clock = clock;
        ServiceAlertConfig config = settings.section(ServiceAlertConfig.SECTION);
        monitor = new ServiceMonitor(() -> config, clock);
        mesh = new ReplayedMesh(nodes, changes);
        LiveAnalysis analysis = new LiveAnalysis(
                clock,
                state::view,
                () -> config,
                monitor,
                () -> new ReplayedEvidence(nodes, changes),
                new TopologyAnalysis(clock, state::view, monitor, mesh));
        analyst = new BackgroundAnalyst(analysis, clock, () -> config, analyses::add, examples -> {});
        CauseDetector incidents = new CauseDetector(
                analyst,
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
        registry.replace(
                "host",
                Stream.of(HostRule.values())
                        .map(rule -> mesh.detector(rule, settings))
                        .toList());
        registry.relateWith(excuses);
        registry.annotateWith(monitor.hostedServices());
        // Every evaluation runs as if a reload had come in its middle, which must change nothing.
        registry.explainWith(new CauseDetector(incidents, config, Duration.ZERO)::explain);
        AlertRules rules = AlertRules.shipped(Duration.ofMinutes(5)).with(registry);
        evaluator = new Evaluator(
                rules,
                rules.detectors().stream()
                        .map(builtIn -> RecordedDetector.whereNeeded(builtIn, mesh))
                        .toList(),
                List.of(),
                grouping.repeatInterval(),
                new Routing(
                        List.of(new Routing.Destination(Route.catchAll(RECEIVER, grouping), true, true)), List.of()),
                stateTime);
    }

    /** One evaluation. An analysis that the previous one started ends now. Returns what that analysis found, if there was one. */
    Optional<Explanation> tick() {
        monitor.evaluate();
        Optional<Runnable> analysis = Optional.ofNullable(analyses.poll());
        analysis.ifPresent(Runnable::run);
        evaluator.onTick(picture(), true).forEach(this::apply);
        deliver(grouping.groupWait());
        return analysis.map(done -> analyst.findings().explanation());
    }

    void receive(EvidenceFrame.Leader recorded) {
        mesh.recorded = recorded;
        recorded.getTargetsList().stream()
                .filter(target -> !state.view().targets().containsKey(target.getName()))
                .forEach(target ->
                        apply(Commands.addTarget(stateTime.stamp(clock.monotonicNanos(), clock.wallMillis()), target)));
    }

    private void apply(Command command) {
        state.apply(++index, command.toByteArray());
    }

    /** Sends what still waits in its group when the recording ends, as it does in an export that was made just after the page. */
    void finish() {
        deliver(Duration.ZERO);
    }

    private void deliver(Duration wait) {
        ControlView view = state.view();
        List<NotificationOutcome> outcomes = new ArrayList<>();
        for (AlertRecord alert : Stream.concat(view.open().values().stream(), view.resolved().stream())
                .toList()) {
            for (NotificationRecord record : alert.getNotificationsList()) {
                if (record.getState() == NotificationState.NOTIFICATION_QUEUED
                        && clock.wallMillis() - record.getQueuedAt().getWallUnixMillis() >= wait.toMillis()) {
                    AlertPhase phase = record.getTransition().equals("firing")
                            ? AlertPhase.PHASE_FIRING
                            : AlertPhase.PHASE_RESOLVED;
                    sent.add(new Notification(
                            clock.wallMillis(),
                            alert.toBuilder().setPhase(phase).build(),
                            Notification.textOf(new Duty(alert, record).notification(SENDER))));
                    outcomes.add(NotificationOutcome.newBuilder()
                            .setAlertId(alert.getId())
                            .setReceiver(record.getReceiver())
                            .setTransition(record.getTransition())
                            .setSequence(record.getSequence())
                            .setState(NotificationState.NOTIFICATION_SENT)
                            .build());
                }
            }
        }
        if (!outcomes.isEmpty()) {
            apply(Commands.notified(stateTime.stamp(clock.monotonicNanos(), clock.wallMillis()), outcomes));
        }
    }

    private MeshPicture picture() {
        long now = clock.monotonicNanos();
        NodeId self = nodes.stream().filter(node -> node.reachable).findFirst().orElseThrow().id;
        List<Member> members = nodes.stream().map(this::member).toList();
        RaftView raft = new RaftView(
                RaftView.Role.LEADER,
                1,
                Optional.of(self),
                List.of(new RaftView.Voter(self, "leader", "127.0.0.1:1")),
                Optional.empty(),
                1,
                "leader",
                index,
                index,
                0,
                Optional.of(now),
                true,
                "");
        return new MeshPicture(
                now,
                clock.wallMillis(),
                0,
                new MembershipView(index, self, self, members, Optional.empty(), false, 0),
                raft,
                List.of(),
                new TreeMap<>(),
                state.view(),
                false,
                mesh.probes(state.view()),
                new TreeMap<>(),
                new TreeMap<>());
    }

    private Member member(ReplayedNode node) {
        NodeProfile profile = new NodeProfile(
                node.name,
                new Zone(""),
                node.address,
                new NodePorts(1, 2, 3, 4, 5),
                Map.of(),
                "replay",
                0,
                Optional.empty(),
                Capability.all());
        List<NodeId> accusers = nodes.stream()
                .filter(other -> (node.suspected || !node.reachable) && other.reachable && !other.id.equals(node.id))
                .map(other -> other.id)
                .toList();
        return new Member(
                node.id,
                profile,
                !node.reachable ? MemberState.UNREACHABLE : node.suspected ? MemberState.SUSPECT : MemberState.ALIVE,
                1,
                0,
                accusers,
                accusers.size());
    }
}
