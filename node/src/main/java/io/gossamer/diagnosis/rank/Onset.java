package io.gossamer.diagnosis.rank;

import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;

/** Finds when an anomaly began. */
final class Onset {
    private Onset() {}

    /** The start of the first bad observation after the most likely change point, or of the first bad one if the share never changes. */
    static long nanos(Anomaly anomaly) {
        List<Observation> all = withinRange(anomaly);
        long bad = all.stream().filter(anomaly.isBad()).count();
        long first = Long.MAX_VALUE;
        long best = Long.MAX_VALUE;
        double bestSurprise = Anomaly.SURPRISE_MIN + 1;
        int badBefore = 0;
        for (int i = 0; i < all.size(); i++) {
            if (anomaly.isBad().test(all.get(i))) {
                long start = all.get(i).span().startNanos;
                first = Math.min(first, start);
                double surprise = new Rate(i, (double) badBefore / Math.max(1, i), 0)
                        .surprise((double) (bad - badBefore) / (all.size() - i), all.size() - i);
                if (surprise > bestSurprise) {
                    bestSurprise = surprise;
                    best = start;
                }
                badBefore++;
            }
        }
        return best == Long.MAX_VALUE ? first : best;
    }

    /** In order of time. A trace is read whole, so a long one, or one whose id was reused, brings spans from outside the range. */
    private static List<Observation> withinRange(Anomaly anomaly) {
        LongSummaryStatistics range = Series.counted(anomaly.all()).stream()
                .mapToLong(each -> each.span().startNanos)
                .summaryStatistics();
        List<Observation> within = anomaly.all().stream()
                .filter(each -> each.span().startNanos >= range.getMin() && each.span().startNanos <= range.getMax())
                .sorted(Comparator.comparingLong(each -> each.span().startNanos))
                .toList();
        return within.stream().anyMatch(anomaly.isBad()) ? within : anomaly.all();
    }
}
