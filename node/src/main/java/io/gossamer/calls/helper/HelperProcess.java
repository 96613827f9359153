package io.gossamer.calls.helper;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The helper as a child of an agent that was started by hand. It is started again whenever it ends, after a growing delay. Thread-safe. */
public final class HelperProcess implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HelperProcess.class);
    private static final long DELAY_NANOS_MIN = Duration.ofSeconds(1).toNanos();
    private static final long DELAY_NANOS_MAX = Duration.ofMinutes(2).toNanos();

    /** A run that lasts this long resets the delay. */
    private static final long STABLE_NANOS = Duration.ofMinutes(1).toNanos();

    private static final int OUTPUT_BYTES_MAX = 8_192;
    private static final String PREFIX = "gossamer calls-helper: ";

    /** The agent's other variables may hold secrets, or JVM options that would write the helper's memory to a file. */
    private static final Set<String> INHERITED = Set.of("PATH", "LANG", "LC_ALL", "LC_CTYPE");

    private final List<String> command;
    private final Path directory;
    private @Nullable Process process;
    private long changedNanos;
    private long delayNanos;
    private String lastLine = "";
    private boolean closed;
    private volatile String failure = "";

    /** @param launcher the distribution's {@code bin/gossamer} */
    public HelperProcess(Path launcher, Path directory, List<String> options) {
        this.directory = directory;
        command = new ArrayList<>(List.of(launcher.toString(), "calls-helper", "--directory", directory.toString()));
        command.addAll(options);
        command.addAll(List.of("--parent", Long.toString(ProcessHandle.current().pid())));
    }

    /** Starts the helper if that is due, and logs what it has printed. Call it about once a second. */
    public synchronized void supervise(long nowNanos) {
        try {
            if (closed) {
                return;
            }
            if (process != null) {
                boolean alive = process.isAlive();
                readOutput(process.getInputStream(), alive);
                if (!alive) {
                    ended(lastLine.isEmpty() ? "it ended with status " + process.exitValue() : lastLine, nowNanos);
                }
            } else if (delayNanos == 0 || nowNanos - changedNanos >= delayNanos) {
                changedNanos = nowNanos;
                lastLine = "";
                process = start();
            }
        } catch (IOException e) {
            ended("it cannot be started: " + e, nowNanos);
        }
    }

    private Process start() throws IOException {
        if (!Files.isDirectory(directory)) {
            Files.createDirectories(
                    directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        }
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().keySet().retainAll(INHERITED);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        Process started = builder.start();
        started.getOutputStream().close();
        return started;
    }

    private void readOutput(InputStream output, boolean alive) throws IOException {
        String text = new String(output.readNBytes(Math.min(output.available(), OUTPUT_BYTES_MAX)), UTF_8);
        for (String line : text.lines().toList()) {
            if (line.startsWith(PREFIX)) {
                lastLine = line.substring(PREFIX.length());
            } else if (alive || failure.isEmpty()) {
                LOG.warn("Calls helper: {}", line);
            }
        }
    }

    private void ended(String reason, long nowNanos) {
        stop();
        boolean stable = nowNanos - changedNanos >= STABLE_NANOS;
        delayNanos = stable ? DELAY_NANOS_MIN : Math.min(DELAY_NANOS_MAX, Math.max(DELAY_NANOS_MIN, 2 * delayNanos));
        changedNanos = nowNanos;
        if (stable || !reason.equals(failure)) {
            LOG.warn("Calls are not measured, because their helper has stopped: {}. It will be started again", reason);
        }
        failure = reason;
    }

    /** Why the helper last ended. Never blocks. */
    public Optional<String> lastFailure() {
        return Optional.of(failure).filter(reason -> !reason.isEmpty());
    }

    private void stop() {
        if (process != null) {
            process.destroy();
            process = null;
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        stop();
    }
}
