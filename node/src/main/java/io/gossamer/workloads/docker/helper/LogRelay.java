package io.gossamer.workloads.docker.helper;

import io.gossamer.workloads.model.Fields;
import java.io.File;
import java.io.IOException;
import java.net.SocketException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.ObjLongConsumer;

/** Runs a {@link LogCopy} for each container that may have new lines, and keeps the spools within their limit. For one thread. */
final class LogRelay {
    private static final long YOUNG_MILLIS = 60_000;
    private static final long RETRY_MILLIS = 30_000;

    /** The engine may end a stream at once while a container is stopping. */
    private static final long PAUSE_MILLIS = 500;

    /** How often a quiet log is checked for a truncation. */
    private static final long CHECK_MILLIS = 15_000;

    /** A truncated log is read again and again for this long, and then the engine may have recovered by rotating it. */
    private static final long POLLED_MILLIS = 600_000;

    private static final long POLL_MILLIS = 2_000;

    /** Each poll makes the engine read the whole file, so the pause after it is this many times as long. */
    private static final int POLL_PAUSE_FACTOR = 10;

    private record Follower(LogCopy copy, Thread thread) {}

    /** Its thread sets the fields, and clears {@code active} last. */
    private static final class Progress {
        volatile boolean active;
        volatile String problem = "";
        volatile long retryMillis;
        /** The exit up to which the log has been copied in full. */
        volatile long copiedExitMillis;
        /** Present while a log is followed that the engine keeps in a file. */
        volatile Optional<Follower> follower = Optional.empty();

        volatile long polledUntilMillis;

        // For the relay's thread.
        Optional<LogCopy> latest = Optional.empty();
        /** When the last segment was first seen to have lines. */
        long filledMillis;
    }

    private final Engine engine;
    private final Path logs;
    private final Runnable wake;
    private final Map<String, Progress> byId = new HashMap<>();
    private final AtomicBoolean checking = new AtomicBoolean();
    private long checkedMillis;

    /** @param wake asks for another {@link #update} */
    LogRelay(Engine engine, Path logs, Runnable wake) {
        this.engine = engine;
        this.logs = logs;
        this.wake = wake;
    }

    void update(ContainerTable table, long nowMillis) {
        byId.keySet().retainAll(Set.copyOf(table.ids()));
        for (String id : table.ids()) {
            Fields container = table.get(id);
            if (container.has("removedMillis")
                    || container.isTrue("orchestrated")
                    || container.isTrue("interactive")
                    || container.text("logDriver").equals("none")) {
                continue;
            }
            Progress progress = byId.computeIfAbsent(id, first -> new Progress());
            boolean running = List.of("running", "paused").contains(container.text("status"));
            long exitMillis = container.number("exitMillis");
            table.setLogProblem(id, progress.problem);
            if (!progress.active
                    && nowMillis >= progress.retryMillis
                    && (running || exitMillis > Math.max(progress.copiedExitMillis, table.installedMillis()))) {
                LogCopy copy = new LogCopy(
                        engine,
                        id,
                        container.isTrue("tty"),
                        logs.resolve(id),
                        Instant.ofEpochMilli(table.installedMillis()));
                boolean polled = nowMillis < progress.polledUntilMillis;
                boolean fromStart = polled || nowMillis - container.number("createdMillis") < YOUNG_MILLIS;
                Thread thread = DockerHelper.thread("logs", () -> {
                    long pauseMillis = run(copy, running && !polled, fromStart, running ? 0 : exitMillis, progress);
                    finish(progress, running && polled ? pauseMillis : PAUSE_MILLIS);
                });
                progress.active = true;
                progress.latest = Optional.of(copy);
                progress.problem = "";
                progress.follower = Optional.of(new Follower(copy, thread))
                        .filter(each -> running
                                && !polled
                                && List.of("json-file", "local").contains(container.text("logDriver")));
                thread.start();
            }
        }
        if (Math.abs(nowMillis - checkedMillis) >= CHECK_MILLIS && !checking.getAndSet(true)) {
            checkedMillis = nowMillis;
            List<Progress> all = List.copyOf(byId.values());
            DockerHelper.thread("log check", () -> {
                        all.forEach(LogRelay::pollIfStalled);
                        checking.set(false);
                    })
                    .start();
        }
    }

    /** Returns how long to wait before a next poll. */
    private static long run(LogCopy copy, boolean follow, boolean fromStart, long exitMillis, Progress progress) {
        long startNanos = System.nanoTime();
        try {
            copy.run(follow, fromStart);
            progress.copiedExitMillis = exitMillis;
        } catch (SocketException | ClosedByInterruptException stopped) {
            progress.copiedExitMillis = 0;
        } catch (IOException | RuntimeException e) {
            progress.problem = DockerHelper.reason(e);
            progress.retryMillis = System.currentTimeMillis() + RETRY_MILLIS;
        }
        return Math.max(POLL_MILLIS, POLL_PAUSE_FACTOR * (System.nanoTime() - startNanos) / 1_000_000);
    }

    private void finish(Progress progress, long pauseMillis) {
        progress.follower = Optional.empty();
        LockSupport.parkNanos(pauseMillis * 1_000_000);
        progress.active = false;
        wake.run();
    }

    private static void pollIfStalled(Progress progress) {
        progress.follower
                .filter(each -> each.copy().quietMillis() >= POLL_MILLIS)
                .ifPresent(follower -> {
                    try {
                        if (follower.copy().isStalled() && follower.copy().quietMillis() >= POLL_MILLIS) {
                            progress.polledUntilMillis = System.currentTimeMillis() + POLLED_MILLIS;
                            follower.thread().interrupt();
                        }
                    } catch (IOException | RuntimeException e) {
                        // If the container or the engine is gone, the follower ends by itself. Otherwise the next check
                        // tries again.
                    }
                });
    }

    /** Finishes the segments that have held lines for a while, so that no line stays here for long after it is stored. */
    void finishOldSegments(ContainerTable table, long nowMillis) {
        for (String id : table.ids()) {
            Path directory = logs.resolve(id);
            List<Long> segments = LogSpool.segments(directory);
            Progress progress = byId.computeIfAbsent(id, first -> new Progress());
            if (segments.size() != 1 || LogSpool.log(directory, segments.get(0)).length() == 0) {
                progress.filledMillis = 0;
            } else if (progress.filledMillis == 0) {
                progress.filledMillis = nowMillis;
            } else if (nowMillis - progress.filledMillis >= HelperFiles.SEGMENT_MILLIS) {
                finishSegment(directory, progress);
            }
        }
    }

    private static void finishSegment(Path directory, Progress progress) {
        try {
            if (progress.active) {
                progress.latest.orElseThrow().finishSegment();
            } else {
                try (LogSpool spool = new LogSpool(directory, Instant.EPOCH)) {
                    spool.finishEarly();
                }
            }
        } catch (IOException | RuntimeException e) {
            progress.problem = DockerHelper.reason(e);
        }
    }

    /**
     * Deletes the spools of forgotten containers, and then the oldest segments of the longest spools, so that a flood costs no other container a line.
     *
     * @param lost takes the id and the size of each such segment
     */
    static void trim(Path logs, Set<String> known, long bytesMax, ObjLongConsumer<String> lost) throws IOException {
        List<Deque<File>> finished = new ArrayList<>();
        long bytes = 0;
        for (File spool : Objects.requireNonNullElse(logs.toFile().listFiles(), new File[0])) {
            if (!known.contains(spool.getName())) {
                for (File file : Objects.requireNonNullElse(spool.listFiles(), new File[0])) {
                    Files.delete(file.toPath());
                }
                Files.delete(spool.toPath());
                continue;
            }
            Deque<File> own = new ArrayDeque<>(LogSpool.finished(spool.toPath()));
            bytes += own.stream().mapToLong(File::length).sum();
            finished.add(own);
        }
        while (bytes > bytesMax) {
            File oldest = Collections.max(finished, Comparator.comparingInt(Deque::size))
                    .remove();
            bytes -= oldest.length();
            lost.accept(Objects.requireNonNull(oldest.getParentFile()).getName(), oldest.length());
            Files.delete(oldest.toPath());
        }
    }
}
