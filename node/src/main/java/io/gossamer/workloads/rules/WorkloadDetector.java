package io.gossamer.workloads.rules;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.detect.Detection;
import io.gossamer.detect.Detector;
import io.gossamer.detect.RuleDefinition;
import io.gossamer.detect.SharedHosts;
import io.gossamer.detect.Verdict;
import io.gossamer.inventory.HostRule;
import io.gossamer.model.Finding;
import io.gossamer.proto.AlertRecord;
import io.gossamer.workloads.model.WorkloadId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Raises one rule's alerts. A workload has one alert at a time, which keeps its rule; only an outage can follow a warning. */
public record WorkloadDetector(HostRule kind, RuleDefinition definition, List<Troubles> platforms) implements Detector {
    public static final List<HostRule> RULES =
            Stream.of(HostRule.values()).filter(HostRule::isOfWorkloads).toList();

    /** Docker neither schedules, nor pulls by itself, nor has claims and jobs. */
    public static final List<HostRule> ON_DOCKER = List.of(
            HostRule.WORKLOAD_CRASH_LOOP,
            HostRule.WORKLOAD_UNAVAILABLE,
            HostRule.WORKLOAD_OOM_KILL,
            HostRule.WORKLOAD_DEGRADED);

    private static final List<HostRule> OUTAGES =
            List.of(HostRule.WORKLOAD_VOLUME_FULL, HostRule.WORKLOAD_CRASH_LOOP, HostRule.WORKLOAD_UNAVAILABLE);

    @Override
    public String rule() {
        return kind.label();
    }

    @Override
    public List<Detection> detect(MeshPicture picture) {
        return platforms.stream()
                .flatMap(Troubles::current)
                .filter(found -> speaker(
                                found,
                                rule -> picture.control()
                                        .open(rule.label(), found.id().key())
                                        .isPresent())
                        .equals(Optional.of(kind)))
                .map(found -> new Detection(finding(found, picture), true))
                .toList();
    }

    /** The rule whose alert reports the trouble that is due. */
    static Optional<HostRule> speaker(Assessment found, Predicate<HostRule> isOpen) {
        return found.due()
                .map(due -> Stream.concat(OUTAGES.stream(), RULES.stream())
                        .filter(rule -> isOpen.test(rule)
                                && lasts(rule, found)
                                && (OUTAGES.contains(rule) || !OUTAGES.contains(due)))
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
        WorkloadId id = found.id();
        // Receivers tell alerts apart by their labels, so an open one keeps its own.
        Map<String, String> labels = picture.control()
                .open(rule(), id.key())
                .map(AlertRecord::getLabelsMap)
                .orElseGet(() -> labels(found));
        return new Finding(
                rule(),
                id.key(),
                id.subject(),
                found.summary(),
                labels,
                found.evidence().stream()
                        .map(text -> new Finding.Evidence(picture.self(), text, false))
                        .toList());
    }

    static Map<String, String> labels(Assessment found) {
        WorkloadId id = found.id();
        Map<String, String> labels = new TreeMap<>(
                id.kind().equals("Node")
                        ? Map.of(SharedHosts.TAG, SharedHosts.tagOf(id.name()))
                        : Map.of(
                                "namespace",
                                id.namespace(),
                                "workload",
                                id.name(),
                                "workload_kind",
                                id.kind(),
                                "service",
                                found.service(),
                                "node",
                                id.host()));
        labels.values().removeIf(String::isEmpty);
        return labels;
    }

    @Override
    public Verdict judge(MeshPicture picture, String key) {
        boolean over = platforms.stream()
                .anyMatch(platform -> platform.covers(picture, key)
                        && platform.current()
                                .noneMatch(found -> found.id().key().equals(key) && lasts(kind, found)));
        return over ? Verdict.cleared("the workload is well, or gone") : Verdict.blind();
    }
}
