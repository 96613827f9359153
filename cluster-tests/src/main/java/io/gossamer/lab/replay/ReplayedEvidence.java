package io.gossamer.lab.replay;

import io.gossamer.diagnosis.Evidence;
import io.gossamer.diagnosis.MeshInfrastructure;
import io.gossamer.diagnosis.cause.Explanation;
import io.gossamer.diagnosis.sample.LocalSampler;
import io.gossamer.diagnosis.sample.Sampler;
import io.gossamer.diagnosis.spans.Baseline;
import io.gossamer.diagnosis.spans.Explainer;
import io.gossamer.diagnosis.spans.Infrastructure;
import io.gossamer.diagnosis.spans.Sample;
import io.gossamer.history.hosts.HostFindings;
import io.gossamer.proto.CauseSampleReply;
import io.gossamer.proto.CauseSampleRequest;
import io.gossamer.proto.Change;
import io.gossamer.proto.HostFinding;
import io.gossamer.proto.HostFindingsReply;
import io.gossamer.storage.database.StorageException;
import io.gossamer.tracing.query.TraceQueries;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

/** The evidence of a replay: the nodes' stores, the changes derived from them, host samples, links and lost hosts. */
final class ReplayedEvidence implements Evidence, Sampler.Nodes {
    private final List<ReplayedNode> nodes;
    private final Collection<Change> changes;

    ReplayedEvidence(List<ReplayedNode> nodes, Collection<Change> changes) {
        this.nodes = nodes;
        this.changes = changes;
    }

    @Override
    public Sampler.Nodes nodes() {
        return this;
    }

    @Override
    public Explanation explain(Sample sample, Baseline baseline, Evidence.Scope scope) {
        TraceQueries traces = new TraceQueries(new ReplayedShards(nodes), scope.range()::endMillis, () -> 0);
        Infrastructure hosts = new MeshInfrastructure(
                traces,
                (names, range, before) -> CompletableFuture.completedFuture(HostFindingsReply.newBuilder()
                        .addAllFindings(shortages(names, scope))
                        .build()),
                scope.firing(),
                scope.range(),
                scope.range());
        return Explainer.explain(
                sample,
                baseline,
                new Explainer.Context(hosts, scope.absent(), List.copyOf(changes), scope.failing()),
                scope.service());
    }

    private List<HostFinding> shortages(Collection<String> names, Evidence.Scope scope) {
        return nodes.stream()
                .filter(node -> node.reachable && (names.isEmpty() || names.contains(node.name)))
                .flatMap(node -> HostFindings.of(
                        node.name,
                        node.hostSamples(List.of(scope.range())),
                        node.hostSamples(scope.baseline().ranges()))
                        .stream())
                .sorted(Comparator.comparingDouble(HostFinding::getSeverity).reversed())
                .toList();
    }

    @Override
    public boolean isComplete() {
        return nodes.stream().allMatch(node -> node.reachable);
    }

    @Override
    public int count() {
        return nodes.size();
    }

    @Override
    public void ask(CauseSampleRequest request, BiConsumer<String, CauseSampleReply> onReply) {
        for (ReplayedNode node : nodes) {
            try {
                if (node.reachable) {
                    onReply.accept(node.name, LocalSampler.read(node.store, node.metrics::reader, request));
                }
            } catch (StorageException failed) {
                throw new IllegalStateException("Failed to read the store of " + node.name, failed);
            }
        }
    }

    @Override
    public String place(Map<String, String> resource, String receiver) {
        return receiver;
    }

    @Override
    public Optional<String> nodeAt(String address) {
        boolean ofOneWorkload = nodes.stream()
                        .flatMap(node -> node.workloadsAt(address))
                        .distinct()
                        .count()
                == 1;
        return nodes.stream()
                .filter(node ->
                        ofOneWorkload && node.workloadsAt(address).findAny().isPresent())
                .map(node -> node.name)
                .findFirst()
                .or(() -> new ReplayedShards(nodes).nodeAt(address));
    }
}
