package io.gossamer.core.metrics;

import io.gossamer.model.Tally;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Tags;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Collects the meters of all modules and renders them for Prometheus. Thread-safe. */
public final class MetricsRegistry implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MetricsRegistry.class);
    /** So many names and reasons of tallies; more would be a bug, and is counted. */
    static final int COUNTERS_MAX = 4000;

    private static final int SCRAPERS_MAX = 64;

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

    private final Set<String> counters = new HashSet<>();

    private final Tally tally = new Tally("metrics");

    private final ProcessFigures process = new ProcessFigures();

    private final List<Supplier<? extends Collection<Tally>>> tallies = new CopyOnWriteArrayList<>();
    private final List<Runnable> refreshers = new CopyOnWriteArrayList<>();

    /** How many tally counters each recent scraper has seen, least recently active first. */
    private final Map<String, Integer> countersSeen = new LinkedHashMap<>();
    /** Tally counters from this index on read as zero in the current scrape. */
    private int firstUnseen = Integer.MAX_VALUE;

    public MetricsRegistry() {
        process.addTo(registry);
    }

    /** The Micrometer registry. Its meters are exported from zero. Names start with {@code gossamer_} and use base units. */
    public PrometheusMeterRegistry meters() {
        return registry;
    }

    /** Counts series that were dropped because of a cardinality limit. */
    public Tally tally() {
        return tally;
    }

    /** Exports each count as {@code gossamer_<component>_<name>_total}. */
    public void add(Tally... added) {
        List<Tally> fixed = List.of(added);
        addAll(() -> fixed);
    }

    /** Exports tallies that may appear later; the supplier is read at each scrape. */
    public void addAll(Supplier<? extends Collection<Tally>> source) {
        tallies.add(source);
    }

    /** The sum of a count over all exported tallies. */
    public long total(String name, String reason) {
        return tallies.stream()
                .flatMap(source -> source.get().stream())
                .mapToLong(each -> each.value(name, reason))
                .sum();
    }

    /** Runs before each scrape, so that related gauges can share one snapshot. */
    public void beforeScrape(Runnable refresh) {
        refreshers.add(refresh);
    }

    /**
     * Renders all series for a recurring scraper. Tally counters come into being with their first increment, which {@code increase()}
     * would miss. So a counter that is new since this scraper's last visit reads zero once, and has its value from the next visit on.
     */
    public synchronized String scrape(String scraper) {
        firstUnseen = Objects.requireNonNullElse(countersSeen.remove(scraper), Integer.MAX_VALUE);
        try {
            return scrape();
        } finally {
            firstUnseen = Integer.MAX_VALUE;
            countersSeen.put(scraper, counters.size());
            if (countersSeen.size() > SCRAPERS_MAX) {
                countersSeen.remove(countersSeen.keySet().iterator().next());
            }
        }
    }

    /** Renders all series in text format 0.0.4. */
    public synchronized String scrape() {
        for (Runnable refresh : refreshers) {
            try {
                refresh.run();
            } catch (RuntimeException e) {
                LOG.warn("Failed to refresh metrics; some series are stale", e);
            }
        }
        tallies.forEach(source -> source.get().forEach(this::addCounters));
        addCounters(tally);
        return registry.scrape();
    }

    private void addCounters(Tally component) {
        for (Tally.Name name : component.snapshot().keySet()) {
            String key = component.component() + ' ' + name.name() + ' ' + name.reason();
            if (counters.contains(key)) {
                continue;
            }
            if (counters.size() >= COUNTERS_MAX) {
                tally.count("counters_dropped", "too_many");
                return;
            }
            int index = counters.size();
            counters.add(key);
            String full = "gossamer_" + component.component() + "_" + name.name();
            FunctionCounter.builder(
                            full,
                            component,
                            source -> index >= firstUnseen ? 0 : source.value(name.name(), name.reason()))
                    .description("Count of " + name.name().replace('_', ' ') + " in " + component.component()
                            + ", by reason.")
                    .tags(Tags.of("reason", name.reason()))
                    .register(registry);
        }
    }

    @Override
    public void close() {
        registry.close();
    }
}
