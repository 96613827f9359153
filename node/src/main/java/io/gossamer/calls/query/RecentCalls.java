package io.gossamer.calls.query;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.gossamer.proto.CallSums;
import io.gossamer.proto.LocalCallsReply.Accuracy;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/** The calls of the recent past in steps of one length, with the words of their errors. Not thread-safe. */
final class RecentCalls {
    /** Its sums are serialised, which takes a fifth of the memory. */
    private record Step(long startMillis, double seconds, Accuracy accuracy, Map<CallPair, ByteString> pairs) {}

    private final long stepMillis;
    private final long keptMillis;
    private final Deque<Step> ended = new ArrayDeque<>();

    private final Map<CallPair, CallSum> pairs = new HashMap<>();
    private long startMillis;
    private double seconds;
    private Accuracy accuracy = Accuracy.EXACT;

    RecentCalls(long stepMillis, long keptMillis) {
        this.stepMillis = stepMillis;
        this.keptMillis = keptMillis;
    }

    /** What this node has counted since then is here, unless it has restarted. */
    long firstMillis(long nowMillis) {
        return (nowMillis - keptMillis) / stepMillis * stepMillis;
    }

    void add(CountedWindow window) {
        long start = window.atMillis() / stepMillis * stepMillis;
        if (start != startMillis) {
            if (seconds > 0) {
                ended.add(present());
            }
            ended.removeIf(step -> step.startMillis() < firstMillis(start) || step.startMillis() > start + keptMillis);
            // A clock that is set back repeats steps.
            while (ended.size() > 2 * keptMillis / stepMillis) {
                ended.remove();
            }
            pairs.clear();
            startMillis = start;
            seconds = 0;
            accuracy = Accuracy.EXACT;
        }
        seconds += window.seconds();
        accuracy = Accuracies.worse(accuracy, window.accuracy());
        window.rows()
                .forEach(row -> pairs.computeIfAbsent(row.pair(), first -> new CallSum())
                        .add(row.counts()));
    }

    private Step present() {
        Map<CallPair, ByteString> sums = new HashMap<>();
        pairs.forEach((pair, sum) -> sums.put(pair, sum.toProto().build().toByteString()));
        return new Step(startMillis, seconds, accuracy, Map.copyOf(sums));
    }

    /** Adds the steps that overlap the selection's range. */
    void addTo(Selection selection, long nowMillis) {
        Stream.concat(ended.stream(), seconds > 0 ? Stream.of(present()) : Stream.empty())
                .filter(step -> step.startMillis() >= firstMillis(nowMillis)
                        && step.startMillis() + stepMillis > selection.fromMillis()
                        && step.startMillis() < selection.toMillis())
                .forEach(step -> {
                    selection.addObserved(step.startMillis(), step.seconds(), step.accuracy());
                    step.pairs().forEach((pair, sums) -> {
                        if (selection.includes(pair)) {
                            selection.sum(step.startMillis(), pair).add(parse(sums));
                        }
                    });
                });
    }

    private static CallSums parse(ByteString sums) {
        try {
            return CallSums.parseFrom(sums);
        } catch (InvalidProtocolBufferException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
