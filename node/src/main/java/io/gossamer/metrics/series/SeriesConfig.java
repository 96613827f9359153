package io.gossamer.metrics.series;

import io.gossamer.config.ConfigKey;
import io.gossamer.config.ConfigSection;
import io.gossamer.config.value.Quantity;
import io.gossamer.config.value.Scalars;
import io.gossamer.storage.series.SeriesLimits;
import java.time.Duration;
import java.util.List;

/** Settings of the series store and of queries. */
public record SeriesConfig(SeriesLimits limits, long freeBytesMin, Duration queryTimeout, long querySamplesMax) {
    private static final ConfigKey<Duration> RETENTION = ConfigKey.of(
                    "metrics.retention",
                    Quantity.duration("2h", "3650d"),
                    "15d",
                    "How long every sample of a series is stored.")
            .reloadable();
    private static final ConfigKey<Duration> ROLLUP_RETENTION = ConfigKey.of(
                    "metrics.rollup_retention",
                    Quantity.duration("2h", "3650d"),
                    "397d",
                    "How long a few samples per series and hour are stored.")
            .reloadable();
    private static final ConfigKey<Long> DISK_MAX = ConfigKey.of(
                    "metrics.disk_max",
                    Quantity.size("128MiB", "1024GiB"),
                    "4GiB",
                    "Disk budget of the series store. The oldest samples are rolled up first.")
            .reloadable();
    private static final ConfigKey<Integer> SERIES_MAX = ConfigKey.of(
                    "metrics.series_max",
                    Scalars.whole(0, 10_000_000),
                    "200000",
                    "Most series on this node that received a sample in the last hour.")
            .reloadable();
    private static final ConfigKey<Integer> JOB_SERIES_MAX = ConfigKey.of(
                    "metrics.series_per_job_max",
                    Scalars.whole(0, 10_000_000),
                    "150000",
                    "Most of those series that have the same job label.")
            .reloadable();
    private static final ConfigKey<Duration> QUERY_TIMEOUT = ConfigKey.of(
                    "metrics.query_timeout",
                    Quantity.duration("1s", "10m"),
                    "30s",
                    "Longest time that a PromQL query may take.")
            .reloadable();
    private static final ConfigKey<Integer> QUERY_SAMPLES_MAX = ConfigKey.of(
                    "metrics.query_samples_max",
                    Scalars.whole(1_000, 1_000_000_000),
                    "4000000",
                    "Most samples that a query may hold in this node's memory. Samples that are only aggregated do not count.")
            .reloadable();

    public static final ConfigSection<SeriesConfig> SECTION = ConfigSection.of(
            List.of(
                    RETENTION,
                    ROLLUP_RETENTION,
                    DISK_MAX,
                    SERIES_MAX,
                    JOB_SERIES_MAX,
                    QUERY_TIMEOUT,
                    QUERY_SAMPLES_MAX),
            (values, context) -> new SeriesConfig(
                    new SeriesLimits(
                            values.get(RETENTION),
                            values.get(ROLLUP_RETENTION),
                            values.get(DISK_MAX),
                            values.get(SERIES_MAX),
                            values.get(JOB_SERIES_MAX)),
                    // Like tracing, metrics stop well before link history and Raft run out of space.
                    context.core().history().diskFreeMinBytes() + (128L << 20),
                    values.get(QUERY_TIMEOUT),
                    values.get(QUERY_SAMPLES_MAX)));

    /** Registers the section. */
    public static final class Provider implements ConfigSection.Provider {
        @Override
        public ConfigSection<?> section() {
            return SECTION;
        }
    }
}
