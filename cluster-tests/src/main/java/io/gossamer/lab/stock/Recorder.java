package io.gossamer.lab.stock;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.ByteString;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.gossamer.lab.tun.Namespaces;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.zip.GZIPInputStream;

/** Writes a {@link Recording}'s frames: it is the OTLP/HTTP proxy in front of each daemon, the reader of its evidence file, and the mesh's webhook. */
final class Recorder implements Closeable {
    static final int WEBHOOK_PORT = 9000;

    /** Where {@code lib/services.sh} points the SDKs. */
    private static final int PROXY_PORT = 14318;

    private static final int DAEMON_PORT = 7405;
    private static final String LOOPBACK = "127.0.0.1";
    private static final Map<String, Recording.Type> PATHS = Map.of(
            "/v1/traces",
            Recording.Type.TRACES,
            "/v1/logs",
            Recording.Type.LOGS,
            "/v1/metrics",
            Recording.Type.METRICS);

    private final Recording.Writer writer;
    private final Progress progress;
    private final List<HttpServer> servers = new ArrayList<>();
    private final List<ExecutorService> pools = new ArrayList<>();
    private final Set<String> firing = ConcurrentHashMap.newKeySet();

    Recorder(Recording recording, Progress progress) throws IOException {
        this.writer = recording.create();
        this.progress = progress;
    }

    boolean isAnyAlertFiring() {
        return !firing.isEmpty();
    }

    void startWebhook(String address) throws IOException {
        serve(new InetSocketAddress(address, WEBHOOK_PORT), exchange -> {
            ByteString body = ByteString.readFrom(exchange.getRequestBody());
            JsonObject json = JsonParser.parseString(body.toStringUtf8()).getAsJsonObject();
            String sender = json.has("sender") ? json.get("sender").getAsString() : "";
            long atMs = writer.writeNow(Recording.Type.WEBHOOK, sender, body).atMs();
            for (Notification each : Notification.parse(atMs, body.toStringUtf8())) {
                if (each.isFiring()) {
                    firing.add(each.alert().getId());
                } else {
                    firing.remove(each.alert().getId());
                }
                progress.say((each.isFiring() ? "  firing " : "  resolved ")
                        + each.alert().getRule() + ": " + each.alert().getSummary());
            }
            exchange.sendResponseHeaders(204, -1);
        });
    }

    /** Listens in the network namespace of a process. Threads inherit the namespace of the thread that starts them. */
    void startProxy(String node, long pid) throws Exception {
        Namespaces.inside("/proc/" + pid + "/ns/net", () -> {
            HttpClient client = HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .proxy(HttpClient.Builder.NO_PROXY)
                    .build();
            serve(new InetSocketAddress(LOOPBACK, PROXY_PORT), exchange -> forward(node, client, exchange));
            return node;
        });
    }

    /** Copies the frames that a daemon appends to its evidence file. Releases before 0.5 write none. */
    synchronized void follow(String node, Path file) {
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        pools.add(timer);
        AtomicLong position = new AtomicLong();
        var unused =
                timer.scheduleWithFixedDelay(() -> copyFrames(node, file, position), 0, 200, TimeUnit.MILLISECONDS);
    }

    private void copyFrames(String node, Path file, AtomicLong position) {
        try (DataInputStream in = new DataInputStream(Files.newInputStream(file))) {
            in.skipNBytes(position.get());
            while (true) {
                byte[] body = new byte[in.readInt()];
                in.readFully(body);
                writer.writeNow(Recording.Type.EVIDENCE, node, ByteString.copyFrom(body));
                position.addAndGet(Integer.BYTES + (long) body.length);
            }
        } catch (NoSuchFileException | EOFException notYetWritten) {
            // The next call continues from the last whole frame.
        } catch (IOException failed) {
            progress.say("Failed to record the evidence of " + node + ": " + failed);
        }
    }

    /** While the daemon is down, nothing is recorded and the sender's connection is closed. */
    private void forward(String node, HttpClient client, HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        Recording.Type type = PATHS.get(path);
        if (type == null) {
            exchange.sendResponseHeaders(404, -1);
            return;
        }
        InputStream in = exchange.getRequestBody();
        boolean compressed = "gzip".equals(exchange.getRequestHeaders().getFirst("Content-Encoding"));
        ByteString body = ByteString.readFrom(compressed ? new GZIPInputStream(in) : in);
        new Socket(LOOPBACK, DAEMON_PORT).close();
        writer.writeNow(type, node, body);
        HttpRequest.Builder request = HttpRequest.newBuilder(
                        URI.create("http://" + LOOPBACK + ":" + DAEMON_PORT + path))
                .timeout(Duration.ofSeconds(30))
                .POST(HttpRequest.BodyPublishers.ofByteArray(body.toByteArray()));
        for (String header : List.of("Content-Type", "User-Agent")) {
            exchange.getRequestHeaders()
                    .getOrDefault(header, List.of())
                    .forEach(value -> request.header(header, value));
        }
        try {
            HttpResponse<byte[]> response = client.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
            if (response.statusCode() != 200) {
                progress.say("  " + node + " answered " + response.statusCode() + " to " + path);
            }
            response.headers()
                    .firstValue("Content-Type")
                    .ifPresent(value -> exchange.getResponseHeaders().set("Content-Type", value));
            exchange.sendResponseHeaders(
                    response.statusCode(), response.body().length == 0 ? -1 : response.body().length);
            exchange.getResponseBody().write(response.body());
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void serve(InetSocketAddress address, HttpHandler handler) throws IOException {
        HttpServer server = HttpServer.create(address, 64);
        ExecutorService pool = Executors.newCachedThreadPool();
        server.setExecutor(pool);
        server.createContext("/", exchange -> {
            try (exchange) {
                handler.handle(exchange);
            }
        });
        server.start();
        servers.add(server);
        pools.add(pool);
    }

    @Override
    public synchronized void close() throws IOException {
        servers.forEach(server -> server.stop(0));
        pools.forEach(ExecutorService::shutdown);
        writer.close();
    }
}
