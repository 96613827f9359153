package io.gossamer.workloads.docker;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.alerting.paging.Relation;
import io.gossamer.alerting.rule.DetectorRegistry;
import io.gossamer.alerting.rule.QueryAlerts;
import io.gossamer.detect.SharedHosts;
import io.gossamer.inventory.HostRule;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.WorkloadReport;
import io.gossamer.time.Clock;
import io.gossamer.topology.WorkloadName;
import io.gossamer.workloads.model.WorkloadId;
import io.gossamer.workloads.rules.Assessment;
import io.gossamer.workloads.rules.Troubles;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** What the Docker hosts have told the leader. Thread-safe. */
final class DockerReports implements Troubles, DetectorRegistry.Relations {
    private static final String STOPPED = "its containers were stopped or removed";
    private static final long FRESH_NANOS = Duration.ofSeconds(70).toNanos();

    /** A member that is up and sends no report for this long no longer watches Docker. */
    private static final long SILENT_NANOS = Duration.ofMinutes(5).toNanos();

    private record Received(WorkloadReport report, List<Assessment> troubles, long atNanos) {}

    private final Clock clock;
    private final Map<String, Received> byHost = new ConcurrentHashMap<>();
    /** Since when each host with an open alert has been up without reporting. */
    private final Map<String, Long> silentNanos = new ConcurrentHashMap<>();

    private volatile long term;

    DockerReports(Clock clock) {
        this.clock = clock;
    }

    void add(WorkloadReport report) {
        byHost.put(
                report.getHost(),
                new Received(
                        report,
                        report.getTroublesList().stream()
                                .map(each -> Assessment.of(report.getHost(), each))
                                .toList(),
                        clock.monotonicNanos()));
        silentNanos.remove(report.getHost());
    }

    private Map<String, Received> fresh() {
        byHost.values().removeIf(each -> clock.monotonicNanos() - each.atNanos() > FRESH_NANOS);
        return byHost;
    }

    @Override
    public Stream<Assessment> current() {
        return fresh().values().stream().flatMap(each -> each.troubles().stream());
    }

    @Override
    public boolean covers(MeshPicture picture, String key) {
        String host = WorkloadId.hostIn(key);
        Received received = fresh().get(host);
        if (host.isEmpty() || received != null) {
            return received != null && received.report().getCurrent();
        }
        if (term != picture.raft().term()) {
            term = picture.raft().term();
            silentNanos.clear();
        }
        if (picture.members().stream().anyMatch(member -> member.name().equals(host) && SharedHosts.isSilent(member))) {
            silentNanos.remove(host);
        }
        long now = clock.monotonicNanos();
        return now - silentNanos.computeIfAbsent(host, first -> now) > SILENT_NANOS;
    }

    @Override
    public Optional<Relation> relationOf(MeshPicture picture, String rule, String key) {
        if (QueryAlerts.owns(key)) {
            return Optional.empty();
        }
        if (rule.equals("service_absent")) {
            return picture.control()
                    .open(rule, key)
                    .filter(this::wasStopped)
                    .map(alert -> new Relation.Expected(STOPPED));
        }
        return current()
                .filter(found ->
                        rule.startsWith("workload_") && found.id().key().equals(key))
                .findFirst()
                .flatMap(found -> stuckPrograms(picture, found)
                        .findFirst()
                        .<Relation>map(Relation.ExplainedBy::new)
                        .or(() -> ofDependencies(picture, found)));
    }

    /** A dependency's alert may be due later than that of its victim. */
    private static Optional<Relation> ofDependencies(MeshPicture picture, Assessment found) {
        return picture.control().open().values().stream()
                .filter(alert -> found.needs().contains(alert.getKey()))
                .findFirst()
                .<Relation>map(alert -> new Relation.ExplainedBy(alert.getId()))
                .or(() ->
                        found.needs().stream().findAny().map(key -> new Relation.Awaits("the alert of a dependency")));
    }

    /** A removed service drops out of the reports after an hour. */
    private boolean wasStopped(AlertRecord alert) {
        String service = alert.getLabelsOrDefault("service", "");
        return fresh().values().stream()
                .flatMap(each -> Stream.ofNullable(each.report().getStoppedMap().get(service)))
                .reduce(Boolean::logicalAnd)
                .orElse(alert.getInhibitedBy().equals(STOPPED));
    }

    /** A server that accepts no connections is noticed long before its third failed health check. */
    private static Stream<String> stuckPrograms(MeshPicture picture, Assessment found) {
        return picture.control().open().values().stream()
                .filter(alert -> alert.getRule().equals(HostRule.PROGRAM_STUCK.label())
                        && alert.hasFiringAt()
                        && alert.getLabelsOrDefault("node", "")
                                .equals(found.id().host())
                        && WorkloadName.labelOf(alert.getLabelsOrDefault("program", ""))
                                .equals(found.service()))
                .map(AlertRecord::getId);
    }
}
