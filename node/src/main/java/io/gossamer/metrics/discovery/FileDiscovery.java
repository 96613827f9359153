package io.gossamer.metrics.discovery;

import io.gossamer.config.ConfigKey;
import io.gossamer.config.ConfigValues;
import io.gossamer.config.SharedFilesConfig;
import io.gossamer.config.value.Plurals;
import io.gossamer.config.value.Quantity;
import io.gossamer.config.value.Scalars;
import io.gossamer.config.value.ValueType;
import io.gossamer.inventory.targets.Discovery;
import io.gossamer.inventory.targets.DiscoveryType;
import io.gossamer.inventory.targets.TargetGroup;
import io.gossamer.text.TextFiles;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Reads {@code file_sd_configs}. As in Prometheus, an unreadable file keeps its last targets, and a deleted one loses them. */
public final class FileDiscovery implements Discovery {
    private static final ConfigKey<List<String>> FILES = ConfigKey.field("files", Plurals.list(Scalars.line()));

    /** Accepted so that existing files load. Files are read more often than anyone would ask for. */
    private static final ConfigKey<Duration> REFRESH =
            ConfigKey.field("refresh_interval", Quantity.duration("1s", "365d"));

    public static final ConfigKey<List<ConfigValues>> KEY =
            ConfigKey.field("file_sd_configs", Plurals.list(ConfigValues.mapping(FILES, REFRESH)), "[]");

    private final List<String> patterns;
    private final Supplier<SharedFilesConfig> files;
    private final Map<String, List<TargetGroup>> byFile = new TreeMap<>();

    public FileDiscovery(ConfigValues entry, Supplier<SharedFilesConfig> files) throws ValueType.WrongValueException {
        this.patterns = entry.get(FILES);
        this.files = files;
    }

    @Override
    public List<TargetGroup> groups(Consumer<String> problems) {
        Set<String> names = new TreeSet<>();
        for (String pattern : patterns) {
            try {
                names.addAll(expand(pattern));
            } catch (IOException | IllegalArgumentException unusable) {
                problems.accept(problem(pattern, unusable));
                names.addAll(byFile.keySet());
            }
        }
        byFile.keySet().retainAll(names);
        for (String name : names) {
            try {
                Path file = files.get().resolve(name);
                byFile.put(
                        name,
                        TargetDocument.parse(
                                TextFiles.read(file),
                                name.endsWith(".json"),
                                Map.of("__meta_filepath", file.toString())));
            } catch (IOException | IllegalArgumentException unusable) {
                problems.accept(problem(name, unusable));
                if (byFile.containsKey(name) && isDeleted(name)) {
                    byFile.remove(name);
                }
            }
        }
        return byFile.values().stream().flatMap(List::stream).toList();
    }

    private static String problem(String name, Exception cause) {
        return "cannot read the targets in " + name + ": " + cause.getMessage();
    }

    private boolean isDeleted(String name) {
        return files.get()
                .directory()
                .filter(directory -> Files.notExists(directory.resolve(name)))
                .isPresent();
    }

    /** The last part of the pattern may have a star. */
    private List<String> expand(String pattern) throws IOException {
        int slash = pattern.lastIndexOf('/');
        String directory = pattern.substring(0, slash + 1);
        if (pattern.indexOf('*', slash + 1) < 0) {
            return List.of(pattern);
        }
        List<String> names = new ArrayList<>();
        try (DirectoryStream<Path> matches =
                Files.newDirectoryStream(files.get().resolve(directory), pattern.substring(slash + 1))) {
            matches.forEach(match -> names.add(directory + match.getFileName()));
        }
        return names;
    }

    /** Registers the key. */
    public static final class Type implements DiscoveryType {
        @Override
        public ConfigKey<List<ConfigValues>> key() {
            return KEY;
        }

        @Override
        public void check(ConfigValues entry) throws ValueType.WrongValueException {
            entry.get(FILES);
        }
    }
}
