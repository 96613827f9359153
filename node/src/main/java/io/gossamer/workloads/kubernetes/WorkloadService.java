package io.gossamer.workloads.kubernetes;

import com.google.protobuf.Empty;
import io.gossamer.control.service.ReplicationModule;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Fanout;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.RelayedQuery;
import io.gossamer.core.rpc.RpcRegistry;
import io.gossamer.proto.NodeRef;
import io.gossamer.proto.PodReports;
import io.gossamer.proto.WorkloadWatchGrpc;
import io.gossamer.proto.WorkloadsReply;
import io.gossamer.proto.WorkloadsRequest;
import io.gossamer.workloads.kubernetes.cluster.ClusterWatcher;
import io.gossamer.workloads.kubernetes.cluster.NodeReports;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Carries the nodes' reports and the users' queries to the leader. Thread-safe. */
final class WorkloadService {
    private static final int REPORT_BYTES_MAX = 2 << 20;

    private final NodeContext context;
    private final MembershipModule membership;
    private final ReplicationModule replication;
    private final NodeReports reports;
    private final Supplier<Optional<ClusterWatcher>> cluster;
    private final RelayedQuery<PodReports, Empty> toLeader;

    WorkloadService(
            NodeContext context,
            MembershipModule membership,
            ReplicationModule replication,
            NodeReports reports,
            Supplier<Optional<ClusterWatcher>> cluster) {
        this.context = context;
        this.membership = membership;
        this.replication = replication;
        this.reports = reports;
        this.cluster = cluster;
        toLeader = membership.relays().declare(WorkloadWatchGrpc.getReportPodsMethod());
    }

    void register(RpcRegistry rpcs) {

        rpcs.unary(WorkloadWatchGrpc.getLeaderWorkloadsMethod(), Permission.PEER, (request, caller) -> list(request));
        rpcs.unary(WorkloadWatchGrpc.getReportPodsMethod(), Permission.PEER, (request, caller) -> receive(request));
    }

    private Optional<NodeRef> leader() {
        return replication.consensus().view().leader().map(membership.directory()::ref);
    }

    private boolean isEnabled() {
        return context.config().section(KubernetesConfig.SECTION).node().isPresent();
    }

    CompletableFuture<WorkloadsReply> ask(WorkloadsRequest request) {
        NodeRef leader = leader().orElseThrow(() -> new CallFailure(
                CallFailure.Kind.UNAVAILABLE, "there is no leader to list the workloads", "see `gossamer raft`"));
        return membership.directory().isSelf(leader)
                ? CompletableFuture.completedFuture(list(request))
                : membership
                        .fanout()
                        .one(leader, Fanout.call(WorkloadWatchGrpc.getLeaderWorkloadsMethod(), request))
                        .exceptionally(failure -> {
                            throw membership.fanout().refused(leader, failure);
                        });
    }

    private WorkloadsReply list(WorkloadsRequest request) {
        return cluster.get()
                .map(watcher -> watcher.list(request))
                .orElseGet(() -> WorkloadsReply.newBuilder()
                        .addNotes(
                                isEnabled()
                                        ? "The leader is still listing the cluster."
                                        : "The leader watches no Kubernetes cluster. The Helm chart sets that up.")
                        .build());
    }

    CompletableFuture<Boolean> send(PodReports own) {
        Optional<NodeRef> leader = leader();
        if (leader.isPresent() && membership.directory().isSelf(leader.get())) {
            reports.add(own);
            return CompletableFuture.completedFuture(true);
        }
        return leader.map(node -> toLeader.sendToVoter(node, own).thenApply(List::isEmpty))
                .orElse(CompletableFuture.completedFuture(false));
    }

    private Empty receive(PodReports received) {
        if (!isEnabled() || received.getSerializedSize() > REPORT_BYTES_MAX) {
            throw CallFailure.invalid("this node watches no cluster, or the report is too large", "");
        }
        reports.add(received);
        return Empty.getDefaultInstance();
    }
}
