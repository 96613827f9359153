package io.gossamer.logs.query;

import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.time.TimeRange;
import io.gossamer.logs.logql.LogMetricQuery;
import io.gossamer.logs.logql.LogStream;
import io.gossamer.logs.logql.RangeTally;
import io.gossamer.logs.logql.SearchTranslator;
import io.gossamer.promql.QueryResult;
import io.gossamer.promql.api.QueryMessages;
import io.gossamer.promql.model.Labels;
import io.gossamer.promql.syntax.QueryException;
import io.gossamer.promql.syntax.Steps;
import io.gossamer.proto.LogRangeRequest;
import io.gossamer.proto.QueryCoverage;
import io.gossamer.proto.SearchLogsReply;
import io.gossamer.proto.SearchLogsRequest;
import io.gossamer.proto.ShardReply;
import io.gossamer.proto.ShardRequest;
import io.gossamer.proto.SummarizeLogsReply;
import io.gossamer.proto.TopLogValuesReply;
import io.gossamer.storage.trace.TraceStore;
import io.gossamer.storage.trace.internal.LogText;
import io.gossamer.telemetry.query.PageTokens;
import io.gossamer.telemetry.query.QueryRun;
import io.gossamer.telemetry.query.ReadMemory;
import io.gossamer.telemetry.query.StoreQueries;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** Log queries over the whole mesh. They block, and throw {@link CallFailure}. Thread-safe. */
public final class LogQueries {
    /** The first value of {@link SearchLogsRequest#getFollow}. */
    public static final String START_FOLLOWING = "start";

    private final StoreQueries queries;
    private final LongSupplier wallMillis;

    /** One number per series, for a whole time range. */
    public record Totals(Map<Labels, Long> bySeries, long records, QueryCoverage coverage) {
        public List<Map.Entry<Labels, Long>> largestFirst() {
            return bySeries.entrySet().stream()
                    .sorted(Map.Entry.<Labels, Long>comparingByValue().reversed())
                    .toList();
        }
    }

    public LogQueries(StoreQueries queries, LongSupplier wallMillis) {
        this.queries = queries;
        this.wallMillis = wallMillis;
    }

    private <R> R run(Function<QueryRun, R> query) {
        try {
            return queries.run(query);
        } catch (QueryException refused) {
            throw QueryMessages.failure(refused);
        }
    }

    /** The logs of a trace, from the nodes that were asked for its spans. */
    public static SearchLogsReply.Builder ofTrace(QueryRun run, SearchLogsRequest request) {
        return LogSearch.page(run, run.askedStores(), request, TimeRange.ALL, 0);
    }

    public SearchLogsReply search(SearchLogsRequest request) {
        return run(run -> {
            // Bad input fails here, or every node would be reported as failing.
            String logQl = SearchTranslator.translate(request).toString();
            SearchLogsReply.Builder reply =
                    records(run, request).setLogql(logQl).setCoverage(run.coverage());
            return (request.getAttributes().isBlank() ? reply : reply.setAttributes(request.getAttributes())).build();
        });
    }

    private SearchLogsReply.Builder records(QueryRun run, SearchLogsRequest request) {
        if (!request.getAround().isEmpty()) {
            return around(run, request);
        }
        if (LogTail.continues(request)) {
            return LogTail.next(run, request, PageTokens.limit(request.getLimit(), PageTokens.LIMIT_MAX));
        }
        boolean unbounded = !request.getTraceId().isEmpty()
                && !request.hasStart()
                && !request.hasEnd()
                && request.getLookbackSeconds() == 0;
        return LogSearch.page(
                run,
                run.stores(),
                request,
                unbounded ? TimeRange.ALL : range(request),
                wallMillis.getAsLong() * 1_000_000);
    }

    private static SearchLogsReply.Builder around(QueryRun run, SearchLogsRequest request) {
        ShardRequest.Builder read = TimeRange.ALL
                .request()
                .setLogs(request)
                .setLimit(PageTokens.limit(request.getLimit(), 10))
                .setMaxBytes(2 << 20);
        SearchLogsReply.Builder reply = SearchLogsReply.newBuilder();
        LogRound.ask(run, Set.of(LogId.parse(request.getAround()).holder()), read)
                .forEach((node, part) -> part.getLogsList().forEach(log -> reply.addLogs(LogRound.heldBy(node, log))));
        return reply;
    }

    /** Reads pages until it has {@code count} records. The request's own limit is ignored. */
    public SearchLogsReply collect(SearchLogsRequest request, int count) {
        return run(run -> {
            SearchLogsReply.Builder all = SearchLogsReply.newBuilder()
                    .setLogql(SearchTranslator.translate(request).toString());
            SearchLogsRequest.Builder next = request.toBuilder();
            for (long bytes = 0; all.getLogsCount() < count; ) {
                if (bytes > TraceStore.BATCH_BYTES_MAX || run.isOverdue()) {
                    run.warn("Only the first " + all.getLogsCount()
                            + " lines fit the limits on size and time. Use a shorter range for the rest.");
                    break;
                }
                SearchLogsReply page = records(
                                run,
                                next.setLimit(Math.min(PageTokens.LIMIT_MAX, count - all.getLogsCount()))
                                        .build())
                        .build();
                bytes += page.getSerializedSize();
                run.memory()
                        .charge(4
                                * page.getLogsList().stream()
                                        .mapToLong(LogMapper::size)
                                        .sum());
                all.addAllLogs(page.getLogsList());
                if (page.getNextPageToken().isEmpty()) {
                    break;
                }
                next.setPageToken(page.getNextPageToken());
            }
            return all.setCoverage(run.coverage()).build();
        });
    }

    public SummarizeLogsReply summarize(SearchLogsRequest request) {
        return run(run -> {
            String logQl = SearchTranslator.translate(request).toString();
            return LogSummary.gather(run, request, range(request))
                    .setLogql(logQl)
                    .setCoverage(run.coverage())
                    .build();
        });
    }

    public TopLogValuesReply topValues(SearchLogsRequest request) {

        int limit = PageTokens.limit(request.getLimit(), 10);
        String label = request.getField().isEmpty() ? LogStream.SERVICE : LogText.labelName(request.getField());
        Totals totals = totals("count_over_time", request, List.of(label));
        List<Map.Entry<Labels, Long>> values = totals.largestFirst().stream()
                .filter(each -> each.getKey().size() > 0)
                .toList();
        TopLogValuesReply.Builder reply = TopLogValuesReply.newBuilder()
                .setLabel(label)
                .setRecords(totals.records())
                .setRecordsWithField(
                        values.stream().mapToLong(Map.Entry::getValue).sum())
                .setDistinctValues(values.size())
                .setCoverage(totals.coverage());
        values.stream()
                .limit(limit)
                .forEach(each -> reply.addValuesBuilder()
                        .setValue(each.getKey().get(label))
                        .setRecords(each.getValue()));
        return reply.build();
    }

    /** Applies a range function to the matching records, by some labels or else by stream. */
    public Totals totals(String function, SearchLogsRequest filter, List<String> by) {
        return run(run -> {
            RangeTally tally = gather(
                    run,
                    RangeTally.over(function, SearchTranslator.translate(filter), range(filter))
                            .addAllBy(by.isEmpty() ? List.of(LogStream.NODE) : by)
                            .setOnlyBy(!by.isEmpty())
                            .build());
            return new Totals(tally.totals(), tally.records(), run.coverage());
        });
    }

    /** Runs a metric query. In a rule, a fresh line with a wrong time counts when it was read. */
    public QueryResult metric(String text, Steps steps, boolean forRule) {
        return queries.memory()
                .with(
                        forRule ? ReadMemory.Lane.RULE : ReadMemory.Lane.LOG_SCAN,
                        budget -> evaluate(text, steps, forRule));
    }

    private QueryResult evaluate(String text, Steps steps, boolean forRule) {
        return run(run -> {
            QueryResult result = new LogMetricQuery(text)
                    .run(
                            steps,
                            run::isOverdue,
                            request -> gather(run, request.setForRule(forRule).build()));
            run.memory()
                    .charge(64
                            * result.series().stream()
                                    .mapToLong(series -> series.samples().size())
                                    .sum());
            QueryCoverage coverage = run.coverage();
            Map<String, String> missing = new TreeMap<>();
            coverage.getMissingList().forEach(each -> missing.put(each.getNode(), each.getReason()));
            return new QueryResult(
                    result.type(),
                    result.series(),
                    "",
                    Stream.concat(coverage.getWarningsList().stream(), result.warnings().stream())
                            .toList(),
                    result.infos(),
                    missing);
        });
    }

    private static RangeTally gather(QueryRun run, LogRangeRequest request) {
        RangeTally tally = new RangeTally(request);
        for (ShardReply reply : LogRound.ask(
                        run, run.stores(), ShardRequest.newBuilder().setLogRange(request))
                .values()) {
            long before = tally.heapBytes();
            tally.merge(reply.getLogRange());
            run.memory().charge(tally.heapBytes() - before);
        }
        tally.warning().ifPresent(run::warn);
        return tally;
    }

    private TimeRange range(SearchLogsRequest request) {
        return TimeRange.of(request.getStart(), request.getEnd(), request.getLookbackSeconds(), wallMillis.getAsLong());
    }
}
