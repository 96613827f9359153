package io.gossamer.cluster.compatibility.stored;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.Command;
import io.gossamer.cluster.hosts.IsolatedHost;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * The nodes n1, n2 and so on, with their files in {@code /mnt/mesh} of a host of their own. Their ports and paths, which the data
 * directories hold, are therefore the same on every machine.
 */
final class StoredMesh implements AutoCloseable {
    static final String HOME = "/mnt/mesh";
    static final Path ARCHIVES = ClusterTest.checkout().resolve("cluster-tests/stored-data");
    static final int WAIT_SECONDS = 180;

    /** Two instances of one program, of which the second gets a qualified name. */
    static final String SECOND_REDIS = "redis-server --bind 127.0.0.1 --port 6380 --save '' --dir /mnt";

    static final int SECOND_REDIS_USER = 6380;

    final IsolatedHost host = new IsolatedHost("curl", "python3", "xz", "nginx", "redis-server", "prometheus");
    private final Map<Integer, String> pids = new HashMap<>();

    StoredMesh() throws IOException {
        host.run("mkdir " + HOME);
    }

    static int portBase(int node) {
        return 7401 + 10 * (node - 1);
    }

    static String url(int node, String path) {
        return "http://127.0.0.1:" + (portBase(node) + 4) + path;
    }

    /** @param variables assignments for the daemon's environment */
    void start(int node, String variables) throws IOException {
        pids.put(
                node,
                host.run(
                        "%s /mnt/gossamer/bin/gossamer agent --config %s/n%d.yaml >>/mnt/n%3$d.log 2>&1 </dev/null & echo $!"
                                .formatted(variables, HOME, node)));
    }

    void stop(String signal, int... nodes) throws IOException {
        for (int node : nodes) {
            host.run("kill -" + signal + " " + pids.get(node));
        }
        for (int node : nodes) {
            host.run("while kill -0 " + pids.get(node) + " 2>/dev/null; do sleep 0.1; done");
        }
    }

    String log(int node) throws IOException {
        return host.read("/mnt/n" + node + ".log");
    }

    /** Runs the command line against a node, in the mesh's directory. */
    String cli(int node, String arguments) throws IOException {
        return cli(node, "", arguments);
    }

    String cli(int node, String variables, String arguments) throws IOException {
        return host.run("cd %s; %s USER=operator /mnt/gossamer/bin/gossamer %s --timeout 50s --at 127.0.0.1:%d"
                .formatted(HOME, variables, arguments, portBase(node) + 3));
    }

    /** The reply, or the failure as a string. A request over TLS carries the mesh's token. */
    JsonElement get(String url) throws IOException {
        if (url.contains("/api/v1/events")) {
            return events(url);
        }
        String token = url.startsWith("https") ? "-k -H \"Authorization: Bearer $(cat " + HOME + "/token)\"" : "";
        Command.Outcome outcome = host.attempt("curl -gsS -m 50 --fail-with-body " + token + " '" + url + "'");
        if (outcome.code() != 0) {
            return new JsonPrimitive(outcome.text());
        }
        if (!outcome.text().startsWith("{") && !outcome.text().startsWith("[")) {
            JsonArray lines = new JsonArray();
            outcome.text().lines().forEach(lines::add);
            return lines;
        }
        return JsonParser.parseString(outcome.text());
    }

    /** The stream has no end, and begins with what is stored. */
    private JsonArray events(String url) throws IOException {
        JsonArray events = new JsonArray();
        host.attempt("curl -sN -m 3 '" + url + "'")
                .text()
                .lines()
                .filter(line -> line.startsWith("data: ") && line.endsWith("}}"))
                .forEach(line -> events.add(JsonParser.parseString(line.substring("data: ".length()))));
        return events;
    }

    void await(int node, String path, String text) {
        Await.until(
                text + " in " + path + " of n" + node,
                WAIT_SECONDS,
                () -> get(url(node, path)).toString().contains(text));
    }

    String post(int node, String path, String json) throws IOException {
        host.write("/mnt/body.json", json);
        return host.run(
                "curl -sS --fail-with-body --retry 8 --retry-delay 2 --json @/mnt/body.json '" + url(node, path) + "'");
    }

    /** Ends a drain that does not exist: a Raft write without any effect. */
    void awaitWrite(int node) {
        Await.until(
                "a committed write through n" + node,
                WAIT_SECONDS,
                () -> host.attempt("curl -sf --json '{\"node\":\"n1\"}' " + url(node, "/api/v1/drain"))
                                .code()
                        == 0);
    }

    @Override
    public void close() throws IOException {
        for (int node : pids.keySet()) {
            System.out.println("---- n" + node + "\n" + host.run("tail -n 40 /mnt/n" + node + ".log"));
        }
        host.close();
    }
}
