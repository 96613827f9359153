package io.gossamer.alerting.threshold;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.aggregate.TargetEvidence;
import io.gossamer.alerting.match.Matchers;
import io.gossamer.detect.Detection;
import io.gossamer.detect.Detector;
import io.gossamer.detect.RuleDefinition;
import io.gossamer.detect.Verdict;
import io.gossamer.model.Finding;
import io.gossamer.model.NodeId;
import io.gossamer.proto.TargetReach;
import io.gossamer.proto.TargetRecord;
import io.gossamer.proto.TargetSummaryRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeMap;

/** Raises one alert per selected target when at least half of its selected vantage points measure more than the limit. */
final class TargetThresholdDetector implements Detector {
    private static final long FRESH_NANOS = Duration.ofSeconds(35).toNanos();

    private static final int PROBES_MIN = 20;

    private final Threshold threshold;
    private final Matchers targets;

    TargetThresholdDetector(Threshold threshold, Matchers targets) {
        this.threshold = threshold;
        this.targets = targets;
    }

    @Override
    public String rule() {
        return threshold.name();
    }

    @Override
    public RuleDefinition definition() {
        return threshold.definition();
    }

    @Override
    public List<Detection> detect(MeshPicture picture) {
        List<Detection> found = new ArrayList<>();
        for (TargetRecord target : picture.control().targets().values()) {
            Map<String, String> labels = Map.of("target", target.getName());
            Map<NodeId, Double> values = targets.matches(labels) ? values(picture, target) : Map.of();
            double median = median(values).orElse(0);
            if (median > threshold.limit()) {
                List<Finding.Evidence> evidence = new ArrayList<>();
                values.forEach((node, value) -> evidence.add(new Finding.Evidence(
                        node,
                        picture.nameOf(node) + " measured " + threshold.metric().format(value),
                        value <= threshold.limit())));
                found.add(threshold.detection(target.getName(), target.getName(), median, labels, evidence));
            }
        }
        return found;
    }

    private Map<NodeId, Double> values(MeshPicture picture, TargetRecord target) {
        Map<NodeId, Double> values = new TreeMap<>();
        for (TargetEvidence evidence : picture.targets().getOrDefault(target.getName(), List.of())) {
            TargetSummaryRecord summary = evidence.summary();
            boolean usable = evidence.ageNanos() <= FRESH_NANOS + target.getEveryNanos()
                    && summary.getTargetStateNanos() == target.getAt().getStateNanos()
                    && summary.getSilentResolver().isEmpty()
                    && (summary.getSent() > 0 || summary.getReach() != TargetReach.REACH_UNKNOWN)
                    && !summary.getSelfImpaired()
                    && Threshold.selects(threshold.from(), picture, evidence.reporter());
            if (usable && threshold.metric() == Threshold.Metric.LOSS) {
                loss(summary).ifPresent(ratio -> values.put(evidence.reporter(), ratio));
            } else if (usable && summary.hasRttNanosP50()) {
                values.put(evidence.reporter(), summary.getRttNanosP50() / 1e9);
            } else if (usable && summary.hasRttNanosLast()) {
                values.put(evidence.reporter(), summary.getRttNanosLast() / 1e9);
            }
        }
        return values;
    }

    /** Over as many probes as lose two at the limit. One failure, or one outage that is over, is not a rate of loss. */
    private OptionalDouble loss(TargetSummaryRecord summary) {
        if (summary.getRecentProbes() <= 0) {
            return OptionalDouble.empty();
        }
        int probes = (int) Math.min(summary.getRecentProbes(), Math.max(PROBES_MIN, Math.ceil(2 / threshold.limit())));
        BitSet lost =
                BitSet.valueOf(summary.getRecentLost().asReadOnlyByteBuffer()).get(0, probes);
        boolean recurs = lost.stream().filter(age -> !lost.get(age + 1)).count() > 1;
        boolean lasts = lost.get(0) && lost.get(1);
        return OptionalDouble.of(recurs || lasts ? (double) lost.cardinality() / probes : 0);
    }

    private static OptionalDouble median(Map<NodeId, Double> values) {
        return values.values().stream()
                .mapToDouble(Double::doubleValue)
                .sorted()
                .skip(values.size() / 2)
                .findFirst();
    }

    @Override
    public Verdict judge(MeshPicture picture, String key) {
        TargetRecord target = picture.control().targets().get(key);
        if (target == null || !targets.matches(Map.of("target", key))) {
            return Verdict.over("the target is no longer selected");
        }
        return threshold.judge(picture, key, median(values(picture, target)));
    }
}
