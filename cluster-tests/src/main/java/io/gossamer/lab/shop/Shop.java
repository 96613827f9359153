package io.gossamer.lab.shop;

import io.opentelemetry.api.logs.Severity;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs the shop's instances in this process. Requests vary in length, and one payment in 500 fails even when all is well. */
public final class Shop implements AutoCloseable {
    private static final String VERSION = "1.4.0";
    private static final String BAD_VERSION = "1.5.0";
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    /** @param daemon the base URL of the daemon that receives its telemetry */
    public record Host(String name, String address, String daemon) {}

    /** What can be wrong with the services themselves. */
    public enum Fault {
        NONE,
        /** UPDATE statements wait 400 ms. */
        SLOW_DATABASE,
        /** payments-2 is upgraded to a version that fails most requests. */
        BAD_VERSION,
        /** catalog-2 takes 250 ms longer. */
        SLOW_REPLICA;

        /** Finds a fault by its name in lower case with hyphens. */
        public static Fault parse(String name) {
            List<String> known = Stream.of(values())
                    .map(value -> value.name().toLowerCase(Locale.ROOT).replace('_', '-'))
                    .toList();
            if (!known.contains(name)) {
                throw new IllegalArgumentException("'" + name + "' is not one of " + String.join(", ", known));
            }
            return values()[known.indexOf(name)];
        }
    }

    private final Map<Instance, InetSocketAddress> addresses = new EnumMap<>(Instance.class);
    private final List<ShopService> services = new ArrayList<>();
    private @Nullable Database database;
    private volatile Fault fault = Fault.NONE;

    /** Each instance takes a free port. */
    public Shop(List<Host> hosts) throws IOException {
        for (Instance instance : Instance.values()) {
            Host host = hosts.get(instance.host);
            InetSocketAddress wanted = new InetSocketAddress(host.address(), 0);
            if (instance == Instance.DATABASE) {
                database = new Database(
                        wanted,
                        statement -> vary(fault == Fault.SLOW_DATABASE && statement.startsWith("UPDATE") ? 400 : 3));
                addresses.put(instance, database.address());
            } else {
                ShopService service = new ShopService(instance, host, wanted, VERSION, this::handle);
                services.add(service);
                addresses.put(instance, service.address());
            }
        }
    }

    public InetSocketAddress address(Instance instance) {
        return Objects.requireNonNull(addresses.get(instance));
    }

    public void set(Fault newFault) {
        fault = newFault;
        services.stream()
                .filter(service -> service.instance == Instance.PAYMENTS_2)
                .forEach(service -> service.deploy(newFault == Fault.BAD_VERSION ? BAD_VERSION : VERSION));
    }

    private void handle(ShopService service, String route) throws IOException {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        switch (service.instance.service()) {
            case "frontend" -> {
                pause(vary(2));
                service.call(anyOf("catalog"), "/products");
                if (route.equals(Shoppers.BUY)) {
                    service.call(anyOf("checkout"), "/orders");
                }
            }
            case "catalog" -> {
                compute(1);
                pause(vary(fault == Fault.SLOW_REPLICA && service.instance == Instance.CATALOG_2 ? 256 : 6));
            }
            case "checkout" -> {
                compute(4);
                service.call(anyOf("payments"), "/charge");
                service.log(Severity.INFO, "Order " + random.nextInt(100_000) + " placed");
            }
            default -> {
                compute(1);
                service.query(address(Instance.DATABASE), "SELECT", "accounts");
                if (service.version().equals(BAD_VERSION) && random.nextInt(10) < 8) {
                    throw new IOException("unknown currency code for account " + random.nextInt(100_000));
                }
                if (random.nextInt(500) == 0) {
                    throw new IOException("the card issuer did not respond");
                }
                service.query(address(Instance.DATABASE), "UPDATE", "payments");
            }
        }
    }

    private InetSocketAddress anyOf(String service) {
        List<Instance> replicas = Instance.of(service);
        return address(replicas.get(ThreadLocalRandom.current().nextInt(replicas.size())));
    }

    /** Log-normal around a median. */
    private static long vary(long millis) {
        return Math.round(millis * Math.exp(0.3 * ThreadLocalRandom.current().nextGaussian()));
    }

    private static void pause(long millis) {
        LockSupport.parkNanos(millis * 1_000_000);
    }

    /** Uses CPU time, so that it takes longer on a throttled or starved host. */
    private static void compute(long millis) {
        long end = THREADS.getCurrentThreadCpuTime() + millis * 1_000_000;
        while (THREADS.getCurrentThreadCpuTime() < end) {
            Thread.onSpinWait();
        }
    }

    @Override
    public void close() throws IOException {
        services.forEach(ShopService::close);
        if (database != null) {
            database.close();
        }
    }
}
