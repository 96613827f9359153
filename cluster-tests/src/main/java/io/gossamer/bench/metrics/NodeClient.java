package io.gossamer.bench.metrics;

import com.google.gson.JsonObject;
import io.gossamer.bench.history.LocalHttp;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.proto.StatusRequest;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;

/** Sends logs and samples to a daemon, and reads them back. */
public record NodeClient(DaemonProcess node) {
    public LocalHttp http() {
        return new LocalHttp(node.port(4));
    }

    public NodeClient awaitReady() {
        Await.until(node.name() + " is ready", 120, () -> http().answers("/readyz"));
        return this;
    }

    public CounterLoad counters(int first, int count, long startMillis) {
        return new CounterLoad(
                "http://127.0.0.1:" + node.port(4) + "/prometheus/api/v1/write", first, count, startMillis);
    }

    /** Sends lines of the service "shop", with an OTLP severity number. They must need no escaping. */
    public void log(int severity, List<String> lines) throws IOException, InterruptedException {
        String head = "{\"timeUnixNano\":\"" + System.currentTimeMillis() + "000000\",\"severityNumber\":" + severity
                + ",\"body\":{\"stringValue\":\"";
        String body =
                "{\"resourceLogs\":[{\"resource\":{\"attributes\":[{\"key\":\"service.name\",\"value\":{\"stringValue\":\"shop\"}}]},\"scopeLogs\":[{\"logRecords\":["
                        + lines.stream().map(line -> head + line + "\"}}").collect(Collectors.joining(",")) + "]}]}]}";
        if (http().post("/v1/logs", body).statusCode() != 200) {
            throw new IOException(node.name() + " refused logs");
        }
    }

    public JsonObject query(String promQl) throws IOException, InterruptedException {
        return http().json("/prometheus/api/v1/query?query=" + URLEncoder.encode(promQl, StandardCharsets.UTF_8));
    }

    /** The sum of a query's series, or zero. */
    public double sum(String promQl) throws IOException, InterruptedException {
        return query(promQl).getAsJsonObject("data").getAsJsonArray("result").asList().stream()
                .mapToDouble(series ->
                        series.getAsJsonObject().getAsJsonArray("value").get(1).getAsDouble())
                .sum();
    }

    /** The largest value of the lines of {@code /metrics} that start so. */
    public double exported(String prefix) throws IOException, InterruptedException {
        return http().get("/metrics")
                .lines()
                .filter(line -> line.startsWith(prefix))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .max()
                .orElseThrow();
    }

    public String copies() {
        return node.api().status(StatusRequest.getDefaultInstance()).getCopies();
    }

    /** Waits until the partner has all that the node had at a time of {@link System#nanoTime}. */
    public void awaitCopied(long nanos) {
        Await.until(node.name() + " has a current copy", 120, () -> {
            double seconds = (System.nanoTime() - nanos) / 1e9;
            return exported("gossamer_mirror_lag_seconds") < seconds && copies().contains("behind");
        });
    }
}
