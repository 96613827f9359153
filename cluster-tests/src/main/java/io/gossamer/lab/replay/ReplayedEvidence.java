package io.gossamer.lab.replay;

import io.gossamer.diagnosis.Evidence;
import io.gossamer.diagnosis.HostOutages;
import io.gossamer.diagnosis.explain.Explanation;
import io.gossamer.diagnosis.sample.LocalSampler;
import io.gossamer.diagnosis.sample.Sampler;
import io.gossamer.diagnosis.spans.Baseline;
import io.gossamer.diagnosis.spans.Explainer;
import io.gossamer.diagnosis.spans.Infrastructure;
import io.gossamer.diagnosis.spans.Sample;
import io.gossamer.history.hosts.HostFindings;
import io.gossamer.lab.fabric.Component;
import io.gossamer.proto.CauseSampleReply;
import io.gossamer.proto.CauseSampleRequest;
import io.gossamer.proto.Change;
import io.gossamer.proto.HostFinding;
import io.gossamer.storage.database.StorageException;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** The evidence of a replay: the nodes' stores, the changes derived from them, host samples and lost hosts. */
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
        Infrastructure hosts = new Infrastructure() {
            @Override
            public Optional<Component> explain(Calls calls) {
                return calls.calleeNodes().stream()
                        .filter(node -> calls.unanswered())
                        .flatMap(node ->
                                HostOutages.outage(scope.firing(), node, calls.onsetNanos() / 1_000_000, true).stream())
                        .findFirst();
            }

            @Override
            public List<HostFinding> shortages(Set<String> names) {
                Stream<HostFinding> measured = nodes.stream()
                        .filter(node -> node.reachable && (names.isEmpty() || names.contains(node.name)))
                        .flatMap(node -> HostFindings.of(
                                node.name,
                                node.hostSamples(List.of(scope.range())),
                                node.hostSamples(scope.baseline().ranges()))
                                .stream())
                        .sorted(Comparator.comparingDouble(HostFinding::getSeverity)
                                .reversed());
                return Stream.concat(measured, HostOutages.overloads(scope.firing(), names).stream())
                        .toList();
            }
        };
        return Explainer.explain(
                sample,
                baseline,
                new Explainer.Context(hosts, scope.absent(), List.copyOf(changes), scope.failing()),
                scope.service());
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
        return nodes.stream()
                .filter(node -> node.name.equals(address) || node.address.equals(address))
                .map(node -> node.name)
                .findFirst();
    }
}
