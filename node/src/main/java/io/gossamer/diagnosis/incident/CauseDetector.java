package io.gossamer.diagnosis.incident;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.alerting.rule.CausePlan;
import io.gossamer.control.ControlView;
import io.gossamer.detect.Detection;
import io.gossamer.detect.Detector;
import io.gossamer.detect.RuleDefinition;
import io.gossamer.detect.Verdict;
import io.gossamer.proto.AlertRecord;
import io.gossamer.services.ServiceAlertConfig;
import io.gossamer.services.ServiceMonitor;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * The {@code root_cause} rule, whose alerts are incidents. While there are outages, the leader analyses in the background, and each
 * evaluation uses the latest result without waiting for it. Called on the alert thread.
 */
public final class CauseDetector implements Detector {
    private static final String RECOVERED = "the measurements are back to normal";

    private final Analyst analyst;
    private final ServiceMonitor monitor;
    private final ServiceAlertConfig config;
    private final Duration waitMax;
    private final LongSupplier stateNanos;
    private final AtomicReference<Optional<IncidentPlan>> plan;
    private Advisor advisor = (incident, cause) -> Optional.empty();
    private Map<String, Set<String>> pairsByKey = Map.of();

    public CauseDetector(
            Analyst analyst,
            ServiceMonitor monitor,
            ServiceAlertConfig config,
            Duration waitMax,
            LongSupplier stateNanos) {
        this.analyst = analyst;
        this.monitor = monitor;
        this.config = config;
        this.waitMax = waitMax;
        this.stateNanos = stateNanos;
        plan = new AtomicReference<>(Optional.empty());
    }

    /** Continues with other settings. A reload can come in the middle of an evaluation, which must not lose its plan. */
    public CauseDetector(CauseDetector earlier, ServiceAlertConfig config, Duration waitMax) {
        this.config = config;
        this.waitMax = waitMax;
        analyst = earlier.analyst;
        monitor = earlier.monitor;
        stateNanos = earlier.stateNanos;
        plan = earlier.plan;
        advisor = earlier.advisor;
    }

    /** Call it before the first evaluation. */
    public void adviseWith(Advisor chosen) {
        advisor = chosen;
    }

    @Override
    public String rule() {
        return CausePlan.RULE;
    }

    @Override
    public RuleDefinition definition() {
        return new RuleDefinition(
                config.severity(),
                Duration.ZERO,
                config.holdFor(),
                Map.of(),
                "Stands for the service alerts of one incident, and names their cause; configured under tracing.alerts");
    }

    @Override
    public List<Detection> detect(MeshPicture picture) {
        plan.set(Optional.empty());
        if (!picture.raft().isLeader()) {
            analyst.watch(Analyst.Request.NONE);
            return List.of();
        }
        IncidentPlan current = new IncidentPlan(
                new Mesh(picture, stateNanos.getAsLong(), monitor, pairsByKey), analyst.findings(), config, waitMax);
        current.addOpinions(advisor);
        analyst.watch(current.request());
        plan.set(Optional.of(current));
        return List.copyOf(current.detections.values());
    }

    /** The links of this evaluation. Its detections tell the next one which links each network alert stands for. */
    public CausePlan explain(List<Detection> detections) {
        pairsByKey = detections.stream()
                .filter(detection -> !detection.pairs().isEmpty())
                .collect(Collectors.toMap(detection -> detection.finding().key(), Detection::pairs, (a, b) -> a));
        return Objects.requireNonNull(plan.get())
                .map(current -> current.finish(detections))
                .orElse(CausePlan.NONE);
    }

    /** An incident ends with its last outage, and for the same reason, or when its outages have moved to another one. */
    @Override
    public Verdict judge(MeshPicture picture, String key) {
        ControlView control = picture.control();
        Optional<IncidentPlan> current = Objects.requireNonNull(plan.get());
        Optional<AlertRecord> open = control.open(CausePlan.RULE, key);
        if (current.isEmpty() || open.isEmpty()) {
            return Verdict.blind();
        }
        List<AlertRecord> alerts = current.get().alerts;
        if (alerts.stream()
                .map(AlertRecord::getEpisode)
                .anyMatch(episode -> episode.getLeft().equals(key) && !episode.hasHealthyNanos())) {
            return Verdict.unrecovered("the trouble goes on as a new incident");
        }
        long now = stateNanos.getAsLong();
        List<Long> healthyNanos = alerts.stream()
                .map(AlertRecord::getEpisode)
                .filter(episode -> episode.getIncident().getKey().equals(key) && episode.hasHealthyNanos())
                .map(episode -> now - episode.getHealthyNanos())
                .sorted()
                .toList();
        if (!healthyNanos.isEmpty()
                || alerts.stream()
                        .anyMatch(
                                alert -> alert.getEpisode().getFormer().getKey().equals(key))) {
            return Verdict.clearedFor(RECOVERED, healthyNanos.isEmpty() ? 0 : healthyNanos.get(0));
        }
        return control.resolved().stream()
                .filter(alert -> Mesh.leadId(alert).equals(open.get().getId()))
                .reduce((earlier, later) -> later)
                .map(last -> last.getLapsed()
                        ? Verdict.unrecovered(last.getResolveReason())
                        : Verdict.over(last.getResolveReason()))
                .orElse(Verdict.over(RECOVERED));
    }
}
