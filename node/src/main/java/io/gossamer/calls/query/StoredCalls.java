package io.gossamer.calls.query;

import io.gossamer.core.rpc.CallFailure;
import io.gossamer.promql.model.Formats;
import io.gossamer.promql.model.Labels;
import io.gossamer.promql.model.Matcher;
import io.gossamer.promql.model.Samples;
import io.gossamer.promql.model.SeriesSource;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/** Reads a node's calls back from its own series, for the times that memory does not hold. For one query. */
final class StoredCalls {
    /** Exceeds the longest interval between two samples. */
    private static final long LOOKBACK_MILLIS = 5 * 60_000;

    private interface Increases {
        void add(long millis, double increase);
    }

    private final SeriesSource store;
    private final String node;
    private final Selection selection;
    private final long toMillis;
    private final BooleanSupplier overdue;
    private boolean observed;

    /** From when on the time waited has been recorded. */
    private long waitedFromMillis = Long.MAX_VALUE;

    StoredCalls(SeriesSource store, String node, Selection selection, long toMillis, BooleanSupplier overdue) {
        this.store = store;
        this.node = node;
        this.selection = selection;
        this.toMillis = toMillis;
        this.overdue = overdue;
    }

    /** Adds what was recorded from the selection's start on, and returns whether that included latencies. Blocks. */
    boolean read() {
        select(
                CallSeries.OBSERVED + "_total",
                (labels, samples) -> increases(samples, (millis, seconds) -> {
                    selection.addObserved(millis, seconds, Accuracies.of(labels.get("accuracy")));
                    observed = true;
                }));
        if (!observed) {
            return false;
        }
        selectPairs(CallSeries.WAITED + "_total", (labels, samples) -> {
            waitedFromMillis = Math.min(waitedFromMillis, samples.time(0));
            increases(samples, (millis, seconds) -> sum(millis, labels).waitedSeconds += seconds);
        });
        selectPairs(CallSeries.CALLS + "_total", (labels, samples) -> {
            increases(
                    samples,
                    (millis, calls) -> sum(millis, labels).add(Outcome.of(labels.get("outcome")), Math.round(calls)));
            for (int i = 1; i < samples.size() && samples.time(i) < waitedFromMillis; i++) {
                if (samples.time(i) > selection.fromMillis() && samples.value(i) > samples.value(i - 1)) {
                    sum(samples.time(i), labels).lacksWaited = true;
                }
            }
        });
        readMessages();
        selectPairs(
                CallSeries.OPENED + "_total",
                (labels, samples) ->
                        increases(samples, (millis, opened) -> sum(millis, labels).opened += Math.round(opened)));
        selectPairs(CallSeries.PROTOCOL, (labels, samples) -> {
            long last = samples.time(samples.size() - 1);
            if (last > selection.fromMillis()) {
                sum(last, labels).addProtocol(labels.get("protocol"));
            }
        });
        IdentityHashMap<CallSum, double[]> cumulative = new IdentityHashMap<>();
        selectPairs(CallSeries.DURATION + "_bucket", (labels, samples) -> {
            int bucket = LatencyBounds.indexOf(Formats.parse(labels.get("le")).orElse(Double.POSITIVE_INFINITY));
            increases(
                    samples,
                    (millis, calls) -> cumulative
                            .computeIfAbsent(sum(millis, labels), first -> new double[LatencyBounds.COUNT])[bucket] += calls);
        });
        cumulative.forEach((sum, counts) -> LatencyBounds.spread(counts, sum.buckets));
        return !cumulative.isEmpty();
    }

    private void readMessages() {
        selectPairs(
                CallSeries.MESSAGES + "_total",
                (labels, samples) -> increases(samples, (millis, messages) -> {
                    CallSum sum = sum(millis, labels);
                    boolean in = labels.get("direction").equals("in");
                    sum.messagesIn += in ? Math.round(messages) : 0;
                    sum.messagesOut += in ? 0 : Math.round(messages);
                }));
        selectPairs(
                CallSeries.ESTIMATED_MESSAGES + "_total",
                (labels, samples) -> increases(
                        samples, (millis, messages) -> sum(millis, labels).messagesEstimated += Math.round(messages)));
    }

    private CallSum sum(long millis, Labels labels) {
        return selection.sum(millis, pairOf(labels));
    }

    private static CallPair pairOf(Labels labels) {
        return new CallPair(
                labels.get("caller"), labels.get("caller_node"), labels.get("callee"), labels.get("callee_node"));
    }

    private void selectPairs(String metric, BiConsumer<Labels, Samples> visitor) {
        select(metric, (labels, samples) -> {
            if (selection.includes(pairOf(labels))) {
                visitor.accept(labels, samples);
            }
        });
    }

    private void select(String metric, BiConsumer<Labels, Samples> visitor) {
        store.select(
                List.of(
                        Matcher.equal(Labels.NAME, metric),
                        Matcher.equal("job", "gossamer"),
                        Matcher.equal("instance", node)),
                selection.fromMillis() - LOOKBACK_MILLIS,
                toMillis,
                (labels, samples) -> {
                    if (overdue.getAsBoolean()) {
                        throw new CallFailure(
                                CallFailure.Kind.UNAVAILABLE,
                                "reading its series took too long; choose a shorter range",
                                "");
                    }
                    visitor.accept(labels, samples);
                });
    }

    /** Reports a counter's increase in each step that has one. A counter is recorded from zero, so its first sample adds nothing. */
    private void increases(Samples samples, Increases sink) {
        double before = Double.NaN;
        double increase = 0;
        long millis = 0;
        for (int i = 0; i < samples.size(); i++) {
            double value = samples.value(i);
            if (Double.isNaN(value)) {
                continue;
            }
            if (increase > 0 && selection.stepOf(samples.time(i)) != selection.stepOf(millis)) {
                sink.add(millis, increase);
                increase = 0;
            }
            millis = samples.time(i);
            if (millis > selection.fromMillis() && !Double.isNaN(before)) {
                increase += value >= before ? value - before : value;
            }
            before = value;
        }
        if (increase > 0) {
            sink.add(millis, increase);
        }
    }
}
