package io.gossamer.bench.daemon;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.gossamer.bench.traces.TraceServer;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.Command;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.MeshProcesses;
import io.gossamer.cluster.platform.SystemdHost;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Daemons on loopback with the configuration that their release's {@code init} writes. This host may send them spans without a token. */
@NullMarked
final class InitialisedMesh implements AutoCloseable {
    private final Path launcher;
    private final Path config;
    private final MeshProcesses processes;

    InitialisedMesh(Path launcher) throws IOException {
        this.launcher = launcher.toAbsolutePath();
        Path directory = Files.createTempDirectory("gossamer-footprint");
        this.config = directory.resolve("gossamer.yaml");
        SystemdHost.run(
                "env",
                "GOSSAMER_CDS=train",
                "GOSSAMER_CACHE_DIR=" + directory.resolve("cache"),
                this.launcher.toString(),
                "agent");
        this.processes = new MeshProcesses(this.launcher, directory);
        Command.Outcome init = run(
                "init", "--config", config.toString(), "--bind", "127.0.0.1", "--set", "api.anonymous_ingest=local");
        if (init.code() != 0) {
            processes.close();
            throw new IOException("init failed: " + init.text());
        }
    }

    List<DaemonProcess> daemons() {
        return processes.running();
    }

    /** Starts one more daemon, and returns the seconds until it answered. It shares its class archive with no other, as on a host of its own. */
    double grow(Map<String, String> variables) throws IOException {
        List<String> seeds =
                daemons().stream().limit(1).map(DaemonProcess::gossipAddress).toList();
        DaemonProcess daemon =
                processes.add("n" + (daemons().size() + 1), seeds, Map.of()).withShippedDefaults();
        daemon.addVariable("GOSSAMER_CONFIG", config.toString());
        variables.forEach(daemon::addVariable);
        String cache = config.resolveSibling("cache-" + daemon.name()).toString();
        // Pages that are not yet on the disk cannot be released.
        SystemdHost.run(
                "sh",
                "-ec",
                "cp -a \"$0\" \"$1\"; sync \"$1\"/*.jsa",
                config.resolveSibling("cache").toString(),
                cache);
        daemon.addVariable("GOSSAMER_CACHE_DIR", cache);
        long start = System.nanoTime();
        TraceServer.of(daemon.start());
        return (System.nanoTime() - start) / 1e9;
    }

    /** Waits until a daemon knows of so many voters, and is or is not one of them. */
    void awaitRole(int node, boolean votes, int voters) {
        DaemonProcess daemon = daemons().get(node);
        Await.until(daemon + (votes ? " among " : " beside ") + voters + " voters", 120, () -> {
            Command.Outcome raft = run("raft", "show", "-o", "json", "--at", "127.0.0.1:" + daemon.port(3));
            if (raft.code() != 0) {
                return false;
            }
            JsonObject summary =
                    JsonParser.parseString(raft.text()).getAsJsonObject().getAsJsonObject("summary");
            return summary.get("voters").getAsInt() == voters
                    && summary.get("role").getAsString().equals("none") != votes;
        });
    }

    private Command.Outcome run(String... arguments) {
        List<String> words = new ArrayList<>(List.of(launcher.toString()));
        words.addAll(List.of(arguments));
        Map<String, String> environment = new HashMap<>(System.getenv());
        // Otherwise the command line might write its class archive during the measurement.
        environment.put("GOSSAMER_CDS", "off");
        try {
            return Command.run(environment, 60, words);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        processes.close();
    }
}
