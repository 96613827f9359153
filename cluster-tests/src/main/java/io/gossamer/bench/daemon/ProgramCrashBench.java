package io.gossamer.bench.daemon;

import io.gossamer.bench.notify.HttpSink;
import io.gossamer.bench.report.Call;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.FreePorts;
import io.gossamer.cluster.Kernel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/**
 * {@code program-crash [--n SERVERS]}: kills Redis servers one after another, and reports how long each page takes to reach a webhook
 * receiver. Only the time until a server counts as established differs from the defaults. It needs Linux 6.15.
 */
@NullMarked
public final class ProgramCrashBench {
    private static final double TARGET_SECONDS = 20;

    /** Not a multiple of any of the daemon's periods, so that the crashes fall on different phases of them. */
    private static final long APART_MILLIS = 4_300;

    private ProgramCrashBench() {}

    /** True if every page met the target. */
    public static boolean run(Call call) throws Exception {
        Path directory = Files.createTempDirectory("gossamer-bench");
        Map<Integer, Process> servers = new TreeMap<>();
        List<Socket> clients = new ArrayList<>();
        try (HttpSink sink = new HttpSink();
                DaemonProcess daemon = new DaemonProcess(
                        call.launcher(), directory.resolve("n1"), "n1", List.of(), Map.of("host.watch", "true"))) {
            Path config = Files.writeString(
                    directory.resolve("crash.yaml"),
                    "host: {programs: {established_after: 10s}}\n"
                            + "alerting: {receivers: [{name: pager, type: webhook, url: '" + sink.url() + "/'}]}\n");
            daemon.addVariable("GOSSAMER_CONFIG", config.toString());
            daemon.addVariable("GOSSAMER_JAVA_OPTS", Kernel.ACTUAL);
            daemon.start();
            for (int i = 0; i < call.number("n", 10); i++) {
                int port = FreePorts.block();
                servers.put(port, startRedis(port, directory));
                Thread.sleep(2_500);
                clients.add(new Socket(InetAddress.getLoopbackAddress(), port));
            }
            Thread.sleep(25_000);

            Map<Integer, Long> crashedMillis = new TreeMap<>();
            for (Map.Entry<Integer, Process> server : servers.entrySet()) {
                crashedMillis.put(server.getKey(), System.currentTimeMillis());
                server.getValue().destroyForcibly();
                Thread.sleep(APART_MILLIS);
            }
            Await.until(
                    "a page for each server",
                    60,
                    () -> servers.keySet().stream()
                            .allMatch(port -> pagedMillis(sink, port).isPresent()));
            double[] seconds = crashedMillis.entrySet().stream()
                    .mapToDouble(crash -> (pagedMillis(sink, crash.getKey()).orElseThrow() - crash.getValue()) / 1e3)
                    .sorted()
                    .toArray();
            double median = seconds[seconds.length / 2];
            double longest = seconds[seconds.length - 1];
            System.out.printf(
                    Locale.ROOT,
                    "%d crashes paged after a median of %.1f s, and at most %.1f s (target %.0f s)%n"
                            + "{\"id\":\"program-crash\",\"medianSeconds\":%2$.1f,\"longestSeconds\":%3$.1f}%n",
                    seconds.length,
                    median,
                    longest,
                    TARGET_SECONDS);
            return longest <= TARGET_SECONDS;
        } finally {
            servers.values().forEach(Process::destroyForcibly);
            for (Socket client : clients) {
                client.close();
            }
            DaemonProcess.deleteTree(directory);
        }
    }

    private static Process startRedis(int port, Path directory) throws IOException {
        return new ProcessBuilder("redis-server", "--bind", "127.0.0.1", "--port", String.valueOf(port), "--save", "")
                .directory(directory.toFile())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    private static Optional<Long> pagedMillis(HttpSink sink, int port) {
        return sink.accepted("/").stream()
                .filter(request -> request.json().toString().contains("\"ports\":\"" + port + "\""))
                .map(HttpSink.Received::unixMillis)
                .findFirst();
    }
}
