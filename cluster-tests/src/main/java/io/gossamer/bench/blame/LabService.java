package io.gossamer.bench.blame;

import com.sun.net.httpserver.HttpServer;
import io.gossamer.cli.demo.SampleService;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

/**
 * A sample service as a process. Arguments: its name, its address, its daemon's URL, and optionally the URL of the service it calls. A
 * request's query, such as {@code back=sleep}, selects a service's misbehaviour. With {@code back=untraced} it is called on a
 * second port, where it sends no spans, as a database would.
 */
public final class LabService {
    static final int PORT = 8080;
    static final long SLEEP_MILLIS = 150;

    static final int REPEATS = 25;

    private static final int UNTRACED_PORT = 8081;

    private LabService() {}

    public static void main(String[] arguments) throws IOException {
        String name = arguments[0];
        AtomicBoolean burning = new AtomicBoolean();
        HttpServer untraced = HttpServer.create(new InetSocketAddress(arguments[1], UNTRACED_PORT), 0);
        untraced.createContext("/", exchange -> {
            boolean sleep = exchange.getRequestURI().getQuery().contains(name + "=sleep");
            LockSupport.parkNanos(1_000_000 * (3 + (sleep ? SLEEP_MILLIS : 0)));
            try (exchange) {
                exchange.sendResponseHeaders(200, -1);
            }
        });
        untraced.start();
        try (SampleService ignored =
                new SampleService(name, new InetSocketAddress(arguments[1], PORT), arguments[2], (service, request) -> {
                    String order = request.getQuery();
                    if (!burning.getAndSet(order.equals(name + "=burn")) && burning.get()) {
                        new Thread(() -> burn(burning)).start();
                    }
                    service.work("work", 3 + (order.equals(name + "=sleep") ? SLEEP_MILLIS : 0));
                    if (arguments.length > 3) {
                        String url = name.equals("middle") && order.contains("back=untraced")
                                ? arguments[3].replace(":" + PORT, ":" + UNTRACED_PORT)
                                : arguments[3];
                        for (int i = 0; i < (order.equals(name + "=repeat") ? REPEATS : 1); i++) {
                            service.call(URI.create(url + "?" + order));
                        }
                    }
                    if (order.equals(name + "=fail")) {
                        throw new IOException("failing as requested");
                    }
                })) {
            // Runs until the parent closes the pipe or dies.
            System.in.readAllBytes();
            burning.set(false);
            untraced.stop(0);
        }
    }

    private static void burn(AtomicBoolean burning) {
        while (burning.get()) {
            Thread.onSpinWait();
        }
    }
}
