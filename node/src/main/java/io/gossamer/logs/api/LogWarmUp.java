package io.gossamer.logs.api;

import io.gossamer.core.http.message.HttpCall;
import io.gossamer.logs.query.LogQueries;
import io.gossamer.proto.TraceQueryGrpc;
import io.gossamer.telemetry.query.QueryRoutes;
import io.gossamer.telemetry.query.ReadMemory;
import io.gossamer.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * Rehearses searches and counts through the code of their routes, so that a user's first query does not wait for that code to be loaded and
 * linked. Its queries cover one instant, and so read only a block or two. Not thread-safe.
 */
final class LogWarmUp {
    /** A node with few logs keeps the memory that the code would take. */
    static final int AFTER_LINES = 10_000;

    private static final int ROUNDS_MAX = 20;

    /** Of all rounds together. A busy node stops sooner. */
    private static final Duration TIME_MAX = Duration.ofSeconds(3);

    /** They need no stored text: the first finds nothing, and the others every line. */
    private static final List<String> LOKI_QUERIES = List.of(
            "{service_name=~`.+`} |~ `\\bno_such_word\\b`",
            "{service_name!=``} |~ `\\bno_such_word\\b|^` != `no such text`",
            "sum by (level) (count_over_time({} != `=no` | logfmt | drop __error__ [2ms] offset -1ms))");

    private final LogQueries queries;
    private final QueryRoutes routes;
    private final LokiApi loki;
    private final Clock clock;
    private final String start;
    private final String end;
    private int rounds;
    private long spentNanos;

    /**
     * @param queries that ask no other node
     * @param lineNanos the time of a stored line
     */
    LogWarmUp(LogQueries queries, QueryRoutes routes, Clock clock, long lineNanos) {
        this.queries = queries;
        this.routes = routes;
        this.clock = clock;
        loki = new LokiApi(queries, routes, clock);
        start = Instant.EPOCH.plusNanos(lineNanos).toString();
        end = Instant.EPOCH.plusNanos(lineNanos).plusMillis(1).toString();
    }

    /** Runs one round, and returns whether another should follow. Blocks, and throws what a query throws. */
    boolean round() {
        long began = clock.monotonicNanos();
        for (String query : LOKI_QUERIES) {
            HttpCall call = HttpCall.local(Map.of("query", query, "start", start, "end", end, "limit", "1"));
            routes.submit(ReadMemory.Lane.LOG_SCAN, budget -> loki.rangeQuery(new LokiRequest(call, clock)))
                    .join();
        }
        Map<String, String> words = Map.of("query", "-no_such_word", "since", start, "until", end, "limit", "1");
        routes.rehearse(TraceQueryGrpc.getSearchLogsMethod(), ReadMemory.Lane.LOG_SCAN, words, queries::search);
        routes.rehearse(TraceQueryGrpc.getSummarizeLogsMethod(), ReadMemory.Lane.LOG_SCAN, words, queries::summarize);
        spentNanos += clock.monotonicNanos() - began;
        return ++rounds < ROUNDS_MAX && spentNanos < TIME_MAX.toNanos();
    }
}
