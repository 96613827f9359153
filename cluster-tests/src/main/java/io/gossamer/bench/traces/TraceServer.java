package io.gossamer.bench.traces;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossamer.cluster.Await;
import io.gossamer.cluster.DaemonProcess;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import zipkin2.codec.SpanBytesDecoder;

/** A process on loopback that speaks Zipkin's HTTP API: a Gossamer daemon or Zipkin itself. */
public record TraceServer(long pid, int port) {
    /** Waits until a started daemon answers. */
    public static TraceServer of(DaemonProcess daemon) {
        return new TraceServer(daemon.pid(), daemon.port(4)).await("/livez");
    }

    TraceServer await(String path) {
        Await.until("an answer on port " + port, 300, () -> {
            try {
                return !get(path).isEmpty();
            } catch (IOException starting) {
                return false;
            }
        });
        return this;
    }

    public String url() {
        return "http://127.0.0.1:" + port;
    }

    public String get(String path) throws IOException {
        try (InputStream in = open(path).getInputStream()) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    /** Posts a body and returns the status. */
    public int post(String path, String sender, byte[] body) throws IOException {
        HttpURLConnection connection = open(path);
        connection.setDoOutput(true);
        connection.setRequestProperty(
                "Content-Type", body[0] == '[' || body[0] == '{' ? "application/json" : "application/x-protobuf");
        connection.setRequestProperty("User-Agent", sender);
        connection.setFixedLengthStreamingMode(body.length);
        try (OutputStream out = connection.getOutputStream()) {
            out.write(body);
        }
        int status = connection.getResponseCode();
        try (InputStream in = status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
            if (in != null) {
                in.readAllBytes();
            }
        }
        return status;
    }

    /** Posts Zipkin spans, which must be accepted. */
    public void send(byte[] spans) throws IOException {
        int status = post("/api/v2/spans", "bench", spans);
        if (status != 202) {
            throw new IOException("Spans were refused with status " + status);
        }
    }

    public List<zipkin2.Span> trace(Object id) throws IOException {
        return SpanBytesDecoder.JSON_V2.decodeList(get("/api/v2/trace/" + id).getBytes(UTF_8));
    }

    /** The sum of the Prometheus series whose lines begin with a prefix. */
    public double metric(String prefix) throws IOException {
        return get("/metrics")
                .lines()
                .filter(line -> line.startsWith(prefix))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .reduce(Double::sum)
                .orElseThrow();
    }

    double cpuSeconds() {
        return ProcessHandle.of(pid)
                        .orElseThrow()
                        .info()
                        .totalCpuDuration()
                        .orElseThrow()
                        .toMillis()
                / 1e3;
    }

    double peakRssMegabytes() throws IOException {
        String line = Files.readAllLines(Path.of("/proc/" + pid + "/status")).stream()
                .filter(each -> each.startsWith("VmHWM"))
                .findFirst()
                .orElseThrow();
        return Long.parseLong(line.replaceAll("\\D", "")) * 1024 / 1e6;
    }

    static long storeBytes(DaemonProcess daemon) {
        return bytes(daemon.dataDir().resolve("traces").toFile());
    }

    private static long bytes(File file) {
        File[] files = file.listFiles();
        return files == null
                ? file.length()
                : Arrays.stream(files).mapToLong(TraceServer::bytes).sum();
    }

    private HttpURLConnection open(String path) throws IOException {
        HttpURLConnection connection =
                (HttpURLConnection) URI.create(url() + path).toURL().openConnection();
        connection.setConnectTimeout(30_000);
        connection.setReadTimeout(120_000);
        return connection;
    }
}
