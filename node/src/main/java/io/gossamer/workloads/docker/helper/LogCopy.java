package io.gossamer.workloads.docker.helper;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Path;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Copies one container's log from the engine to its spool. Once a log's file has been truncated from outside, Docker 23 and later send no more
 * lines to a follower, and never answer a request for the last lines. They can still read the file from its start.
 */
final class LogCopy {
    /** To find a time, the engine reads a log from its start, and by default logs are never rotated. So its last lines are tried first. */
    private static final int TAIL_LINES = 500;

    private static final long TAIL_MILLIS = 3_000;

    /** One stream's records may be stored this long after later ones of the other. */
    private static final int OVERLAP_SECONDS = 2;

    private final Engine engine;
    private final String request;
    private final boolean tty;
    private final Path directory;
    private final Instant earliest;

    /** The time of the record that arrived last, or empty. */
    private volatile String lastTime = "";

    private volatile long lastNanos = System.nanoTime();
    private volatile @Nullable LogSpool openSpool;

    LogCopy(Engine engine, String id, boolean tty, Path directory, Instant earliest) {
        this.engine = engine;
        this.tty = tty;
        this.directory = directory;
        this.earliest = earliest;
        request = "/containers/" + id + "/logs?stdout=1&stderr=1&timestamps=1";
    }

    /**
     * @param follow whether to go on until the container or the engine stops, or this thread is interrupted
     * @param fromStart whether the log is so new that it is short, or has been truncated
     */
    void run(boolean follow, boolean fromStart) throws IOException {
        String lines = request + "&follow=" + follow;
        try (LogSpool spool = new LogSpool(directory, earliest)) {
            openSpool = spool;
            Instant since = spool.latest().minusSeconds(OVERLAP_SECONDS);
            if (fromStart || !copyTail(lines, since, spool)) {
                copy(frames(engine.open(lines + "&since=" + since.getEpochSecond())), Instant.MAX, spool);
            }
        }
    }

    /** See {@link LogSpool#finishEarly}. Does nothing before this copy has begun. Any thread. */
    void finishSegment() throws IOException {
        LogSpool spool = openSpool;
        if (spool != null) {
            spool.finishEarly();
        }
    }

    private boolean copyTail(String lines, Instant reach, LogSpool spool) throws IOException {
        try {
            return copy(tail(lines, TAIL_LINES), reach, spool);
        } catch (ClosedByInterruptException stopped) {
            throw stopped;
        } catch (ClosedChannelException emptyOrTruncated) {
            return false;
        }
    }

    private LogFrames tail(String lines, int count) throws IOException {
        return frames(engine.open(lines + "&tail=" + count, TAIL_MILLIS));
    }

    private LogFrames frames(InputStream reply) {
        return new LogFrames(reply, tty, engine.isPodman());
    }

    /** Returns false, and copies nothing, unless the reply reaches back to the given time. */
    private boolean copy(LogFrames frames, Instant reach, LogSpool spool) throws IOException {
        try (frames) {
            LogFrames.Frame frame = frames.next();
            if (frame != null && Instant.parse(frame.time()).isAfter(reach)) {
                return false;
            }
            for (LogFrames.Frame previous = null; frame != null; previous = frame, frame = frames.next()) {
                lastTime = frame.time();
                lastNanos = System.nanoTime();
                // When it rotates a log, Docker may send a record twice, with the same nanosecond. Podman gives all
                // lines of a write one time.
                if (frame.partial() || engine.isPodman() || !frame.equals(previous)) {
                    spool.add(frame);
                }
                if (frames.isIdle()) {
                    spool.flush();
                }
            }
            return true;
        }
    }

    /** Any thread. */
    long quietMillis() {
        return (System.nanoTime() - lastNanos) / 1_000_000;
    }

    /** Whether the engine cannot find the log's last line, or has kept it from this copy. Any thread; blocks. */
    boolean isStalled() throws IOException {
        try (LogFrames frames = tail(request, 1)) {
            LogFrames.Frame last = frames.next();
            if (last == null) {
                return false;
            }
            Instant written = Instant.parse(last.time());
            return written.isAfter(lastTime.isEmpty() ? earliest : Instant.parse(lastTime))
                    && written.plusMillis(TAIL_MILLIS).isBefore(Instant.now());
        } catch (ClosedChannelException unanswered) {
            return true;
        }
    }
}
