package io.gossamer.cluster.ingest;

import com.sun.net.httpserver.HttpServer;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.logging.Logger;

/** Serves and makes one HTTP request. It knows nothing of tracing; the Java agent instruments it. */
public final class PlainApplication {
    private PlainApplication() {}

    public static void main(String[] args) throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/orders", exchange -> {
            Logger.getLogger("orders").warning("stock is low");
            System.out.println("traceparent=" + exchange.getRequestHeaders().getFirst("traceparent"));
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        server.start();
        URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/orders?password=hunter2")
                .toURL()
                .openStream()
                .close();
        // The agent stops observing the JVM at shutdown, so those metrics need a periodic export.
        Thread.sleep(3000);
        server.stop(1);
    }
}
