package io.gossamer.services;

import io.gossamer.proto.ServiceHealthReport.Silence;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.Origin;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Finds senders in {@code /proc}, by their process id or else their listening port. Those in containers or on other hosts stay unknown. */
final class LocalProcesses implements Processes {
    private static final String LISTEN = "0A";

    /** The index of the start time among the fields of {@code /proc/PID/stat} that follow the command name. */
    private static final int START_FIELD = 19;

    private record Stat(String command, char state, String start) {}

    private final Path proc;

    LocalProcesses(Path proc) {
        this.proc = proc;
    }

    @Override
    public Supplier<Silence.Process> watch(Origin sender, int port) {
        Map<String, String> resource = Attributes.toMap(sender.resource().getAttributesList());
        String host = resource.getOrDefault("host.name", "");
        if (!host.isEmpty()
                && !host.equalsIgnoreCase(read("sys/kernel/hostname").strip())) {
            return UNKNOWN.watch(sender, port);
        }
        String pid = resource.getOrDefault("process.pid", "");
        Optional<Stat> first =
                pid.matches("\\d{1,9}") ? stat(pid).filter(stat -> runs(stat, resource)) : Optional.empty();
        // The standard ports are usually those of a proxy in front of the service.
        boolean listens = port != 80 && port != 443 && acceptQueue(port).isPresent();
        if (first.isEmpty() && !listens) {
            return UNKNOWN.watch(sender, port);
        }
        return () -> {
            OptionalLong queue = listens ? acceptQueue(port) : OptionalLong.empty();
            Optional<Stat> now = first.flatMap(before ->
                    stat(pid).filter(stat -> stat.start().equals(before.start()) && stat.state() != 'Z'));
            if (first.isPresent() ? now.isEmpty() : queue.isEmpty()) {
                return Silence.Process.PROCESS_EXITED;
            }
            return queue.orElse(0) > 0
                            || now.filter(stat -> stat.state() == 'T').isPresent()
                    ? Silence.Process.PROCESS_FROZEN
                    : Silence.Process.PROCESS_RUNNING;
        };
    }

    /** A process id from another namespace names some other process here. */
    private static boolean runs(Stat stat, Map<String, String> resource) {
        // Recent versions of Node.js name the process after its main thread.
        if (stat.command().endsWith("MainThread")) {
            return resource.getOrDefault("process.runtime.name", "").equals("nodejs");
        }
        return !stat.command().isEmpty()
                && Stream.of(
                                "process.executable.name",
                                "process.executable.path",
                                "process.command",
                                "process.runtime.name")
                        .anyMatch(key -> resource.getOrDefault(key, "").contains(stat.command()));
    }

    private Optional<Stat> stat(String pid) {
        String line = read(pid + "/stat");
        int end = line.lastIndexOf(") ");
        String[] fields =
                line.substring(Math.max(0, Math.min(line.length(), end + 2))).split(" ");
        return end < 0 || fields.length <= START_FIELD
                ? Optional.empty()
                : Optional.of(
                        new Stat(line.substring(line.indexOf('(') + 1, end), fields[0].charAt(0), fields[START_FIELD]));
    }

    /** The connections that wait to be accepted at a port; empty if nothing listens there. */
    private OptionalLong acceptQueue(int port) {
        if (port <= 0) {
            return OptionalLong.empty();
        }
        String suffix = String.format(Locale.ROOT, ":%04X", port);
        return Stream.of("net/tcp", "net/tcp6")
                .flatMap(table -> listeners(table).stream())
                .filter(fields -> fields[1].endsWith(suffix))
                .mapToLong(fields -> Long.parseLong(fields[4].substring(fields[4].indexOf(':') + 1), 16))
                .max();
    }

    /** The kernel lists listening sockets first, so the connections are not read. */
    private List<String[]> listeners(String table) {
        try (Stream<String> lines = Files.lines(proc.resolve(table))) {
            return lines.skip(1)
                    .map(line -> line.strip().split("\\s+"))
                    .takeWhile(fields -> fields.length > 4 && fields[3].equals(LISTEN))
                    .toList();
        } catch (IOException | UncheckedIOException absent) {
            return List.of();
        }
    }

    private String read(String file) {
        try {
            return Files.readString(proc.resolve(file), StandardCharsets.ISO_8859_1);
        } catch (IOException absent) {
            return "";
        }
    }
}
