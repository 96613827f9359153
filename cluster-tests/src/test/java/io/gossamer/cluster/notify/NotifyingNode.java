package io.gossamer.cluster.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.bench.notify.FileFaults;
import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.Command;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.MeshProcesses;
import io.gossamer.proto.NotificationsGrpc;
import io.gossamer.proto.ReceiverStatus;
import io.gossamer.proto.ReceiversReply;
import io.gossamer.proto.ReceiversRequest;
import io.gossamer.proto.ReloadRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** One real daemon for a test class. Each test gives it receivers by a reload and raises alerts in it. */
final class NotifyingNode implements BeforeAllCallback, AfterEachCallback, AfterAllCallback {
    /** Rules that a busy or full test machine can trigger. */
    static final String QUIET_RULES = "{node_impaired: {enabled: false}, node_storage: {enabled: false}}";

    DaemonProcess daemon;

    private MeshProcesses mesh;
    private FileFaults faults;
    private Path config;

    static void eventually(ThrowingRunnable assertion) {
        Awaitility.await()
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(250))
                .atMost(Duration.ofSeconds(Programs.SECONDS_MAX))
                .untilAsserted(assertion);
    }

    @Override
    public void beforeAll(ExtensionContext context) throws IOException {
        Path directory = Files.createTempDirectory("gossamer-notify");
        config = Files.writeString(directory.resolve("gossamer.yaml"), "");
        mesh = new MeshProcesses(ClusterTest.launcher(), directory);
        faults = new FileFaults(directory);
        daemon = faults.addNode(
                mesh, Map.of("alerting.rules", QUIET_RULES, "alerting.route", "{group_wait: 0s, group_interval: 0s}"));
        daemon.addVariable("GOSSAMER_CONFIG", config.toString());
        daemon.start();
        mesh.awaitComplete(300);
    }

    /** Replaces the {@code alerting} section and waits until the new receivers are in use. */
    void configure(String alerting) throws IOException {
        ReceiversReply before = receivers();
        Files.writeString(config, "alerting:\n" + alerting.indent(2));
        daemon.api().withDeadlineAfter(1, TimeUnit.MINUTES).reload(ReloadRequest.getDefaultInstance());
        eventually(() -> assertThat(fingerprints(receivers())).isNotEqualTo(fingerprints(before)));
    }

    private static List<String> fingerprints(ReceiversReply reply) {
        return reply.getReceiversList().stream()
                .map(ReceiverStatus::getFingerprint)
                .toList();
    }

    ReceiversReply receivers() {
        return NotificationsGrpc.newBlockingStub(daemon.api().getChannel())
                .receivers(ReceiversRequest.getDefaultInstance());
    }

    /** Exactly these subjects fire from now on. */
    void fire(String... subjects) throws IOException {
        faults.set(List.of(subjects));
    }

    String url() {
        return "http://127.0.0.1:" + daemon.port(4);
    }

    /** Returns the output of a command that must end with this exit code. */
    String cli(int exitCode, String... words) throws IOException {
        List<String> command = Stream.of(
                        List.of(ClusterTest.launcher().toString()),
                        List.of(words),
                        List.of("--at", "127.0.0.1:" + daemon.port(3), "--timeout", "60s"))
                .flatMap(List::stream)
                .toList();
        Command.Outcome outcome = Command.run(System.getenv(), Programs.SECONDS_MAX, command);
        assertThat(outcome.code()).as(outcome.text()).isEqualTo(exitCode);
        return outcome.text();
    }

    @Override
    public void afterEach(ExtensionContext context) throws IOException {
        context.getExecutionException().ifPresent(failure -> System.err.println(mesh.tails(8)));
        fire();
    }

    @Override
    public void afterAll(ExtensionContext context) throws IOException {
        mesh.close();
    }
}
