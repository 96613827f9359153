package io.gossamer.cluster.platform;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/** A Kubernetes cluster on private hosts. The first node runs the control plane and receives the pages. */
public record TestCluster(Path checkout, Path directory) implements AutoCloseable {
    public SystemdHost node(int number) {
        return new SystemdHost(checkout, directory.resolve("node-" + number));
    }

    /** Starts the nodes, and prepares what the chart needs. The last node has one voter's volume, and the first has the others. */
    public void start(int nodes) throws IOException {
        start(nodes, 1);
    }

    public void start(int nodes, int votersOnLast) throws IOException {
        Path cache = SystemdHost.prepare(checkout);
        for (String name : List.of("template", "tools")) {
            Files.createSymbolicLink(directory.resolve(name), cache.resolve(name));
        }
        control("up", String.valueOf(nodes));
        load("gossamer:local", checkout.resolve("node/target/gossamer"));
        SystemdHost.run(
                "cp",
                "-r",
                checkout + "/packaging/helm/gossamer",
                checkout + "/cluster-tests/platforms/workloads.sh",
                directory + "/share");
        node(1).receivePages();
        for (int i = 0; i < 3; i++) {
            int node = i >= 3 - votersOnLast ? nodes : 1;
            node(node).sh("mkdir /srv/voter-" + i);
            sh("volume gossamer data-gossamer-voter-%d node-%d /srv/voter-%d".formatted(i, node, i));
        }
        sh("""
                kubectl label node node-1 topology.kubernetes.io/region=eu topology.kubernetes.io/zone=eu-a
                kubectl create namespace gossamer
                kubectl -n gossamer create secret generic gossamer --from-literal=secret=%s --from-literal=webhook-url=%s
                """.formatted(UUID.randomUUID(), SystemdHost.WEBHOOK));
    }

    /** The link goes first, because a dying host would still refuse connections. */
    public void cutPower(int node) throws IOException {
        node(node).sh("ip link set lan down");
        node(node).control("cut");
    }

    public void load(String image, Path distribution) throws IOException {
        control("gossamer", image, distribution.toString());
    }

    /** Installs a chart, waits for its mesh, and makes the token for the function {@code api}. */
    public void install(String chartAndOptions) throws IOException {
        sh("helm install gossamer -n gossamer " + chartAndOptions);
        await(400, "kubectl -n gossamer get statefulset", "3/3");
        // An attempt that times out during the first election may still take its name.
        await(120, "gossamer token create test-$RANDOM --role admin | tee /root/token", "gsm_");
    }

    /** Runs a script on the first node, with the functions of {@code workloads.sh}. */
    public String sh(String script) throws IOException {
        return node(1).sh(". /share/workloads.sh; " + script);
    }

    public String await(int seconds, String script, String... parts) {
        return node(1).await(seconds, ". /share/workloads.sh; " + script, parts);
    }

    private void control(String verb, String... arguments) throws IOException {
        SystemdHost.run(Stream.concat(
                        Stream.of(checkout + "/cluster-tests/platforms/kubernetes-cluster", verb, directory.toString()),
                        Stream.of(arguments))
                .toArray(String[]::new));
    }

    @Override
    public void close() throws IOException {
        control("down");
        Files.deleteIfExists(directory.resolve("template"));
        Files.deleteIfExists(directory.resolve("tools"));
    }
}
