package io.gossamer.logs.query;

import com.google.protobuf.util.Timestamps;
import io.gossamer.core.time.TimeRange;
import io.gossamer.logs.logql.LogLimits;
import io.gossamer.logs.logql.LogStream;
import io.gossamer.logs.logql.RangeTally;
import io.gossamer.logs.logql.SearchTranslator;
import io.gossamer.logs.logql.WantedLabels;
import io.gossamer.promql.syntax.QueryException;
import io.gossamer.proto.AppLog;
import io.gossamer.proto.LogRangeRequest;
import io.gossamer.proto.LogTailPositions;
import io.gossamer.proto.SearchLogsRequest;
import io.gossamer.proto.ShardReply;
import io.gossamer.proto.ShardRequest;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.Tier;
import io.gossamer.storage.trace.TraceStore;
import io.gossamer.storage.trace.internal.FirstLogs;
import io.gossamer.storage.trace.internal.LogScan;
import io.gossamer.storage.trace.internal.SpareThreads;
import io.gossamer.telemetry.ingest.LogBacklog;
import io.gossamer.telemetry.ingest.SkewedLogs;
import io.gossamer.telemetry.query.LogReader;
import io.gossamer.telemetry.query.TraceIdParser;
import io.grpc.Context;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** This node's part of a log query. Thread-safe. */
public record LogShard(
        Supplier<String> node,
        SkewedLogs skewed,
        LongSupplier nanoTime,
        Supplier<List<LogBacklog>> backlogs,
        ScanThreads threads)
        implements LogReader {
    private static final long CONTEXT_NANOS = Duration.ofDays(1).toNanos();

    /** For a store that no follower fills, and whose scans borrow no threads. */
    public LogShard(Supplier<String> node, SkewedLogs skewed, LongSupplier nanoTime) {
        this(node, skewed, nanoTime, List::of, ScanThreads.NONE);
    }

    @Override
    public void read(TraceStore store, ShardRequest request, ShardReply.Builder reply) throws StorageException {
        if (!mayBorrowThreads(request)) {
            read(store, request, null, reply);
            return;
        }
        try (ScanThreads.Loan loan = threads.open()) {
            read(store, request, loan, reply);
        }
    }

    /** Borrowed threads have a low priority, and a rule or a lookup must not wait for one. Following needs the order of arrival. */
    private static boolean mayBorrowThreads(ShardRequest request) {
        return LogReader.scansLogs(request)
                && !request.getLogRange().getForRule()
                && !LogTail.continues(request.getLogs());
    }

    private void read(TraceStore store, ShardRequest request, @Nullable SpareThreads spare, ShardReply.Builder reply)
            throws StorageException {
        long deadline = nanoTime.getAsLong() + LogLimits.SCAN_TIME_MAX.toNanos();
        Context caller = Context.current();
        BooleanSupplier expired = () -> nanoTime.getAsLong() - deadline > 0 || caller.isCancelled();
        reply.setConditionsApplied(true).setPatternApplied(true).setLogqlApplied(true);
        try {
            if (request.hasLogRange()) {
                reply.setLogRange(tally(store, request.getLogRange(), expired, spare, reply::addWarnings)
                        .toPart());
            } else if (request.hasLogSummary()) {
                LogSummary.read(store, backlogs.get(), request, node.get(), expired, spare, reply);
            } else if (!request.getLogs().getAround().isEmpty()) {
                around(store, request, expired, reply);
            } else if (LogTail.continues(request.getLogs())) {
                arrivals(store, scan(request.getLogs(), expired), request, reply);
            } else if (mayMatch(store, request.getLogs())) {
                SearchScan scan = new SearchScan(request.getLogs(), request, node.get(), expired);
                scan.spareThreads = spare;
                search(store, scan, reply);
            }
        } catch (QueryException refused) {
            reply.setLogError(refused.getMessage());
        }
    }

    /** Every lookup of a trace asks for its logs, and the index can rule them out for less than it costs to prepare a scan. */
    private static boolean mayMatch(TraceStore store, SearchLogsRequest filter) throws StorageException {
        return filter.getTraceId().isEmpty()
                || !filter.getFollow().isEmpty()
                || store.mayHaveLogs(TraceIdParser.parse(filter.getTraceId()));
    }

    private PipelineScan scan(SearchLogsRequest filter, BooleanSupplier expired) {
        return new PipelineScan(SearchTranslator.translate(filter), WantedLabels.ALL, node.get(), expired);
    }

    /** By service, the records that count in a rule with this filter. */
    public Map<String, Long> count(TraceStore store, SearchLogsRequest filter, BooleanSupplier expired)
            throws StorageException {
        TimeRange range = new TimeRange(Timestamps.toNanos(filter.getStart()), Timestamps.toNanos(filter.getEnd()));
        LogRangeRequest request = RangeTally.over("count_over_time", SearchTranslator.translate(filter), range)
                .addBy(LogStream.SERVICE)
                .setOnlyBy(true)
                .setForRule(true)
                .build();
        Map<String, Long> counts = new HashMap<>();
        tally(store, request, expired, null, warning -> {})
                .totals()
                .forEach((labels, count) -> counts.put(labels.get(LogStream.SERVICE), count));
        return counts;
    }

    private RangeTally tally(
            TraceStore store,
            LogRangeRequest request,
            BooleanSupplier expired,
            @Nullable SpareThreads spare,
            Consumer<String> warnings)
            throws StorageException {
        RangeTally tally = new RangeTally(request);
        TallyScan scan = new TallyScan(tally, request.getForRule(), node.get(), expired);
        scan.spareThreads = spare;
        TimeRange whole = tally.range();
        boolean forRule = request.getForRule();
        Map<Long, Long> ranges = forRule
                ? skewed.rangesToScan(whole.fromNanos(), whole.toNanos())
                : Map.of(whole.fromNanos(), whole.toNanos());
        for (Map.Entry<Long, Long> range : ranges.entrySet()) {
            scan.run(store, range.getKey(), range.getValue());
        }
        scan.uncounted(store, backlogs.get(), whole.fromNanos(), whole.toNanos())
                .forEach(warnings);
        return tally;
    }

    private void search(TraceStore store, SearchScan scan, ShardReply.Builder reply) throws StorageException {
        scan.run(store);
        reply.addAllLogs(scan.found.values()).setTruncated(scan.found.isFull()).setLogPosition(scan.position);
        // A full page has narrowed the range to what it covers.
        reply.addAllWarnings(scan.gaps(store, backlogs.get(), scan.fromNanos, scan.toNanos));
    }

    private void around(TraceStore store, ShardRequest request, BooleanSupplier expired, ShardReply.Builder reply)
            throws StorageException {
        LogId id = LogId.parse(request.getLogs().getAround());
        long time = id.rank().timeNanos();
        ShardRequest after = request.toBuilder()
                .setFromNanos(time)
                .setToNanos(time + CONTEXT_NANOS)
                .build();
        neighbours(store, id, true, after, expired).forEach(log -> reply.addLogs(0, log));
        ShardRequest before = request.toBuilder()
                .setFromNanos(time - CONTEXT_NANOS)
                .setToNanos(time + 1)
                .setLimit(request.getLimit() + 1)
                .build();
        reply.addAllLogs(neighbours(store, id, false, before, expired));
    }

    /** The nearest come first. A line counts among its own earlier neighbours. */
    private List<AppLog> neighbours(
            TraceStore store, LogId id, boolean later, ShardRequest request, BooleanSupplier expired)
            throws StorageException {
        SearchLogsRequest all =
                SearchLogsRequest.newBuilder().setOldestFirst(later).build();
        SearchScan scan = new SearchScan(all, request, node.get(), expired);
        scan.tiers = Set.of(id.rank().position() < 0 ? Tier.KEPT : Tier.RECENT);
        scan.origins = origin -> LogId.hashOf(origin) == id.originHash();
        scan.condition = line -> (FirstLogs.Rank.of(line.row()).compareTo(id.rank()) > 0) == later;
        scan.run(store);
        return scan.found.values();
    }

    /** In order of arrival. */
    private void arrivals(TraceStore store, PipelineScan scan, ShardRequest request, ShardReply.Builder reply)
            throws StorageException {
        LogTailPositions positions = LogTail.positions(request.getLogs());
        String holder = node.get();
        scan.order = LogScan.Order.ARRIVAL;
        scan.position = positions.getByNodeOrDefault(holder, 0);
        AtomicLong bytes = new AtomicLong();
        scan.run(store, positions.containsByNode(holder) ? 0 : positions.getSinceNanos(), Long.MAX_VALUE, line -> {
            if (scan.matches(line)) {
                AppLog log = LogMapper.describe(
                        line.row().entry(), line, holder, request.getLogs().getLabels());
                reply.addLogs(log);
                bytes.addAndGet(LogMapper.size(log));
            }
            return reply.getLogsCount() < request.getLimit() && bytes.get() < request.getMaxBytes();
        });
        reply.setLogPosition(scan.position);
    }
}
