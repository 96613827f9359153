package io.gossamer.host.alerts;

import io.gossamer.alerting.rule.DetectorRegistry;
import io.gossamer.config.GossamerConfig;
import io.gossamer.detect.Detector;
import io.gossamer.inventory.HostRule;
import io.gossamer.model.NodeId;
import io.gossamer.proto.HostCondition;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** A leader's rules for hosts, to which a test reports conditions. */
public final class ReportingHosts {
    private final HostReports reports = new HostReports();

    public ReportingHosts(DetectorRegistry registry, GossamerConfig config, List<HostRule> rules) {
        List<Detector> detectors = rules.stream()
                .map(rule -> reports.detector(rule, rule.definition(config)))
                .toList();
        reports.enable(detectors.stream().map(Detector::rule).collect(Collectors.toSet()));
        registry.replace("host", detectors);
        registry.relateWith(reports::relationOf);
    }

    public void report(NodeId node, List<HostCondition> conditions, long nowNanos) {
        reports.expire(nowNanos);
        reports.receive(
                node,
                conditions,
                condition -> new Clients((name, asked) -> CompletableFuture.completedFuture(List.of()), "", condition),
                nowNanos);
    }
}
