package io.gossamer.lab.replay;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.detect.Detection;
import io.gossamer.detect.Detector;
import io.gossamer.detect.Rules;
import io.gossamer.detect.Verdict;
import io.gossamer.model.Finding;
import io.gossamer.proto.AlertRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Stands in for a rule whose measurements a recording does not hold. Its alerts are pending and firing when the recorded ones were. */
record RecordedDetector(String rule, ReplayedMesh mesh) implements Detector {
    /** The replay has the inputs of these rules. */
    private static final Set<String> EVALUATED = Set.of(
            Rules.NODE_UNREACHABLE,
            Rules.PARTITION,
            Rules.ALONE,
            Rules.TARGET_DOWN,
            Rules.TARGET_UNREACHABLE_FROM,
            Rules.CERTIFICATE_EXPIRING);

    /** Longer than any rule's {@code hold_for}, which the recorded alert has already served. */
    private static final long HELD_NANOS = Duration.ofHours(1).toNanos();

    static Detector whereNeeded(Detector builtIn, ReplayedMesh mesh) {
        return EVALUATED.contains(builtIn.rule()) ? builtIn : new RecordedDetector(builtIn.rule(), mesh);
    }

    @Override
    public List<Detection> detect(MeshPicture picture) {
        List<Detection> detections = new ArrayList<>();
        for (AlertRecord alert : mesh.recorded.getNetworkAlertsList()) {
            if (alert.getRule().equals(rule)) {
                detections.add(detection(alert));
            }
        }
        return detections;
    }

    private Detection detection(AlertRecord alert) {
        SortedSet<String> explained = mesh.recorded.getNetworkAlertsList().stream()
                .filter(other -> other.getInhibitedBy().equals(alert.getId()))
                .map(mesh::keyOf)
                .collect(Collectors.toCollection(TreeSet::new));
        Finding finding = new Finding(
                rule, mesh.keyOf(alert), alert.getSubject(), alert.getSummary(), alert.getLabelsMap(), List.of());
        return new Detection(finding, alert.hasFiringAt(), List.of(), Collections.emptySortedSet(), explained)
                .lasted(alert.hasFiringAt() && alert.getInhibitedBy().isEmpty() ? HELD_NANOS : 0);
    }

    @Override
    public Verdict judge(MeshPicture picture, String key) {
        return Verdict.cleared("the recorded alert has cleared");
    }
}
