package io.gossamer.bench.life;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import io.gossamer.bench.metrics.CounterLoad;
import io.gossamer.bench.traces.AgentWorkload;
import io.gossamer.bench.traces.TraceServer;
import io.gossamer.cluster.platform.SystemdHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The load on one host of {@link LongLifeBench}, which runs it there with the host's index. It ends if the daemon refuses anything. */
public final class ChurningLoad {
    static final Path LOGS = Path.of("/var/log/churn");

    private static final int TRACES_PER_SECOND = 5;
    private static final int LINES_PER_SECOND = 50;
    private static final int SCRAPE_SECONDS = 15;
    private static final int SERIES = 2_000;
    private static final int NEW_SERIES_PER_SCRAPE = 50;
    private static final int SERIES_PER_HOST = 100_000_000;

    /** A log file and a container begin this often, and the oldest of three goes. */
    private static final int GENERATION_SECONDS = 30;

    private static final int GENERATIONS = 3;

    private final TraceServer daemon = new TraceServer(0, 7405);
    private final int host;

    private ChurningLoad(int host) {
        this.host = host;
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        ChurningLoad load = new ChurningLoad(Integer.parseInt(arguments[0]));
        int seconds = Integer.parseInt(arguments[1]);
        Files.createDirectories(LOGS);
        long start = System.nanoTime();
        for (int second = 0; second < seconds; second++) {
            TimeUnit.NANOSECONDS.sleep(start + TimeUnit.SECONDS.toNanos(second) - System.nanoTime());
            load.sendSpans(second);
            writeLines(second / GENERATION_SECONDS);
            if (second % SCRAPE_SECONDS == 0) {
                load.sendSamples(second / SCRAPE_SECONDS);
            }
            if (second % GENERATION_SECONDS == 0) {
                replace(second / GENERATION_SECONDS);
            }
        }
    }

    private void sendSpans(long second) throws IOException {
        int status = daemon.post(
                "/v1/traces",
                "bench",
                AgentWorkload.recent(second * TRACES_PER_SECOND, TRACES_PER_SECOND)
                        .get(host));
        if (status != 200) {
            throw new IOException("Spans were refused with status " + status);
        }
    }

    private void sendSamples(int scrape) throws IOException {
        int first = host * SERIES_PER_HOST + scrape * NEW_SERIES_PER_SCRAPE;
        new CounterLoad(daemon.url() + "/prometheus/api/v1/write", first, SERIES, System.currentTimeMillis()).send(1);
    }

    private static void writeLines(int generation) throws IOException {
        Files.write(
                log(generation),
                Stream.generate(() -> "INFO shipped parcel " + UUID.randomUUID())
                        .limit(LINES_PER_SECOND)
                        .toList(),
                CREATE,
                APPEND);
    }

    private static void replace(int generation) throws IOException {
        SystemdHost.run(
                "docker",
                "run",
                "-d",
                "--network=none",
                "--name=worker-" + generation,
                "busybox:local",
                "sh",
                "-c",
                "trap exit TERM; while sleep 1; do echo packed crate $RANDOM; done");
        int oldest = generation - GENERATIONS;
        if (oldest >= 0) {
            SystemdHost.run("sh", "-ec", "docker stop $0; docker rm $0", "worker-" + oldest);
            Files.delete(log(oldest));
        }
    }

    private static Path log(int generation) {
        return LOGS.resolve(generation + ".log");
    }
}
