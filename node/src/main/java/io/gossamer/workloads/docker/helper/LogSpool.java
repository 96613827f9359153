package io.gossamer.workloads.docker.helper;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.File;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;

/**
 * Appends one container's log to numbered segments. Each has a file with the cursors at its start. The present cursors follow from those and
 * the segment itself, so a crash cannot leave the two apart. Thread-safe.
 */
final class LogSpool implements Closeable {
    private static final int FLUSH_CHARS = 16 << 10;

    private final Path directory;
    private final StringBuilder pending = new StringBuilder();
    private LogCursor stdout;
    private LogCursor stderr;
    private long segment;
    private long bytes;
    private FileOutputStream out;
    private boolean inLine;
    private boolean closed;

    /** @param earliest where a new spool begins */
    LogSpool(Path directory, Instant earliest) throws IOException {
        this.directory = Files.createDirectories(directory);
        stdout = new LogCursor(earliest.toString(), 0);
        stderr = new LogCursor(earliest.toString(), 0);
        List<Long> segments = segments(directory);
        if (segments.isEmpty()) {
            writeCursors();
        } else {
            segment = segments.get(segments.size() - 1);
            recover();
        }
        out = new FileOutputStream(log(directory, segment), true);
    }

    /** In ascending order. */
    static List<Long> segments(Path directory) {
        List<Long> numbers = new ArrayList<>();
        for (String name : Objects.requireNonNullElse(directory.toFile().list(), new String[0])) {
            if (name.endsWith(".log")) {
                numbers.add(Long.valueOf(name.substring(0, name.indexOf('.'))));
            }
        }
        Collections.sort(numbers);
        return numbers;
    }

    /** All segments but the last, the oldest first. */
    static List<File> finished(Path directory) {
        List<Long> segments = segments(directory);
        return segments.stream()
                .limit(Math.max(0, segments.size() - 1))
                .map(number -> log(directory, number))
                .toList();
    }

    /** The size of all segments. Those that the daemon has stored are soon deleted. */
    static long bytes(Path directory) {
        return segments(directory).stream()
                .mapToLong(number -> log(directory, number).length())
                .sum();
    }

    static File log(Path directory, long segment) {
        return directory.resolve(segment + ".log").toFile();
    }

    private Path cursors(long number) {
        return directory.resolve(number + ".start");
    }

    private void writeCursors() throws IOException {
        try (FileOutputStream file = new FileOutputStream(cursors(segment).toFile())) {
            file.write((stdout + "\n" + stderr).getBytes(UTF_8));
            file.getFD().sync();
        }
    }

    /** Cuts off what a full disk or a power cut has left unfinished. The engine sends it again. */
    private void recover() throws IOException {
        List<String> start = Files.readAllLines(cursors(segment));
        stdout = LogCursor.parse(start.get(0));
        stderr = LogCursor.parse(start.get(1));
        try (RandomAccessFile file = new RandomAccessFile(log(directory, segment), "rw")) {
            InputStream in = new BufferedInputStream(new FileInputStream(file.getFD()));
            for (String line = Engine.readLine(in, Integer.MAX_VALUE);
                    isWhole(line);
                    line = Engine.readLine(in, Integer.MAX_VALUE)) {
                int space = line.indexOf(' ');
                (line.startsWith(" stderr ", space) ? stderr : stdout).advance(line.substring(0, space));
                bytes += line.length();
            }
            if (file.length() > bytes) {
                file.setLength(bytes);
            }
        }
    }

    private static boolean isWhole(String line) {
        return line.endsWith("\n") && line.startsWith("T", 10) && line.startsWith(" std", line.indexOf(' '));
    }

    /** The time of the latest record, or else where the spool begins. */
    synchronized Instant latest() {
        return Collections.max(List.of(stdout.instant(), stderr.instant()));
    }

    /** Adds a record unless the spool has it. */
    synchronized void add(LogFrames.Frame frame) throws IOException {
        LogCursor cursor = frame.stderr() ? stderr : stdout;
        if (cursor.skips(frame.time())) {
            return;
        }
        cursor.advance(frame.time());
        inLine = frame.partial();
        pending.append(frame.time())
                .append(frame.stderr() ? " stderr " : " stdout ")
                .append(frame.partial() ? "P " : "F ")
                .append(frame.text())
                .append('\n');
        // The daemon joins the parts of a line only within a segment.
        if (bytes + pending.length() >= (frame.partial() ? 2 : 1) * HelperFiles.SEGMENT_BYTES) {
            finishSegment();
        } else if (pending.length() >= FLUSH_CHARS) {
            flush();
        }
    }

    private void finishSegment() throws IOException {
        flush();
        out.close();
        segment++;
        writeCursors();
        out = new FileOutputStream(log(directory, segment), true);
        bytes = 0;
        Files.deleteIfExists(cursors(segment - 1));
    }

    /** Finishes the segment before it is full, unless that would cut a line. After {@link #close}, no other spool may have the directory open. */
    synchronized void finishEarly() throws IOException {
        if (closed) {
            try (LogSpool reopened = new LogSpool(directory, Instant.EPOCH)) {
                reopened.finishSegment();
            }
        } else if (!inLine) {
            finishSegment();
        }
    }

    synchronized void flush() throws IOException {
        byte[] lines = pending.toString().getBytes(ISO_8859_1);
        pending.setLength(0);
        out.write(lines);
        bytes += lines.length;
    }

    @Override
    public synchronized void close() throws IOException {
        closed = true;
        try {
            flush();
        } finally {
            out.close();
        }
    }
}
