package io.gossamer.config;

import io.gossamer.config.value.Scalars;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The {@code plugins} section: where plug-in JARs are loaded from. */
public record PluginsConfig(Optional<Path> directory) {
    private static final ConfigKey<Path> DIRECTORY = ConfigKey.optional(
            "plugins.directory", Scalars.path(), "Directory of plug-in JARs, loaded at startup. Unset: no plug-ins.");

    public static final ConfigSection<PluginsConfig> SECTION =
            ConfigSection.of(List.of(DIRECTORY), (values, context) -> {
                Optional<Path> directory = values.find(DIRECTORY);
                if (directory.isPresent() && !Files.isDirectory(directory.get())) {
                    context.warn(
                            "plugins.directory: " + directory.get() + " is not a directory; no plug-ins are loaded");
                }
                return new PluginsConfig(directory);
            });

    /** Registers the section. */
    public static final class Provider implements ConfigSection.Provider {
        @Override
        public ConfigSection<?> section() {
            return SECTION;
        }
    }
}
