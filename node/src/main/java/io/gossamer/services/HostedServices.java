package io.gossamer.services;

import io.gossamer.control.ControlLimits;
import io.gossamer.detect.Detection;
import io.gossamer.detect.Rules;
import io.gossamer.model.Finding;
import io.gossamer.model.NodeId;
import io.gossamer.text.Escape;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Adds to the alert about a lost host the services that ran on it. Thread-safe. */
final class HostedServices implements UnaryOperator<Detection> {
    private static final Set<String> RULES = Set.of(Rules.NODE_UNREACHABLE, Rules.NODE_STOPPED, Rules.PARTITION);
    private static final int NAMED_MAX = 5;

    private final ServiceMonitor monitor;

    HostedServices(ServiceMonitor monitor) {
        this.monitor = monitor;
    }

    @Override
    public Detection apply(Detection detection) {
        Finding finding = detection.finding();
        if (!RULES.contains(finding.kind())) {
            return detection;
        }
        Stream<NodeId> nodes = finding.kind().equals(Rules.PARTITION)
                ? detection.lostNodes().stream()
                : Stream.of(NodeId.parse(finding.key()));
        List<String> names = nodes.flatMap(node -> monitor.servicesOn(node).stream())
                .map(service -> Escape.truncate(service.name(), 40))
                .distinct()
                .sorted()
                .toList();
        if (names.isEmpty()) {
            return detection;
        }
        String ending = (finding.kind().equals(Rules.PARTITION) ? "; they run " : "; it runs ")
                + String.join(", ", names.subList(0, Math.min(NAMED_MAX, names.size())))
                + (names.size() > NAMED_MAX ? " and " + (names.size() - NAMED_MAX) + " more" : "");
        return detection.withSummary(ControlLimits.joined(finding.summary(), ControlLimits.ending(ending)));
    }
}
