package io.gossamer.cluster.hosts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.Command;
import io.gossamer.cluster.Kernel;
import io.gossamer.cluster.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * A host with its own processes, mounts and network, and a daemon that runs as {@code nobody}. Everything in it ends when it is closed or
 * the test's JVM ends. Inside, {@code /mnt} is a fresh tmpfs.
 */
public final class IsolatedHost implements AutoCloseable {
    private static final String SETUP = """
            mount -t tmpfs -o mode=1777 tmpfs /mnt
            mount -t tmpfs -o mode=755 tmpfs /run
            mkdir /mnt/gossamer /mnt/java
            mount --bind "$DISTRIBUTION" /mnt/gossamer
            mount --bind "$JDK" /mnt/java
            ip link set lo up
            echo ready
            cat
            exit
            """;
    private static final String WEBHOOK = """
            import http.server, json, time
            class Handler(http.server.BaseHTTPRequestHandler):
                def do_POST(self):
                    page = json.loads(self.rfile.read(int(self.headers['Content-Length'])))
                    page['receivedMillis'] = int(time.time() * 1000)
                    with open('/mnt/pages', 'a') as out:
                        out.write(json.dumps(page) + '\\n')
                    self.send_response(204)
                    self.end_headers()
            http.server.HTTPServer(('127.0.0.1', 9099), Handler).serve_forever()
            """;

    private final Process holder;
    private String kernel = Kernel.USUAL;

    /** The machine's other tests share its counter of OOM kills, so only a test that runs alone can set this. */
    boolean alertsForOomKills;

    /** Further entries of {@code alerting.rules}, separated by commas. */
    String rules = "";

    /** Further lines below {@code alerting}. */
    String alerting = "";

    public IsolatedHost(String... programs) throws IOException {
        Needs.that(Files.getAttribute(Path.of("/proc/self"), "unix:uid").equals(0), "root");
        for (String program : programs) {
            Needs.that(
                    Command.run(Map.of("PATH", "/usr/sbin:/usr/bin"), 10, List.of("sh", "-c", "command -v " + program))
                                    .code()
                            == 0,
                    program);
        }
        ProcessBuilder builder = new ProcessBuilder(
                        "unshare", "--pid", "--fork", "--kill-child", "--mount-proc", "--net", "bash", "-ec", SETUP)
                .directory(Path.of("/").toFile())
                .redirectErrorStream(true);
        builder.environment().put("DISTRIBUTION", distribution().toString());
        builder.environment().put("JDK", System.getProperty("java.home"));
        holder = builder.start();
        assertThat(holder.inputReader(UTF_8).readLine()).isEqualTo("ready");
        write("/mnt/webhook.py", WEBHOOK);
        start(2099, "python3 /mnt/webhook.py");
    }

    /** The copy that {@code cluster-tests/isolated-distribution} makes has class archives. */
    private static Path distribution() throws IOException {
        Path built = ClusterTest.launcher().getParent().getParent();
        Path stamp = built.resolveSibling("gossamer-isolated.stamp");
        boolean current = Files.exists(stamp)
                && Files.getLastModifiedTime(stamp)
                                .compareTo(Files.getLastModifiedTime(built.resolveSibling("gossamer.stamp")))
                        > 0;
        return current ? built.resolveSibling("gossamer-isolated") : built;
    }

    /** Lets the daemons that start from now on use all that this machine's kernel offers. */
    void useActualKernel() {
        kernel = Kernel.ACTUAL;
    }

    /** Runs a shell script as root, and returns its output. It must succeed. */
    public String run(String script) throws IOException {
        Command.Outcome outcome = attempt(script);
        assertThat(outcome.code()).as("%s%n%s", script, outcome.text()).isZero();
        return outcome.text().strip();
    }

    public Command.Outcome attempt(String script) throws IOException {
        return Command.run(
                Map.of(
                        "PATH",
                        "/usr/sbin:/usr/bin",
                        "JAVA_HOME",
                        "/mnt/java",
                        "GOSSAMER_JAVA_OPTS",
                        kernel + " " + System.getenv().getOrDefault("GOSSAMER_JAVA_OPTS", "")),
                60,
                List.of(
                        "nsenter",
                        "--target",
                        String.valueOf(holder.pid()),
                        "--mount",
                        "--net",
                        "--pid=/proc/" + holder.pid() + "/ns/pid_for_children",
                        "bash",
                        "-ec",
                        "[ -d /mnt/gossamer/lib/archives ] || export GOSSAMER_CDS=off; " + script));
    }

    /** The words that run a command as another user, without any capability. */
    static String as(int uid) {
        return "setpriv --reuid " + uid + " --regid " + uid + " --clear-groups ";
    }

    /** Starts a command in the background, and returns its pid. */
    public String start(int uid, String command) throws IOException {
        return run((uid == 0 ? "" : as(uid)) + command + " >>/mnt/output-" + uid + " 2>&1 </dev/null & echo $!");
    }

    private Path inside(String path) {
        return Path.of("/proc/" + holder.pid() + "/root" + path);
    }

    public void write(String path, String text) throws IOException {
        Files.writeString(inside(path), text);
    }

    public String read(String path) throws IOException {
        return Files.exists(inside(path)) ? Files.readString(inside(path)) : "";
    }

    /** Starts a daemon whose pages go to this host's webhook, waits until it answers, and returns its pid. */
    String startDaemon(String name, int portBase, String yaml) throws IOException {
        write(
                "/mnt/" + name + ".yaml",
                yaml + "\nalerting:\n  webhooks: [{name: pager, url: 'http://127.0.0.1:9099/'}]\n"
                        + "  rules: {host_oom_kill: {enabled: " + alertsForOomKills + "}, " + rules + "}\n" + alerting);
        int logged = read("/mnt/output-65534").length();
        // Under nohup, the daemon would inherit an ignored SIGHUP.
        String pid = start(
                65_534,
                "env --default-signal=HUP /mnt/gossamer/bin/gossamer agent --config /mnt/%1$s.yaml --name %1$s --bind 127.0.0.1 --data-dir /mnt/%1$s --port-base %2$d"
                        .formatted(name, portBase));
        Await.until(
                name + " to answer",
                90,
                () -> read("/mnt/output-65534").indexOf("Started node " + name, logged) >= 0
                        && attempt("curl -sf 127.0.0.1:" + (portBase + 4) + "/readyz")
                                        .code()
                                == 0);
        return pid;
    }

    /** Passes connections from this port of the machine's loopback to the daemon on the usual port. The caller ends the process. */
    public Process forward(int port) throws IOException {
        return new ProcessBuilder(
                        "socat",
                        "TCP-LISTEN:" + port + ",bind=127.0.0.1,fork",
                        "EXEC:nsenter --target " + holder.pid() + " --net socat STDIO TCP\\:127.0.0.1\\:7405")
                .start();
    }

    public void stop(String pid) throws IOException {
        run("kill " + pid + "; while kill -0 " + pid + " 2>/dev/null; do sleep 0.1; done");
    }

    /** The reply of the API on the usual port. */
    JsonObject get(String path) throws IOException {
        return JsonParser.parseString(run("curl -sS --fail-with-body '127.0.0.1:7405/api/v1/" + path + "'"))
                .getAsJsonObject();
    }

    /** The notifications with this status, oldest first. */
    public List<JsonObject> pages(String status) throws IOException {
        return read("/mnt/pages")
                .lines()
                .map(line -> JsonParser.parseString(line).getAsJsonObject())
                .filter(page -> page.get("status").getAsString().equals(status))
                .toList();
    }

    List<String> summaries(String status) throws IOException {
        return pages(status).stream()
                .map(page -> page.get("rule").getAsString() + ": "
                        + page.get("summary").getAsString())
                .toList();
    }

    static List<JsonObject> items(JsonObject object, String field) {
        return object.has(field)
                ? object.getAsJsonArray(field).asList().stream()
                        .map(JsonElement::getAsJsonObject)
                        .toList()
                : List.of();
    }

    @Override
    public void close() throws IOException {
        System.out.println(read("/mnt/output-65534"));
        holder.getOutputStream().close();
        try {
            holder.waitFor(20, TimeUnit.SECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } finally {
            holder.destroyForcibly();
        }
    }
}
