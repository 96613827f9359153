package io.gossamer.bench.blame;

import io.gossamer.cli.demo.SampleService;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A sample service as a process. Arguments: its name, its address, its daemon's URL, and optionally the URL of the service it calls. A
 * request's query, such as {@code back=sleep}, selects a service's misbehaviour.
 */
public final class LabService {
    static final int PORT = 8080;
    static final long SLEEP_MILLIS = 150;

    private LabService() {}

    public static void main(String[] arguments) throws IOException {
        String name = arguments[0];
        AtomicBoolean burning = new AtomicBoolean();
        try (SampleService ignored =
                new SampleService(name, new InetSocketAddress(arguments[1], PORT), arguments[2], (service, request) -> {
                    String order = request.getQuery();
                    if (!burning.getAndSet(order.equals(name + "=burn")) && burning.get()) {
                        new Thread(() -> burn(burning)).start();
                    }
                    service.work("work", 3 + (order.equals(name + "=sleep") ? SLEEP_MILLIS : 0));
                    if (arguments.length > 3) {
                        service.call(URI.create(arguments[3] + "?" + order));
                    }
                    if (order.equals(name + "=fail")) {
                        throw new IOException("failing as requested");
                    }
                })) {
            // Runs until the parent closes the pipe or dies.
            System.in.readAllBytes();
            burning.set(false);
        }
    }

    private static void burn(AtomicBoolean burning) {
        while (burning.get()) {
            Thread.onSpinWait();
        }
    }
}
