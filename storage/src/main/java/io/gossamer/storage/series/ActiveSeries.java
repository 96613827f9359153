package io.gossamer.storage.series;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The series that received a sample lately, which are kept on the heap. Guarded by the store's lock. */
final class ActiveSeries {
    private final Map<LabelSet, Series> byLabels = new HashMap<>();
    private final NavigableMap<Integer, Series> byId = new TreeMap<>();
    private final Map<String, List<Series>> byName = new HashMap<>();
    private final Map<String, Integer> weights = new HashMap<>();
    private int weight;
    private int vitalWeight;

    /** No other series has a sample after this time. */
    private long othersUntil = Long.MIN_VALUE;

    @Nullable
    Series get(LabelSet labels) {
        return byLabels.get(labels);
    }

    @Nullable
    Series get(int id) {
        return byId.get(id);
    }

    /** Up to {@code count} series with ids above the given one, in order. */
    List<Series> after(int id, int count) {
        return byId.tailMap(id, false).entrySet().stream()
                .limit(count)
                .map(Map.Entry::getValue)
                .toList();
    }

    /** At the node's limit, a job still gets an equal share, but at most half of the reserve that is left. So some is left for the next. */
    Rejection.@Nullable Reason refusal(Series series, SeriesLimits limits) {
        if (series.isVital() && limits.seriesMax() > 0 && vitalWeight < SeriesLimits.VITAL_SERIES_MAX) {
            return null;
        }
        int own = weights.getOrDefault(series.source(), 0) + series.weight();
        if (own > limits.sourceSeriesMax()) {
            return Rejection.Reason.SOURCE_LIMIT;
        }
        int jobs = weights.size() + (weights.containsKey(series.source()) ? 0 : 1);
        long reserve = (long) limits.seriesMax()
                + limits.seriesMax() / SeriesLimits.RESERVE_DIVISOR
                - (weight - Math.min(vitalWeight, SeriesLimits.VITAL_SERIES_MAX));
        return weight + series.weight() <= limits.seriesMax() || own <= Math.min(limits.seriesMax() / jobs, reserve)
                ? null
                : Rejection.Reason.SERIES_LIMIT;
    }

    List<LabelSet> ofSource(String source) {
        return byId.values().stream()
                .filter(series -> series.source().equals(source))
                .map(series -> series.labels)
                .toList();
    }

    void add(Series series) {
        byLabels.put(series.labels, series);
        byId.put(series.id, series);
        byName.computeIfAbsent(series.labels.get(LabelSet.NAME), absent -> new ArrayList<>())
                .add(series);
        weights.merge(series.source(), series.weight(), Integer::sum);
        weight += series.weight();
        vitalWeight += series.isVital() ? series.weight() : 0;
    }

    void removeIf(Predicate<Series> test) {
        byName.values().forEach(list -> list.removeIf(test));
        byName.values().removeIf(List::isEmpty);
        for (Series series : byId.values().stream().filter(test).toList()) {
            byLabels.remove(series.labels);
            byId.remove(series.id);
            weights.merge(series.source(), -series.weight(), (a, b) -> a + b == 0 ? null : a + b);
            weight -= series.weight();
            vitalWeight -= series.isVital() ? series.weight() : 0;
            noteOther(series);
        }
    }

    /** Must be called for each series that has samples and is not active. */
    void noteOther(Series series) {
        othersUntil = Math.max(othersUntil, series.last);
    }

    void noteOthersAtAnyTime() {
        othersUntil = Long.MAX_VALUE;
    }

    /** A superset of the matching series with samples from that time on, if the heap alone can tell. */
    Optional<List<Series>> candidates(List<Condition> conditions, long from) {
        for (Condition condition : conditions) {
            if (from > othersUntil
                    && condition.name().equals(LabelSet.NAME)
                    && condition.onlyValues().isPresent()) {
                List<Series> found = new ArrayList<>();
                condition.onlyValues().get().forEach(name -> found.addAll(byName.getOrDefault(name, List.of())));
                return Optional.of(found);
            }
        }
        return Optional.empty();
    }

    int size() {
        return byId.size();
    }

    Map<String, Integer> bySource() {
        return Map.copyOf(weights);
    }
}
