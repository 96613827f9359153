package io.gossamer.lab.shop;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossamer.cluster.Await;
import io.gossamer.cluster.Children;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.lab.host.Hosts;
import io.gossamer.lab.host.LabHost;
import io.gossamer.lab.tun.Namespaces;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The shop on three lab hosts: one process per host, and one for checkout, so that it can be throttled alone. Not thread-safe. */
public final class ShopLab implements AutoCloseable {
    private static final String CHECKOUT = "n2/checkout";
    private static final int BUSY_LOOPS = 4;
    private static final int BUSY_SECONDS_MAX = 600;

    private final Hosts hosts;
    private final UnaryOperator<String> namespaces;
    private final HostGroups groups = new HostGroups();
    private final List<Shop.Host> places = new ArrayList<>();
    /** By control group. */
    private final Map<String, Process> processes = new TreeMap<>();

    private final List<Process> busyLoops = new ArrayList<>();

    /** Call before the daemons start. */
    public ShopLab(Hosts hosts, UnaryOperator<String> namespaces) throws IOException {
        this.hosts = hosts;
        this.namespaces = namespaces;
        for (LabHost host : hosts.all()) {
            DaemonProcess daemon = host.daemon();
            String address =
                    daemon.gossipAddress().substring(0, daemon.gossipAddress().lastIndexOf(':'));
            places.add(new Shop.Host(host.name(), address, "http://" + address + ":" + daemon.port(4)));
            daemon.addVariable("GOSSAMER_HOST__CGROUP", groups.path(host.name()));
        }
    }

    public InetSocketAddress frontend() {
        return Shop.fixedAddress(Instance.FRONTEND, places);
    }

    /** The URL of the first daemon. */
    public String daemon() {
        return places.get(0).daemon();
    }

    /** Starts the services that are not running, and waits until purchases succeed. The daemons must be running. */
    public void start() throws IOException {
        for (LabHost host : hosts.all()) {
            groups.add(host.name(), "system", host.daemon().pid());
        }
        Map<String, List<Instance>> byGroup = Stream.of(Instance.values())
                .collect(Collectors.groupingBy(instance -> instance == Instance.CHECKOUT
                        ? CHECKOUT
                        : places.get(instance.host).name() + "/services"));
        for (Map.Entry<String, List<Instance>> group : byGroup.entrySet()) {
            if (!processes.containsKey(group.getKey())) {
                processes.put(group.getKey(), start(group.getKey(), group.getValue()));
            }
        }
        Await.until("the shop to answer", 180, () -> {
            try {
                for (int i = 0; i < 30; i++) {
                    if (ShopService.get(frontend(), Shoppers.BUY) != 200) {
                        return false;
                    }
                }
                return true;
            } catch (IOException starting) {
                return false;
            }
        });
    }

    private Process start(String group, List<Instance> instances) throws IOException {
        String[] parts = group.split("/", 2);
        List<String> command = new ArrayList<>(Namespaces.enter(namespaces.apply(parts[0])));
        command.addAll(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx96m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Dhttp.maxConnections=64",
                "-cp",
                System.getProperty("java.class.path"),
                Shop.class.getName(),
                instances.stream().map(Instance::name).collect(Collectors.joining(","))));
        places.forEach(host -> command.add(host.name() + "," + host.address() + "," + host.daemon()));
        Process process = Children.ofOurs(new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(hosts.directory()
                        .resolve(group.replace('/', '-') + ".log")
                        .toFile())
                .start());
        groups.add(parts[0], parts[1], process.pid());
        return process;
    }

    void set(Shop.Fault fault) throws IOException {
        for (Process process : processes.values()) {
            process.getOutputStream().write((fault + "\n").getBytes(UTF_8));
            process.getOutputStream().flush();
        }
    }

    /** A job in checkout's control group uses up its CPU limit, whatever the traffic. The host has CPU to spare. */
    void throttleCheckout() throws IOException {
        groups.limit(CHECKOUT, 0.15);
        startBusyLoop("n2", "checkout");
    }

    /** Makes n3 a small host, and fills it with batch jobs. With much less, its daemon also stops answering, which is a page of its own. */
    void starveThirdHost() throws IOException {
        groups.limit("n3", 0.3);
        for (int i = 0; i < BUSY_LOOPS; i++) {
            startBusyLoop("n3", "batch" + i);
        }
    }

    private void startBusyLoop(String host, String group) throws IOException {
        Process loop = Children.ofOurs(
                new ProcessBuilder("sh", "-c", "ulimit -t " + BUSY_SECONDS_MAX + "; while :; do :; done").start());
        busyLoops.add(loop);
        groups.add(host, group, loop.pid());
    }

    void killThirdHostsServices() {
        Stream.ofNullable(processes.remove("n3/services")).forEach(ShopLab::kill);
    }

    /** Undoes the faults of the running services and their hosts. */
    public void endFaults() throws IOException {
        busyLoops.forEach(ShopLab::kill);
        busyLoops.clear();
        groups.limit(CHECKOUT, 0);
        groups.limit("n3", 0);
        set(Shop.Fault.NONE);
    }

    private static void kill(Process process) {
        process.destroyForcibly().onExit().join();
    }

    /** Also kills the daemons, which are in its control groups. */
    @Override
    public void close() throws IOException {
        busyLoops.forEach(ShopLab::kill);
        processes.values().forEach(ShopLab::kill);
        for (LabHost host : hosts.all()) {
            host.kill();
        }
        groups.close();
    }
}
