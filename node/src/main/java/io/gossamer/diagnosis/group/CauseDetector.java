package io.gossamer.diagnosis.group;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.alerting.paging.Paging;
import io.gossamer.alerting.rule.CausePlan;
import io.gossamer.control.ControlView;
import io.gossamer.detect.Detection;
import io.gossamer.detect.Detector;
import io.gossamer.detect.RuleDefinition;
import io.gossamer.detect.Verdict;
import io.gossamer.proto.AlertRecord;
import io.gossamer.services.ServiceAlertConfig;
import io.gossamer.services.ServiceMonitor;
import io.gossamer.services.Symptom;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The {@code root_cause} rule, whose alerts are incidents. While service alerts are open, the leader analyses in the background, and each
 * evaluation uses the latest result without waiting for it. Called on the alert thread.
 */
public final class CauseDetector implements Detector {
    /** Runs analyses. Its methods never block. */
    public interface Analyst {
        /** Starts an analysis of these alerts if one is due, or ends analysing if there are none. */
        void watch(List<AlertRecord> symptoms);

        /** The latest result, or {@link Findings#NONE} if it is stale. */
        Findings findings();
    }

    private final Analyst analyst;
    private final ServiceMonitor monitor;
    private final ServiceAlertConfig config;
    private final Duration waitMax;
    private final LongSupplier stateNanos;

    /** By id, since when this leader has known each service alert to be due. */
    private final Map<String, Long> dueNanos;

    /** By id, when each open alert was last seen with its condition cleared. */
    private final Map<String, Long> clearMillis;

    /** By id, the onset that the counts first gave for each service alert. Later ones move with the window. */
    private final Map<String, Long> onsetsMillis;

    private Map<String, Set<String>> pairsByKey = Map.of();
    private final AtomicReference<Optional<IncidentPlan>> plan;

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
        dueNanos = new HashMap<>();
        clearMillis = new HashMap<>();
        onsetsMillis = new HashMap<>();
        plan = new AtomicReference<>(Optional.empty());
    }

    /** Continues with other settings. A reload can come in the middle of an evaluation, which must not lose its plan. */
    public CauseDetector(CauseDetector earlier, ServiceAlertConfig config, Duration waitMax) {
        this.config = config;
        this.waitMax = waitMax;
        analyst = earlier.analyst;
        monitor = earlier.monitor;
        stateNanos = earlier.stateNanos;
        dueNanos = earlier.dueNanos;
        clearMillis = earlier.clearMillis;
        onsetsMillis = earlier.onsetsMillis;
        plan = earlier.plan;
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
        List<AlertRecord> symptoms = picture.raft().isLeader() ? SymptomAlerts.withSigns(picture.control()) : List.of();
        analyst.watch(sinceRelapse(
                symptoms.stream()
                        .filter(alert -> !FloodAlerts.isEffect(alert, picture.control()))
                        .toList(),
                picture));
        long now = stateNanos.getAsLong();
        Set<String> fading = symptoms.stream()
                .filter(alert -> isFading(alert, picture.wallUnixMillis()))
                .map(AlertRecord::getId)
                .collect(Collectors.toSet());
        // One that outlasts a resolved cause begins to wait for an analysis only when that link ends.
        Set<String> due = symptoms.stream()
                .filter(SymptomAlerts::isDue)
                .filter(alert -> !WorkloadAlerts.awaitsReplacement(alert, analyst.findings()))
                .filter(alert -> !fading.contains(alert.getId()))
                .filter(alert ->
                        alert.getCauseId().isEmpty() || picture.control().open().containsKey(alert.getCauseId()))
                .map(AlertRecord::getId)
                .collect(Collectors.toSet());
        dueNanos.keySet().retainAll(due);
        due.forEach(id -> dueNanos.putIfAbsent(id, now));
        if (!picture.raft().isLeader()) {
            return List.of();
        }
        Mesh mesh = new Mesh(
                picture.self(),
                picture.control(),
                now,
                picture.wallUnixMillis(),
                monitor.symptoms().stream().collect(Collectors.toMap(Symptom::id, symptom -> symptom, (a, b) -> a)),
                monitor.sites(),
                id -> now - dueNanos.getOrDefault(id, now),
                onsetsMillis,
                target -> picture.targets().getOrDefault(target, List.of()).stream()
                        .anyMatch(probe -> !probe.summary().getLastError().isEmpty()),
                names -> NetworkAlerts.pairKey(picture, names),
                pairsByKey,
                monitor::servicesOn,
                node -> DaemonRestarts.startedMillis(picture, node));
        // Trouble that returns has a new onset.
        onsetsMillis
                .keySet()
                .retainAll(symptoms.stream().map(AlertRecord::getId).collect(Collectors.toSet()));
        symptoms.forEach(alert -> mesh.counts(alert)
                .ifPresent(counts -> onsetsMillis.putIfAbsent(alert.getId(), counts.onsetUnixMillis())));
        IncidentPlan current = new IncidentPlan(mesh, analyst.findings(), config, waitMax, fading);
        plan.set(Optional.of(current));
        return current.detections;
    }

    /** A quiet service takes minutes to prove its recovery, and so outlasts its cause. That is no new incident without new bad requests. */
    private boolean isFading(AlertRecord alert, long nowMillis) {
        return alert.getCauseId().isEmpty()
                && SymptomAlerts.isSymptom(alert)
                && alert.hasFiringAt()
                && alert.getNotificationsList().stream()
                        .allMatch(message -> message.getReceiver().equals(Paging.LOG))
                && nowMillis
                                - clearMillis.getOrDefault(
                                        alert.getId(), alert.getFiringAt().getWallUnixMillis())
                        > 2 * config.window().toMillis()
                && monitor.symptoms().stream()
                        .noneMatch(
                                each -> each.id().equals(SymptomAlerts.id(alert)) && (each.ripe() || each.overLimit()));
    }

    /** Trouble that returns before its alert resolves may have another cause, so it is analysed from its return. */
    private List<AlertRecord> sinceRelapse(List<AlertRecord> symptoms, MeshPicture picture) {
        clearMillis.keySet().retainAll(picture.control().open().keySet());
        picture.control().open().values().stream()
                .filter(AlertRecord::hasClearSince)
                .forEach(alert -> clearMillis.put(alert.getId(), picture.wallUnixMillis()));
        return symptoms.stream()
                .map(alert -> Optional.ofNullable(clearMillis.get(alert.getId()))
                        .map(millis -> alert.toBuilder()
                                .setPendingAt(alert.getPendingAt().toBuilder().setWallUnixMillis(millis))
                                .build())
                        .orElse(alert))
                .toList();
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

    /** An incident ends with its last symptom, and for the same reason. */
    @Override
    public Verdict judge(MeshPicture picture, String key) {
        ControlView control = picture.control();
        Optional<AlertRecord> open = control.open(CausePlan.RULE, key).filter(SymptomAlerts::isFiring);
        if (open.isEmpty()) {
            return Verdict.cleared("the diagnosis was not confirmed");
        }
        List<AlertRecord> linked = Stream.concat(control.open().values().stream(), control.resolved().stream())
                .filter(alert -> Mesh.leadId(alert).equals(open.get().getId())
                        && alert.hasFiringAt()
                        && (SymptomAlerts.isSymptom(alert) || SymptomAlerts.isSign(alert)))
                .toList();
        boolean onlyFloods = linked.stream().allMatch(FloodAlerts::isFlood);
        List<AlertRecord> symptoms = linked.stream()
                .filter(alert -> onlyFloods || !FloodAlerts.isFlood(alert))
                .toList();
        List<AlertRecord> lasting =
                symptoms.stream().filter(alert -> !alert.hasResolvedAt()).toList();
        if (lasting.stream().anyMatch(alert -> !alert.hasClearSince())
                && (!open.get().hasClearSince() || isAboutToResolve(open.get()))) {
            return Verdict.blind();
        }
        if (lasting.isEmpty() && !symptoms.isEmpty()) {
            AlertRecord last = symptoms.get(symptoms.size() - 1);
            return last.getLapsed() ? Verdict.lapsed(last.getResolveReason()) : Verdict.over(last.getResolveReason());
        }
        long now = stateNanos.getAsLong();
        long clearNanos = lasting.stream()
                .mapToLong(alert ->
                        alert.hasClearSince() ? now - alert.getClearSince().getStateNanos() : 0)
                .min()
                .orElse(0);
        // A symptom that has returned and cleared again resolves later, and would page if it came back without its
        // incident.
        if (!lasting.isEmpty()
                && open.get().hasClearSince()
                && isAboutToResolve(open.get())
                && now - open.get().getClearSince().getStateNanos() - clearNanos
                        > config.step().toNanos()) {
            return Verdict.blind();
        }
        // It sees its symptoms an evaluation late, so it must not be due to resolve before they are.
        return Verdict.clearedFor(
                "it no longer affects any service",
                Math.max(0, clearNanos - config.interval().toNanos()));
    }

    /** A symptom that returns waits for an analysis. If its incident resolved meanwhile, it would page again. */
    private boolean isAboutToResolve(AlertRecord incident) {
        return stateNanos.getAsLong() - incident.getClearSince().getStateNanos()
                >= config.holdFor().toNanos() - SymptomGroups.OPENING_NANOS;
    }
}
