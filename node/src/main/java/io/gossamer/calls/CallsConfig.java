package io.gossamer.calls;

import io.gossamer.config.ConfigKey;
import io.gossamer.config.ConfigSection;
import io.gossamer.config.value.Scalars;
import java.nio.file.Path;
import java.util.List;

/** Settings of the measurement of calls. */
public record CallsConfig(Path directory) {
    public static final String DEFAULT_DIRECTORY = "/run/gossamer-calls";

    private static final ConfigKey<Path> DIRECTORY = ConfigKey.of(
            "calls.directory",
            Scalars.path(),
            DEFAULT_DIRECTORY,
            "Where the observer of calls writes its reports. While it does, this host's calls are measured.");

    public static final ConfigSection<CallsConfig> SECTION =
            ConfigSection.of(List.of(DIRECTORY), (values, context) -> new CallsConfig(values.get(DIRECTORY)));

    /** Registers the section. */
    public static final class Provider implements ConfigSection.Provider {
        @Override
        public ConfigSection<?> section() {
            return SECTION;
        }
    }
}
