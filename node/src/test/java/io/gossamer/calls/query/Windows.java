package io.gossamer.calls.query;

import io.gossamer.inventory.MeasuredCalls;
import io.gossamer.mirror.HostQuery;
import io.gossamer.promql.model.MemorySource;
import io.gossamer.proto.CallFailures;
import io.gossamer.proto.CallParty;
import io.gossamer.proto.CallWindow;
import io.gossamer.proto.LocalCallsReply;
import io.gossamer.proto.LocalCallsRequest;
import io.gossamer.time.ManualClock;
import io.gossamer.topology.CallTotals;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Builds the windows of tests. A party is written {@code name@node}, or just as its name if it is outside the mesh. */
public final class Windows {
    private Windows() {}

    static CallWindow.Pair.Builder pair(String caller, String callee, int succeeded, double millis) {
        CallTotals totals = new CallTotals();
        totals.addSuccesses("", succeeded);
        totals.latency().add((long) (millis * 1000), succeeded);
        return CallWindow.Pair.newBuilder()
                .setCaller(party(caller))
                .setCallee(party(callee))
                .setCounts(totals.build());
    }

    static CallWindow.Pair.Builder failing(
            CallWindow.Pair.Builder pair, CallFailures.Kind kind, String code, String text, int count) {
        pair.getCountsBuilder()
                .addFailuresBuilder()
                .setKind(kind)
                .setCode(code)
                .setText(text)
                .setCount(count);
        return pair;
    }

    private static CallParty party(String text) {
        String[] parts = text.split("@", -1);
        return CallParty.newBuilder()
                .setName(parts[0])
                .setNode(parts.length > 1 ? parts[1] : "")
                .build();
    }

    /** Moves the clock on by two seconds, and returns the window that ends then. */
    static CallWindow.Builder next(ManualClock clock, CallWindow.Pair.Builder... pairs) {
        clock.advance(Duration.ofSeconds(2).toNanos());
        CallWindow.Builder window = CallWindow.newBuilder()
                .setAtMillis(clock.wallMillis())
                .setDurationMillis(2_000)
                .setWatchedShare(1);
        Stream.of(pairs).forEach(window::addPairs);
        return window;
    }

    /** Ten good calls for each pair, which is written {@code caller > callee}. */
    public static MeasuredCalls measured(String... pairs) {
        ManualClock clock = new ManualClock();
        NodeCalls node = new NodeCalls("a", clock, new MemorySource());
        node.add(next(
                        clock,
                        Stream.of(pairs)
                                .map(text -> text.split(" > ", -1))
                                .map(ends -> pair(ends[0], ends[1], 10, 2))
                                .toArray(CallWindow.Pair.Builder[]::new))
                .build());
        return measured(clock, node);
    }

    static MeasuredCalls measured(ManualClock clock, NodeCalls... nodes) {
        return new MapCalls(
                ask(last(Duration.ofHours(1), clock), nodes),
                last(Duration.ofHours(1), clock).setStepMillis(60_000).build(),
                Optional.empty(),
                request -> ask(request.toBuilder(), nodes));
    }

    static LocalCallsRequest.Builder last(Duration length, ManualClock clock) {
        return LocalCallsRequest.newBuilder()
                .setFromMillis(clock.wallMillis() - length.toMillis())
                .setToMillis(clock.wallMillis() + 60_000);
    }

    static HostQuery.Replies<LocalCallsReply> ask(LocalCallsRequest.Builder request, NodeCalls... nodes) {
        return new HostQuery.Replies<>(
                Stream.of(nodes)
                        .map(node -> node.answer(request.build(), UnaryOperator.identity()))
                        .toList(),
                List.of());
    }
}
