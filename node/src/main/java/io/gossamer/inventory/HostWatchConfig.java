package io.gossamer.inventory;

import io.gossamer.config.ConfigKey;
import io.gossamer.config.ConfigSection;
import io.gossamer.config.value.Plurals;
import io.gossamer.config.value.Quantity;
import io.gossamer.config.value.Scalars;
import io.gossamer.config.value.ValueType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/**
 * Settings of host alerts and program discovery.
 *
 * @param expected patterns of programs that must run
 * @param ignored patterns of programs that never alert
 * @param root where the host's root directory is mounted
 */
public record HostWatchConfig(
        boolean enabled,
        Duration establishedAfter,
        List<String> expected,
        List<String> ignored,
        List<String> ignoredMounts,
        Path root) {
    private static final ValueType<List<String>> PATTERNS =
            Plurals.list(Scalars.text("a name, where * stands for any text", "[^\\p{Cntrl}]{1,200}"));

    private static final ConfigKey<Boolean> WATCH = ConfigKey.of(
            "host.watch",
            Scalars.toggle(),
            "true",
            "Discover this host's programs, changes and journal, and alert on its trouble. Turn it off on a second daemon.");
    private static final ConfigKey<Path> ROOT = ConfigKey.of(
            "host.root",
            Scalars.path(),
            "/",
            "Where the host's root directory is mounted, with the file systems below it.");
    private static final ConfigKey<List<String>> IGNORED_MOUNTS = ConfigKey.of(
                    "host.ignored_mounts", PATTERNS, "[]", "Mount points that raise no alert: [/scratch, /mnt/*].")
            .reloadable();
    private static final ConfigKey<Duration> ESTABLISHED_AFTER = ConfigKey.of(
                    "host.programs.established_after",
                    Quantity.duration("6s", "24h"),
                    "5m",
                    "A server alerts once it has been listening for this long and has had clients.")
            .reloadable();
    private static final ConfigKey<List<String>> EXPECTED = ConfigKey.of(
                    "host.programs.expected",
                    PATTERNS,
                    "[]",
                    "Programs that must run on this host, by name, command, unit or port: [nginx, cron.service, \":5432\"].")
            .reloadable();
    private static final ConfigKey<List<String>> IGNORED = ConfigKey.of(
                    "host.programs.ignored", PATTERNS, "[]", "Programs that raise no alert, named in the same way.")
            .reloadable();

    public static final ConfigSection<HostWatchConfig> SECTION = ConfigSection.of(
            List.of(WATCH, ROOT, IGNORED_MOUNTS, ESTABLISHED_AFTER, EXPECTED, IGNORED),
            (values, context) -> new HostWatchConfig(
                    values.get(WATCH),
                    values.get(ESTABLISHED_AFTER),
                    values.get(EXPECTED),
                    values.get(IGNORED),
                    values.get(IGNORED_MOUNTS),
                    values.get(ROOT)));

    /** Whether text matches a pattern in which {@code *} stands for any text. Ignores case. */
    public static boolean matches(String pattern, String text) {
        String[] parts = pattern.toLowerCase(Locale.ROOT).split("\\*", -1);
        String lower = text.toLowerCase(Locale.ROOT);
        if (parts.length == 1 || !lower.startsWith(parts[0])) {
            return parts.length == 1 && lower.equals(parts[0]);
        }
        int at = parts[0].length();
        for (int i = 1; i < parts.length - 1; i++) {
            at = lower.indexOf(parts[i], at);
            if (at < 0) {
                return false;
            }
            at += parts[i].length();
        }
        return lower.substring(at).endsWith(parts[parts.length - 1]);
    }

    /** @param name a mount point, the path of an md array, or the name of a ZFS pool */
    public boolean watchesMount(String name) {
        return ignoredMounts.stream().noneMatch(pattern -> matches(pattern, name));
    }

    /** Registers the section. */
    public static final class Provider implements ConfigSection.Provider {
        @Override
        public ConfigSection<?> section() {
            return SECTION;
        }
    }
}
