package io.gossamer.detect.link;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.aggregate.link.LinkEvidence;
import io.gossamer.aggregate.link.Medians;
import io.gossamer.model.Finding;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * When a link takes longer than it used to: the medians of several windows in a row are over the measuring node's own baseline by a
 * factor and by an absolute floor (twice 0.1 ms is no trouble).
 *
 * @param windows how many in a row
 */
public record SlowLink(double factor, long floorNanos, int windows) {
    /** In all of its newest {@code windows} windows. */
    public boolean isSlow(LinkEvidence evidence) {
        if (!isKnown(evidence)) {
            return false;
        }
        for (int age = 0; age < windows; age++) {
            if (!isOver(evidence, age)) {
                return false;
            }
        }
        return true;
    }

    /**
     * Whether a slow link is over its threshold by more than chance. A window has only about ten probes, so jitter moves its median. An
     * excess smaller than the jitter must show in every window that is kept.
     */
    boolean isBeyondJitter(LinkEvidence slow, double jitterNanos) {
        Medians recent = slow.recentRtt();
        double mean =
                IntStream.range(0, windows).mapToLong(recent::nanos).average().orElse(0);
        return mean - thresholdNanos(slow) > jitterNanos
                || IntStream.range(0, recent.size()).allMatch(age -> isOver(slow, age));
    }

    /** Its newest window is slow, but not yet enough of them. */
    public boolean isRising(LinkEvidence evidence) {
        return isKnown(evidence) && isOver(evidence, 0) && !isSlow(evidence);
    }

    /** It has a baseline, and windows enough to say that it is slow or not. */
    public boolean isKnown(LinkEvidence evidence) {
        return evidence.baselineRttNanos().isPresent() && evidence.recentRtt().size() >= windows;
    }

    /** What its measuring node saw last, beside what it is used to. */
    public static Finding.Evidence said(MeshPicture picture, LinkEvidence slow) {
        return new Finding.Evidence(
                slow.link().from(),
                String.format(
                        Locale.ROOT,
                        "the median RTT from %s to %s is %.2f ms, and its baseline %.2f ms",
                        picture.nameOf(slow.link().from()),
                        picture.nameOf(slow.link().to()),
                        slow.recentRtt().nanos(0) / 1e6,
                        slow.baselineRttNanos().orElse(0) / 1e6),
                false);
    }

    /** Most of them wait in a queue, as their measuring nodes see it: congestion, and not a longer way. */
    public static boolean areQueued(List<LinkEvidence> slow) {
        long queued = slow.stream()
                .filter(link ->
                        link.latest().filter(latest -> latest.traits().queued()).isPresent())
                .count();
        return 2 * queued > slow.size();
    }

    /** With what the delay comes from, where that is known. */
    public static Map<String, String> labels(Map<String, String> labels, List<LinkEvidence> slow) {
        if (!areQueued(slow)) {
            return labels;
        }
        TreeMap<String, String> more = new TreeMap<>(labels);
        more.put("cause", "congestion");
        return more;
    }

    /** Its newest window is as usual. */
    public boolean isAsUsual(LinkEvidence evidence) {
        return evidence.baselineRttNanos().isPresent() && evidence.recentRtt().size() > 0 && !isOver(evidence, 0);
    }

    private boolean isOver(LinkEvidence evidence, int age) {
        return evidence.recentRtt().nanos(age) > thresholdNanos(evidence);
    }

    private double thresholdNanos(LinkEvidence evidence) {
        long baselineNanos = evidence.baselineRttNanos().getAsLong();
        return Math.max(baselineNanos * factor, (double) baselineNanos + floorNanos);
    }
}
