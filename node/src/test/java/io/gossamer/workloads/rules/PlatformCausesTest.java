package io.gossamer.workloads.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import io.gossamer.config.ConfigLoader;
import io.gossamer.core.os.Cgroups;
import io.gossamer.diagnosis.LocatedCauses;
import io.gossamer.diagnosis.cause.Cause;
import io.gossamer.diagnosis.cause.Complaint;
import io.gossamer.diagnosis.cause.Explanation;
import io.gossamer.diagnosis.source.ChangeSource;
import io.gossamer.proto.Change;
import io.gossamer.proto.PodReport;
import io.gossamer.proto.SocketSample;
import io.gossamer.time.ManualClock;
import io.gossamer.topology.Edge;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Facts;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.Observation;
import io.gossamer.topology.ServiceId;
import io.gossamer.topology.Topology;
import io.gossamer.workloads.kubernetes.local.KubeletConventions;
import io.gossamer.workloads.local.ContainerUsage;
import io.gossamer.workloads.local.LocalPods;
import io.gossamer.workloads.local.WorkloadSource;
import io.gossamer.workloads.model.ClusterService;
import io.gossamer.workloads.model.Controller;
import io.gossamer.workloads.model.Fields;
import io.gossamer.workloads.model.Pod;
import io.gossamer.workloads.model.ServiceIndex;
import io.gossamer.workloads.model.WarningEvent;
import io.gossamer.workloads.model.WorkloadId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** From the objects of two copies of an application, and refused connections in one of them, to the cause. */
class PlatformCausesTest {
    private static final String CONTAINER = "c".repeat(64);

    private final ManualClock clock = new ManualClock();
    private final LocalPods pods = new LocalPods(clock, new KubeletConventions(Optional.empty()), () -> {});
    private final List<Change> changes = new ArrayList<>();
    private final WorkloadTracker tracker =
            new WorkloadTracker(clock, pod -> PodReport.getDefaultInstance(), changes::add);

    private void list(String fault) throws Exception {
        List<Pod> all = new ArrayList<>();
        List<Controller> controllers = new ArrayList<>();
        List<ClusterService> services = new ArrayList<>();
        for (String namespace : List.of("demo", "shop")) {
            String own = namespace.equals("shop") ? fault : "";
            all.add(Pod.of(Fields.parse(
                    """
                    {metadata: {uid: %1$s, name: api-1, namespace: %1$s, labels: {app: api}, ownerReferences: [{controller: true, kind: Deployment, name: api}]},
                     spec: {nodeName: n1, containers: [{name: app, resources: {limits: {cpu: 100m}}}]},
                     status: {phase: Running, conditions: [{type: Ready, status: %2$s}],
                              containerStatuses: [{name: app, containerID: %3$s, state: {running: {startedAt: '2020-01-01T00:00:00Z'}}}]}}
                    """.formatted(namespace, !own.equals("probe"), namespace.equals("shop") ? CONTAINER : "other"))));
            controllers.add(new Controller(
                    new WorkloadId(namespace, "Deployment", "api"),
                    0,
                    own.equals("scale") ? 0 : 1,
                    own.equals("probe") ? "2" : "1",
                    List.of(),
                    Map.of("app", "api"),
                    false,
                    false,
                    ""));
            services.add(new ClusterService(
                    namespace,
                    "api",
                    List.of(),
                    Map.of(80, own.equals("port") ? "8081" : "8080"),
                    Map.of("app", own.equals("selector") ? "apy" : "api"),
                    Map.of()));
        }
        pods.update(all, new ServiceIndex(services));
        tracker.update(new ClusterState.Listing(
                all,
                controllers,
                List.of(),
                services,
                List.of(),
                List.of(new WarningEvent("shop", "Pod", "api-1", "Unhealthy", "Readiness probe failed: refused", 0))));
        tracker.assess(ConfigLoader.load(Optional.empty(), Map.of(), Map.of()), List.of());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            probe    | shop/api has no ready endpoint: Readiness probe failed: refused; shop/api began rolling out revision 2
            selector | shop/api has no ready endpoint: the service api selects none of its pods; shop/api is affected by the new selector {app=apy} of the Service api
            port     | shop/api listens on port 8080, but the service api has targetPort 8081; shop/api had the ports of the Service api changed from 80:8080 to 80:8081
            scale    | shop/api was scaled to zero
            limit    | shop/api is throttled 71% of the time by its CPU limit of 100m
            firewall | the path to port 80 of shop/api on n1 is blocked: it refuses connections from n1
            """)
    void whatThePlatformStatesOutranksTheSockets(String fault, String cause, @TempDir Path sys) throws Exception {
        Path statistics = Files.createDirectories(
                        sys.resolve("fs/cgroup/kubepods.slice/cri-containerd-" + CONTAINER + ".scope"))
                .resolve("cpu.stat");
        clock.advance(Duration.ofDays(1).toNanos());
        ContainerUsage usage = new ContainerUsage(new Cgroups(sys, sys), clock);
        list("");
        usage.sample(pods, container -> true);
        long onset = clock.wallMillis();
        list(fault);
        clock.advance(Duration.ofSeconds(20).toNanos());
        Files.writeString(statistics, "nr_periods 200\nnr_throttled " + (fault.equals("limit") ? 142 : 12));
        usage.sample(pods, container -> true);
        WorkloadSource local = new WorkloadSource("n1", pods, usage);
        local.add(TextFormat.parse("instances { name: 'shop/api' listeners { port: 8080 } }", SocketSample.class));

        Inquiry inquiry = new Inquiry(onset, clock.wallMillis());
        Entity web = Entity.instance("n1", "shop/web");
        Facts facts = new Facts();
        facts.add(web, Edge.Kind.INSTANCE_OF, Entity.service("web"), onset);
        facts.add(Observation.of(Entity.host("n1"), Observation.Kind.SAMPLED, onset, inquiry.nowMillis()));
        facts.add(Observation.of(web, Observation.Kind.REFUSED, onset, inquiry.nowMillis())
                .pointingAt(Entity.endpoint("n1", "api", 80)));
        Stream.of(local, tracker, new ChangeSource(changes)).forEach(source -> source.observe(inquiry, facts));
        Complaint complaint =
                new Complaint("symptom", ServiceId.of("web"), Entity.service("web"), onset, "errors", 1, "");
        assertThat(LocatedCauses.explain(new Topology(facts), inquiry, List.of(complaint), new Explanation(List.of()))
                        .causes())
                .filteredOn(Cause::isConfident)
                .map(found -> found.suspect().getDescription())
                .containsExactly(cause);
    }
}
