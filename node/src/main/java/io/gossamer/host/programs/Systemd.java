package io.gossamer.host.programs;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks systemd about its units, without privileges. For one thread. */
final class Systemd implements UnitTracker.Manager {
    private static final Logger LOG = LoggerFactory.getLogger(Systemd.class);

    /** Has a link to the invocation id of each unit that runs. */
    private static final Path RUNNING = Path.of("/run/systemd/units");

    private static final String LINK_PREFIX = "invocation:";
    private static final int TIMEOUT_SECONDS = 2;

    private Map<String, Path> invocations = Map.of();
    private FileTime listed = FileTime.fromMillis(0);

    static boolean isRunning() {
        return Files.isDirectory(Path.of("/run/systemd/system"));
    }

    /** Starts no process, and reads one time stamp while nothing happens. */
    @Override
    public Optional<Set<String>> ended() {
        Map<String, Path> current = new HashMap<>();
        try {
            FileTime modified = Files.getLastModifiedTime(RUNNING);
            if (modified.equals(listed)) {
                return Optional.empty();
            }
            try (DirectoryStream<Path> links = Files.newDirectoryStream(RUNNING, LINK_PREFIX + "*.service")) {
                for (Path link : links) {
                    current.put(
                            link.getFileName().toString().substring(LINK_PREFIX.length()),
                            Files.readSymbolicLink(link));
                }
            }
            listed = modified;
        } catch (IOException changing) {
            return Optional.empty();
        }
        Set<String> ended = new HashSet<>(invocations.keySet());
        ended.removeIf(unit -> Objects.equals(invocations.get(unit), current.get(unit)));
        invocations = current;
        return Optional.of(ended);
    }

    @Override
    public List<UnitState> failed() throws IOException {
        return run(Stream.of("--state=failed,auto-restart", "*"));
    }

    @Override
    public List<UnitState> show(Collection<String> units) throws IOException {
        return units.isEmpty() ? List.of() : run(Stream.concat(Stream.of("--"), units.stream()));
    }

    /** Other properties of units, whose names may be patterns. Times are in UTC. */
    static List<UnitState> show(String properties, Collection<String> units) throws IOException {
        return UnitState.parse(
                systemctl(Stream.concat(Stream.of("show", "--property=" + properties, "--"), units.stream())));
    }

    /** See {@link SocketUnits}. */
    static Optional<Map<Integer, String>> socketServices() {
        try {
            return Optional.of(
                    SocketUnits.parse(systemctl(Stream.of("list-sockets", "--show-types", "--full", "--no-legend"))));
        } catch (IOException e) {
            LOG.debug("Failed to list socket units, so their ports have no service's name", e);
            return Optional.empty();
        }
    }

    /** See {@link TimerState.Calendar}. Empty if systemd does not tell. */
    static List<Long> twoTimesAfter(String calendar, long millis) {
        ProcessBuilder command = new ProcessBuilder(
                "systemd-analyze", "calendar", "--iterations=2", "--base-time=@" + millis / 1000, "--", calendar);
        // Timers follow the host's zone. In any other than UTC, each time is printed in both.
        command.environment().remove("TZ");
        try {
            return TimerState.times(output(command))
                    .filter(time -> time > millis)
                    .distinct()
                    .boxed()
                    .toList();
        } catch (IOException e) {
            LOG.debug("Failed to evaluate OnCalendar={}, so a hung run is noticed later", calendar, e);
            return List.of();
        }
    }

    private static List<UnitState> run(Stream<String> arguments) throws IOException {
        return UnitState.parse(
                systemctl(Stream.concat(Stream.of("show", "--property=" + UnitState.PROPERTIES), arguments)));
    }

    private static String systemctl(Stream<String> arguments) throws IOException {
        ProcessBuilder command = new ProcessBuilder(
                Stream.concat(Stream.of("systemctl"), arguments).toList());
        command.environment().put("TZ", "UTC");
        return output(command);
    }

    private static String output(ProcessBuilder command) throws IOException {
        Process show = command.redirectErrorStream(true).start();
        CompletableFuture.delayedExecutor(TIMEOUT_SECONDS, TimeUnit.SECONDS, Runnable::run)
                .execute(show::destroyForcibly);
        try {
            String output = new String(show.getInputStream().readAllBytes(), UTF_8);
            if (show.waitFor() != 0) {
                throw new IOException(output.lines()
                        .filter(line -> line.contains(": "))
                        .findFirst()
                        .orElse(command.command().getFirst() + " did not answer"));
            }
            return output;
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", stopping);
        }
    }
}
