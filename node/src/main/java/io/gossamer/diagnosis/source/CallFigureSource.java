package io.gossamer.diagnosis.source;

import io.gossamer.proto.CallCounts;
import io.gossamer.proto.CallParty;
import io.gossamer.proto.CallWindow;
import io.gossamer.services.calls.CallLimits;
import io.gossamer.topology.CallTotals;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Facts;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.PairCalls;
import io.gossamer.topology.Source;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Gives the figures of each pair's calls since the onset, and its usual ones, for healthy pairs too. Thread-safe. */
public final class CallFigureSource implements Source {
    /** The present is the time since the onset, or its last minute. */
    public static final long PRESENT_MILLIS_MAX = 60_000;

    /** The usual is the last one or two periods of this length. */
    private static final double PERIOD_SECONDS = 600;

    private static final double USUAL_SECONDS_MIN = 20;
    private static final long STALE_MILLIS = 10_000;

    private record Pair(Entity caller, Entity callee) {}

    private static final class Usual {
        CallCounts earlier = CallCounts.getDefaultInstance();
        CallTotals latest = new CallTotals();
    }

    private final String node;
    private final Deque<CallWindow> recent = new ArrayDeque<>();
    private final Map<Pair, Usual> usual = new LinkedHashMap<>();
    private double earlierSeconds;
    private double latestSeconds;

    /** The time about which analyses have last asked. It does not become the usual. */
    private long troubleFromMillis;

    private long troubleToMillis;

    public CallFigureSource(String node) {
        this.node = node;
    }

    public synchronized void add(CallWindow window) {
        recent.removeIf(each -> each.getAtMillis() >= window.getAtMillis());
        recent.add(window);
        while (window.getAtMillis() - recent.getFirst().getAtMillis() > PRESENT_MILLIS_MAX) {
            CallWindow past = recent.removeFirst();
            if (!past.getIncomplete()
                    && (past.getAtMillis() < troubleFromMillis || past.getAtMillis() > troubleToMillis)) {
                learn(past);
            }
        }
    }

    private void learn(CallWindow window) {
        if (latestSeconds >= PERIOD_SECONDS) {
            usual.values().forEach(pair -> {
                pair.earlier = pair.latest.build();
                pair.latest = new CallTotals();
            });
            usual.values().removeIf(pair -> pair.earlier.getSerializedSize() == 0);
            earlierSeconds = latestSeconds;
            latestSeconds = 0;
        }
        latestSeconds += window.getDurationMillis() / 1e3;
        for (CallWindow.Pair row : window.getPairsList()) {
            Pair pair = pairOf(row);
            if (!row.getCountedElsewhere() && (usual.size() < CallLimits.PAIRS_MAX || usual.containsKey(pair))) {
                usual.computeIfAbsent(pair, first -> new Usual()).latest.addEvents(plain(row), 1);
            }
        }
    }

    private static CallCounts plain(CallWindow.Pair row) {
        return row.getCounts().toBuilder()
                .clearOperations()
                .clearWaiting()
                .clearLives()
                .clearClosedAfterTurns()
                .build();
    }

    private Pair pairOf(CallWindow.Pair row) {
        CallParty callee = row.getCallee();
        boolean named =
                callee.getKind() == CallParty.Kind.OUTSIDE && !callee.getName().contains(":");
        return new Pair(
                CallSource.caller(row.getCaller()),
                callee.getKind() == CallParty.Kind.PROGRAM
                        ? Entity.instance(callee.getNode(), callee.getProgram())
                        : Entity.endpoint(node, named ? callee.getName() : callee.getAddress(), callee.getPort()));
    }

    @Override
    public synchronized void observe(Inquiry inquiry, Facts facts) {
        troubleFromMillis = inquiry.sinceMillis() > troubleToMillis
                ? inquiry.sinceMillis()
                : Math.min(troubleFromMillis, inquiry.sinceMillis());
        troubleToMillis = inquiry.nowMillis();
        List<CallWindow> present = recent.stream()
                .filter(window -> window.getAtMillis() > inquiry.onsetMillis())
                .toList();
        if (present.isEmpty()
                || inquiry.nowMillis() - present.getLast().getAtMillis() > STALE_MILLIS
                || present.stream().anyMatch(CallWindow::getIncomplete)) {
            return;
        }
        Map<Pair, CallTotals> now = new LinkedHashMap<>();
        for (CallWindow window : present) {
            boolean last = window.getAtMillis() == present.getLast().getAtMillis();
            window.getPairsList().stream()
                    .filter(row -> !row.getCountedElsewhere())
                    .forEach(row -> {
                        CallTotals totals = now.computeIfAbsent(pairOf(row), first -> new CallTotals());
                        totals.addEvents(plain(row), 1);
                        if (last) {
                            totals.addState(plain(row));
                        }
                    });
        }
        usual.keySet().forEach(pair -> now.computeIfAbsent(pair, first -> new CallTotals()));
        double seconds =
                present.stream().mapToInt(CallWindow::getDurationMillis).sum() / 1e3;
        double usualSeconds = earlierSeconds + latestSeconds;
        boolean estimated = present.stream().anyMatch(window -> window.getWatchedShare() < 1);
        now.forEach((pair, totals) -> facts.add(new PairCalls(
                pair.caller(),
                pair.callee(),
                totals.build(),
                seconds,
                usualOf(pair),
                usualSeconds < USUAL_SECONDS_MIN ? 0 : usualSeconds,
                estimated)));
    }

    private CallCounts usualOf(Pair pair) {
        CallTotals both = new CallTotals();
        Optional.ofNullable(usual.get(pair)).ifPresent(known -> {
            both.addEvents(known.earlier, 1);
            both.addEvents(known.latest.build(), 1);
        });
        return both.build();
    }
}
