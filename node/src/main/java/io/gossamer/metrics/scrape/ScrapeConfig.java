package io.gossamer.metrics.scrape;

import io.gossamer.config.ConfigKey;
import io.gossamer.config.ConfigSection;
import io.gossamer.config.ConfigValues;
import io.gossamer.config.value.Quantity;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The scrape jobs.
 *
 * @param ownInterval zero if the node does not record its own metrics
 */
public record ScrapeConfig(List<ScrapeJob> jobs, Duration ownInterval, Map<String, String> externalLabels) {
    private static final ConfigKey<Duration> OWN_INTERVAL = ConfigKey.of(
            "metrics.own_interval",
            Quantity.duration("0s", "2m"),
            "15s",
            "How often this node records its own /metrics for PromQL, from its first span, call, sample or query on; 0s for never.");
    private static final ConfigKey<ConfigValues> GLOBAL = ConfigKey.optional(
                    "metrics.global",
                    ScrapeJob.GLOBAL,
                    "Defaults of the scrape jobs, as in Prometheus' global section.")
            .reloadable();
    private static final ConfigKey<List<ConfigValues>> JOBS = ConfigKey.of(
                    "metrics.scrape_configs",
                    ScrapeJob.LIST,
                    "[]",
                    "Programs to scrape, in the form of Prometheus' scrape_configs.")
            .reloadable();

    public static final ConfigSection<ScrapeConfig> SECTION =
            ConfigSection.of(List.of(OWN_INTERVAL, GLOBAL, JOBS), (values, context) -> {
                Duration own = values.get(OWN_INTERVAL);
                if (!own.isZero() && own.toSeconds() < 1) {
                    throw values.error(OWN_INTERVAL, "must be 0s or at least 1s");
                }
                return new ScrapeConfig(
                        ScrapeJob.read(values.get(JOBS), values.find(GLOBAL)), own, externalLabels(values));
            });

    /** Of the jobs; zero without any. */
    public Duration longestInterval() {
        return jobs.stream().map(ScrapeJob::interval).max(Duration::compareTo).orElse(Duration.ZERO);
    }

    /** The default of rule groups, from the values of a whole configuration. */
    public static Duration evaluationInterval(ConfigValues values) {
        return values.find(GLOBAL)
                .flatMap(global -> global.find(ScrapeJob.EVALUATION_INTERVAL))
                .orElse(Duration.ofMinutes(1));
    }

    /** The labels that the alerts of rule groups and the series of remote write get. */
    public static Map<String, String> externalLabels(ConfigValues values) {
        return values.find(GLOBAL)
                .flatMap(global -> global.find(ScrapeJob.EXTERNAL_LABELS))
                .orElse(Map.of());
    }

    /** Registers the section. */
    public static final class Provider implements ConfigSection.Provider {
        @Override
        public ConfigSection<?> section() {
            return SECTION;
        }
    }
}
