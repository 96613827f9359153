package io.gossamer.history.hosts;

import io.gossamer.config.ConfigKey;
import io.gossamer.config.ConfigSection;
import io.gossamer.config.value.Scalars;
import java.nio.file.Path;
import java.util.List;

/**
 * Settings of host evidence.
 *
 * @param cgroup empty for the whole machine
 */
public record HostsConfig(boolean enabled, Path procfs, Path sysfs, String cgroup) {
    private static final String MACHINE = "machine";

    private static final ConfigKey<Boolean> ENABLED = ConfigKey.of(
            "host.enabled", Scalars.toggle(), "true", "Sample this host's CPU, memory, disks and TCP every 10 s.");
    private static final ConfigKey<Path> PROCFS =
            ConfigKey.of("host.procfs", Scalars.path(), "/proc", "Where the host's /proc is mounted.");
    private static final ConfigKey<Path> SYSFS = ConfigKey.of(
            "host.sysfs", Scalars.path(), "/sys", "Where the host's /sys is mounted, with its control groups.");
    private static final ConfigKey<String> CGROUP = ConfigKey.of(
            "host.cgroup",
            Scalars.text("machine, or a path such as /lxc/web", MACHINE + "|/|(/(?!\\.\\.?(/|$))[^/\\x00]+)+"),
            MACHINE,
            "The control group that stands for this host, where several hosts share a kernel.");

    public static final ConfigSection<HostsConfig> SECTION = ConfigSection.of(
            List.of(ENABLED, PROCFS, SYSFS, CGROUP),
            (values, context) -> new HostsConfig(
                    values.get(ENABLED),
                    values.get(PROCFS),
                    values.get(SYSFS),
                    values.get(CGROUP).equals(MACHINE) ? "" : values.get(CGROUP)));

    /** Registers the section. */
    public static final class Provider implements ConfigSection.Provider {
        @Override
        public ConfigSection<?> section() {
            return SECTION;
        }
    }
}
