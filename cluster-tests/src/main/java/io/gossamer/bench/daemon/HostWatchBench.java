package io.gossamer.bench.daemon;

import io.gossamer.bench.report.Call;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.FreePorts;
import io.gossamer.core.os.ProcFiles;
import io.gossamer.proto.IngestStatusRequest;
import io.gossamer.proto.TraceIngestGrpc;
import java.io.Closeable;
import java.io.IOException;
import java.io.Writer;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/**
 * {@code host-watch [--seconds S]}: two daemons, one with {@code host.watch} off, beside 1,000 processes and 10,000 sockets. Reports what
 * the watching one costs more. {@code host-logs [--n LINES]}: the CPU time of a daemon that follows an access log, from reading to storing.
 */
@NullMarked
public final class HostWatchBench {
    private static final int PROCESSES = 1_000;
    private static final int SOCKETS = 10_000;

    private HostWatchBench() {}

    /** Runs {@code host-watch}; true if its targets are met. */
    public static boolean discovery(Call call) throws Exception {
        Path directory = Files.createTempDirectory("gossamer-bench");
        List<Closeable> sockets = new ArrayList<>();
        Process sleepers =
                new ProcessBuilder("sh", "-c", "for i in $(seq " + PROCESSES + "); do sleep 600 & done; wait").start();
        try (DaemonProcess watching = new DaemonProcess(
                        call.launcher(),
                        directory.resolve("on"),
                        "on",
                        List.of(),
                        Map.of("host.watch", "true", "host.logs.journal", "never"));
                DaemonProcess idle =
                        new DaemonProcess(call.launcher(), directory.resolve("off"), "off", List.of(), Map.of());
                ServerSocket server = new ServerSocket(FreePorts.block(), 128, InetAddress.getLoopbackAddress())) {
            while (sockets.size() < SOCKETS) {
                sockets.add(new Socket(server.getInetAddress(), server.getLocalPort()));
                sockets.add(server.accept());
            }
            watching.start();
            idle.start();
            Thread.sleep(35_000);
            ThreadCpu before = ThreadCpu.of(watching.pid());
            ThreadCpu idleBefore = ThreadCpu.of(idle.pid());
            Thread.sleep(1000L * call.number("seconds", 60));
            ThreadCpu after = ThreadCpu.of(watching.pid());
            double seconds = (after.atNanos() - before.atNanos()) / 1e9;
            double thread = 100 * after.coresByThread(before).getOrDefault("gossamer-host", 0.0);
            double process = 100
                    * (after.total() - before.total() - ThreadCpu.of(idle.pid()).total() + idleBefore.total())
                    / seconds;
            double megabytes = (residentKib(watching) - residentKib(idle)) * 1024 / 1e6;
            System.out.printf(
                    Locale.ROOT,
                    "scanning thread %.2f%% of a core, whole daemon %+.2f%% (target 0.5%%); resident %+.1f MB (target 15)%n",
                    thread,
                    process,
                    megabytes);
            System.out.printf(
                    Locale.ROOT,
                    "{\"id\":\"host-watch\",\"threadPercent\":%.2f,\"processPercent\":%.2f,\"megabytes\":%.1f}%n",
                    thread,
                    process,
                    megabytes);
            return Math.max(thread, process) <= 0.5 && megabytes <= 15;
        } finally {
            sleepers.descendants().forEach(ProcessHandle::destroy);
            for (Closeable socket : sockets) {
                socket.close();
            }
            DaemonProcess.deleteTree(directory);
        }
    }

    private static long residentKib(DaemonProcess daemon) throws IOException {
        return ProcFiles.numberAfter(Files.readString(Path.of("/proc/" + daemon.pid() + "/status")), "VmRSS:")
                .orElseThrow();
    }

    /** Runs {@code host-logs}; true if the second of its two rounds meets the target. */
    public static boolean logs(Call call) throws Exception {
        int lines = call.number("n", 500_000);
        Path directory = Files.createTempDirectory("gossamer-bench");
        Path log = Files.createFile(directory.resolve("access.log"));
        Path config =
                Files.writeString(directory.resolve("logs.yaml"), "host: {logs: {files: [{path: '" + log + "'}]}}\n");
        try (DaemonProcess daemon =
                new DaemonProcess(call.launcher(), directory.resolve("n1"), "n1", List.of(), Map.of())) {
            daemon.addVariable("GOSSAMER_CONFIG", config.toString());
            daemon.start();
            Await.until(
                    "the daemon to follow the file",
                    60,
                    () -> Files.exists(daemon.dataDir().resolve("log-positions")));
            double[] rates = new double[2];
            for (int round = 0; round < rates.length; round++) {
                ThreadCpu before = ThreadCpu.of(daemon.pid());
                append(log, lines, new Random(round));
                long total = (round + 1L) * lines;
                Await.until("all lines to be stored", 120, () -> {
                    Thread.sleep(500);
                    return TraceIngestGrpc.newBlockingStub(daemon.api().getChannel())
                                    .ingestStatus(IngestStatusRequest.getDefaultInstance())
                                    .getLogs()
                            >= total;
                });
                ThreadCpu after = ThreadCpu.of(daemon.pid());
                rates[round] = lines / (after.total() - before.total());
                System.out.println("cores by thread: "
                        + new TreeMap<>(after.coresByThread(before))
                                .entrySet().stream()
                                        .filter(each -> each.getValue() >= 0.02)
                                        .map(each ->
                                                String.format(Locale.ROOT, "%s %.2f", each.getKey(), each.getValue()))
                                        .toList());
            }
            System.out.printf(
                    Locale.ROOT,
                    "lines per CPU-second of the whole daemon: %,.0f cold, %,.0f warm (target 50,000)%n",
                    rates[0],
                    rates[1]);
            System.out.printf(Locale.ROOT, "{\"id\":\"host-logs\",\"cold\":%.0f,\"warm\":%.0f}%n", rates[0], rates[1]);
            return rates[1] >= 50_000;
        } finally {
            DaemonProcess.deleteTree(directory);
        }
    }

    private static void append(Path log, int lines, Random random) throws IOException {
        try (Writer out = Files.newBufferedWriter(log, StandardOpenOption.APPEND)) {
            for (int i = 0; i < lines; i++) {
                out.write("10.0." + random.nextInt(256) + "." + random.nextInt(256)
                        + " - - [01/Mar/2026:10:00:00 +0000] \"GET /products/" + random.nextInt(100_000) + "?page="
                        + random.nextInt(20) + " HTTP/1.1\" 200 " + random.nextInt(50_000)
                        + " \"-\" \"Mozilla/5.0 (X11; Linux x86_64) Firefox/140.0\"\n");
            }
        }
    }
}
