package io.gossamer.bench.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossamer.cluster.Await;
import io.gossamer.cluster.Children;
import io.gossamer.cluster.FreePorts;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A real Prometheus on loopback, with {@code prometheus.yml} and {@code tsdb/} in one directory. */
public final class PrometheusProcess implements AutoCloseable {
    private final LocalHttp http;
    private final Process process;

    public PrometheusProcess(Path directory, String config) throws IOException {
        this(directory, config, FreePorts.block());
    }

    public PrometheusProcess(Path directory, String config, int port) throws IOException {
        http = new LocalHttp(port);
        Path file = Files.writeString(directory.resolve("prometheus.yml"), config);
        process = Children.ofOurs(new ProcessBuilder(
                        "prometheus",
                        "--config.file=" + file,
                        "--storage.tsdb.path=" + directory.resolve("tsdb"),
                        "--storage.tsdb.retention.time=1y",
                        "--web.enable-remote-write-receiver",
                        "--web.listen-address=127.0.0.1:" + http.port())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("prometheus.log").toFile())
                .start());
        Await.until("Prometheus is ready", 120, () -> http.answers("/-/ready"));
    }

    public LocalHttp http() {
        return http;
    }

    long pid() {
        return process.pid();
    }

    /** The finite values of an instant query. */
    public List<Double> query(String expression) throws IOException, InterruptedException {
        return http
                .json("/api/v1/query?query=" + URLEncoder.encode(expression, UTF_8))
                .getAsJsonObject("data")
                .getAsJsonArray("result")
                .asList()
                .stream()
                .map(series ->
                        series.getAsJsonObject().getAsJsonArray("value").get(1).getAsString())
                .filter(value -> !value.matches("NaN|.Inf"))
                .map(Double::valueOf)
                .toList();
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
