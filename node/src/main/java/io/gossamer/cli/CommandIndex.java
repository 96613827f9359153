package io.gossamer.cli;

import io.gossamer.cli.command.CodeLocation;
import io.gossamer.cli.command.TopLevel;
import io.gossamer.cli.command.Verb;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import picocli.CommandLine.Command;

/** Finds the classes annotated with {@link TopLevel}, so that a new command needs no registration. */
final class CommandIndex {
    private static final String PACKAGE = "io/gossamer/cli/";

    private final List<String> classNames = files().stream()
            .filter(file -> file.startsWith(PACKAGE) && (file.endsWith("Command.class") || file.endsWith("Verb.class")))
            .map(file -> file.substring(0, file.lastIndexOf('.')).replace('/', '.'))
            .toList();

    /** The command with this name, if its class is named after it. Loads few classes, which keeps startup short. */
    Optional<Verb> find(String name) {
        String stem = "." + name.replace("-", "").replaceFirst("^targets$", "target");
        return load(classNames.stream()
                        .filter(type -> type.toLowerCase(Locale.ROOT).startsWith(stem, type.lastIndexOf('.'))))
                .filter(type -> nameOf(type).equals(name)
                        || List.of(type.getAnnotation(Command.class).aliases()).contains(name))
                .findFirst()
                .map(CommandIndex::create);
    }

    /** The command with this name, whatever its class is called. */
    Verb require(String name) {
        return find(name)
                .or(() -> load(classNames.stream())
                        .filter(type -> nameOf(type).equals(name))
                        .findFirst()
                        .map(CommandIndex::create))
                .orElseThrow();
    }

    /** All commands, by group and then by name. */
    List<Verb> all() {
        return load(classNames.stream())
                .sorted(Comparator.comparing(CommandIndex::groupOf).thenComparing(CommandIndex::nameOf))
                .map(CommandIndex::create)
                .toList();
    }

    private static TopLevel.Group groupOf(Class<?> type) {
        return type.getAnnotation(TopLevel.class).value();
    }

    private static String nameOf(Class<?> type) {
        return type.getAnnotation(Command.class).name();
    }

    private static Stream<Class<?>> load(Stream<String> names) {
        return names.<Class<?>>map(name -> Class.forName(CommandIndex.class.getModule(), name))
                .filter(type -> type.isAnnotationPresent(TopLevel.class));
    }

    private static Verb create(Class<?> type) {
        try {
            return type.asSubclass(Verb.class).getConstructor().newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(type.getName() + " needs a public constructor without arguments", e);
        }
    }

    /** The entries of the jar or directory that holds this class. */
    private static List<String> files() {
        try {
            Path source = CodeLocation.find();
            if (Files.isDirectory(source)) {
                try (Stream<Path> files = Files.walk(source.resolve(PACKAGE))) {
                    return files.map(file ->
                                    source.toUri().relativize(file.toUri()).getPath())
                            .toList();
                }
            }
            try (ZipFile jar = new ZipFile(source.toFile())) {
                return jar.stream().map(ZipEntry::getName).toList();
            }
        } catch (IOException e) {
            throw new IllegalStateException("Cannot list the commands of this distribution", e);
        }
    }
}
