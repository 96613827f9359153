package io.gossamer.core.os;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The system's installed systemd units. Only root can add one. */
@NullMarked
public record UnitFiles(Path root) {
    private static final List<String> DIRECTORIES = List.of(
            "etc/systemd/system",
            "run/systemd/system",
            "run/systemd/transient",
            "run/systemd/generator",
            "run/systemd/generator.late",
            "usr/local/lib/systemd/system",
            "usr/lib/systemd/system",
            "lib/systemd/system");

    /** The names of the units of one type, such as {@code service}, without that suffix. That of a template ends with an @. */
    public Set<String> names(String type) {
        return names(DIRECTORIES, type);
    }

    /** The same, of the units that no package has installed. Masks, and the units of snaps, are left out. */
    public Set<String> added(String type) {
        return Stream.of("etc/systemd/system", "usr/local/lib/systemd/system")
                .flatMap(directory -> names(List.of(directory), type).stream()
                        .filter(name -> !name.startsWith("snap.")
                                && isOwnFile(root.resolve(directory).resolve(name + "." + type))))
                .collect(Collectors.toSet());
    }

    private static boolean isOwnFile(Path file) {
        try {
            return !Files.isSymbolicLink(file)
                    || !Files.readSymbolicLink(file).toString().matches("/dev/null|[./]*(usr/)?lib/systemd/.*");
        } catch (IOException removed) {
            return false;
        }
    }

    private Set<String> names(List<String> directories, String type) {
        String suffix = "." + type;
        return directories.stream()
                .flatMap(directory ->
                        Stream.ofNullable(root.resolve(directory).toFile().list()))
                .flatMap(Stream::of)
                .filter(name -> name.endsWith(suffix))
                .map(name -> name.substring(0, name.length() - suffix.length()))
                .collect(Collectors.toSet());
    }
}
