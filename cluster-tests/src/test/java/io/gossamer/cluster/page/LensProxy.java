package io.gossamer.cluster.page;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.gossamer.bench.traces.TracingTools;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** A reverse proxy that serves a daemon under {@code /gossamer/}, and unmodified Zipkin Lens under {@code /zipkin/} with the daemon as its API. */
final class LensProxy implements AutoCloseable {
    private final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    private final ExecutorService threads = Executors.newCachedThreadPool();

    LensProxy(int daemonPort) throws IOException {
        String daemon = "http://127.0.0.1:" + daemonPort;
        server.createContext(
                "/gossamer/",
                exchange -> forward(
                        exchange, daemon + exchange.getRequestURI().toString().substring("/gossamer".length())));
        server.createContext("/zipkin/api/", exchange -> forward(exchange, daemon + exchange.getRequestURI()));
        server.createContext("/zipkin/config.json", exchange -> forward(exchange, daemon + exchange.getRequestURI()));
        server.createContext("/zipkin/", LensProxy::serveLens);
        server.setExecutor(threads);
        server.start();
    }

    int port() {
        return server.getAddress().getPort();
    }

    private static void forward(HttpExchange exchange, String url) throws IOException {
        HttpURLConnection daemon = (HttpURLConnection) URI.create(url).toURL().openConnection();
        daemon.setRequestProperty("accept-encoding", "gzip");
        try (exchange;
                InputStream body = daemon.getResponseCode() < 400 ? daemon.getInputStream() : daemon.getErrorStream()) {
            for (String header : List.of("content-type", "content-encoding", "content-security-policy")) {
                Optional.ofNullable(daemon.getHeaderField(header))
                        .ifPresent(value -> exchange.getResponseHeaders().set(header, value));
            }
            exchange.sendResponseHeaders(daemon.getResponseCode(), 0);
            body.transferTo(exchange.getResponseBody());
        }
    }

    private static void serveLens(HttpExchange exchange) throws IOException {
        try (exchange;
                FileSystem zipkin = FileSystems.newFileSystem(TracingTools.ZIPKIN);
                FileSystem lens = FileSystems.newFileSystem(zipkin.getPath("BOOT-INF/lib/zipkin-lens-3.6.1.jar"))) {
            String name = exchange.getRequestURI().getPath().replaceFirst("/zipkin", "/zipkin-lens");
            exchange.getResponseHeaders()
                    .set(
                            "content-type",
                            name.endsWith(".js")
                                    ? "text/javascript"
                                    : name.endsWith(".css") ? "text/css" : "text/html");
            exchange.sendResponseHeaders(200, 0);
            Files.copy(
                    lens.getPath(Files.isRegularFile(lens.getPath(name)) ? name : "/zipkin-lens/index.html"),
                    exchange.getResponseBody());
        }
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
