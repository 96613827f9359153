package io.gossamer.bench.daemon;

import io.gossamer.bench.metrics.NodeClient;
import io.gossamer.bench.report.Releases;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.DaemonProcess;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** One version's daemon in {@link AgedBench}, with the log files that it follows. For one thread at a time. */
@NullMarked
final class AgedNode implements AutoCloseable {
    static final Duration TRIAL = Duration.ofSeconds(2);

    /** A daemon that uses less of a core has finished compacting what it was sent. */
    private static final double IDLE_CORES = 0.1;

    /** What following the site's logs took. */
    record Ingest(double cpuSeconds, double bytesPerLine) {}

    /** The mean time of one request, and the daemon's CPU time for it. If it was cut off, they are lower bounds. */
    record Cost(double millis, double cpuMillis, boolean cutOff, String answer) {}

    final String name;
    final NodeClient client;
    private final DaemonProcess daemon;
    private final Path launcher;
    private final Path logs;

    /** @param logSettings entries of {@code host.logs}, in YAML's flow style */
    AgedNode(String name, Path launcher, Path parent, String logSettings) throws IOException {
        this.name = name;
        this.launcher = launcher;
        Path directory = parent.resolve(name);
        logs = Files.createDirectories(directory.resolve("logs"));
        for (String service : AgedSite.SERVICES) {
            Files.createFile(logs.resolve(service + ".log"));
        }
        Path config = Files.writeString(
                directory.resolve("aged.yaml"),
                "host: {logs: {%s, files: [{path: '%s/*.log'}]}}\n".formatted(logSettings, logs));
        daemon = new DaemonProcess(launcher, directory, "aged", List.of(), Map.of("tracing.disk_max", "4GiB"));
        daemon.addVariable("GOSSAMER_CONFIG", config.toString());
        // A launcher would otherwise write its class archive beside the measurement.
        daemon.addVariable("GOSSAMER_CDS", "off");
        client = new NodeClient(daemon);
    }

    /** Starts the daemon, and stops it once it has stored the site's logs. */
    Ingest follow(AgedSite site) throws IOException {
        start();
        Await.until(
                "the daemon follows the files",
                60,
                () -> Files.exists(daemon.dataDir().resolve("log-positions")));
        ThreadCpu before = ThreadCpu.of(daemon.pid());
        append(site);
        double cpuSeconds = ThreadCpu.of(daemon.pid()).cpuSecondsSince(before);
        stop();
        try (Stream<Path> files = Files.walk(daemon.dataDir().resolve("traces"))) {
            return new Ingest(
                    cpuSeconds,
                    files.mapToDouble(file -> (double) file.toFile().length()).sum() / site.lines());
        }
    }

    void append(AgedSite site) throws IOException {
        site.writeLogs(logs, daemon);
    }

    NodeClient start() throws IOException {
        daemon.start();
        return client.awaitReady();
    }

    /** A first query loads classes, so it is timed with the class archive that an installed daemon has. */
    NodeClient startWithArchive() throws IOException, InterruptedException {
        Releases.withArchive(launcher);
        daemon.addVariable("GOSSAMER_CDS", "");
        return start();
    }

    /** Times a single request. */
    double millisOf(String path) throws IOException, InterruptedException {
        client.http().get("/readyz");
        long start = System.nanoTime();
        client.http().get(path);
        return (System.nanoTime() - start) / 1e6;
    }

    void stop() {
        daemon.terminate();
    }

    /** Both daemons must be stopped. */
    void copySeriesOf(AgedNode other) throws IOException {
        Path source = other.daemon.dataDir().resolve("series");
        Path target = daemon.dataDir().resolve("series");
        DaemonProcess.deleteTree(target);
        try (Stream<Path> files = Files.walk(source)) {
            for (Path file : files.toList()) {
                Files.copy(file, target.resolve(source.relativize(file)));
            }
        }
    }

    /** The CPU time of a query is that of the whole daemon, so nothing else may run. */
    void awaitIdle() throws IOException, InterruptedException {
        long deadline = System.nanoTime() + Duration.ofMinutes(5).toNanos();
        ThreadCpu before;
        do {
            if (System.nanoTime() - deadline > 0) {
                throw new IOException("the " + name + " daemon is still busy after five minutes");
            }
            before = ThreadCpu.of(daemon.pid());
            Thread.sleep(TRIAL.toMillis() / 2);
        } while (ThreadCpu.of(daemon.pid()).cores(before) >= IDLE_CORES);
    }

    /** Repeats a request once to warm the daemon up, and again to measure it. */
    Cost costOf(String path) throws IOException, InterruptedException {
        Cost warmUp = repeat(path);
        if (warmUp.cutOff()) {
            awaitIdle();
            return warmUp;
        }
        return repeat(path);
    }

    private Cost repeat(String path) throws IOException, InterruptedException {
        ThreadCpu before = ThreadCpu.of(daemon.pid());
        long start = System.nanoTime();
        int rounds = 0;
        HttpResponse<String> reply;
        do {
            reply = client.http().send(path);
            rounds++;
        } while (System.nanoTime() - before.atNanos() < TRIAL.toNanos());
        double millis = (System.nanoTime() - start) / 1e6 / rounds;
        double cpuMillis = 1e3 * ThreadCpu.of(daemon.pid()).cpuSecondsSince(before) / rounds;
        // Each daemon follows files of its own.
        String body = reply.body().replace(logs.toString(), "");
        boolean cutOff = body.contains("took too long") || body.contains("the query timed out");
        if (!cutOff && reply.statusCode() != 200) {
            throw new IOException("the " + name + " daemon answered " + body);
        }
        // A release may show a JSON line as its message, so lines are compared by their times.
        return new Cost(
                millis, cpuMillis, cutOff, body.replaceAll("(\\[\"\\d{19}\"),\"(?:[^\"\\\\]++|\\\\.)*+\"", "$1"));
    }

    @Override
    public void close() {
        daemon.close();
    }
}
