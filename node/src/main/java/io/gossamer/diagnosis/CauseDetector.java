package io.gossamer.diagnosis;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.alerting.rule.CausePlan;
import io.gossamer.detect.Detection;
import io.gossamer.detect.Detector;
import io.gossamer.detect.RuleDefinition;
import io.gossamer.detect.Verdict;
import io.gossamer.proto.AlertPhase;
import io.gossamer.proto.AlertRecord;
import io.gossamer.tracing.alerts.ServiceAlertConfig;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * The {@code root_cause} rule. While service alerts are open, the leader analyses in the background, and each evaluation uses the latest
 * result without waiting for it. Called on the alert thread.
 */
final class CauseDetector implements Detector {
    /** A diagnosis that no analysis has repeated for this many windows is withdrawn, and its alerts go out by themselves. */
    private static final int UNCONFIRMED_WINDOWS_MAX = 3;

    /** Runs analyses. Its methods never block. */
    interface Analyst {
        /** Starts an analysis of these alerts if one is due, or ends analysing if there are none. */
        void watch(List<AlertRecord> symptoms);

        /** The latest result, or {@link Findings#NONE} if it is stale. */
        Findings findings();
    }

    private final Analyst analyst;
    private final ServiceAlertConfig config;
    private final Duration waitMax;
    private final LongSupplier stateNanos;
    private Map<String, Set<String>> pairsByKey = Map.of();
    private CausePlan plan = CausePlan.NONE;

    CauseDetector(Analyst analyst, ServiceAlertConfig config, Duration waitMax, LongSupplier stateNanos) {
        this.analyst = analyst;
        this.config = config;
        this.waitMax = waitMax;
        this.stateNanos = stateNanos;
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
                "Names the common cause of service alerts; configured under tracing.alerts");
    }

    @Override
    public List<Detection> detect(MeshPicture picture) {
        plan = CausePlan.NONE;
        boolean leads = picture.raft().isLeader();
        analyst.watch(leads ? Symptoms.current(picture.control()) : List.of());
        if (!leads) {
            return List.of();
        }
        CauseAlerts.Mesh mesh = new CauseAlerts.Mesh(
                picture.self(),
                picture.control(),
                stateNanos.getAsLong(),
                names -> NetworkAlerts.pairKey(picture, names),
                pairsByKey);
        CauseAlerts alerts = new CauseAlerts(mesh, analyst.findings(), config);
        plan = alerts.plan(waitMax);
        return alerts.detections;
    }

    /** The links of this evaluation. Its detections tell the next one which links each network alert stands for. */
    CausePlan explain(List<Detection> detections) {
        pairsByKey = detections.stream()
                .filter(detection -> !detection.pairs().isEmpty())
                .collect(Collectors.toMap(detection -> detection.finding().key(), Detection::pairs, (a, b) -> a));
        return plan;
    }

    @Override
    public Verdict judge(MeshPicture picture, String key) {
        Optional<AlertRecord> open = picture.control().open(CausePlan.RULE, key);
        if (open.isEmpty() || open.get().getPhase() == AlertPhase.PHASE_PENDING) {
            return Verdict.cleared("the diagnosis was not confirmed");
        }
        AlertRecord alert = open.get();
        if (Symptoms.current(picture.control()).stream()
                .noneMatch(symptom -> symptom.getCauseId().equals(alert.getId()))) {
            return Verdict.cleared("it no longer affects any service");
        }
        boolean stale = alert.hasUnjudgedSince()
                && stateNanos.getAsLong() - alert.getUnjudgedSince().getStateNanos()
                        > UNCONFIRMED_WINDOWS_MAX * config.window().toNanos();
        return stale ? Verdict.over("the diagnosis no longer holds; its alerts are sent separately") : Verdict.blind();
    }
}
