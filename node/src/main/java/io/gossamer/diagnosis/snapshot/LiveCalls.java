package io.gossamer.diagnosis.snapshot;

import io.gossamer.proto.CallCounts;
import io.gossamer.proto.CallFailures;
import io.gossamer.proto.CallPairStats;
import io.gossamer.proto.MeshSnapshot.Call;
import io.gossamer.topology.CallTotals;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Latencies;
import io.gossamer.topology.PairCalls;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Puts the calls that the nodes of an analysis have measured into the form of a snapshot. */
public final class LiveCalls {
    private LiveCalls() {}

    /** A server that has stopped is called by its address, and before that by its name. Both make one pair. */
    public static List<Call> of(List<PairCalls> measured, Neighbours neighbours) {
        Map<Call, List<PairCalls>> byEnds = measured.stream()
                .collect(Collectors.groupingBy(
                        pair -> Call.newBuilder()
                                .setCaller(neighbours.component(pair.caller()))
                                .setCallee(neighbours.component(resolve(pair, neighbours)))
                                .build(),
                        LinkedHashMap::new,
                        Collectors.toList()));
        return byEnds.entrySet().stream()
                .filter(each -> !neighbours.isForeign(each.getKey().getCaller())
                        && !neighbours.isForeign(each.getKey().getCallee()))
                .map(each -> call(each.getKey(), each.getValue(), byEnds))
                .toList();
    }

    private static Entity resolve(PairCalls pair, Neighbours neighbours) {
        List<Entity> found = neighbours.topology().resolve(pair.callee());
        return found.size() == 1 ? found.getFirst() : pair.callee();
    }

    private static Call call(Call ends, List<PairCalls> parts, Map<Call, List<PairCalls>> all) {
        PairCalls first = parts.getFirst();
        Call.Builder call = ends.toBuilder()
                .setNow(figures(sum(parts, PairCalls::now), first.seconds())
                        .setAccuracy(first.estimated() ? "estimated" : "exact"));
        CallPairStats usual = figures(sum(parts, PairCalls::usual), Math.max(1, first.usualSeconds()))
                .build();
        // Calls whose program is unknown may be those of any program on their host, so neither side's rate is known.
        Call bare = CallFigures.ofBareHost(ends);
        boolean shared = all.getOrDefault(bare, List.of()).stream()
                .anyMatch(pair -> bare.equals(ends) || pair.now().getSucceeded() > 0);
        if (first.usualSeconds() > 0 && (usual.getCalls() > 0 || !shared)) {
            call.setUsual(usual).setLastPerSecond(shared ? 0 : usual.getPerSecond());
        }
        return call.build();
    }

    private static CallCounts sum(List<PairCalls> parts, Function<PairCalls, CallCounts> time) {
        CallTotals totals = new CallTotals();
        parts.stream().map(time).forEach(counts -> {
            totals.addEvents(counts, 1);
            totals.addState(counts);
        });
        return totals.build();
    }

    private static CallPairStats.Builder figures(CallCounts counts, double seconds) {
        long rejected = count(counts, CallFailures.Kind.REJECTED);
        long abandoned = count(counts, CallFailures.Kind.ABANDONED);
        long unknown = count(counts, CallFailures.Kind.KIND_UNKNOWN);
        long calls = counts.getSucceeded() + counts.getUnknown() + CallTotals.failed(counts);
        CallPairStats.Builder figures = CallPairStats.newBuilder()
                .setCalls(calls)
                .setPerSecond(calls / seconds)
                .setFailed(CallTotals.failed(counts) - rejected - abandoned - unknown)
                .setRejected(rejected)
                .setAbandoned(abandoned)
                .setUnknown(counts.getUnknown() + unknown)
                .setWaiting(Latencies.count(counts.getWaits()))
                .setMessagesIn(counts.getMessagesIn())
                .setMessagesOut(counts.getMessagesOut());
        if (!counts.getProtocol().isEmpty()) {
            figures.addProtocols(counts.getProtocol());
        }
        if (counts.hasWaitedMicros()) {
            figures.setWaitedPerSecond(counts.getWaitedMicros() / 1e6 / seconds);
        }
        if (counts.hasLatency()) {
            Latencies latency = Latencies.of(counts.getLatency());
            figures.setP50Seconds(latency.quantileMillis(0.5) / 1e3).setP95Seconds(latency.quantileMillis(0.95) / 1e3);
        }
        counts.getFailuresList().stream()
                .max(Comparator.comparing((CallFailures each) ->
                                each.getKind() != CallFailures.Kind.REJECTED && 4L * each.getCount() >= rejected)
                        .thenComparingInt(CallFailures::getCount))
                .ifPresent(commonest -> figures.getCommonestErrorBuilder()
                        .setOutcome(commonest.getKind().name().toLowerCase(Locale.ROOT))
                        .setCode(commonest.getCode())
                        .setText(commonest.getText())
                        .setOperation(commonest.getOperation())
                        .setCount(commonest.getCount()));
        return figures;
    }

    private static long count(CallCounts counts, CallFailures.Kind kind) {
        return counts.getFailuresList().stream()
                .filter(each -> each.getKind() == kind)
                .mapToLong(CallFailures::getCount)
                .sum();
    }
}
