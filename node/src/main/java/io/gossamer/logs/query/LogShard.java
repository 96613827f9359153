package io.gossamer.logs.query;

import com.google.protobuf.util.Timestamps;
import io.gossamer.core.time.TimeRange;
import io.gossamer.logs.logql.LogLimits;
import io.gossamer.logs.logql.LogLine;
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
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.Tier;
import io.gossamer.storage.trace.TraceStore;
import io.gossamer.storage.trace.internal.FirstLogs;
import io.gossamer.storage.trace.internal.LogScan;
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
import java.util.function.Predicate;
import java.util.function.Supplier;

/** This node's part of a log query. Thread-safe. */
public record LogShard(
        Supplier<String> node, SkewedLogs skewed, LongSupplier nanoTime, Supplier<List<LogBacklog>> backlogs)
        implements LogReader {
    private static final long CONTEXT_NANOS = Duration.ofDays(1).toNanos();

    /** For a store that no follower fills. */
    public LogShard(Supplier<String> node, SkewedLogs skewed, LongSupplier nanoTime) {
        this(node, skewed, nanoTime, List::of);
    }

    @Override
    public void read(TraceStore store, ShardRequest request, ShardReply.Builder reply) throws StorageException {
        long deadline = nanoTime.getAsLong() + LogLimits.SCAN_TIME_MAX.toNanos();
        Context caller = Context.current();
        BooleanSupplier expired = () -> nanoTime.getAsLong() - deadline > 0 || caller.isCancelled();
        reply.setConditionsApplied(true).setPatternApplied(true).setLogqlApplied(true);
        try {
            if (request.hasLogRange()) {
                reply.setLogRange(tally(store, request.getLogRange(), expired, reply::addWarnings)
                        .toPart());
            } else if (request.hasLogSummary()) {
                LogSummary.read(store, backlogs.get(), request, node.get(), expired, reply);
            } else if (!request.getLogs().getAround().isEmpty()) {
                around(store, request, expired, reply);
            } else if (LogTail.continues(request.getLogs())) {
                arrivals(store, scan(request.getLogs(), expired), request, reply);
            } else if (mayMatch(store, request.getLogs())) {
                search(store, scan(request.getLogs(), expired), request, reply);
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
        tally(store, request, expired, warning -> {})
                .totals()
                .forEach((labels, count) -> counts.put(labels.get(LogStream.SERVICE), count));
        return counts;
    }

    private RangeTally tally(
            TraceStore store, LogRangeRequest request, BooleanSupplier expired, Consumer<String> warnings)
            throws StorageException {
        RangeTally tally = new RangeTally(request);
        TallyScan scan = new TallyScan(tally, request.getForRule(), node.get(), expired);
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

    private void search(TraceStore store, PipelineScan scan, ShardRequest request, ShardReply.Builder reply)
            throws StorageException {
        scan.order = request.getLogs().getOldestFirst() ? LogScan.Order.OLDEST_FIRST : LogScan.Order.NEWEST_FIRST;
        scan.tiers = Set.of(Tier.values());
        scan.origins = origin -> true;
        FirstLogs<AppLog> found = first(store, scan, request, scan::matches);
        reply.addAllLogs(found.values()).setTruncated(found.isFull()).setLogPosition(scan.position);
        // A full page has narrowed the range to what it covers.
        reply.addAllWarnings(scan.gaps(store, backlogs.get(), scan.fromNanos, scan.toNanos));
    }

    private FirstLogs<AppLog> first(TraceStore store, PipelineScan scan, ShardRequest request, Predicate<LogLine> test)
            throws StorageException {
        FirstLogs<AppLog> found = new FirstLogs<>(scan, request.getLimit(), request.getMaxBytes());
        String holder = node.get();
        scan.run(store, request.getFromNanos(), request.getToNanos(), line -> {
            if (found.wants(line.row()) && test.test(line)) {
                LogEntry entry = line.row().entry();
                AppLog log = LogMapper.describe(
                        entry, line, holder, request.getLogs().getLabels());
                found.add(line.row(), entry, log, LogMapper.size(log));
            }
            return true;
        });
        return found;
    }

    private void around(TraceStore store, ShardRequest request, BooleanSupplier expired, ShardReply.Builder reply)
            throws StorageException {
        LogId id = LogId.parse(request.getLogs().getAround());
        long time = id.rank().timeNanos();
        PipelineScan scan = scan(SearchLogsRequest.getDefaultInstance(), expired);
        scan.tiers = Set.of(id.rank().position() < 0 ? Tier.KEPT : Tier.RECENT);
        scan.origins = origin -> origin.hashCode() == id.originHash();
        Predicate<LogLine> isLater = line -> FirstLogs.Rank.of(line.row()).compareTo(id.rank()) > 0;
        scan.order = LogScan.Order.OLDEST_FIRST;
        ShardRequest after = request.toBuilder()
                .setFromNanos(time)
                .setToNanos(time + CONTEXT_NANOS)
                .build();
        first(store, scan, after, isLater).values().forEach(log -> reply.addLogs(0, log));
        scan.order = LogScan.Order.NEWEST_FIRST;
        ShardRequest before = request.toBuilder()
                .setFromNanos(time - CONTEXT_NANOS)
                .setToNanos(time + 1)
                .setLimit(request.getLimit() + 1)
                .build();
        reply.addAllLogs(first(store, scan, before, isLater.negate()).values());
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
