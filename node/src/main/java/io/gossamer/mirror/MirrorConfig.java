package io.gossamer.mirror;

import io.gossamer.config.ConfigKey;
import io.gossamer.config.ConfigSection;
import io.gossamer.config.value.Quantity;
import io.gossamer.config.value.Scalars;
import java.time.Duration;
import java.util.List;

/**
 * Settings of copies.
 *
 * @param everything whether all logs and spans are copied
 * @param freeBytesMin below which copies are deleted
 */
public record MirrorConfig(
        boolean enabled,
        boolean everything,
        long diskBytes,
        long freeBytesMin,
        long bytesPerSecond,
        Duration replaceAfter,
        Duration adoptAfter) {
    private static final ConfigKey<Boolean> ENABLED = ConfigKey.of(
                    "mirror.enabled",
                    Scalars.toggle(),
                    "true",
                    "Copy this node's series, host samples, changes, programs and last 15 minutes of logs to a partner.")
            .reloadable();
    private static final ConfigKey<Boolean> EVERYTHING = ConfigKey.of(
                    "mirror.everything", Scalars.toggle(), "false", "Copy all logs and spans too.")
            .reloadable();
    private static final ConfigKey<Long> DISK_MAX = ConfigKey.of(
                    "mirror.disk_max",
                    Quantity.size("0B", "1024GiB"),
                    "4GiB",
                    "Disk budget of the copies that this node holds for others; 0B to hold none.")
            .reloadable();
    private static final ConfigKey<Long> RATE_MAX = ConfigKey.of(
                    "mirror.bytes_per_second_max",
                    Quantity.size("16KiB", "1GiB"),
                    "4MiB",
                    "Most traffic to the partner.")
            .reloadable();
    private static final ConfigKey<Duration> REPLACE_AFTER = ConfigKey.of(
                    "mirror.replace_after",
                    Quantity.duration("1s", "1d"),
                    "1m",
                    "How long the partner may be away before another is chosen.")
            .reloadable();
    private static final ConfigKey<Duration> ADOPT_AFTER = ConfigKey.of(
                    "mirror.adopt_after",
                    Quantity.duration("5s", "30d"),
                    "1h",
                    "How long a node may be away before its copy becomes this node's own data.")
            .reloadable();

    public static final ConfigSection<MirrorConfig> SECTION = ConfigSection.of(
            List.of(ENABLED, EVERYTHING, DISK_MAX, RATE_MAX, REPLACE_AFTER, ADOPT_AFTER),
            (values, context) -> new MirrorConfig(
                    values.get(ENABLED),
                    values.get(EVERYTHING),
                    values.get(DISK_MAX),
                    context.core().history().diskFreeMinBytes() + MirrorLimits.FREE_MARGIN_BYTES,
                    values.get(RATE_MAX),
                    values.get(REPLACE_AFTER),
                    values.get(ADOPT_AFTER)));

    /** Registers the section. */
    public static final class Provider implements ConfigSection.Provider {
        @Override
        public ConfigSection<?> section() {
            return SECTION;
        }
    }
}
