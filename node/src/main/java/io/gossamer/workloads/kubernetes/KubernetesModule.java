package io.gossamer.workloads.kubernetes;

import com.google.common.base.Suppliers;
import io.gossamer.alerting.rule.DetectorRegistry;
import io.gossamer.control.service.ReplicationModule;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.module.NodeModule;
import io.gossamer.core.module.Registry;
import io.gossamer.core.os.Cgroups;
import io.gossamer.core.os.Niceness;
import io.gossamer.core.outbound.ClientTls;
import io.gossamer.detect.SharedHosts;
import io.gossamer.history.changes.ChangeLog;
import io.gossamer.history.hosts.HostsConfig;
import io.gossamer.history.hosts.HostsModule;
import io.gossamer.inventory.HostWatchConfig;
import io.gossamer.inventory.LocalPrograms;
import io.gossamer.inventory.targets.Discovery;
import io.gossamer.inventory.targets.ScrapeRegistry;
import io.gossamer.model.RaftView;
import io.gossamer.proto.WorkloadsReply;
import io.gossamer.proto.WorkloadsRequest;
import io.gossamer.telemetry.TelemetryModule;
import io.gossamer.topology.WorkloadStates;
import io.gossamer.workloads.kubernetes.api.ApiServer;
import io.gossamer.workloads.kubernetes.api.Feed;
import io.gossamer.workloads.kubernetes.cluster.ClusterMembers;
import io.gossamer.workloads.kubernetes.cluster.ClusterWatcher;
import io.gossamer.workloads.kubernetes.cluster.NodeReports;
import io.gossamer.workloads.kubernetes.local.KubeletConventions;
import io.gossamer.workloads.kubernetes.local.NodeWatcher;
import io.gossamer.workloads.kubernetes.scrape.DefaultJobs;
import io.gossamer.workloads.kubernetes.scrape.KubernetesDiscovery;
import io.gossamer.workloads.kubernetes.scrape.SdConfig;
import io.gossamer.workloads.local.ContainerUsage;
import io.gossamer.workloads.local.LocalPods;
import io.gossamer.workloads.local.PodEnricher;
import io.gossamer.workloads.local.WorkloadSource;
import io.gossamer.workloads.model.ClusterNode;
import io.gossamer.workloads.rules.Troubles;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;

/** Watches this node's pods and, while this node leads, the whole cluster. Without {@code kubernetes.node} it starts no thread and loads no client. */
public final class KubernetesModule implements NodeModule {
    private static final Duration PERIOD = Duration.ofSeconds(1);
    private static final Duration CLUSTER_PERIOD = Duration.ofSeconds(2);

    private final NodeContext context;
    private final MembershipModule membership;
    private final ReplicationModule replication;
    private final DetectorRegistry rules;
    private final TelemetryModule telemetry;
    private final ChangeLog changes;

    /** Empty outside Kubernetes. */
    private final String node;

    /** False for a voter, whose node has an agent. */
    private final boolean watchesPods;

    private final ApiServer api = new ApiServer();
    /** Most kubelets sign their own certificate. The kubelet has just started this pod, so the first server on its port is the kubelet. */
    private final Supplier<ClientTls> kubeletTls = Suppliers.memoize(() -> ClientTls.pinning(ApiServer.authority()));

    private final LocalPods pods;
    private final ContainerUsage usage;
    private final WorkloadSource source;
    private final NodeReports reports;
    private final WorkloadService service;
    private final ClusterMembers members = new ClusterMembers(this::cluster);
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(Niceness.threads("gossamer-k8s"));
    private volatile Optional<Feed<ClusterNode>> ownNode = Optional.empty();
    private volatile Optional<NodeWatcher> local = Optional.empty();
    private volatile Optional<ClusterWatcher> cluster = Optional.empty();
    private volatile boolean described = true;

    public KubernetesModule(
            NodeContext context,
            MembershipModule membership,
            ReplicationModule replication,
            DetectorRegistry rules,
            HostsModule hosts,
            LocalPrograms host,
            TelemetryModule telemetry,
            ScrapeRegistry metrics,
            ChangeLog changes) {
        this.context = context;
        this.membership = membership;
        this.replication = replication;
        this.rules = rules;
        this.telemetry = telemetry;
        this.changes = changes;
        node = config().node().orElse("");
        watchesPods = !node.isEmpty()
                && context.config().section(HostWatchConfig.SECTION).enabled();
        pods = new LocalPods(context.clock(), new KubeletConventions(config().logs()), () -> {});
        HostsConfig paths = context.config().section(HostsConfig.SECTION);
        usage = new ContainerUsage(new Cgroups(paths.procfs(), paths.sysfs()), context.clock());
        source = new WorkloadSource(context.config().node().name(), pods, usage);
        reports = new NodeReports(context.clock());
        service = new WorkloadService(context, membership, replication, reports, this::cluster);
        // Only the leader warns, so that an outage of the API server is one alert.
        host.warnIfBlind("kubernetes", () -> cluster.flatMap(ClusterWatcher::blindness));
        metrics.addDiscovery(SdConfig.KEY, entry -> discovery(SdConfig.read(entry)));
        if (watchesPods) {
            host.usePods(pods);
            host.sockets().subscribe(source::add);
            metrics.addJob(DefaultJobs.containers(node, this::kubelet, kubeletTls.get()));
            metrics.addJob(DefaultJobs.annotated(pods, () -> config().annotations()));
            hosts.samples().subscribe(sample -> local.ifPresent(watcher -> watcher.observe(sample)));
        }
    }

    private Discovery discovery(SdConfig entry) {
        if (!node.isEmpty()) {
            return new KubernetesDiscovery(api, entry, watchesPods ? node : "", () -> cluster.isPresent());
        }
        return problems -> {
            if (membership.view().members().stream()
                    .allMatch(member -> SharedHosts.tagOf(member).isEmpty())) {
                problems.accept("kubernetes_sd_configs finds nothing, because no member runs in Kubernetes");
            }
            return List.of();
        };
    }

    private KubernetesConfig config() {
        return context.config().section(KubernetesConfig.SECTION);
    }

    private Optional<ClusterWatcher> cluster() {
        return cluster;
    }

    @Override
    public void register(Registry registry) {
        service.register(registry.rpcs());
        if (node.isEmpty()) {
            return;
        }
        if (watchesPods) {
            telemetry.acceptPods(this::isOwnPod);
            telemetry.enrichWith(new PodEnricher(pods));
            telemetry.hostLogs().subscribe(pods::addLogs);
            telemetry.deletedLogs().subscribe(pods::forgetLogs);
        }
        rules.relateWith(members);
        rules.annotateWith(detection -> members.annotate(detection, membership.view()));
        replication.keepEphemeral(member -> members.isExpected(member)
                || members.isReplaced(
                        member, context.config().node().name(), context.clock().wallMillis()));
        registry.addProblems(this::problems);
    }

    @Override
    public void start() {
        if (node.isEmpty()) {
            return;
        }
        ownNode = Optional.of(api.watch("api/v1/nodes?fieldSelector=metadata.name%3D" + node, ClusterNode::of));
        if (watchesPods) {
            local = Optional.of(new NodeWatcher(
                    api,
                    node,
                    context.config().section(HostWatchConfig.SECTION).root(),
                    context.clock(),
                    pods,
                    usage,
                    kubeletTls.get(),
                    service::send));
        }
        context.scheduler().every(thread, PERIOD, "Kubernetes node check", this::checkNode);
        context.scheduler().every(thread, CLUSTER_PERIOD, "Kubernetes cluster check", this::checkCluster);
    }

    private Optional<ClusterNode> self() {
        return ownNode.flatMap(feed -> feed.values().stream().findFirst());
    }

    private boolean isOwnPod(InetAddress address) {
        if (self().flatMap(ClusterNode::podNetwork)
                .filter(range -> range.contains(address))
                .isPresent()) {
            return true;
        }
        String literal = NetUtil.toAddressString(address);
        // A pod that has finished still lists its address, which another machine may have by now.
        return pods.entries().stream()
                .anyMatch(entry -> entry.exists()
                        && entry.pod().addresses().contains(literal)
                        && !List.of("Succeeded", "Failed").contains(entry.pod().phase()));
    }

    private Optional<String> kubelet() {
        return self().flatMap(ClusterNode::kubelet).filter(address -> config().kubelet());
    }

    private void checkNode() {
        described = membership.describeHost(
                self().map(ClusterNode::zone).orElse(""), Map.of(SharedHosts.TAG, SharedHosts.tagOf(node)));
        RaftView raft = replication.consensus().view();
        local.ifPresent(watcher -> watcher.check(kubelet(), raft.leader().isPresent() ? raft.term() : 0));
    }

    private synchronized void checkCluster() {
        reports.expire();
        boolean leads = replication.consensus().view().isLeader() && !thread.isShutdown();
        if (leads != cluster.isPresent()) {
            cluster.ifPresent(ClusterWatcher::close);
            cluster = leads
                    ? Optional.of(new ClusterWatcher(api, context.clock(), reports, changes::record))
                    : Optional.empty();
        }
        cluster.ifPresent(watcher -> watcher.check(
                context.config(),
                config().ignored(),
                replication.control().view().open().values()));
    }

    private List<String> problems() {
        List<String> problems = new ArrayList<>();
        cluster.map(ClusterWatcher::problems).ifPresent(problems::addAll);
        local.map(NodeWatcher::problems).ifPresent(problems::addAll);
        ownNode.flatMap(Feed::problem).filter(problem -> problems.isEmpty()).ifPresent(problems::add);
        if (ownNode.filter(Feed::isCurrent).isPresent() && self().isEmpty()) {
            problems.add("The cluster has no node " + node + ". Check kubernetes.node.");
        }
        if (!described) {
            problems.add(
                    "The Kubernetes node's name and zone do not fit this member's record. Shorten node.tags, or set node.zone.");
        }
        return problems;
    }

    /** This node's pods, for the topology. */
    public void addPods(WorkloadStates states) {
        source.addTo(states);
    }

    /** What the leader adds to the topology. */
    public void addCluster(WorkloadStates states) {
        cluster.ifPresent(watcher -> watcher.addTo(states));
    }

    public Troubles troubles() {
        return members;
    }

    public boolean isEnabled() {
        return !node.isEmpty();
    }

    /** Asks the leader. */
    public CompletableFuture<WorkloadsReply> list(WorkloadsRequest request) {
        return service.ask(request);
    }

    /** The member that has a pod behind an address or a service's name. Only the leader knows. */
    public Optional<String> nodeAt(String address) {
        return members.memberAt(address, membership.view());
    }

    @Override
    public synchronized void close() {
        thread.shutdownNow();
        ownNode.ifPresent(Feed::close);
        local.ifPresent(NodeWatcher::close);
        cluster.ifPresent(ClusterWatcher::close);
        api.close();
    }
}
