package io.gossamer.alerting.state;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.detect.Detection;
import io.gossamer.detect.Detector;
import io.gossamer.detect.Rules;
import io.gossamer.detect.Verdict;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * In a large mesh, runs a detector of link or path faults only twice per window and repeats its results in between. All paced detectors
 * run at the same ticks, so a shared cause and the links that it explains always come from one snapshot. One thread.
 */
@NullMarked
final class PacedDetector implements Detector {
    static final long PERIOD_NANOS = Duration.ofSeconds(5).toNanos();

    private final Detector detector;
    private final Map<String, Verdict> verdicts = new HashMap<>();
    private List<Detection> detections = List.of();
    private long period = Long.MIN_VALUE;

    private PacedDetector(Detector detector) {
        this.detector = detector;
    }

    /** Other detectors are returned as they are. */
    static Detector ifOfLinks(Detector detector) {
        boolean ofLinks = Rules.OF_LINKS.contains(detector.rule()) || Rules.OF_PATHS.contains(detector.rule());
        return ofLinks ? new PacedDetector(detector) : detector;
    }

    @Override
    public String rule() {
        return detector.rule();
    }

    @Override
    public List<Detection> detect(MeshPicture picture) {
        long now = Math.floorDiv(picture.nowNanos(), PERIOD_NANOS);
        if (!picture.isLarge() || now != period) {
            detections = detector.detect(picture);
            verdicts.clear();
            period = now;
        }
        return detections;
    }

    @Override
    public Verdict judge(MeshPicture picture, String key) {
        return verdicts.computeIfAbsent(key, unjudged -> detector.judge(picture, key));
    }
}
