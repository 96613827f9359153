package io.gossamer.cli.demo;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The daemons of the demo and the directory they live in. However the demo ends, none of them is left. */
final class DemoMesh implements AutoCloseable {
    private static final int STOP_SECONDS_MAX = 10;
    private static final String SHORT_PROBES = "  window: 1s\n  period: 200ms\n";

    private final Path directory;
    private final List<String> launcher;
    private final List<DemoNode> nodes = new ArrayList<>();
    private final Thread atExit = new Thread(this::endAtExit, "demo-end");
    private final PortBlocks ports;
    private final String configuration;
    private boolean closed;
    private Optional<Path> keptLogs = Optional.empty();

    DemoMesh(int count, String webhookUrl, InetAddress loopback) throws IOException, StepFailure {
        this.directory = Room.create(Room.candidates(), Room.BYTES_MIN);
        this.launcher = Launcher.command();
        Runtime.getRuntime().addShutdownHook(atExit);
        ports = new PortBlocks(loopback);
        configuration = configuration(webhookUrl);
        String seed = "";
        for (int i = 1; i <= count; i++) {
            String name = "n" + i;
            String zone = i <= (count + 1) / 2 ? "demo/a" : "demo/b";
            DemoNode node =
                    new DemoNode(name, zone, loopback.getHostAddress(), ports.next(), directory.resolve(name), seed);
            node.configure(configuration);
            nodes.add(node);
            seed = nodes.get(0).gossipAddress();
        }
    }

    /** Adds a daemon that the others reach through a relay. Short probe windows give its links a baseline within seconds. */
    synchronized DemoNode addRelayed(InetAddress inner, InetAddress outer) throws IOException, StepFailure {
        if (closed) {
            throw new StepFailure("new hosts joined", "interrupted");
        }
        String name = "n" + (nodes.size() + 1);
        DemoNode node = new DemoNode(
                name,
                "demo/c",
                inner.getHostAddress(),
                ports.next(),
                directory.resolve(name),
                nodes.get(0).gossipAddress());
        node.configure(configuration + SHORT_PROBES + "network:\n  advertise: " + outer.getHostAddress() + "\n");
        nodes.add(node);
        return node;
    }

    /** With short windows, a hiccup of three seconds in the relay would raise a latency alert. */
    void restartWithDefaultProbes(List<DemoNode> relayed) throws IOException {
        relayed.forEach(DemoNode::terminate);
        for (DemoNode node : relayed) {
            if (!node.awaitEnd(STOP_SECONDS_MAX)) {
                node.kill();
            }
            node.configure(Files.readString(node.configuration()).replace(SHORT_PROBES, ""));
            start(node);
        }
    }

    /** Ends inside the probe section. Traffic classes are not probed, because the demo's relay does not preserve them. */
    private static String configuration(String webhookUrl) {
        return "alerting:\n  webhooks:\n    - name: demo\n      url: " + webhookUrl + "\nprobe:\n  classes: []\n";
    }

    void start(DemoNode node) throws IOException {
        synchronized (this) {
            if (!closed) {
                node.start(launcher);
            }
        }
    }

    List<DemoNode> nodes() {
        return nodes;
    }

    List<DemoNode> running() {
        return nodes.stream().filter(DemoNode::isRunning).toList();
    }

    DemoNode node(String name) {
        return nodes.stream()
                .filter(node -> node.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("no node " + name));
    }

    Path directory() {
        return directory;
    }

    /** Polls for a step that needs every daemon, and fails at once if one has exited. */
    <T> T until(String step, Poll.Look<T> look) throws StepFailure {
        return Poll.until(step, seen -> {
            for (DemoNode node : nodes) {
                if (!node.isRunning()) {
                    throw new StepFailure(step, node.name() + " exited with code " + node.exitCode());
                }
            }
            return look.look(seen);
        });
    }

    /** Copies the daemons' logs to a file that outlives the mesh. After Ctrl-C there is none. */
    synchronized Optional<Path> keepLogs(String reason) throws IOException {
        if (!closed) {
            keptLogs = Optional.of(FailureLog.write(directory.toAbsolutePath().getParent(), reason, nodes));
        }
        return keptLogs;
    }

    private synchronized void endAtExit() {
        // Ctrl-C also reaches the daemons, so a step can fail before this hook runs.
        keptLogs.ifPresent(file -> file.toFile().delete());
        if (!closed) {
            closed = true;
            nodes.forEach(DemoNode::kill);
            delete();
        }
    }

    /** SIGTERM to all at once, SIGKILL to who does not follow, and their files go. */
    @Override
    public void close() {
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
            nodes.forEach(DemoNode::terminate);
            nodes.forEach(node -> {
                if (!node.awaitEnd(STOP_SECONDS_MAX)) {
                    node.kill();
                }
            });
            delete();
        }
        try {
            Runtime.getRuntime().removeShutdownHook(atExit);
        } catch (IllegalStateException endingAlready) {
            // the hook runs or has run
        }
    }

    private void delete() {
        try (Stream<Path> paths = Files.walk(directory)) {
            for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(path);
            }
        } catch (IOException | UncheckedIOException left) {
            System.err.println("gossamer: could not remove all of " + directory + ": " + left.getMessage());
        }
    }
}
