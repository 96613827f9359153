package io.gossamer.calls.query;

import io.gossamer.proto.LocalCallsReply.Accuracy;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/** The counters and gauges of each pair, since the observer started. Not thread-safe. */
final class CallSeries {
    static final String CALLS = "gossamer_calls";
    static final String OBSERVED = "gossamer_calls_observed_seconds";
    static final String DURATION = "gossamer_call_duration_seconds";
    static final String WAITED = "gossamer_call_waited_seconds";
    static final String MESSAGES = "gossamer_call_messages";
    static final String ESTIMATED_MESSAGES = "gossamer_call_messages_estimated";
    static final String OPENED = "gossamer_call_connections_opened";
    static final String PROTOCOL = "gossamer_call_protocol";

    private final Map<CallPair, CallSum> pairs = new HashMap<>();
    private final Map<Accuracy, Double> observedSeconds = new EnumMap<>(Accuracy.class);

    void add(CountedWindow window) {
        observedSeconds.merge(window.accuracy(), window.seconds(), Double::sum);
        pairs.values().forEach(sum -> {
            sum.open = 0;
            sum.waiting = 0;
        });
        for (CountedWindow.Row row : window.rows()) {
            CallSum sum = pairs.computeIfAbsent(row.pair(), first -> new CallSum());
            sum.add(row.counts());
            sum.addState(row.counts());
        }
    }

    /** Ends the series of all other pairs. */
    void retain(Set<CallPair> active) {
        pairs.keySet().retainAll(active);
    }

    /** Ends all series. Those that follow start at zero. */
    void clear() {
        pairs.clear();
        observedSeconds.clear();
    }

    /** Visits each pair with its present connections and waits. */
    void forEach(BiConsumer<CallPair, CallSum> visitor) {
        pairs.forEach(visitor);
    }

    MetricSnapshots snapshot() {
        if (observedSeconds.isEmpty()) {
            return MetricSnapshots.of();
        }
        CounterSnapshot.Builder observed =
                CounterSnapshot.builder().name(OBSERVED).help("Time for which this node has measured calls.");
        observedSeconds.forEach(
                (accuracy, seconds) -> count(observed, Labels.of("accuracy", Accuracies.label(accuracy)), seconds));
        CounterSnapshot.Builder calls =
                CounterSnapshot.builder().name(CALLS).help("Calls and failed connects, by outcome.");
        CounterSnapshot.Builder failed = CounterSnapshot.builder()
                .name("gossamer_calls_failed")
                .help("Calls and connects that count against the server.");
        CounterSnapshot.Builder opened = CounterSnapshot.builder().name(OPENED).help("Connections that were opened.");
        CounterSnapshot.Builder waited = CounterSnapshot.builder()
                .name(WAITED)
                .help("Time for which the caller has waited, also for calls that still wait.");
        CounterSnapshot.Builder messages =
                CounterSnapshot.builder().name(MESSAGES).help("Messages that a broker has taken in or given out.");
        CounterSnapshot.Builder estimated = CounterSnapshot.builder()
                .name(ESTIMATED_MESSAGES)
                .help("Messages that were not seen, and follow from their bytes.");
        GaugeSnapshot.Builder open =
                GaugeSnapshot.builder().name("gossamer_call_connections_open").help("Connections that are open.");
        GaugeSnapshot.Builder waiting = GaugeSnapshot.builder()
                .name("gossamer_calls_waiting")
                .help("Calls and connects that have no answer yet.");
        GaugeSnapshot.Builder protocols =
                GaugeSnapshot.builder().name(PROTOCOL).help("1 for each protocol that was recognised.");
        HistogramSnapshot.Builder duration =
                HistogramSnapshot.builder().name(DURATION).help("Latency of the calls.");
        pairs.forEach((pair, sum) -> {
            Labels labels = Labels.of(
                    "caller",
                    pair.caller(),
                    "caller_node",
                    pair.callerNode(),
                    "callee",
                    pair.callee(),
                    "callee_node",
                    pair.calleeNode());
            Outcome.ALL.stream()
                    .filter(outcome -> outcome == Outcome.SUCCESS || sum.count(outcome) > 0)
                    .forEach(
                            outcome -> count(calls, labels.add("outcome", outcome.label), (double) sum.count(outcome)));
            count(failed, labels, (double) sum.failed());
            count(opened, labels, (double) sum.opened);
            if (!sum.lacksWaited || sum.waitedSeconds > 0) {
                count(waited, labels, sum.waitedSeconds);
            }
            if (sum.hasMessages()) {
                count(messages, labels.add("direction", "in"), (double) sum.messagesIn);
                count(messages, labels.add("direction", "out"), (double) sum.messagesOut);
                count(estimated, labels, (double) sum.messagesEstimated);
            }
            set(open, labels, sum.open);
            set(waiting, labels, sum.waiting);
            sum.protocols.forEach(protocol -> set(protocols, labels.add("protocol", protocol), 1));
            if (sum.quantileSeconds(1).isPresent()) {
                duration.dataPoint(HistogramDataPointSnapshot.builder()
                        .labels(labels)
                        .sum(sum.latencySeconds)
                        .classicHistogramBuckets(LatencyBounds.widen(sum.buckets))
                        .build());
            }
        });
        return MetricSnapshots.of(
                observed.build(),
                calls.build(),
                failed.build(),
                opened.build(),
                waited.build(),
                messages.build(),
                estimated.build(),
                open.build(),
                waiting.build(),
                protocols.build(),
                duration.build());
    }

    private static void count(CounterSnapshot.Builder counter, Labels labels, double value) {
        counter.dataPoint(
                CounterDataPointSnapshot.builder().labels(labels).value(value).build());
    }

    private static void set(GaugeSnapshot.Builder gauge, Labels labels, long value) {
        gauge.dataPoint(GaugeDataPointSnapshot.builder()
                .labels(labels)
                .value((double) value)
                .build());
    }
}
