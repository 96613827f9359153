package io.gossamer.host.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.core.module.Limits;
import io.gossamer.core.os.sockets.HostAddress;
import io.gossamer.core.os.sockets.TcpSocket;
import io.gossamer.inventory.Pods;
import io.gossamer.proto.SocketSample;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SocketSamplerTest {
    private static final String LISTENER = "heading\n0: 00000000:18EB 00000000:0000 0A 0:0 00:0 0 999 0 77\n";
    private static final String CLIENT = "1: 020011AC:18EB 010011AC:9C40 01 0:0 00:0 0 999 0 78\n";

    private final SocketLimits limits = new SocketLimits();
    private FakeHost host;

    @BeforeEach
    void createHost(@TempDir Path directory) {
        host = new FakeHost(directory);
    }

    private static TcpSocket call(int destination, int port, int uid, long inode, int waitMillis) {
        return new TcpSocket(
                TcpSocket.ESTABLISHED,
                HostAddress.ofInet(0x0a000001),
                50_000,
                HostAddress.ofInet(0x0a100000 + destination),
                port,
                0,
                0,
                uid,
                inode,
                0,
                new TcpSocket.Progress(waitMillis, false, 0));
    }

    /** The kernel lists the one waiting connection last. */
    private SocketSample sample(SocketSampler sampler, int idle, int destinations, int idleUid) throws IOException {
        TcpSocket.Source sockets = (states, each) -> {
            for (int i = 0; i < idle; i++) {
                each.accept(call(i % destinations, 443, idleUid, 100 + i, 0));
            }
            each.accept(call(0, 5432, 100, 7, 3_000));
        };
        return sampler.sample(host.tracker.servers(), sockets, List.of(), List.of(), 0);
    }

    @Test
    void theSocketsOfAProgramThatIsTooNewToBeKnownAreNotLeftWithItsSibling() throws IOException {
        host.process(100, "billing", 100, "/");
        host.descriptors(100, 50, 1);
        host.pass(2);
        SocketSampler sampler = host.sampler(Pods.NONE, limits);
        host.process(200, "report", 100, "/");
        host.descriptors(200, 7, 1);
        sample(sampler, 0, 1, 100);

        host.pass(20);

        assertThat(sample(sampler, 0, 1, 100).getFlows(0).getCallersList()).containsExactly("report");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"30000|1|", "200000|10|", "200000|50000|512 groups", "260000|1|250,000 remembered"})
    void aWaitIsSeenAmongIdleSocketsAndAReachedLimitIsShown(int idle, int destinations, String limit)
            throws IOException {
        host.process(100, "java", 100, "/");
        host.process(200, "gateway", 200, "/");
        host.pass(2);
        Limits status = new Limits();
        limits.register(status);
        SocketSampler sampler = host.sampler(Pods.NONE, limits);

        SocketSample.Flow first = sample(sampler, idle, destinations, 200).getFlows(0);

        assertThat(first.getCallersList()).containsExactly("java");
        assertThat(first.getWaiting()).isOne();
        assertThat(status.reached(0)).hasSize(limit == null ? 0 : 1).allMatch(text -> text.contains(limit));
        assertThat(sampler.scansPerSample(true, true)).isOne();
        assertThat(ProgramWatcher.PERIOD.toSeconds() * sampler.scansPerSample(false, false))
                .isEqualTo(30);
    }

    @Test
    void aProcessWithManyDescriptorsNeitherLosesThemNorHidesAnothersOfItsUser() throws IOException {
        host.process(100, "java", 100, "/");
        host.descriptors(100, 7, 1);
        host.pass(2);
        host.process(200, "gateway", 100, "/");
        host.descriptors(200, 100, 4_500);
        host.pass(20);
        assertThat(sample(host.sampler(Pods.NONE, limits), 4_500, 1, 100).getFlowsList())
                .extracting(flow -> flow.getCallersList() + " " + flow.getOpen())
                .containsExactly("[java] 1", "[gateway] 4500");
    }

    private List<String> listeners(Pods pods) throws IOException {
        return sample(host.sampler(pods, limits), 0, 1, 0).getInstancesList().stream()
                .flatMap(instance -> instance.getListenersList().stream())
                .map(SocketSample.Listener::getAddress)
                .toList();
    }

    @Test
    void theWriterOfTheClassArchiveIsNoProgram() throws IOException {
        host.write("self/status", "Uid:\t100\t100\n");
        host.server(100, "java", 100, 43_519);
        host.write("100/cmdline", "java\0-Dgossamer.trainer\0-Xmx512m\0");
        host.descriptors(100, 5_000, 2);
        host.server(200, "nginx", 200, 80);
        host.pass(20);

        assertThat(sample(host.sampler(Pods.NONE, limits), 0, 1, 0).getInstancesList())
                .map(SocketSample.Instance::getName)
                .contains("nginx")
                .doesNotContain("java", "port 43519");
        assertThat(host.tracker.servers()).map(server -> server.name).containsExactly("nginx");
    }

    @Test
    void aCommandOfTheDaemonIsNoProgramThatCouldStop() throws IOException {
        host.process(100, "gossamer", 100, "/");
        host.server(200, "nginx", 200, 80);
        host.pass(20);

        SocketSample sample = sample(host.sampler(Pods.NONE, limits), 0, 1, 0);

        assertThat(sample.getInstancesList())
                .map(SocketSample.Instance::getName)
                .containsExactly("nginx");
        assertThat(sample.getFlowsList()).isEmpty();
    }

    @Test
    void aProgramThatHasEndedSinceTheLastScanIsNotSampled() throws IOException {
        host.process(100, "worker", 100, "/");
        host.pass(20);
        SocketSampler sampler = host.sampler(Pods.NONE, limits);
        assertThat(sample(sampler, 0, 1, 0).getInstancesList()).hasSize(1);

        host.end(100, Exit.UNKNOWN);

        assertThat(sampler.sample(List.of(), (states, each) -> {}, List.of(), List.of(), 0)
                        .getInstancesList())
                .isEmpty();
    }

    @Test
    void nobodyElseHidesBehindThatWritersOption() throws IOException {
        host.write("self/status", "Uid:\t100\t100\n");
        host.server(200, "java", 200, 8080);
        host.process(300, "node", 0, "/docker/" + "a".repeat(64));
        host.listen(300, 0, 3000);
        host.write("200/cmdline", "java\0-Dgossamer.trainer\0");
        host.write("300/cmdline", "node\0-Dgossamer.trainer\0");
        host.pass(20);

        assertThat(sample(host.sampler(Pods.NONE, limits), 0, 1, 0).getInstancesList())
                .map(SocketSample.Instance::getName)
                .contains("java", "node");
    }

    @Test
    void aContainerStillListensWhenItsClientsHaveLeft() throws IOException {
        host.process(600, "redis-server", 999, "/docker/" + "a".repeat(64));
        host.write("600/net/tcp", LISTENER + CLIENT);
        host.pass(20);
        host.write("600/net/tcp", LISTENER);
        host.pass(20);
        assertThat(listeners(Pods.NONE)).containsExactly("172.17.0.2");
    }

    @Test
    void aNewPodListensBeforeItsFirstClient() throws IOException {
        host.process(600, "redis-server", 999, "/kubepods/pod%1$.32s/%1$s".formatted("a".repeat(64)));
        host.write("600/net/tcp", LISTENER);
        host.pass(2);
        Pods.Identity pod =
                new Pods.Identity("shop", "cache", "cache-1", "cache", List.of("10.0.0.6"), Map.of(), List.of());
        assertThat(listeners(uid -> Optional.of(pod))).containsExactly("10.0.0.6");
    }

    @Test
    void dockersOwnListenersAreNoServersAndAPublishedPortLeadsToItsPausedContainer() throws IOException {
        String group = "/docker/" + "a".repeat(64);
        host.process(600, "redis-server", 999, group);
        host.write("600/net/tcp", LISTENER + CLIENT + "2: 0B00007F:96A3 00000000:0000 0A 0:0 00:0 0 0 0 79\n");
        host.write("sys/fs/cgroup" + group + "/cgroup.events", "populated 1\nfrozen 1\n");
        host.server(500, "docker-proxy", 0, 7000);
        host.write(
                "500/cmdline",
                "docker-proxy -proto tcp -host-ip 0.0.0.0 -host-port 7000 -container-ip 172.17.0.2 -container-port 6379"
                        .replace(' ', '\0'));
        assertThat(host.pass(340)).containsExactly("program_stuck: Redis on db-1 is frozen: its process is suspended");
        assertThat(host.names()).containsExactly("Redis 6379");
        assertThat(listeners(Pods.NONE)).containsExactly("172.17.0.2", "0.0.0.0");
    }

    @Test
    void aContainerShowsWhatItWaitsForAndWhatItOwes() throws IOException {
        host.process(600, "redis-server", 999, "/docker/" + "a".repeat(64));
        host.write("600/net/tcp", LISTENER + """
        1: 020011AC:18EB 010011AC:9C40 01 0:0 00:0 0 999 0 78 1 0 20 4 30 10 -1
        2: 020011AC:18EB 010011AC:9C41 01 0:0 00:0 0 999 0 79 1 0 20 4 31 10 -1
        3: 020011AC:9C42 030011AC:0050 01 0:0 00:0 0 999 0 80 1 0 20 0 0 10 -1
        4: 020011AC:9C43 030011AC:0050 01 0:0 00:0 0 999 0 81 1 0 20 4 30 10 -1
        5: 020011AC:9C44 040011AC:01BB 02 1:0 01:0 2 999 0 82 1 0 400 0 0 1 7
        """);
        host.write("600/net/udp", "heading\n0: 0100007F:9C45 0B00007F:0035 01 0:0 00:0 0 999 0 83\n");
        host.pass(20);
        SocketSampler sampler = host.sampler(Pods.NONE, limits);

        sampler.readContainers(true);
        SocketSample sample = sampler.sample(host.tracker.servers(), (states, each) -> {}, List.of(), List.of(), 0);

        assertThat(sample.getInstances(0).getOwedReplies()).isOne();
        assertThat(sample.getInstances(0).getLoopbackOnly()).isFalse();
        assertThat(sample.getFlowsList())
                .map(flow -> List.of(flow.getPort(), flow.getWaiting(), flow.getUnanswered(), flow.getLookups()))
                .containsExactlyInAnyOrder(List.of(80, 1, 0, 0), List.of(443, 0, 1, 0), List.of(53, 0, 0, 1));
    }
}
