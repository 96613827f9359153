package io.gossamer.bench.daemon;

import io.gossamer.bench.metrics.NodeClient;
import io.gossamer.bench.report.Call;
import io.gossamer.bench.report.Figures;
import io.gossamer.bench.report.Releases;
import io.gossamer.cluster.Command;
import io.gossamer.cluster.DaemonProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * {@code interfaces [--n LINES]}: times each query command and each view of the web UI, on a new daemon and again once it holds an
 * {@link AgedSite} of that many log lines (2,000,000). Each figure is the median of three, and the first of them is given too.
 */
@NullMarked
public final class InterfacesBench {
    private static final int RUNS = 3;
    private static final String TRACE = AgedSite.requestId(1);

    private static final List<String> COMMANDS = Stream.concat(
                    Stream.of("""
                            status alerts diagnose upcoming changes programs host logs services targets jobs nodes receivers calls \
                            metrics traces rules databases queries workloads links matrix bandwidth incidents timeline \
                            availability storage events raft security audit""".split(" ", -1)),
                    Stream.of(
                            "programs --since 12h",
                            "alerts review",
                            "config show",
                            "logs timed --since 3d",
                            "services --since 3d",
                            "query up",
                            "trace " + TRACE,
                            "report --out - --format html"))
            .toList();

    private static final List<String> VIEWS =
            List.of(("home incidents alerts events timeline reports explore trace/" + TRACE
                            + " logs logs?range=3d metrics promql services service/shop coverage workloads targets nodes node/aged network"
                            + " graph receivers routes tokens add-host connect")
                    .split(" ", -1));

    /** Keeps {@code answeredAt} at the time of the latest response, and {@code reading} at the number of open requests. */
    private static final String WATCH_REQUESTS = """
            const fetchPlain = window.fetch;
            window.reading = 0;
            window.fetch = (...request) => {
              window.reading++;
              return fetchPlain(...request).finally(() => {
                window.reading--;
                window.answeredAt = performance.now();
              });
            };
            """;

    private static final String SETTLED =
            "!window.reading && performance.now() - window.answeredAt > 500 && window.answeredAt";

    private interface Trial {
        double seconds() throws IOException, InterruptedException;
    }

    private final Figures figures = new Figures("interfaces");
    private final Path launcher;
    private final int httpPort;

    private InterfacesBench(Path launcher, NodeClient node) {
        this.launcher = launcher.toAbsolutePath();
        httpPort = node.http().port();
    }

    public static boolean run(Call call) throws Exception {
        Releases.withArchive(call.launcher());
        Path directory = Files.createTempDirectory("gossamer-bench");
        AgedSite site = new AgedSite(
                call.number("n", AgedSite.THREE_DAYS_LINES / 10),
                false,
                Instant.now().truncatedTo(ChronoUnit.MINUTES).toEpochMilli());
        try (AgedNode node = new AgedNode("aged", call.launcher(), directory, "journal: never, cpu_percent: 100");
                ExecutorService beside = Executors.newSingleThreadExecutor()) {
            InterfacesBench bench = new InterfacesBench(call.launcher(), node.startWithArchive());
            bench.command("version", Map.of("GOSSAMER_CDS", "train"));
            node.awaitIdle();
            bench.timeAll("new");
            node.append(site);
            site.sendSpans(node.client);
            site.sendSeries(node.client, beside);
            node.awaitIdle();
            bench.timeAll("aged");
            return bench.figures.end();
        } finally {
            DaemonProcess.deleteTree(directory);
        }
    }

    private void timeAll(String age) throws IOException, InterruptedException {
        for (String words : COMMANDS) {
            time(age + " command " + words, () -> command(words, Map.of("GOSSAMER_AT", "127.0.0.1:" + (httpPort - 1))));
        }
        try (HeadlessChromium browser = new HeadlessChromium()) {
            browser.start();
            browser.onEachLoad(WATCH_REQUESTS);
            String base = "http://127.0.0.1:" + httpPort + "/#/";
            browser.load(base);
            for (String view : VIEWS) {
                time(age + " view " + view, () -> {
                    browser.load(base + view);
                    return browser.await(SETTLED).getAsDouble() / 1e3;
                });
            }
        }
    }

    private void time(String name, Trial trial) throws IOException, InterruptedException {
        double[] seconds = new double[RUNS];
        for (int run = 0; run < RUNS; run++) {
            seconds[run] = trial.seconds();
        }
        String key = name.replace(TRACE, "").replaceAll("\\W+", "_").replaceFirst("_$", "");
        figures.put(key + "_first_seconds", seconds[0]);
        Arrays.sort(seconds);
        figures.put(key + "_seconds", seconds[RUNS / 2]);
    }

    /** A command exits with 1 if it shows trouble or finds nothing. */
    private double command(String words, Map<String, String> variables) throws IOException {
        List<String> line = new ArrayList<>(List.of("env"));
        variables.forEach((name, value) -> line.add(name + "=" + value));
        line.add(launcher.toString());
        line.addAll(List.of(words.split(" ", -1)));
        long beganNanos = System.nanoTime();
        Command.Outcome outcome = Command.run(System.getenv(), 600, line);
        if (outcome.code() > 1) {
            throw new IOException("gossamer " + words + " failed: " + outcome.text());
        }
        return (System.nanoTime() - beganNanos) / 1e9;
    }
}
