package io.gossamer.logs.query;

import io.gossamer.logs.logql.LogLine;
import io.gossamer.logs.logql.SearchTranslator;
import io.gossamer.logs.logql.WantedLabels;
import io.gossamer.proto.AppLog;
import io.gossamer.proto.SearchLogsRequest;
import io.gossamer.proto.ShardRequest;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.Tier;
import io.gossamer.storage.trace.TraceStore;
import io.gossamer.storage.trace.internal.FirstLogs;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** Keeps the first lines that match, as many as a request allows. It reads both tiers, and the copies of other nodes' records too. */
final class SearchScan extends PipelineScan {
    final FirstLogs<AppLog> found;

    /** A further condition on the lines. */
    Predicate<LogLine> condition = line -> true;

    private final SearchLogsRequest filter;
    private final ShardRequest request;

    /** The request gives the range, the limits and the form of the lines. */
    SearchScan(SearchLogsRequest filter, ShardRequest request, String node, BooleanSupplier expired) {
        super(SearchTranslator.translate(filter), WantedLabels.ALL, node, expired);
        this.filter = filter;
        this.request = request;
        order = filter.getOldestFirst() ? Order.OLDEST_FIRST : Order.NEWEST_FIRST;
        tiers = Set.of(Tier.values());
        origins = origin -> true;
        found = new FirstLogs<>(this, request.getLimit(), request.getMaxBytes());
    }

    void run(TraceStore store) throws StorageException {
        run(store, request.getFromNanos(), request.getToNanos(), this::add);
    }

    private boolean add(LogLine line) {
        if (found.wants(line.row()) && condition.test(line) && matches(line)) {
            LogEntry entry = line.row().entry();
            AppLog log = LogMapper.describe(entry, line, node, request.getLogs().getLabels());
            found.add(line.row(), entry, log, LogMapper.size(log));
        }
        return true;
    }

    @Override
    public Fork fork() {
        SearchScan other = new SearchScan(filter, request, node, expired);
        other.condition = condition;
        return forkTo(other, other::add, other.found::heldBytes, () -> found.addAll(other.found));
    }
}
