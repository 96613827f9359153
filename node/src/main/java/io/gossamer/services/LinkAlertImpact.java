package io.gossamer.services;

import io.gossamer.control.ControlLimits;
import io.gossamer.core.membership.MemberDirectory;
import io.gossamer.detect.Detection;
import io.gossamer.detect.Pair;
import io.gossamer.model.Finding;
import io.gossamer.model.LinkId;
import io.gossamer.model.NodeId;
import io.gossamer.proto.ServiceHealthReport;
import io.gossamer.proto.ServiceHealthReport.Impact;
import io.gossamer.text.Escape;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adds the affected services and example traces to alerts about links. Thread-safe. */
final class LinkAlertImpact implements UnaryOperator<Detection> {
    private static final int STATEMENTS_MAX = 3;

    private record Reported(NodeId node, Impact impact) {}

    private volatile Map<String, List<Reported>> byPair = Map.of();

    void update(Map<NodeId, ServiceHealthReport> reports, MemberDirectory members) {
        Map<String, List<Reported>> next = new HashMap<>();
        reports.forEach((node, report) -> report.getImpactsList()
                .forEach(impact -> members.find(impact.getPeer())
                        .map(peer -> NodeId.parse(peer.getId()))
                        .filter(peer -> !peer.equals(node))
                        .ifPresent(peer -> next.computeIfAbsent(
                                        Pair.of(new LinkId(node, peer)).key(), absent -> new ArrayList<>())
                                .add(new Reported(node, impact)))));
        byPair = next;
    }

    @Override
    public Detection apply(Detection detection) {
        Map<String, List<Reported>> known = byPair;
        if (known.isEmpty()) {
            return detection;
        }
        Finding finding = detection.finding();
        List<Reported> impacts = Stream.concat(Stream.of(finding.key()), detection.pairs().stream())
                .distinct()
                .flatMap(pair -> known.getOrDefault(pair, List.of()).stream())
                .toList();
        if (impacts.isEmpty()) {
            return detection;
        }
        Stream<Finding.Evidence> added = impacts.stream()
                .limit(STATEMENTS_MAX)
                .map(each -> new Finding.Evidence(
                        each.node(),
                        "Affected services: " + names(List.of(each))
                                + examples(each.impact().getTracesList()),
                        false));
        String summary = ControlLimits.joined(finding.summary(), ControlLimits.ending("; affects " + names(impacts)));
        return new Detection(
                new Finding(
                        finding.kind(),
                        finding.key(),
                        finding.subject(),
                        summary,
                        finding.labels(),
                        Stream.concat(added, finding.evidence().stream()).toList()),
                detection.ripe(),
                detection.sides(),
                detection.lostNodes(),
                detection.pairs(),
                detection.known(),
                detection.lastedNanos(),
                detection.details().toBuilder()
                        .setCondition(ControlLimits.shortened(finding.summary()))
                        .setNamesAffected(true)
                        .build());
    }

    private static String names(List<Reported> impacts) {
        return Escape.truncate(
                impacts.stream()
                        .flatMap(each -> each.impact().getServicesList().stream())
                        .distinct()
                        .sorted()
                        .collect(Collectors.joining(", ")),
                80);
    }

    /** The web UI turns the ids after this phrase into links. */
    static String examples(List<String> traces) {
        return traces.isEmpty() ? "" : "; example traces: " + String.join(" ", traces);
    }
}
