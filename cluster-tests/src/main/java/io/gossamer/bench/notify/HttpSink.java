package io.gossamer.bench.notify;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.ToIntFunction;

/** An HTTP server on loopback that keeps the requests it accepts. */
public final class HttpSink implements AutoCloseable {
    private final HttpServer server;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Received> accepted = new CopyOnWriteArrayList<>();
    private volatile ToIntFunction<Received> policy = request -> 200;

    /** A request, and the headers of its reply. */
    public record Received(URI uri, Headers headers, String body, Headers replyHeaders, long unixMillis) {
        public JsonObject json() {
            return JsonParser.parseString(body).getAsJsonObject();
        }
    }

    public HttpSink() throws IOException {
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.setExecutor(threads);
        server.createContext("/", this::handle);
        server.start();
    }

    /** Chooses the status of each reply. If it throws, the reply is 400 with the message. */
    public void answer(ToIntFunction<Received> status) {
        policy = status;
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            Received request = new Received(
                    exchange.getRequestURI(),
                    exchange.getRequestHeaders(),
                    new String(exchange.getRequestBody().readAllBytes(), UTF_8),
                    exchange.getResponseHeaders(),
                    System.currentTimeMillis());
            int status = 400;
            String text = "";
            try {
                status = policy.applyAsInt(request);
            } catch (RuntimeException | AssertionError invalid) {
                text = String.valueOf(invalid.getMessage());
            }
            if (status / 100 == 2) {
                accepted.add(request);
            }
            exchange.sendResponseHeaders(status, text.isEmpty() ? -1 : 0);
            exchange.getResponseBody().write(text.getBytes(UTF_8));
        }
    }

    public String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    public List<Received> accepted(String pathPrefix) {
        return accepted.stream()
                .filter(request -> request.uri().getPath().startsWith(pathPrefix))
                .toList();
    }

    /** The alerts with this status in the documents of a {@code webhook} receiver. */
    public List<JsonObject> alerts(String pathPrefix, String status) {
        return accepted(pathPrefix).stream()
                .flatMap(request -> request.json().getAsJsonArray("alerts").asList().stream())
                .map(JsonElement::getAsJsonObject)
                .filter(alert -> alert.get("status").getAsString().equals(status))
                .toList();
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
