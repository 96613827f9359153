package io.gossamer.promql;

import io.gossamer.promql.model.Labels;
import io.gossamer.promql.model.Matcher;
import io.gossamer.promql.syntax.Expr;
import io.gossamer.promql.syntax.QueryException;
import io.gossamer.promql.syntax.Steps;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** {@code info}: adds the labels of the info series that have the same {@code job} and {@code instance}. */
final class InfoJoin {
    private static final Expr.Grouping IDENTIFYING = new Expr.Grouping(false, Set.of("job", "instance"));

    private final Evaluator evaluator;
    private final Expr.Call call;
    private final Steps steps;
    private final List<Matcher> names = new ArrayList<>();
    private final List<Matcher> data = new ArrayList<>();

    /** By identifying labels. The values are the times of the samples. */
    private final Map<Labels, List<StepSeries>> infos = new HashMap<>();

    InfoJoin(Evaluator evaluator, Expr.Call call, Steps steps) {
        this.evaluator = evaluator;
        this.call = call;
        this.steps = steps;
        if (call.arguments().size() == 2) {
            for (Matcher matcher : ((Expr.Selector) call.arguments().get(1)).matchers()) {
                (matcher.name().equals(Labels.NAME) ? names : data).add(matcher);
            }
        }
        if (names.stream().allMatch(Matcher::isNegated)) {
            names.add(new Matcher(Labels.NAME, Matcher.Type.REGEX, names.isEmpty() ? "target_info" : ".+_info"));
        }
    }

    void run(Consumer<StepSeries> sink) {
        Expr base = call.arguments().get(0);
        List<Matcher> matchers = Stream.concat(names.stream(), data.stream()).toList();
        Expr.Shift shift = Planner.firstSelector(base).map(Expr.Selector::shift).orElse(new Expr.Shift(null, 0));
        InstantSelector.evaluate(
                evaluator,
                new Expr.Selector(call.span(), matchers, 0, shift, Expr.Edges.PLAIN),
                steps,
                true,
                series -> {
                    Labels key = IDENTIFYING.key(series.labels);
                    if (!key.equals(Labels.EMPTY)) {
                        infos.computeIfAbsent(key, absent -> new ArrayList<>())
                                .add(evaluator.evaluation.retain(series));
                    }
                });
        StepSeries out = evaluator.evaluation.newSeries(steps.count());
        evaluator.vector(base, steps, series -> {
            if (Matcher.allMatch(names, series.labels)) {
                sink.accept(series);
                return;
            }
            stepsByInfo(series).forEach((chosen, used) -> {
                if (!chosen.isEmpty() || Matcher.allMatch(data, Labels.EMPTY)) {
                    out.beginEmpty(enrich(series.labels, chosen), series.dropName);
                    used.stream().forEach(step -> out.set(step, series.values[step], series.histogram(step)));
                    sink.accept(out);
                }
            });
        });
    }

    /** Groups the series' steps by the info series that apply, of which each metric contributes its newest. */
    private Map<Set<Labels>, BitSet> stepsByInfo(StepSeries series) {
        List<StepSeries> candidates = infos.getOrDefault(IDENTIFYING.key(series.labels), List.of());
        Map<Set<Labels>, BitSet> groups = new LinkedHashMap<>();
        for (int step = 0; step < series.values.length; step++) {
            if (series.has(step)) {
                evaluator.evaluation.spend(candidates.size());
                groups.computeIfAbsent(newest(candidates, step), absent -> new BitSet())
                        .set(step);
            }
        }
        return groups;
    }

    private static Set<Labels> newest(List<StepSeries> candidates, int step) {
        Map<String, Double> newestTimes = new HashMap<>();
        for (StepSeries info : candidates) {
            if (info.hasFloat(step)) {
                newestTimes.merge(info.labels.metricName(), info.values[step], Math::max);
            }
        }
        Map<String, Labels> chosen = new HashMap<>();
        for (StepSeries info : candidates) {
            if (info.values[step] == newestTimes.getOrDefault(info.labels.metricName(), Double.NaN)) {
                Labels other = chosen.put(info.labels.metricName(), info.labels);
                if (other != null) {
                    throw QueryException.execution(
                            "found duplicate series for info metric: " + other + " and " + info.labels);
                }
            }
        }
        return Set.copyOf(chosen.values());
    }

    private Labels enrich(Labels labels, Set<Labels> chosen) {
        Map<String, String> result = labels.toMap();
        for (Labels info : chosen) {
            info.withoutMetadata().toMap().forEach((name, value) -> {
                boolean wanted = data.isEmpty()
                        || data.stream().anyMatch(matcher -> matcher.name().equals(name));
                if (wanted
                        && labels.get(name).isEmpty()
                        && !value.equals(result.computeIfAbsent(name, absent -> value))) {
                    throw QueryException.execution("conflicting label: " + name);
                }
            });
        }
        return Labels.of(result);
    }
}
