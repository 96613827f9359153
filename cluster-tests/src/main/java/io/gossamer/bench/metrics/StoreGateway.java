package io.gossamer.bench.metrics;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/** Stands before a store of remote write on loopback, to delay or refuse requests and to count them. */
public final class StoreGateway implements AutoCloseable {
    /** Decides about each request, and may block. */
    public interface Gate {
        /** False answers with the status 503. */
        boolean admits(boolean newConnection) throws InterruptedException;
    }

    private final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Set<InetSocketAddress> connections = ConcurrentHashMap.newKeySet();
    private final AtomicInteger accepted = new AtomicInteger();
    private final AtomicInteger rejected = new AtomicInteger();
    private final URI store;
    private volatile Gate gate = newConnection -> false;

    /** Refuses all requests at first. */
    public StoreGateway(int storePort) throws IOException {
        store = URI.create("http://127.0.0.1:" + storePort + "/api/v1/write");
        server.setExecutor(threads);
        server.createContext("/", this::handle);
        server.start();
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            byte[] body = exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(
                    gate.admits(connections.add(exchange.getRemoteAddress())) ? forward(body) : 503, -1);
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        }
    }

    private int forward(byte[] body) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(store)
                .POST(HttpRequest.BodyPublishers.ofByteArray(body))
                .build();
        int status =
                client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
        (status / 100 == 2 ? accepted : rejected).incrementAndGet();
        return status;
    }

    public void setGate(Gate next) {
        gate = next;
    }

    /** A value for {@code metrics.remote_write} that sends the series of {@link CounterLoad} here. */
    public String destination() {
        return "[{url: 'http://127.0.0.1:" + server.getAddress().getPort()
                + "/', write_relabel_configs: [{source_labels: [__name__], regex: x_total, action: keep}]}]";
    }

    public int connections() {
        return connections.size();
    }

    /** The requests that the store accepted. */
    public int accepted() {
        return accepted.get();
    }

    /** The requests that the store rejected, as Prometheus does if one sample is out of order. */
    public int rejected() {
        return rejected.get();
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
