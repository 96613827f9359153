package io.gossamer.logs.query;

import io.gossamer.logs.logql.LogLine;
import io.gossamer.logs.logql.LogStream;
import io.gossamer.logs.logql.RangeTally;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.TraceStore;
import io.gossamer.storage.trace.internal.LogRow;
import io.gossamer.storage.trace.internal.LogScan;
import io.gossamer.telemetry.ingest.SkewedLogs;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Adds stored lines to a range aggregation, as many at a time as the store can group. */
final class TallyScan extends PipelineScan {
    private final RangeTally tally;
    private final boolean forRule;
    private RangeTally.@Nullable Sample tested;

    TallyScan(RangeTally tally, boolean forRule, String node, BooleanSupplier expired) {
        super(tally.pipeline(), tally.wanted(), node, expired);
        this.tally = tally;
        this.forRule = forRule;
        order = LogScan.Order.OLDEST_FIRST;
    }

    void run(TraceStore store, long from, long to) throws StorageException {
        run(store, from, to, this::add);
    }

    private boolean add(LogLine line) {
        RangeTally.Sample sample = sample(line, line.row().timeNanos());
        if (sample != null) {
            tally.add(sample);
        }
        return true;
    }

    @Override
    public @Nullable Fork fork() {
        if (tally.needsOrder()) {
            return null;
        }
        TallyScan other = new TallyScan(tally.emptyCopy(), forRule, node, expired);
        return forkTo(other, other::add, other.tally::heapBytes, () -> tally.merge(other.tally.toPart()));
    }

    private RangeTally.@Nullable Sample sample(LogLine line, long nanos) {
        return tally.sample(line, forRule ? SkewedLogs.countedNanos(line.row(), nanos) : nanos);
    }

    @Override
    public boolean test(LogStream stream, LogRow row, long nanos) {
        tested = sample(lineOf(stream, row), nanos);
        return tested != null;
    }

    @Override
    public boolean count(LogScan.Group rows) {
        return tally.addAll(Objects.requireNonNull(tested), rows);
    }

    @Override
    public long period(long nanos) {
        return tally.period(nanos);
    }
}
