package io.gossamer.workloads.kubernetes.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.core.os.Cgroups;
import io.gossamer.core.outbound.ClientTls;
import io.gossamer.core.rpc.Caller;
import io.gossamer.inventory.LastLines;
import io.gossamer.inventory.targets.ScrapeRegistry;
import io.gossamer.inventory.targets.TargetGroup;
import io.gossamer.logs.format.LogParser;
import io.gossamer.logs.format.ReadTime;
import io.gossamer.proto.MountSample;
import io.gossamer.services.requests.AccessLogs;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.Origin;
import io.gossamer.telemetry.attributes.LogAttributes;
import io.gossamer.time.ManualClock;
import io.gossamer.topology.Edge;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Facts;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Topology;
import io.gossamer.workloads.kubernetes.scrape.DefaultJobs;
import io.gossamer.workloads.local.ContainerUsage;
import io.gossamer.workloads.local.LocalPods;
import io.gossamer.workloads.local.PodEnricher;
import io.gossamer.workloads.local.PodMounts;
import io.gossamer.workloads.local.WorkloadSource;
import io.gossamer.workloads.model.ClusterService;
import io.gossamer.workloads.model.Fields;
import io.gossamer.workloads.model.Pod;
import io.gossamer.workloads.model.ServiceIndex;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.io.IOException;
import java.io.StringReader;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LocalPodsTest {
    private final ManualClock clock = new ManualClock();
    private final LocalPods pods = new LocalPods(clock, new KubeletConventions(Optional.empty()), () -> {});

    @BeforeEach
    void listACrashedPod() {
        pods.update(
                List.of(Pod.of(Fields.parse("""
                {metadata: {uid: u1, name: cart, namespace: shop, labels: {app: cart}},
                 spec: {nodeName: n1, containers: [{name: app, ports: [{name: http, containerPort: 8080, protocol: TCP}]}]},
                 status: {phase: Running, podIPs: [{ip: 10.1.0.5}], containerStatuses: [{name: app, restartCount: 4, lastState: {terminated: {exitCode: 3}}}]}}
                """))),
                new ServiceIndex(List.of(new ClusterService(
                        "shop", "basket", List.of("10.96.0.9"), Map.of(80, "http"), Map.of("app", "cart"), Map.of()))));
    }

    @Test
    void whatAPodHasWrittenCountsForItsWorkload() throws IOException {
        try (KubeletStats stats = new KubeletStats(ClientTls.SYSTEM)) {
            stats.read(new StringReader("""
                    {"node": {"nodeName": "n1"}, "pods": [
                     {"podRef": {"name": "cart", "uid": "u1"}, "ephemeral-storage": {"capacityBytes": 9000000000, "usedBytes": 5000000000}},
                     {"podRef": {"name": "deleted", "uid": "u2"}, "ephemeral-storage": {"usedBytes": 4096}}]}
                    """));
            pods.setDiskBytes(stats.diskBytes());
        }

        assertThat(pods.diskBytes()).isEqualTo(Map.of("shop/cart", 5_000_000_000L));
    }

    private Origin enriched(String address, String agent) {
        return new PodEnricher(pods)
                .enrich(
                        Origin.of("cart"),
                        new Caller(
                                new InetSocketAddress(address, 1),
                                null,
                                name -> Optional.of(agent).filter(text -> name.equals("user-agent")),
                                Optional.empty(),
                                Optional.empty()));
    }

    @ParameterizedTest
    @CsvSource({"10.1.0.5, OTel-OTLP-Exporter-Java, shop", "10.1.0.5, OpenTelemetry Collector, ''", "10.1.0.6, curl, ''"
    })
    void aSenderIsKnownByItsAddressUnlessItRelays(String address, String agent, String namespace) {
        assertThat(Attributes.text(enriched(address, agent).resource().getAttributesList(), "k8s.namespace.name"))
                .isEqualTo(namespace);
    }

    @ParameterizedTest
    @CsvSource({"10.96.0.9, 80", "basket.shop.svc, 80", "10.1.0.5, 8080"})
    void anAddressLeadsToTheWorkloadAndItsCrash(String address, int port) {
        Facts facts = new Facts();
        facts.add(Entity.endpoint("", address, 0), Edge.Kind.RESOLVES_TO, Entity.host("n1"), 0);
        new WorkloadSource("n1", pods, new ContainerUsage(new Cgroups(Path.of("/proc"), Path.of("/sys")), clock))
                .observe(new Inquiry(600_000, 700_000), facts);
        Topology topology = new Topology(facts);
        assertThat(topology.about(
                        topology.listener(Entity.endpoint("n2", address, port)).orElseThrow()))
                .extracting(Observation::quotation)
                .containsExactly("shop/cart crash-loops: exit code 3");
    }

    @ParameterizedTest
    @CsvSource({"kube-probe/1.34, 0", "Firefox, 1"})
    void aProbeIsNoRequest(String agent, int requests) {
        LogRecord.Builder log = LogRecord.newBuilder()
                .setTimeUnixNano(clock.wallNanos())
                .addAttributes(Attributes.of("url.path", "/ready"))
                .addAttributes(Attributes.of("http.response.status_code", 503));
        log.getBodyBuilder().setStringValue("\"GET /ready\" 503 " + agent);
        assertThat(new AccessLogs(clock).requests(List.of(new LogEntry(enriched("10.1.0.5", ""), log.build()))))
                .hasSize(requests);
    }

    @ParameterizedTest
    @CsvSource({"u1, /mnt/disk, true", "u1, /, false", "u2, /mnt/disk, false", "unseen, /, true"})
    void aVolumeIsOfTheHostOnlyOnTheSameDevice(String uid, String path, boolean same) {
        assertThat(new PodMounts(Path.of("/host"), """
                1 0 8:1 / /host ro
                2 1 8:2 / /host/mnt/disk rw
                3 1 8:2 / /host/var/lib/kubelet/pods/u1/volumes/kubernetes.io~local-volume/a rw
                4 1 8:3 / /host/var/lib/kubelet/pods/u2/volumes/kubernetes.io~csi/b/mount rw
                """).mayUse(uid, path)).isEqualTo(same);
    }

    @Test
    void theFramesOfAGoPanicDoNotDisplaceItsMessage() {
        LastLines lines = new LastLines();
        for (String text : List.of("panic: nil map", "goroutine 1 [running]:", "main.main()\n\t/app/main.go:8 +0x2c")) {
            LogRecord.Builder log = LogRecord.newBuilder();
            log.getBodyBuilder().setStringValue(text);
            lines.add("cart", new LogEntry(Origin.of("cart"), log.build()));
        }
        assertThat(lines.of("cart")).containsExactly("panic: nil map");
    }

    @ParameterizedTest
    @CsvSource({"180, 1", "300, 0"})
    void anEmptiedDiskStandsForItsClaimUntilTheKubeletHasNoticed(long seconds, int paths) {
        FullMounts mounts = new FullMounts();
        mounts.observe(
                List.of(MountSample.newBuilder()
                        .setPath("/mnt")
                        .setUsedBytes(1000)
                        .setSpaceUsed(1)
                        .build()),
                0);
        mounts.observe(
                List.of(MountSample.newBuilder()
                        .setPath("/mnt")
                        .setAvailableBytes(1000)
                        .build()),
                seconds * 1_000_000_000);
        assertThat(mounts.pathsOfSize(1000)).hasSize(paths);
    }

    @Test
    void aRunThatHasJustEndedIsNotQuotedUntilItIsRead() {
        LocalPods logged = new LocalPods(clock, new KubeletConventions(Optional.of(Path.of("/pods"))), () -> {});
        for (int run : new int[] {0, 1}) {
            LogRecord.Builder log = LogRecord.newBuilder();
            log.getBodyBuilder().setStringValue("run " + run);
            Origin plain = Origin.of("cart");
            logged.addLogs(List.of(new LogEntry(
                    new Origin(
                            plain.resource().toBuilder()
                                    .addAttributes(
                                            Attributes.of(LogAttributes.FILE, "/pods/shop_cart_u1/app/" + run + ".log"))
                                    .build(),
                            "",
                            plain.scope(),
                            ""),
                    log.build())));
        }
        Pod pod = Pod.of(Fields.parse("""
                {metadata: {uid: u1, name: cart, namespace: shop}, spec: {containers: [{name: app}]},
                 status: {containerStatuses: [{name: app, restartCount: 1, state: {terminated: {exitCode: 3, finishedAt: '%s'}}}]}}
                """.formatted(Instant.ofEpochMilli(clock.wallMillis()))));
        assertThat(logged.lastLines(pod)).containsExactly("run 0");
        clock.advance(LocalPods.LINES_MILLIS * 1_000_000);
        assertThat(logged.lastLines(pod)).containsExactly("run 1");
    }

    @ParameterizedTest
    @CsvSource({"shop-payments-80, shop-payments-80", "upstream-default-backend, ingress", "'', ingress"})
    void ingressNginxHasOneSiteForEachBackEnd(String backEnd, String site) {
        LogParser parser = LogParser.forMessages(ZoneOffset.UTC);
        String line =
                "192.0.2.1 - - [01/Mar/2026:12:00:00 +0000] \"GET / HTTP/1.1\" 502 150 \"-\" \"1 2 [a-b-c] [] x\" 80 0.004 ["
                        + backEnd + "] [] 10.1.0.5:8080 0 0.004 502 5f1c";
        LogRecord log = parser.record(List.of(parser.parse(line)), new ReadTime(clock.wallNanos(), false))
                .setTimeUnixNano(clock.wallNanos())
                .build();
        assertThat(new AccessLogs(clock).requests(List.of(new LogEntry(Origin.of("ingress"), log))))
                .map(request -> request.service() + " " + request.upstream())
                .containsExactly(site + " 10.1.0.5:8080");
    }

    @Test
    void aNativeSidecarsPortIsScrapedAndItsLabelsAreKept() {
        pods.update(List.of(Pod.of(Fields.parse("""
         {metadata: {uid: u2, annotations: {'prometheus.io/scrape': true}}, status: {phase: Running, podIPs: [{ip: 10.1.0.6}]},
          spec: {initContainers: [{restartPolicy: Always, ports: [{containerPort: 9100, protocol: TCP}]}, {ports: [{containerPort: 1, protocol: TCP}]}]}}
         """))), new ServiceIndex(List.of()));
        ScrapeRegistry.Job job = DefaultJobs.annotated(pods, () -> true);
        assertThat(job.targets().groups(problem -> {}))
                .flatMap(TargetGroup::targets)
                .containsExactly("10.1.0.6:9100");
        assertThat(job.settings().get().get("honor_labels")).isEqualTo(true);
    }
}
