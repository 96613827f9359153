package io.gossamer.lab.replay;

import com.google.protobuf.util.Timestamps;
import io.gossamer.aggregate.MeshPicture;
import io.gossamer.aggregate.TargetEvidence;
import io.gossamer.config.GossamerConfig;
import io.gossamer.control.ControlView;
import io.gossamer.detect.Detection;
import io.gossamer.detect.Detector;
import io.gossamer.detect.RuleDefinition;
import io.gossamer.detect.Verdict;
import io.gossamer.diagnosis.Neighbourhood;
import io.gossamer.inventory.HostRule;
import io.gossamer.model.Finding;
import io.gossamer.model.NodeId;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.Change;
import io.gossamer.proto.EvidenceFrame;
import io.gossamer.proto.TopologyPart;
import io.gossamer.proto.TopologyRequest;
import io.gossamer.topology.Facts;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.WorkloadStates;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The hosts and targets of a replay, as the recorded leader knew them. */
final class ReplayedMesh implements Neighbourhood {
    EvidenceFrame.Leader recorded = EvidenceFrame.Leader.getDefaultInstance();

    private final List<ReplayedNode> nodes;
    private final Collection<Change> changes;

    ReplayedMesh(List<ReplayedNode> nodes, Collection<Change> changes) {
        this.nodes = nodes;
        this.changes = changes;
    }

    @Override
    public Optional<String> nodeAt(String address) {
        return new ReplayedEvidence(nodes, changes)
                .nodeAt(address)
                .or(() -> Optional.ofNullable(recorded.getTargetHostsMap().get(address)));
    }

    @Override
    public void observeCluster(Inquiry inquiry, Facts facts) {
        nodes.stream()
                .filter(node -> node.reachable)
                .forEach(node -> WorkloadStates.of(node.cluster).observe(inquiry, facts));
    }

    @Override
    public String nameOf(NodeId id) {
        return nodes.stream().filter(node -> node.id.equals(id)).findFirst().orElseThrow().name;
    }

    @Override
    public List<String> nodes() {
        return nodes.stream().map(node -> node.name).toList();
    }

    @Override
    public List<TopologyPart> ask(Set<String> names, TopologyRequest request) {
        return nodes.stream()
                .filter(node -> node.reachable && names.contains(node.name))
                .map(node -> node.sources.read(request))
                .toList();
    }

    @Override
    public List<Change> changes(long fromMillis, long toMillis) {
        return changes.stream()
                .filter(change -> Timestamps.toMillis(change.getAt()) >= fromMillis)
                .toList();
    }

    @Override
    public Map<String, String> probeErrors(String target) {
        return recorded.getProbesList().stream()
                .filter(probe -> probe.getSummary().getTarget().equals(target))
                .collect(Collectors.toMap(
                        EvidenceFrame.Leader.Probe::getNode,
                        probe -> probe.getSummary().getLastError(),
                        (a, b) -> b,
                        TreeMap::new));
    }

    /** The recorded probes, as results for the replay's own targets. */
    SortedMap<String, List<TargetEvidence>> probes(ControlView view) {
        SortedMap<String, List<TargetEvidence>> probes = new TreeMap<>();
        view.targets()
                .forEach((name, target) -> probes.put(
                        name,
                        recorded.getProbesList().stream()
                                .filter(probe -> probe.getSummary().getTarget().equals(name))
                                .map(probe -> new TargetEvidence(
                                        ReplayedNode.idOf(probe.getNode()),
                                        probe.getSummary().toBuilder()
                                                .setTargetStateNanos(
                                                        target.getAt().getStateNanos())
                                                .build(),
                                        0))
                                .toList()));
        return probes;
    }

    /** A recorded alert's key, with the ids that its nodes have in the replay. */
    String keyOf(AlertRecord alert) {
        String key = alert.getKey();
        for (Map.Entry<String, String> node : recorded.getNodeIdsMap().entrySet()) {
            key = key.replace(node.getValue(), ReplayedNode.idOf(node.getKey()).toString());
        }
        // The key of a pair begins with the lower id.
        return key.matches("\\p{XDigit}+\\|\\p{XDigit}+")
                ? Stream.of(key.split("\\|", -1)).sorted().collect(Collectors.joining("|"))
                : key;
    }

    private static Stream<Detection> floods(ReplayedNode node) {
        return node.sources.complete(List.of(), List::of).stream()
                .map(flood -> new Detection(
                        new Finding(
                                flood.getRule(),
                                node.id + "|" + flood.getId(),
                                flood.getSubject(),
                                flood.getSummary(),
                                flood.toBuilder().putLabels("node", node.name).getLabelsMap(),
                                List.of()),
                        true));
    }

    /** Detects what the recorded leader did. Floods of errors are found again in the logs. */
    Detector detector(HostRule rule, GossamerConfig settings) {
        return new Detector() {
            @Override
            public String rule() {
                return rule.label();
            }

            @Override
            public RuleDefinition definition() {
                return rule.definition(settings);
            }

            @Override
            public List<Detection> detect(MeshPicture picture) {
                if (rule == HostRule.ERROR_FLOOD) {
                    return nodes.stream()
                            .filter(node -> node.reachable)
                            .flatMap(ReplayedMesh::floods)
                            .toList();
                }
                return recorded.getHostAlertsList().stream()
                        .filter(alert -> alert.getRule().equals(rule())
                                && alert.getInhibitedBy().isEmpty())
                        .map(alert -> new Detection(
                                new Finding(
                                        rule(),
                                        rule.isOfWorkloads() || rule().startsWith("job_")
                                                ? alert.getKey()
                                                : ReplayedNode.idOf(alert.getLabelsOrThrow("node"))
                                                        + alert.getKey().substring(2 * NodeId.BYTES),
                                        alert.getSubject(),
                                        alert.getSummary(),
                                        alert.getLabelsMap(),
                                        List.of()),
                                true))
                        .toList();
            }

            @Override
            public Verdict judge(MeshPicture picture, String key) {
                return Verdict.cleared("its host reports that it is over");
            }
        };
    }
}
