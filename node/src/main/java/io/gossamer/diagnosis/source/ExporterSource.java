package io.gossamer.diagnosis.source;

import io.gossamer.promql.model.Labels;
import io.gossamer.promql.model.Matcher;
import io.gossamer.promql.model.Samples;
import io.gossamer.promql.model.SeriesSource;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Facts;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Product;
import io.gossamer.topology.Source;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Observes steps at the onset in the series that this node scrapes from the exporters of common servers. */
public record ExporterSource(String node, SeriesSource series) implements Source {
    private static final Map<String, String> PROGRAMS = programsByPrefix();
    private static final List<Matcher> EXPORTED = List.of(
            new Matcher("__name__", Matcher.Type.REGEX, "(" + String.join("|", PROGRAMS.keySet()) + ")_.*"),
            new Matcher("__name__", Matcher.Type.NOT_REGEX, ".*(_bucket|exporter_.*|scrape_.*)"));

    private static final long BEFORE_MILLIS = Duration.ofMinutes(5).toMillis();
    private static final int SAMPLES_MIN = 3;
    private static final double STEP_FACTOR = 3;
    private static final int STEPS_PER_SERVER_MAX = 2;

    /** A server is named after the prefix of its series, if that is one of its names. */
    private static Map<String, String> programsByPrefix() {
        Map<String, String> programs = new HashMap<>();
        for (Product product : Product.values()) {
            product.seriesPrefix()
                    .ifPresent(prefix ->
                            programs.put(prefix, Product.ofProgram(prefix).isPresent() ? prefix : product.id()));
        }
        return programs;
    }

    @Override
    public void observe(Inquiry inquiry, Facts facts) {
        List<Observation> steps = new ArrayList<>();
        series.select(
                EXPORTED,
                inquiry.sinceMillis() - BEFORE_MILLIS,
                inquiry.nowMillis(),
                (labels, samples) -> step(labels, samples, inquiry).ifPresent(steps::add));
        steps.sort(Comparator.comparingDouble(step -> -(step.value() + 1) / (step.usual() + 1)));
        Map<Entity, Integer> reported = new HashMap<>();
        steps.stream()
                .filter(step -> reported.merge(step.entity(), 1, Integer::sum) <= STEPS_PER_SERVER_MAX)
                .forEach(facts::add);
    }

    /** A counter qualifies too if it had hardly counted before, as those of errors have. */
    private Optional<Observation> step(Labels labels, Samples samples, Inquiry inquiry) {
        samples.removeStaleMarkers();
        int before = 0;
        double peak = 0;
        for (; before < samples.size() && samples.time(before) < inquiry.sinceMillis(); before++) {
            peak = Math.max(peak, samples.value(before));
        }
        int last = samples.size() - 1;
        if (before < SAMPLES_MIN || before > last || !(samples.value(last) >= STEP_FACTOR * Math.max(1, peak))) {
            return Optional.empty();
        }
        String name = labels.metricName();
        String prefix = name.substring(0, name.indexOf('_'));
        Entity server = Entity.instance(
                labels.get("node").isEmpty() ? node : labels.get("node"), PROGRAMS.getOrDefault(prefix, prefix));
        return Optional.of(Observation.of(server, Observation.Kind.STEP, samples.time(before), samples.time(last))
                .measuring(samples.value(last), samples.value(before - 1))
                .quoting(name));
    }
}
