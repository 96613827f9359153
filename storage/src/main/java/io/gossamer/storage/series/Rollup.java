package io.gossamer.storage.series;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Thins a series to a few of its own samples per hour: the last, the smallest, the largest, and both sides of each fall unless there are
 * many. So extremes stay exact, and so does the increase of a counter that is reset a few times an hour. Of payloads, the last stays.
 */
final class Rollup {
    static final long HOUR_MILLIS = 3_600_000;

    /** More falls in an hour mean a gauge. */
    private static final int FALLS_MAX = 4;

    private Rollup() {}

    static long endOfHour(long millis) {
        return (millis / HOUR_MILLIS + 1) * HOUR_MILLIS;
    }

    /** Needs sorted samples. */
    static Points of(Points all) {
        Points kept = new Points();
        int from = 0;
        while (from < all.size) {
            int to = all.indexOf(endOfHour(all.times[from]));
            choose(all, from, to).forEach(index -> kept.add(all, index));
            from = to;
        }
        return kept;
    }

    private static Set<Integer> choose(Points all, int from, int to) {
        Set<Integer> chosen = new TreeSet<>(List.of(to - 1));
        List<Integer> falls = new ArrayList<>();
        int min = -1;
        int max = -1;
        int previous = -1;
        int lastValue = -1;
        for (int i = from; i < to; i++) {
            lastValue = all.isStale(i) ? lastValue : i;
            if (all.payload(i) != null || Double.isNaN(all.values[i])) {
                continue;
            }
            min = min < 0 || all.values[i] <= all.values[min] ? i : min;
            max = max < 0 || all.values[i] >= all.values[max] ? i : max;
            if (previous < 0 && (from == 0 || !(all.values[i] >= all.values[from - 1]))) {
                chosen.add(i);
            } else if (previous >= 0 && all.values[i] < all.values[previous]) {
                falls.addAll(List.of(previous, i));
            }
            previous = i;
        }
        chosen.addAll(List.of(min, max, lastValue));
        chosen.addAll(falls.size() <= 2 * FALLS_MAX ? falls : List.of());
        chosen.remove(-1);
        return chosen;
    }
}
