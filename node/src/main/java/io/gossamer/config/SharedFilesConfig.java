package io.gossamer.config;

import io.gossamer.config.value.Scalars;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Where the files lie that the mesh-wide configuration may name. Without it, an administrator of the mesh could read any file of a host. */
@NullMarked
public record SharedFilesConfig(Optional<Path> directory) {

    private static final ConfigKey<Path> DIRECTORY = ConfigKey.optional(
                    "config.files_dir",
                    Scalars.path(),
                    "Directory of the files that the mesh-wide configuration may name, as in password_file. Unset: it may name none.")
            .reloadable();

    public static final ConfigSection<SharedFilesConfig> SECTION =
            ConfigSection.of(List.of(DIRECTORY), (values, context) -> new SharedFilesConfig(values.find(DIRECTORY)));

    /** Registers the section. */
    public static final class Provider implements ConfigSection.Provider {
        @Override
        public ConfigSection<?> section() {
            return SECTION;
        }
    }
}
