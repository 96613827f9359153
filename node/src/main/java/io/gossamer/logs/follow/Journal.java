package io.gossamer.logs.follow;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossamer.storage.trace.LogEntry;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Follows the systemd journal through {@code journalctl}, which knows every version of its format. For one thread. */
final class Journal implements Closeable {
    static final String DENIED =
            "Cannot read the journal. Add the daemon's user to the group systemd-journal, and restart the daemon.";

    private static final int LINE_BYTES_MAX = 1 << 20;
    private static final int BATCH_ENTRIES = 2_000;
    private static final long RETRY_NANOS = Duration.ofSeconds(30).toNanos();

    /** A problem is over once journalctl has run for this long, so that one that fails at each start is a lasting problem. */
    private static final long SETTLED_NANOS = Duration.ofSeconds(5).toNanos();

    private static final String FIELDS =
            "CONTAINER_ID,CONTAINER_NAME,MESSAGE,MESSAGE_ID,PRIORITY,SYSLOG_IDENTIFIER,UNIT,_COMM,_PID,_STREAM_ID,_SYSTEMD_UNIT,_UID";

    /** {@code --follow} shows only the current boot, so what was missed is read without it first. */
    private enum Phase {
        FIND_END,
        CATCH_UP,
        FOLLOW
    }

    private final JournalEntries entries;
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private final byte[] buffer = new byte[64 << 10];
    private final List<LogEntry> pending = new ArrayList<>();
    private @Nullable Process process;
    private long startedNanos;
    private String cursor;
    private Phase phase;
    private int linesRead;
    private String problem = "";

    Journal(JournalEntries entries, long nowNanos) {
        this.entries = entries;
        cursor = entries.readCursor();
        phase = cursor.isEmpty() ? Phase.FIND_END : Phase.CATCH_UP;
        startedNanos = nowNanos - RETRY_NANOS;
    }

    /** Why this user cannot read the system's journal, if so. */
    static Optional<String> obstacle() {
        boolean exists = false;
        for (String root : List.of("/run/log/journal", "/var/log/journal")) {
            for (File machine : Objects.requireNonNullElse(new File(root).listFiles(), new File[0])) {
                File system = new File(machine, "system.journal");
                if (system.canRead()) {
                    return Optional.empty();
                }
                exists |= system.exists() || !machine.canExecute();
            }
        }
        return Optional.of(
                exists ? DENIED : "This host has no systemd journal. Set host.logs.journal to auto or never.");
    }

    /** The entries that have arrived. Until {@link #commit}, the next call returns them again. */
    List<LogEntry> read(boolean nameByProgram, long nowNanos) {
        if (!pending.isEmpty()) {
            return pending;
        }
        linesRead = 0;
        try {
            if (process == null && nowNanos - startedNanos >= RETRY_NANOS) {
                startedNanos = nowNanos;
                start();
            }
            if (process != null) {
                drain(process, nowNanos);
            }
        } catch (IOException e) {
            problem =
                    "Failed to run journalctl: " + e.getMessage() + ". Install it, or set host.logs.journal to never.";
            close();
        }
        pending.addAll(entries.take(entries.size() >= BATCH_ENTRIES, nameByProgram, nowNanos));
        return pending;
    }

    /** Whether the latest read found so much that more is likely to wait. */
    boolean isBehind() {
        return linesRead > 50;
    }

    private void start() throws IOException {
        Optional<String> obstacle = obstacle();
        problem = obstacle.orElse(problem);
        if (obstacle.isEmpty()) {
            line.reset();
            List<String> command = new ArrayList<>(
                    List.of("journalctl", "--quiet", "--all", "--output=json", "--output-fields=" + FIELDS));
            command.add(phase == Phase.FIND_END ? "--lines=1" : "--no-tail");
            if (phase == Phase.FOLLOW) {
                command.add("--follow");
            }
            if (!entries.readCursor().isEmpty()) {
                command.add("--after-cursor=" + entries.readCursor());
            }
            process = new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
        }
    }

    private void drain(Process running, long nowNanos) throws IOException {
        InputStream in = running.getInputStream();
        boolean alive = running.isAlive();
        while (Math.max(linesRead, entries.size()) < BATCH_ENTRIES && in.available() > 0) {
            int length = in.read(buffer, 0, Math.min(buffer.length, in.available()));
            int start = 0;
            for (int at = 0; at <= length; at++) {
                if (at == length || buffer[at] == '\n') {
                    line.write(buffer, start, Math.min(at - start, LINE_BYTES_MAX - line.size()));
                    start = at + 1;
                    if (at < length) {
                        add(line.toString(UTF_8), nowNanos);
                        line.reset();
                    }
                }
            }
        }
        if (alive && nowNanos - startedNanos >= SETTLED_NANOS) {
            problem = "";
        }
        if (alive || in.available() > 0) {
            return;
        }
        close();
        if (phase != Phase.FOLLOW && running.exitValue() == 0) {
            phase = Phase.FOLLOW;
            start();
        } else {
            problem = "journalctl ended with status " + running.exitValue()
                    + " and is started again. Run it as the daemon's user to see why.";
        }
    }

    private void add(String json, long nowNanos) {
        linesRead++;
        if (phase == Phase.FIND_END) {
            entries.skip(json);
        } else {
            entries.add(json, nowNanos);
        }
    }

    void commit() {
        pending.clear();
        cursor = entries.takenCursor();
    }

    /** Of the last stored entry. */
    String cursor() {
        return cursor;
    }

    Optional<String> problem() {
        return Optional.of(problem).filter(text -> !text.isEmpty());
    }

    @Override
    public void close() {
        if (process != null) {
            process.destroy();
            process = null;
        }
    }
}
