package io.gossamer.detect.latency;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.aggregate.TargetEvidence;
import io.gossamer.detect.Detection;
import io.gossamer.detect.Detector;
import io.gossamer.detect.Rules;
import io.gossamer.detect.Side;
import io.gossamer.detect.Verdict;
import io.gossamer.model.Finding;
import io.gossamer.model.NodeId;
import io.gossamer.proto.TargetReach;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** One alert per target whose response time or jitter has risen, naming the vantage points that see it. */
public record TargetLatencyDetector(LatencyLimits limits) implements Detector {
    @Override
    public String rule() {
        return Rules.TARGET_LATENCY;
    }

    @Override
    public List<Detection> detect(MeshPicture picture) {
        List<Detection> found = new ArrayList<>();
        picture.analysis().targets().forEach((target, reports) -> {
            LatencyLimits applied = picture.isFiring(rule(), target) ? limits.relaxed() : limits;
            List<NodeId> answered = answered(picture, target);
            TreeMap<NodeId, Symptom> symptoms = new TreeMap<>();
            answered.forEach(node -> Optional.ofNullable(reports.get(node))
                    .flatMap(applied::symptom)
                    .ifPresent(symptom -> symptoms.put(node, symptom)));
            if (!symptoms.isEmpty() && picture.control().targets().containsKey(target)) {
                found.add(detection(picture, target, symptoms, answered.size()));
            }
        });
        return found;
    }

    private Detection detection(
            MeshPicture picture, String target, TreeMap<NodeId, Symptom> symptoms, int vantagePoints) {
        Symptom typical = Symptom.typical(symptoms.values());
        List<Finding.Evidence> evidence = new ArrayList<>();
        symptoms.forEach((node, symptom) -> evidence.add(
                new Finding.Evidence(node, symptom.describe("from " + picture.nameOf(node) + " to " + target), false)));
        Map<String, String> labels = new TreeMap<>();
        labels.put("target", target);
        labels.put("cause", typical.label());
        String summary = "%s, seen from %d of %d vantage points %s"
                .formatted(
                        typical.describe("to " + target),
                        symptoms.size(),
                        vantagePoints,
                        Side.names(picture, symptoms.navigableKeySet()));
        return new Detection(
                new Finding(rule(), target, target, summary, labels, evidence),
                typical.excursion().getSustainedSeconds() >= limits.sustainSeconds());
    }

    private static List<NodeId> answered(MeshPicture picture, String target) {
        return picture.targets().getOrDefault(target, List.of()).stream()
                .filter(evidence -> picture.isCounted(evidence.reporter())
                        && evidence.summary().getReach() == TargetReach.REACH_ANSWERS)
                .map(TargetEvidence::reporter)
                .toList();
    }

    @Override
    public Verdict judge(MeshPicture picture, String key) {
        if (!picture.control().targets().containsKey(key)) {
            return Verdict.over("the target was removed");
        }
        return picture.isYoung() || answered(picture, key).isEmpty()
                ? Verdict.blind()
                : LatencyChangeDetector.cleared(
                        picture.analysis().targets().getOrDefault(key, Collections.emptySortedMap()).values().stream());
    }
}
