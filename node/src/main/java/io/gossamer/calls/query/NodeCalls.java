package io.gossamer.calls.query;

import io.gossamer.promql.model.SeriesSource;
import io.gossamer.proto.CallWindow;
import io.gossamer.proto.LocalCallsReply;
import io.gossamer.proto.LocalCallsRequest;
import io.gossamer.time.Clock;
import io.gossamer.topology.CallTotals;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;

/** The calls that this node counts. It exports them as series, and answers from memory and from what was recorded of those. Thread-safe. */
final class NodeCalls implements MultiCollector {
    /** The first samples of a process are dated back by up to this time. */
    private static final long BACKDATED_MILLIS = 2_000;

    private final String node;
    private final Clock clock;
    private final SeriesSource store;
    private final long startedMillis;
    private final PairTable table = new PairTable();
    private final CallSeries series = new CallSeries();
    private final RecentCalls fine = new RecentCalls(CallLimits.FINE_STEP_MILLIS, CallLimits.FINE_KEPT_MILLIS);
    private final RecentCalls minutes = new RecentCalls(CallLimits.STEP_MILLIS, CallLimits.KEPT_MILLIS);
    private final AtomicLong unnamed = new AtomicLong();
    private long lastMillis;
    private boolean used;

    NodeCalls(String node, Clock clock, SeriesSource store) {
        this.node = node;
        this.clock = clock;
        this.store = store;
        startedMillis = clock.wallMillis() - BACKDATED_MILLIS;
    }

    /** Returns whether there are series to record, which a host that has never had a call is spared. */
    synchronized boolean add(CallWindow window) {
        lastMillis = window.getAtMillis();
        series.retain(table.expire(lastMillis));
        List<CountedWindow.Row> rows = new ArrayList<>();
        for (CallWindow.Pair pair : window.getPairsList()) {
            if (!pair.getCountedElsewhere()) {
                CallPair admitted = table.admit(CallPair.of(pair), lastMillis);
                rows.add(new CountedWindow.Row(admitted, pair.getCounts()));
                if (admitted.isOther()) {
                    unnamed.addAndGet(Math.max(
                            0,
                            pair.getCounts().getSucceeded()
                                    + pair.getCounts().getUnknown()
                                    + CallTotals.failed(pair.getCounts())));
                }
            }
        }
        CountedWindow counted = new CountedWindow(
                lastMillis, Integer.toUnsignedLong(window.getDurationMillis()) / 1e3, Accuracies.of(window), rows);
        fine.add(counted);
        minutes.add(counted);
        used |= !rows.isEmpty();
        if (used) {
            series.add(counted);
        }
        return used;
    }

    /** The calls that were counted under {@link CallPair#OTHER}. */
    long unnamed() {
        return unnamed.get();
    }

    private boolean isObserving(long nowMillis) {
        return Math.abs(nowMillis - lastMillis) <= CallLimits.STALE_MILLIS;
    }

    /** Series that a scrape has seen end must start again at zero, because they are then recorded as new ones. */
    @Override
    public synchronized MetricSnapshots collect() {
        if (!isObserving(clock.wallMillis())) {
            series.clear();
        }
        return series.snapshot();
    }

    /** Blocks if the range starts before what memory holds. */
    LocalCallsReply answer(LocalCallsRequest request, UnaryOperator<String> mask) {
        long now = clock.wallMillis();
        long deadline = clock.monotonicNanos() + CallLimits.READ_TIMEOUT.toNanos();
        Selection selection = new Selection(request);
        LocalCallsReply.Builder reply = LocalCallsReply.newBuilder()
                .setNode(node)
                .setPresent(request.getToMillis() >= now - CallLimits.STALE_MILLIS);
        RecentCalls recent = stepMillis(request.getFromMillis(), now) == CallLimits.FINE_STEP_MILLIS ? fine : minutes;
        synchronized (this) {
            recent.addTo(selection, now);
            reply.setObserving(isObserving(now));
            if (reply.getPresent() && reply.getObserving()) {
                addState(selection);
            }
        }
        long remembered = Math.max(startedMillis, recent.firstMillis(now));
        if (request.getFromMillis() < remembered) {
            reply.setCoarse(new StoredCalls(
                            store,
                            node,
                            selection,
                            Math.min(request.getToMillis(), remembered),
                            () -> clock.monotonicNanos() - deadline > 0)
                    .read());
        }
        selection.addTo(reply, mask);
        return reply.build();
    }

    /** The length of the totals that answer for a range with this start. */
    long stepMillis(long fromMillis, long nowMillis) {
        return fromMillis >= fine.firstMillis(nowMillis) ? CallLimits.FINE_STEP_MILLIS : CallLimits.STEP_MILLIS;
    }

    private void addState(Selection selection) {
        series.forEach((pair, state) -> {
            if (state.open + state.waiting > 0 && selection.includes(pair)) {
                CallSum sum = selection.sum(lastMillis, pair);
                sum.open += state.open;
                sum.waiting += state.waiting;
            }
        });
    }
}
