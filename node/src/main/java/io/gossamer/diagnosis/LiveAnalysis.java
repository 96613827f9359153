package io.gossamer.diagnosis;

import io.gossamer.control.ControlView;
import io.gossamer.core.time.TimeRange;
import io.gossamer.diagnosis.cause.Explanation;
import io.gossamer.diagnosis.incident.SymptomAlerts;
import io.gossamer.diagnosis.sample.Period;
import io.gossamer.diagnosis.sample.Sampler;
import io.gossamer.diagnosis.spans.Sample;
import io.gossamer.diagnosis.spans.SlowThresholds;
import io.gossamer.proto.AlertRecord;
import io.gossamer.services.ServiceAlertConfig;
import io.gossamer.services.ServiceMonitor;
import io.gossamer.services.Symptom;
import io.gossamer.time.Clock;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Explains the trouble that is going on. It has its own thread and memory, so it never waits behind users' queries. Blocking; one analysis
 * runs at a time.
 */
public final class LiveAnalysis {
    /** A baseline that lacks some nodes' spans is drawn again after this time. */
    private static final long INCOMPLETE_NANOS = Duration.ofMinutes(1).toNanos();

    private static final long COMPLETE_NANOS = Duration.ofMinutes(10).toNanos();

    /** Exporters send every half interval, and take a moment to do so. */
    private static final double UNSETTLED_INTERVALS = 0.7;

    /**
     * @param alerts ids of those that it was chosen for
     * @param services the names of their services
     * @param focus the services that it was drawn for, if it depends on that
     */
    private record Cached(
            Baselines.Choice choice,
            Set<String> alerts,
            Set<String> services,
            Optional<Set<String>> focus,
            long expiresNanos) {
        boolean serves(Set<String> ids, Set<String> names, Set<String> all) {
            return !Collections.disjoint(alerts, ids)
                    && focus.orElse(all).containsAll(all)
                    && names.stream()
                            .allMatch(name ->
                                    services.contains(name) || choice.baseline().knows(name));
        }
    }

    private final Clock clock;
    private final Supplier<ControlView> control;
    private final Supplier<ServiceAlertConfig> config;
    private final ServiceMonitor monitor;
    private final Supplier<Evidence> sources;
    private final TopologyAnalysis topology;

    /** The baselines of the ongoing trouble, the latest first. */
    private volatile List<Cached> cached = List.of();

    /** Those of the latest symptoms, which also apply to a cached baseline. */
    private volatile SlowThresholds slow = SlowThresholds.UNKNOWN;

    public LiveAnalysis(
            Clock clock,
            Supplier<ControlView> control,
            Supplier<ServiceAlertConfig> config,
            ServiceMonitor monitor,
            Supplier<Evidence> sources,
            TopologyAnalysis topology) {
        this.topology = topology;
        this.clock = clock;
        this.control = control;
        this.config = config;
        this.monitor = monitor;
        this.sources = sources;
    }

    /** @param dependants the alerts about programs, which may only have lost something that they call */
    Explanation explain(List<AlertRecord> alerts, List<AlertRecord> dependants) {
        List<AlertRecord> ofServices =
                alerts.stream().filter(SymptomAlerts::isSymptom).toList();
        return topology.explain(alerts, dependants, Waves.explain(ofServices, wave -> explainWave(wave, ofServices)));
    }

    /** Examines the time since the wave's service alerts began, or their last window. */
    private Explanation explainWave(List<AlertRecord> wave, List<AlertRecord> alerts) {
        Set<String> ids = wave.stream().map(SymptomAlerts::id).collect(Collectors.toSet());
        ServiceAlertConfig settings = config.get();
        List<Symptom> symptoms = monitor.symptoms();
        slow = SlowThresholds.of(settings, symptoms);
        long end = clock.wallNanos();
        long onset = symptoms.stream()
                .filter(symptom -> ids.contains(symptom.id()))
                .mapToLong(symptom ->
                        1_000_000 * symptom.onsetUnixMillis() - settings.step().toNanos())
                .min()
                .orElse(end - settings.window().toNanos());
        TimeRange range = new TimeRange(
                Math.max(
                        end - COMPLETE_NANOS, Math.min(end - settings.interval().toNanos(), onset)),
                end);
        Set<String> focus = SymptomAlerts.names(alerts);

        Evidence evidence = sources.get();
        Sampler sampler = new Sampler(evidence.nodes(), focus);
        Sample sample = sampler.draw(
                Period.of(range),
                Sampler.Size.RANGE,
                end - (long) (UNSETTLED_INTERVALS * settings.interval().toNanos()));
        long now = clock.monotonicNanos();
        Set<String> alertIds = wave.stream().map(AlertRecord::getId).collect(Collectors.toSet());
        Set<String> names = SymptomAlerts.names(wave);
        Cached known = cached.stream()
                .filter(each -> now - each.expiresNanos() <= 0 && each.serves(alertIds, names, focus))
                .findFirst()
                .orElseGet(() -> new Cached(
                        Baselines.choose(
                                range.fromNanos(),
                                sampler,
                                control.get(),
                                settings,
                                (service, operation) -> slow.millis(service, operation),
                                names),
                        alertIds,
                        names,
                        Optional.of(focus).filter(services -> sampler.isCrowded()),
                        now + (evidence.isComplete() ? COMPLETE_NANOS : INCOMPLETE_NANOS)));
        cached = Stream.concat(
                        Stream.of(known),
                        cached.stream().filter(each -> Collections.disjoint(each.alerts(), known.alerts())))
                .limit(Waves.ANALYSED_MAX)
                .toList();
        return evidence.explain(
                sample,
                known.choice().baseline(),
                new Evidence.Scope(
                        range,
                        known.choice().period(),
                        Alerts.firing(control.get(), range, settings),
                        Alerts.absent(alerts, symptoms),
                        ""));
    }

    /** Releases the cached baselines. */
    void forget() {
        cached = List.of();
    }
}
