package io.gossamer.diagnosis.spans;

import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Statistics of lists of observations. */
final class Series {
    private Series() {}

    static List<Observation> counted(List<Observation> all) {
        return all.stream().filter(Observation::counted).toList();
    }

    /** Observations of one trace are not independent. They must be adjacent in the list. */
    static int traces(List<Observation> observations) {
        int count = 0;
        Observation last = null;
        for (Observation each : observations) {
            count += last == null || !last.span().trace.equals(each.span().trace) ? 1 : 0;
            last = each;
        }
        return count;
    }

    static double share(List<Observation> observations, Predicate<Observation> condition) {
        int hits = 0;
        for (Observation each : observations) {
            hits += condition.test(each) ? 1 : 0;
        }
        return observations.isEmpty() ? 0 : (double) hits / observations.size();
    }

    static Rate rate(List<Observation> observations, Predicate<Observation> condition) {
        boolean[] hits = new boolean[observations.size()];
        for (int i = 0; i < hits.length; i++) {
            hits[i] = condition.test(observations.get(i));
        }
        return Rate.of(hits, traces(observations));
    }

    static double[] sortedValues(List<Observation> observations) {
        double[] values = observations.stream().mapToDouble(Observation::value).toArray();
        Arrays.sort(values);
        return values;
    }

    static double quantile(double[] sorted, double quantile) {
        return sorted[(int) (quantile * (sorted.length - 1) + 0.5)];
    }

    /** The mean after the highest 2%, and at least the highest value of three or more, are lowered to the next. */
    static double robustMean(double[] sorted) {
        double cap = sorted[sorted.length - 1 - (sorted.length < 3 ? 0 : Math.max(1, sorted.length / 50))];
        return Arrays.stream(sorted).map(value -> Math.min(value, cap)).sum() / sorted.length;
    }

    /** Of equally common values, the first. There must be at least one. */
    static <T> T mostCommon(Stream<T> values) {
        Map<T, Long> counts =
                values.collect(Collectors.groupingBy(each -> each, LinkedHashMap::new, Collectors.counting()));
        return Collections.max(counts.entrySet(), Map.Entry.comparingByValue()).getKey();
    }
}
