package io.gossamer.bench.daemon;

import io.gossamer.bench.report.Call;
import io.gossamer.bench.report.Figures;
import io.gossamer.bench.report.Releases;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.proto.IngestStatusRequest;
import io.gossamer.proto.TraceIngestGrpc;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.NullMarked;

/**
 * {@code log-storm [--n LINES] [--against RELEASE]}: floods a followed file with JSON lines, and measures the whole daemon once its burst
 * must be over.
 */
@NullMarked
public final class LogStormBench {
    private static final Duration BURST = Duration.ofSeconds(20);
    private static final Duration MEASURED = Duration.ofSeconds(15);

    /** The default budget, and what the rest of a young daemon uses. */
    private static final double CORES_MAX = 0.3;

    private final Figures figures = new Figures("log-storm");
    private final int lines;

    private LogStormBench(int lines) {
        this.lines = lines;
    }

    /** True if the target is met. */
    public static boolean run(Call call) throws Exception {
        LogStormBench bench = new LogStormBench(call.number("n", 1_500_000));
        String release = call.options().get("against");
        double cores = bench.measure("current", call.launcher());
        bench.figures.atMost("current_cores", cores, CORES_MAX);
        if (release != null) {
            double released =
                    bench.figures.put("released_cores", bench.measure("released", Releases.launcher(release)));
            bench.figures.put("cores_ratio", cores / released);
        }
        return bench.figures.end();
    }

    private double measure(String name, Path launcher) throws IOException, InterruptedException {
        Path directory = Files.createTempDirectory("gossamer-bench");
        Path log = Files.createFile(directory.resolve("shop.log"));
        Path config = Files.writeString(
                directory.resolve("logs.yaml"), "host: {logs: {journal: never, files: [{path: '" + log + "'}]}}\n");
        try (DaemonProcess daemon = new DaemonProcess(launcher, directory, "n1", List.of(), Map.of())) {
            daemon.addVariable("GOSSAMER_CONFIG", config.toString());
            daemon.addVariable("GOSSAMER_CDS", "off");
            daemon.start();
            Await.until(
                    "the daemon follows the file",
                    60,
                    () -> Files.exists(daemon.dataDir().resolve("log-positions")));
            long startNanos = System.nanoTime();
            flood(log);
            Thread.sleep(
                    Math.max(0, BURST.minusNanos(System.nanoTime() - startNanos).toMillis()));
            ThreadCpu before = ThreadCpu.of(daemon.pid());
            Thread.sleep(MEASURED.toMillis());
            ThreadCpu after = ThreadCpu.of(daemon.pid());
            after.coresByThread(before).forEach((thread, cores) -> {
                if (cores >= 0.01) {
                    figures.put(name + "_cores_of_" + thread.replaceAll("\\W", "_"), cores);
                }
            });
            long stored = TraceIngestGrpc.newBlockingStub(daemon.api().getChannel())
                    .ingestStatus(IngestStatusRequest.getDefaultInstance())
                    .getLogs();
            // A storm that has ended would meet any target.
            figures.atMost(name + "_lines_stored", (double) stored, lines - 1);
            return (after.total() - before.total()) * 1e9 / (after.atNanos() - before.atNanos());
        } finally {
            DaemonProcess.deleteTree(directory);
        }
    }

    private void flood(Path log) throws IOException {
        AgedSite site = new AgedSite(lines, true, System.currentTimeMillis());
        Random random = new Random(1);
        try (Writer out = Files.newBufferedWriter(log, StandardOpenOption.APPEND)) {
            for (int line = 0; line < lines; line++) {
                out.write(site.line(AgedSite.SERVICES.indexOf("shop"), line, random) + "\n");
            }
        }
    }
}
