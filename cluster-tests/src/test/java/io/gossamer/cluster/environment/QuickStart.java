package io.gossamer.cluster.environment;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.bench.traces.TracingTools;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.Command;
import io.gossamer.cluster.Needs;
import io.gossamer.cluster.ingest.PlainApplication;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Types the commands of the installation without root and of the tour on three hosts. Only the webhook's URL is changed. */
final class QuickStart implements AutoCloseable {
    static final String WEBHOOK_IN_MANUAL = "https://hooks.example.org/gossamer";

    private static final int WAIT_SECONDS = 180;
    private static final Map<String, String> ENVIRONMENT =
            Map.of("PATH", "/mnt/java/bin:/usr/bin:/usr/sbin", "HOME", "/mnt/home", "GOSSAMER_CDS", "off");

    private final VirtualNetwork network = new VirtualNetwork("10.88.0.");
    private final List<Sandbox> hosts = new ArrayList<>();
    private final List<String> steps = withoutRoot();
    private final String path;

    /** {@code setup} runs as root on each host, and {@code install} then runs as the user and sets PATH. */
    QuickStart(String setup, String install) throws IOException {
        Needs.that(Files.exists(TracingTools.JAVA_AGENT), "cluster-tests/tracing-tools has been run");
        String found = "";
        for (int number = 1; number <= 3; number++) {
            Sandbox host = network.addHost(
                    number, """
                    install -d -m 700 -o 65534 -g 65534 /mnt/home
                    %s
                    %s
                    # This comes last, because the files above may be under /var/tmp.
                    mount -t tmpfs tmpfs /var/tmp
                    """.formatted(installShop(Path.of("/mnt/java"), Path.of("/mnt/home")), setup));
            hosts.add(host);
            found = succeed(host, install + "\necho \"$PATH\"").strip();
        }
        path = "PATH=" + found.substring(found.lastIndexOf('\n') + 1) + "; ";
    }

    /** A script that puts the manual's application and the OpenTelemetry agent into a directory. */
    static String installShop(Path jdk, Path home) {
        String main = PlainApplication.class.getName();
        return """
                install -m 644 '%s' '%s/opentelemetry-javaagent.jar'
                '%s/bin/jar' --create --file '%s/shop.jar' --main-class %s -C '%s' %s.class""".formatted(
                        TracingTools.JAVA_AGENT,
                        home,
                        jdk,
                        home,
                        main,
                        ClusterTest.checkout().resolve("cluster-tests/target/test-classes"),
                        main.replace('.', '/'));
    }

    static String joinLine(String printedByInit) {
        return printedByInit
                .lines()
                .filter(line -> line.contains("--join"))
                .findFirst()
                .orElseThrow();
    }

    static List<String> withoutRoot() throws IOException {
        return commands("docs/install.md", "## Run without root");
    }

    /** The lines of the shell blocks in a section, without comments. */
    static List<String> commands(String file, String heading) throws IOException {
        String text = Files.readString(ClusterTest.checkout().resolve(file));
        String section = text.substring(text.indexOf(heading)).split(heading.startsWith("## ") ? "\n## " : "\n# ")[0];
        return Pattern.compile("(?s)```sh\n(.*?)```")
                .matcher(section)
                .results()
                .flatMap(block -> block.group(1).lines())
                .map(line -> line.replaceFirst("\\s+# .*", ""))
                .toList();
    }

    void followInstallation() throws IOException {
        assertThat(steps.size() + 2)
                .as("commands, with the join line on two hosts")
                .isLessThanOrEqualTo(8);
        start(0, steps.get(1));
        hosts.get(0).awaitLog("agent", "Started node", WAIT_SECONDS);
        String joinLine = joinLine(hosts.get(0).log("agent"));
        start(1, joinLine);
        start(2, joinLine);
        awaitOutput(0, "gossamer status", "voters 3/3");
        assertThat(attempt(2, "gossamer security").text()).contains("enforced");

        succeed(hosts.get(1), path + steps.get(2));
        awaitOutput(0, steps.get(3), "shop");

        succeed(hosts.get(0), path + steps.get(4).replace(WEBHOOK_IN_MANUAL, network.webhookUrl()));
        succeed(hosts.get(0), path + steps.get(5));
        network.awaitWebhook("firing");
    }

    void followTour() throws IOException {
        StringBuilder printed = new StringBuilder();
        for (String command : commands("docs/tour.md", "# Tour")) {
            if (command.equals("gossamer alerts")) {
                network.awaitWebhook("target_down");
            }
            Command.Outcome outcome = attempt(0, command);
            assertThat(outcome.code()).as("%s\n%s", command, outcome.text()).isLessThanOrEqualTo(1);
            printed.append(outcome.text());
        }
        assertThat(printed)
                .containsSubsequence("host3", "shop", "gsm_", "GET /orders", "stock is low", "target_down", "--join");
    }

    /** Whichever node leads must have the receiver that was applied on the first. */
    void killAHostAndAwaitThePage() throws IOException {
        hosts.get(0).close();
        network.awaitWebhook("node_unreachable");
    }

    private void start(int host, String command) throws IOException {
        List<String> words = new ArrayList<>(
                List.of("unshare", "--uts", "sh", "-ec", "hostname $0; exec \"$@\"", "host" + (host + 1)));
        words.addAll(List.of(PackagesIT.userShell(path + command)));
        hosts.get(host).start("agent", ENVIRONMENT, words.toArray(String[]::new));
    }

    private void awaitOutput(int host, String command, String expected) {
        Await.until(
                "'" + expected + "' from " + command,
                WAIT_SECONDS,
                () -> attempt(host, command).text().contains(expected));
    }

    private Command.Outcome attempt(int host, String command) throws IOException {
        return hosts.get(host).run(ENVIRONMENT, PackagesIT.userShell(path + command));
    }

    private static String succeed(Sandbox host, String script) throws IOException {
        Command.Outcome outcome = host.run(ENVIRONMENT, 900, PackagesIT.userShell(script));
        assertThat(outcome.code()).as("%s\n%s", script, outcome.text()).isZero();
        return outcome.text();
    }

    @Override
    public void close() throws IOException {
        network.close();
    }
}
