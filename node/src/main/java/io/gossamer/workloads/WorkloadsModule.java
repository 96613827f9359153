package io.gossamer.workloads;

import io.gossamer.alerting.rule.DetectorRegistry;
import io.gossamer.config.GossamerConfig;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.module.NodeModule;
import io.gossamer.core.module.Registry;
import io.gossamer.core.rpc.Permission;
import io.gossamer.detect.SharedHosts;
import io.gossamer.inventory.Platform;
import io.gossamer.mirror.HostQuery;
import io.gossamer.model.Member;
import io.gossamer.proto.NodeRef;
import io.gossamer.proto.WorkloadWatchGrpc;
import io.gossamer.proto.WorkloadsReply;
import io.gossamer.proto.WorkloadsRequest;
import io.gossamer.topology.WorkloadStates;
import io.gossamer.workloads.docker.DockerModule;
import io.gossamer.workloads.kubernetes.KubernetesModule;
import io.gossamer.workloads.rules.WorkloadDetector;
import io.gossamer.workloads.rules.WorkloadMapper;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Joins the two platforms into one list, one set of alerts and one source of evidence. */
public final class WorkloadsModule implements NodeModule, Platform {
    private final NodeContext context;
    private final MembershipModule membership;
    private final DetectorRegistry rules;
    private final KubernetesModule kubernetes;
    private final DockerModule docker;
    private final HostQuery<WorkloadsRequest, WorkloadsReply> hosts;

    public WorkloadsModule(
            NodeContext context,
            MembershipModule membership,
            DetectorRegistry rules,
            KubernetesModule kubernetes,
            DockerModule docker) {
        this.context = context;
        this.membership = membership;
        this.rules = rules;
        this.kubernetes = kubernetes;
        this.docker = docker;
        hosts = new HostQuery<>(
                membership,
                WorkloadWatchGrpc.getLocalWorkloadsMethod(),
                request -> CompletableFuture.completedFuture(docker.list(request)));
    }

    @Override
    public void register(Registry registry) {
        hosts.register(registry.rpcs());
        registry.rpcs()
                .async(WorkloadWatchGrpc.getWorkloadsMethod(), Permission.READ, (request, caller) -> list(request));
        prepareReload(context.config()).run();
    }

    /** Any voter may come to lead a mesh with Docker hosts. The source is a label of the alerts, so a cluster keeps its own. */
    @Override
    public Runnable prepareReload(GossamerConfig config) {
        return rules.prepare(
                kubernetes.isEnabled() ? "kubernetes" : "docker",
                WorkloadDetector.RULES.stream()
                        .filter(rule -> rule.isEnabled(config)
                                && (kubernetes.isEnabled() || WorkloadDetector.ON_DOCKER.contains(rule)))
                        .map(rule -> new WorkloadDetector(
                                rule, rule.definition(config), List.of(kubernetes.troubles(), docker.troubles())))
                        .toList());
    }

    private CompletableFuture<WorkloadsReply> list(WorkloadsRequest request) {
        Collection<Member> members = membership.view().members();
        boolean hasCluster = kubernetes.isEnabled()
                || members.stream()
                        .anyMatch(member -> !SharedHosts.tagOf(member).isEmpty());
        List<NodeRef> outside = members.stream()
                .filter(member -> SharedHosts.tagOf(member).isEmpty()
                        && (member.state().isCounted() || SharedHosts.isSilent(member)))
                .map(member -> membership.directory().ref(member.id()))
                .toList();
        return (hasCluster
                        ? kubernetes.list(request)
                        : CompletableFuture.completedFuture(WorkloadsReply.getDefaultInstance()))
                .thenCombine(hosts.ask(outside, request), (cluster, all) -> {
                    WorkloadsReply.Builder first = cluster.toBuilder();
                    all.unreached()
                            .forEach(missing -> first.addNotes("Any containers of "
                                    + missing.getNode().getName() + " are missing: " + missing.getReason() + "."));
                    WorkloadsReply reply =
                            WorkloadMapper.merge(Stream.concat(Stream.of(first.build()), all.replies().stream())
                                    .toList());
                    return hasCluster
                                    || !request.equals(WorkloadsRequest.getDefaultInstance())
                                    || !reply.equals(WorkloadsReply.getDefaultInstance())
                            ? reply
                            : reply.toBuilder()
                                    .addNotes(
                                            "`gossamer init --service` watches a Docker host, and the Helm chart a Kubernetes cluster.")
                                    .build();
                });
    }

    @Override
    public WorkloadStates localStates(long nowMillis) {
        WorkloadStates states = new WorkloadStates(nowMillis);
        docker.addContainers(states);
        kubernetes.addPods(states);
        return states;
    }

    @Override
    public WorkloadStates clusterStates(long nowMillis) {
        WorkloadStates states = new WorkloadStates(nowMillis);
        kubernetes.addCluster(states);
        return states;
    }

    @Override
    public Optional<String> nodeAt(String address) {
        return kubernetes.nodeAt(address);
    }
}
