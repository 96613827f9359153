package io.gossamer.logs.query;

import io.gossamer.core.rpc.CallFailure;
import io.gossamer.logs.logql.LogLimits;
import io.gossamer.logs.logql.LogLine;
import io.gossamer.logs.logql.LogPipeline;
import io.gossamer.logs.logql.LogStream;
import io.gossamer.logs.logql.WantedLabels;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.TraceStore;
import io.gossamer.storage.trace.internal.LogRow;
import io.gossamer.storage.trace.internal.LogScan;
import io.gossamer.telemetry.ingest.LogBacklog;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Passes the rows of the streams that a pipeline selects to a visitor, which runs the stages. */
class PipelineScan extends LogScan<LogStream> {
    private final LogPipeline pipeline;
    private final WantedLabels wanted;
    private final WantedLabels wantedByStages;
    final String node;
    final BooleanSupplier expired;
    private Predicate<LogLine> visitor = line -> false;
    private int rows;

    /** The other nodes whose streams the pipeline selects, but {@link #origins} does not. */
    private final Set<String> leftOut = new TreeSet<>();

    /** By default, copies of other nodes' records do not count. */
    Predicate<Origin> origins = origin -> origin.node().isEmpty();

    PipelineScan(LogPipeline pipeline, WantedLabels wanted, String node, BooleanSupplier expired) {
        this.pipeline = pipeline;
        this.wanted = wanted;
        wantedByStages = pipeline.wanted(List.of());
        this.node = node;
        this.expired = expired;
        pipeline.narrow(this);
    }

    /** The visitor returns false to end the scan. */
    void run(TraceStore store, long from, long to, Predicate<LogLine> each) throws StorageException {
        fromNanos = from;
        toNanos = to;
        visitor = each;
        store.scanLogs(this);
    }

    /**
     * Makes a new scan a fork of this one.
     *
     * @param heldBytes the size of its result
     * @param join adds its result to that of this scan
     */
    final Fork forkTo(PipelineScan other, Predicate<LogLine> each, LongSupplier heldBytes, Runnable join) {
        other.fromNanos = fromNanos;
        other.toNanos = toNanos;
        other.tiers = tiers;
        other.origins = origins;
        other.visitor = each;
        return new Fork() {
            @Override
            public LogScan<?> scan() {
                return other;
            }

            @Override
            public boolean isFull() {
                return heldBytes.getAsLong() > LogLimits.FORK_BYTES_MAX;
            }

            @Override
            public void join() {
                leftOut.addAll(other.leftOut);
                segmentsRead += other.segmentsRead;
                join.run();
            }
        };
    }

    boolean matches(LogLine line) {
        return pipeline.apply(line);
    }

    @Override
    public @Nullable LogStream select(Origin origin) {
        LogStream stream = LogStream.of(origin, node);
        if (!pipeline.selects(stream)) {
            return null;
        }
        if (origins.test(origin)) {
            return stream;
        }
        leftOut.add(origin.node());
        return null;
    }

    @Override
    public boolean visit(LogStream stream, LogRow row) {
        return visitor.test(lineOf(stream, row));
    }

    @Override
    public boolean test(LogStream stream, LogRow row, long nanos) {
        return pipeline.apply(lineOf(stream, row, wantedByStages));
    }

    final LogLine lineOf(LogStream stream, LogRow row) {
        return lineOf(stream, row, wanted);
    }

    private LogLine lineOf(LogStream stream, LogRow row, WantedLabels labels) {
        if (++rows % 32 == 0) {
            checkDeadline();
        }
        return new LogLine(stream, row, labels);
    }

    /** After a count, says what it lacks: the gaps, and the lines that came with a hand-over, an adoption or a backup, which may be elsewhere too. */
    final List<String> uncounted(TraceStore store, List<LogBacklog> backlogs, long from, long to) {
        List<String> warnings = new ArrayList<>();
        if (!leftOut.isEmpty()) {
            warnings.add("Lines that " + node + " has taken over from " + String.join(", ", leftOut)
                    + " are not counted. Searches and deletions include them.");
        }
        warnings.addAll(gaps(store, backlogs, from, to));
        return warnings;
    }

    /** Says what retention has deleted of the selected streams in a range, and what has not been read yet. */
    final List<String> gaps(TraceStore store, List<LogBacklog> backlogs, long from, long to) {
        if (trace != null) {
            return List.of();
        }
        List<String> warnings = new ArrayList<>(GapWarnings.of(
                node,
                store.logGaps(from, to).stream()
                        .filter(gap -> select(gap.origin()) != null)
                        .toList()));
        List<LogBacklog> unread = backlogs.stream()
                .filter(each ->
                        each.fromNanos() < to && each.origin().stream().allMatch(origin -> select(origin) != null))
                .toList();
        if (!unread.isEmpty()) {
            warnings.add("The newest lines of " + node + " may be missing: " + LogBacklog.describe(unread) + ".");
        }
        return warnings;
    }

    @Override
    public void checkDeadline() {
        if (expired.getAsBoolean()) {
            // An asking node would take a timeout for silence, and lose the reason.
            throw new CallFailure(
                    CallFailure.Kind.CONFLICT,
                    "reading its logs took too long",
                    "use a shorter range, select fewer streams, or search for a whole word");
        }
    }
}
