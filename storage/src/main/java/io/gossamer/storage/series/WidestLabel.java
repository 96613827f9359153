package io.gossamer.storage.series;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The label with the most values in a job's largest metric. If names vary more than that, it is the metric's name itself. */
public record WidestLabel(String metric, String label, int values) {
    static Optional<WidestLabel> of(List<LabelSet> series) {
        Map<String, List<LabelSet>> byMetric =
                series.stream().collect(Collectors.groupingBy(labels -> labels.get(LabelSet.NAME)));
        return byMetric.entrySet().stream()
                .max(Comparator.comparingInt(metric -> metric.getValue().size()))
                .flatMap(largest -> {
                    Map<String, Set<String>> values = new TreeMap<>();
                    for (LabelSet labels : largest.getValue()) {
                        for (int i = 0; i < labels.pairs.length; i += 2) {
                            values.computeIfAbsent(labels.pairs[i], absent -> new HashSet<>())
                                    .add(labels.pairs[i + 1]);
                        }
                    }
                    if (byMetric.size() > largest.getValue().size()) {
                        values.put(LabelSet.NAME, byMetric.keySet());
                    }
                    return values.entrySet().stream()
                            .map(label -> new WidestLabel(
                                    largest.getKey(),
                                    label.getKey(),
                                    label.getValue().size()))
                            .max(Comparator.comparingInt(WidestLabel::values));
                });
    }
}
