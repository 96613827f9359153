package io.gossamer.workloads.kubernetes.cluster;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.detect.Detection;
import io.gossamer.detect.Detector;
import io.gossamer.detect.RuleDefinition;
import io.gossamer.detect.Verdict;
import io.gossamer.inventory.HostRule;
import io.gossamer.model.Finding;
import io.gossamer.proto.AlertRecord;
import io.gossamer.workloads.kubernetes.model.WorkloadId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Raises one rule's alerts. A workload has one alert at a time, which keeps its rule; only an outage can follow a warning. */
public record WorkloadDetector(HostRule kind, RuleDefinition definition, Supplier<Optional<ClusterWatcher>> cluster)
        implements Detector {
    public static final List<HostRule> RULES =
            Stream.of(HostRule.values()).filter(HostRule::isOfWorkloads).toList();

    private static final List<HostRule> OUTAGES =
            List.of(HostRule.WORKLOAD_VOLUME_FULL, HostRule.WORKLOAD_CRASH_LOOP, HostRule.WORKLOAD_UNAVAILABLE);

    @Override
    public String rule() {
        return kind.label();
    }

    @Override
    public List<Detection> detect(MeshPicture picture) {
        return cluster.get().filter(watcher -> watcher.current).stream()
                .flatMap(watcher -> watcher.assessments.values().stream())
                .filter(found -> speaker(found, rule -> picture.control()
                                .open(rule.label(), found.workload().id.key())
                                .isPresent())
                        .equals(Optional.of(kind)))
                .map(found -> new Detection(finding(found, picture), true))
                .toList();
    }

    /** The rule whose alert reports the trouble that is due. */
    static Optional<HostRule> speaker(Assessment found, Predicate<HostRule> isOpen) {
        return found.due().map(due -> Stream.concat(OUTAGES.stream(), RULES.stream())
                .filter(rule ->
                        isOpen.test(rule) && lasts(rule, found) && (OUTAGES.contains(rule) || !OUTAGES.contains(due)))
                .findFirst()
                .orElse(due));
    }

    /** The last OOM kill of a crash loop is no news. */
    private static boolean lasts(HostRule open, Assessment found) {
        return !OUTAGES.contains(open)
                || found.rules().stream()
                        .anyMatch(rule -> OUTAGES.contains(rule) || rule == HostRule.WORKLOAD_OOM_KILL);
    }

    private Finding finding(Assessment found, MeshPicture picture) {
        WorkloadId id = found.workload().id;
        // Receivers tell alerts apart by their labels, so an open one keeps its own.
        Map<String, String> labels = picture.control()
                .open(rule(), id.key())
                .map(AlertRecord::getLabelsMap)
                .orElseGet(() -> Map.of(
                        "namespace",
                        id.namespace(),
                        "workload",
                        id.name(),
                        "workload_kind",
                        id.kind(),
                        "service",
                        found.service()));
        return new Finding(
                rule(),
                id.key(),
                id.label(),
                found.summary(),
                labels,
                found.evidence().stream()
                        .map(text -> new Finding.Evidence(picture.self(), text, false))
                        .toList());
    }

    @Override
    public Verdict judge(MeshPicture picture, String key) {
        boolean over = cluster.get()
                .filter(ClusterWatcher::isSettled)
                .filter(watcher -> Optional.ofNullable(watcher.assessments.get(key))
                        .filter(found -> lasts(kind, found))
                        .isEmpty())
                .isPresent();
        return over ? Verdict.cleared("the workload is well, or gone") : Verdict.blind();
    }
}
