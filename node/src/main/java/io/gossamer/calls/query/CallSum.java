package io.gossamer.calls.query;

import io.gossamer.proto.CallCounts;
import io.gossamer.proto.CallDurations;
import io.gossamer.proto.CallFailures;
import io.gossamer.proto.CallPairStats;
import io.gossamer.proto.CallSums;
import io.gossamer.text.Escape;
import io.gossamer.topology.Latencies;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeSet;

/** Adds up calls. Unlike the counts of a window, it holds those of a year. Not thread-safe. */
final class CallSum {
    private record Reason(String outcome, String code, String operation) {}

    private static final Comparator<CallPairStats.Error> COMMONEST_FIRST = Comparator.comparing(
                    (CallPairStats.Error error) -> !Outcome.of(error.getOutcome()).failed)
            .thenComparingLong(error -> -error.getCount())
            .thenComparing(error -> error.getOutcome() + error.getCode() + error.getOperation());

    /** With the bounds of {@link Latencies}. */
    final double[] buckets = new double[Latencies.BUCKETS];

    final Set<String> protocols = new TreeSet<>();
    double latencySeconds;
    double waitedSeconds;

    /** Whether some of the calls were counted by a release that did not measure the time waited. */
    boolean lacksWaited;

    long messagesIn;
    long messagesOut;
    long messagesEstimated;
    long opened;
    long open;
    long waiting;

    private final Map<Outcome, Long> outcomes = new EnumMap<>(Outcome.class);
    private final Map<Reason, CallPairStats.Error> errors = new HashMap<>(0);

    /** Adds what happened in a window. */
    void add(CallCounts counts) {
        add(Outcome.SUCCESS, Integer.toUnsignedLong(counts.getSucceeded()));
        add(Outcome.UNKNOWN, Integer.toUnsignedLong(counts.getUnknown()));
        for (CallFailures failures : counts.getFailuresList()) {
            Outcome outcome = Outcome.of(failures.getKind());
            add(outcome, Integer.toUnsignedLong(failures.getCount()));
            addError(CallPairStats.Error.newBuilder()
                    .setOutcome(outcome.label)
                    .setCode(Escape.truncate(failures.getCode(), CallLimits.NAME_LENGTH_MAX))
                    .setText(Escape.truncate(failures.getText(), CallLimits.TEXT_LENGTH_MAX))
                    .setOperation(Escape.truncate(failures.getOperation(), CallLimits.NAME_LENGTH_MAX))
                    .setCount(Integer.toUnsignedLong(failures.getCount()))
                    .build());
        }
        CallDurations latency = counts.getLatency();
        for (int i = 0; i < latency.getCountsCount(); i++) {
            addToBucket(latency.getFirstBucket() + i, (double) Integer.toUnsignedLong(latency.getCounts(i)));
        }
        latencySeconds += Math.max(0, latency.getSumMicros()) / 1e6;
        waitedSeconds += Math.max(0, counts.getWaitedMicros()) / 1e6;
        lacksWaited |= !counts.hasWaitedMicros();
        messagesIn += Integer.toUnsignedLong(counts.getMessagesIn());
        messagesOut += Integer.toUnsignedLong(counts.getMessagesOut());
        messagesEstimated += Integer.toUnsignedLong(counts.getMessagesEstimated());
        opened += Integer.toUnsignedLong(counts.getOpened());
        addProtocol(counts.getProtocol());
    }

    /** Adds the connections and waits at the end of a window. */
    void addState(CallCounts counts) {
        open += Integer.toUnsignedLong(counts.getOpen());
        waiting += Math.max(0, Latencies.count(counts.getWaits()));
    }

    void add(CallSums sums) {
        sums.getOutcomesMap().forEach((label, count) -> add(Outcome.of(label), count));
        sums.getErrorsList().forEach(this::addError);
        for (int i = 0; i < sums.getBucketsCount(); i++) {
            addToBucket(sums.getFirstBucket() + i, sums.getBuckets(i));
        }
        sums.getProtocolsList().forEach(this::addProtocol);
        waitedSeconds += sums.getWaitedSeconds();
        lacksWaited |= !sums.hasWaitedSeconds();
        messagesIn += sums.getMessagesIn();
        messagesOut += sums.getMessagesOut();
        messagesEstimated += sums.getMessagesEstimated();
        opened += sums.getOpened();
        open += sums.getOpen();
        waiting += sums.getWaiting();
    }

    void add(Outcome outcome, long count) {
        if (count > 0) {
            outcomes.merge(outcome, count, Long::sum);
        }
    }

    void addProtocol(String protocol) {
        if (!protocol.isEmpty() && protocols.size() < CallLimits.PROTOCOLS_MAX) {
            protocols.add(Escape.truncate(protocol, CallLimits.NAME_LENGTH_MAX));
        }
    }

    private void addToBucket(int bucket, double count) {
        buckets[Math.max(0, Math.min(buckets.length - 1, bucket))] += count;
    }

    /** Beyond the limit, the rarest is forgotten. Its calls still count by their outcome. */
    private void addError(CallPairStats.Error error) {
        errors.merge(
                new Reason(error.getOutcome(), error.getCode(), error.getOperation()),
                error,
                (known, more) -> (more.getText().isEmpty() ? known : more)
                        .toBuilder()
                                .setCount(known.getCount() + more.getCount())
                                .build());
        if (errors.size() > CallLimits.ERRORS_MAX) {
            errors.values().remove(Collections.max(errors.values(), COMMONEST_FIRST));
        }
    }

    long count(Outcome outcome) {
        return outcomes.getOrDefault(outcome, 0L);
    }

    long calls() {
        return outcomes.values().stream().mapToLong(Long::longValue).sum();
    }

    boolean hasMessages() {
        return messagesIn + messagesOut > 0;
    }

    long failed() {
        return Outcome.ALL.stream()
                .filter(outcome -> outcome.failed)
                .mapToLong(this::count)
                .sum();
    }

    /** Empty if no call was timed. */
    OptionalDouble quantileSeconds(double quantile) {
        double left = quantile * Arrays.stream(buckets).sum();
        int last = -1;
        for (int bucket = 0; bucket < buckets.length && left > 0; bucket++) {
            left -= buckets[bucket];
            last = buckets[bucket] > 0 ? bucket : last;
        }
        return last < 0 ? OptionalDouble.empty() : OptionalDouble.of(Latencies.middleMillis(last) / 1e3);
    }

    /** The commonest reply of the commonest outcome. Routine rejections never hide a failure. */
    Optional<CallPairStats.Error> commonestError() {
        return outcomes.keySet().stream()
                .filter(outcome -> outcome != Outcome.SUCCESS)
                .max(Comparator.comparing((Outcome outcome) -> outcome.failed)
                        .thenComparing(outcome -> outcome != Outcome.UNKNOWN)
                        .thenComparingLong(this::count))
                .map(outcome -> errors.values().stream()
                        .filter(error -> error.getOutcome().equals(outcome.label))
                        .min(COMMONEST_FIRST)
                        .filter(error -> !(error.getCode() + error.getText() + error.getOperation()).isEmpty())
                        .orElseGet(() -> CallPairStats.Error.newBuilder()
                                .setOutcome(outcome.label)
                                .setCount(count(outcome))
                                .build()));
    }

    /** Failures come first. The calls of an outcome whose replies are no longer known make one entry without words. */
    List<CallPairStats.Error> commonestErrors() {
        Map<Reason, CallPairStats.Error> all = new HashMap<>(errors);
        outcomes.forEach((outcome, count) -> {
            long rest = count
                    - errors.values().stream()
                            .filter(error -> error.getOutcome().equals(outcome.label))
                            .mapToLong(CallPairStats.Error::getCount)
                            .sum();
            if (outcome != Outcome.SUCCESS && rest > 0) {
                all.merge(
                        new Reason(outcome.label, "", ""),
                        CallPairStats.Error.newBuilder()
                                .setOutcome(outcome.label)
                                .setCount(rest)
                                .build(),
                        (known, more) -> known.toBuilder()
                                .setCount(known.getCount() + rest)
                                .build());
            }
        });
        return all.values().stream()
                .sorted(COMMONEST_FIRST)
                .limit(CallLimits.SHOWN_ERRORS_MAX)
                .toList();
    }

    /** With only the commonest errors. */
    CallSums.Builder toProto() {
        CallSums.Builder sums = CallSums.newBuilder()
                .addAllProtocols(protocols)
                .setOpened(opened)
                .setOpen(open)
                .setWaiting(waiting)
                .setMessagesIn(messagesIn)
                .setMessagesOut(messagesOut)
                .setMessagesEstimated(messagesEstimated);
        if (!lacksWaited) {
            sums.setWaitedSeconds(waitedSeconds);
        }
        outcomes.forEach((outcome, count) -> sums.putOutcomes(outcome.label, count));
        errors.values().stream()
                .sorted(COMMONEST_FIRST)
                .limit(CallLimits.KEPT_ERRORS_MAX)
                .forEach(sums::addErrors);
        int first = 0;
        int end = buckets.length;
        while (first < end && buckets[first] == 0) {
            first++;
        }
        while (end > first && buckets[end - 1] == 0) {
            end--;
        }
        for (int bucket = first; bucket < end; bucket++) {
            sums.addBuckets((float) buckets[bucket]);
        }
        return sums.setFirstBucket(first);
    }
}
