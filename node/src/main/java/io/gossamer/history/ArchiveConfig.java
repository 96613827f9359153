package io.gossamer.history;

import io.gossamer.config.ConfigKey;
import io.gossamer.config.ConfigSection;
import io.gossamer.config.GossamerConfig;
import io.gossamer.config.value.Quantity;
import io.gossamer.storage.archive.RetentionPolicy;
import java.time.Duration;
import java.util.List;

/** The {@code history.*} keys of the long-term archive. A budget of 0 is automatic. */
public record ArchiveConfig(Duration rollupRetention, Duration replicaRetention, long diskMaxBytes) {
    private static final ConfigKey<Duration> ROLLUPS = ConfigKey.of(
                    "history.rollup_retention",
                    Quantity.duration("1d", "3650d"),
                    "397d",
                    "How long minute and hour rollups, events and incidents are kept (13 months).")
            .reloadable();
    private static final ConfigKey<Duration> REPLICAS = ConfigKey.of(
                    "history.replica_retention",
                    Quantity.duration("1d", "90d"),
                    "7d",
                    "How long a voter keeps rollups of other nodes' links.")
            .reloadable();
    private static final ConfigKey<Long> DISK_MAX = ConfigKey.optional(
                    "history.disk_max",
                    Quantity.size("16MiB", "16TiB"),
                    "Disk budget; the finest, oldest data goes first. Unset: 4GiB plus twice the history found on upgrade.")
            .reloadable();

    public static final ConfigSection<ArchiveConfig> SECTION = ConfigSection.of(
            List.of(ROLLUPS, REPLICAS, DISK_MAX),
            (values, context) -> new ArchiveConfig(
                    values.get(ROLLUPS),
                    values.get(REPLICAS),
                    values.find(DISK_MAX).orElse(0L)));

    static RetentionPolicy policy(GossamerConfig config) {
        ArchiveConfig archive = config.section(SECTION);
        return new RetentionPolicy(
                config.history().retention(), archive.rollupRetention, archive.replicaRetention, archive.diskMaxBytes);
    }

    /** Registers the section. */
    public static final class Provider implements ConfigSection.Provider {
        @Override
        public ConfigSection<?> section() {
            return SECTION;
        }
    }
}
