package io.gossamer.cluster.failure;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cluster.Await;
import io.gossamer.cluster.Cli;
import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.Command;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.FreePorts;
import io.gossamer.cluster.HeldWebhook;
import io.gossamer.proto.AlertNotification;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Secured daemons with default timing are replaced, shut down and made to leave. */
@Tag("extended")
class HostReplacementIT extends ClusterTest {
    @TempDir
    Path work;

    private HeldWebhook pager;

    @BeforeEach
    void configure() throws IOException {
        pager = new HeldWebhook();
        Command.Outcome init = Cli.run(Map.of(), "init --bind 127.0.0.1 --config " + work.resolve("gossamer.yaml"));
        assertThat(init.code()).as(init.text()).isZero();
    }

    @AfterEach
    void closePager() {
        pager.close();
    }

    private DaemonProcess start(List<DaemonProcess> seeds) throws IOException {
        DaemonProcess node = mesh.add(
                "n" + (mesh.daemons().size() + 1),
                seeds.stream().map(DaemonProcess::gossipAddress).toList(),
                Map.of("alerting.webhooks", "[{name: pager, url: '" + pager.url() + "'}]"));
        node.addVariable("GOSSAMER_CONFIG", work.resolve("gossamer.yaml").toString());
        return node.start();
    }

    private List<DaemonProcess> startMesh(int size) throws IOException {
        DaemonProcess founder = start(List.of());
        for (int i = 1; i < size; i++) {
            start(List.of(founder));
        }
        Cli.awaitOutput(founder, "status", size + "/" + size + " alive");
        mesh.daemons().forEach(HostReplacementIT::awaitSafe);
        return mesh.daemons();
    }

    /** Exit code 1 only reports problems, such as a firing alert. */
    private static void awaitSafe(DaemonProcess node) {
        Await.until(node + " listens", Cli.WAIT_SECONDS, () -> node.logText().contains("Started node"));
        Command.Outcome status = Cli.at(node, "status --wait");
        assertThat(status.code()).as(status.text()).isIn(0, 1);
    }

    /** A busy machine may add warnings. */
    private List<AlertNotification> pages() {
        return pager.arrivals().stream()
                .map(HeldWebhook.Arrival::notification)
                .filter(page -> page.getSeverity().equals("critical"))
                .toList();
    }

    @Test
    @Tag("soak")
    void threeHostsAreReplacedWhileATargetPagesOnce() throws Exception {
        replaceAll(3);
    }

    @Test
    @Tag("soak")
    void fiveHostsAreReplacedWhileATargetPagesOnce() throws Exception {
        replaceAll(5);
    }

    private void replaceAll(int size) throws Exception {
        List<DaemonProcess> old = startMesh(size);
        for (DaemonProcess node : old) {
            long due = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
            DaemonProcess fresh = start(mesh.running());
            awaitSafe(fresh);
            if (node == old.get(0)) {
                Cli.ok(fresh, "target add tcp://127.0.0.1:" + FreePorts.block() + " --name db");
            }
            node.terminate();
            TimeUnit.NANOSECONDS.sleep(due - System.nanoTime());
        }
        DaemonProcess last = mesh.running().get(size - 1);
        awaitSafe(last);
        Cli.awaitWrite(last);
        assertThat(Cli.at(last, "status").text())
                .contains("voters " + size + "/" + size)
                .doesNotContain("security:");
        assertThat(pages())
                .extracting(page -> page.getStatus() + " " + page.getSubject())
                .containsExactly("firing db");

        List<DaemonProcess> all = mesh.running();
        all.forEach(DaemonProcess::terminate);
        for (DaemonProcess node : all) {
            node.start();
        }
        Cli.awaitWrite(last);
        assertThat(Cli.at(last, "target ls").text()).contains("db");
        assertThat(pages()).as("after a whole shutdown").hasSize(1);
    }

    /** The survivor has the highest id, so the member that it takes for the first one alive is dead. */
    @Test
    void anIsolatedSurvivorPagesForItsOwnService() throws Exception {
        Path log = Files.createFile(work.resolve("shop.access.log"));
        Path config = work.resolve("gossamer.yaml");
        Files.writeString(config, Files.readString(config).replace("discover: true", "files: [{path: " + log + "}]"));
        List<DaemonProcess> nodes = new ArrayList<>(startMesh(3));
        Map<DaemonProcess, String> ids = new HashMap<>();
        for (DaemonProcess node : nodes) {
            ids.put(node, Cli.at(node, "status -o json").text().replaceFirst("(?s).*?\"id\": \"(\\w+)\".*", "$1"));
        }
        assertThat(ids.values()).doesNotHaveDuplicates().allMatch(id -> id.matches("[0-9a-f]+"));
        nodes.sort(Comparator.comparing(ids::get));
        nodes.get(0).kill();
        nodes.get(1).kill();
        Await.until("the first page", 60, () -> !pages().isEmpty());

        DateTimeFormatter time = DateTimeFormatter.ofPattern("dd/MMM/yyyy:HH:mm:ss Z", Locale.ROOT);
        Await.until("a page about the shop", 90, () -> {
            String line = "192.0.2.9 - - [%s] \"GET / HTTP/1.1\" 500 12%n"
                    .formatted(time.format(ZonedDateTime.now(ZoneOffset.UTC)));
            Files.writeString(log, line.repeat(3), StandardOpenOption.APPEND);
            return pages().stream().anyMatch(page -> page.getSummary().endsWith("; critical: shop"));
        });
    }

    @Test
    @Tag("soak")
    void aSurvivorOfStoppedVotersPagesAndListsWhatFails() throws Exception {
        List<DaemonProcess> nodes = startMesh(3);
        try (ServerSocket shop = new ServerSocket(0, 1_000, InetAddress.getLoopbackAddress())) {
            Cli.ok(nodes.get(2), "target add tcp://127.0.0.1:" + shop.getLocalPort() + " --name shop");
            nodes.get(0).terminate();
            Cli.awaitWrite(nodes.get(2));
            assertThat(Cli.at(nodes.get(2), "status --wait-for 3s").text()).contains("only 2 of 3 voters are ready");
            nodes.get(1).terminate();
            assertThat(pager.awaitArrival("mesh", 60).notification().getSummary())
                    .contains("stopped: n1, n2")
                    .doesNotContain("shop");
        }
        assertThat(Cli.at(nodes.get(2), "leave").text()).contains("has not left");
        Await.until("an update", 60, () -> pages().size() == 2);
        assertThat(pages().get(1).getSummary()).endsWith("down: shop");
        assertThat(pages().get(1).getAlertId()).isEqualTo(pages().get(0).getAlertId());
    }

    @Test
    @Tag("soak")
    void theFounderAndANodeThatItSeededLeaveAndRejoin() throws Exception {
        List<DaemonProcess> nodes = startMesh(3);
        Cli.ok(nodes.get(0), "token create kept");
        for (DaemonProcess node : nodes.subList(0, 2)) {
            Cli.ok(node, "leave");
        }
        for (DaemonProcess node : nodes.subList(0, 2)) {
            assertThat(node.exitCode(60)).isZero();
        }
        Cli.awaitWrite(nodes.get(2));
        nodes.get(0).start();
        nodes.get(1).start();
        for (DaemonProcess node : nodes) {
            Cli.awaitOutput(node, "status", "voters 3/3");
            Cli.awaitOutput(node, "token ls", "kept");
        }
        assertThat(pages()).isEmpty();
    }
}
