package io.gossamer.logs.api;

import io.gossamer.logs.logql.LogLimits;
import io.gossamer.logs.query.LogQueries;
import io.gossamer.promql.api.ApiJson;
import io.gossamer.proto.AppLog;
import io.gossamer.proto.SearchLogsReply;
import io.gossamer.proto.SearchLogsRequest;
import io.gossamer.telemetry.query.PageTokens;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** The messages for one client of {@code tail}: the latest lines, and then those that arrive. For one thread at a time. */
final class LokiTail {
    private final LogQueries queries;
    private final SearchLogsRequest.Builder search;
    private final boolean categorized;
    private List<String> reported = List.of();

    LokiTail(LogQueries queries, LokiRequest request) {
        this.queries = queries;
        categorized = request.categorizesLabels();
        search = request.search(request.query(), Duration.ofHours(1))
                .clearEnd()
                .setFollow(LogQueries.START_FOLLOWING)
                .setLimit(Math.min(PageTokens.LIMIT_MAX, request.count("limit", 100, LogLimits.LINES_MAX)));
    }

    /** Blocks. Empty if there is nothing new. */
    byte[] next() {
        SearchLogsReply reply = queries.search(search.build());
        search.setFollow(reply.getFollow()).clearLimit();
        List<String> warnings = LokiJson.warnings(reply.getCoverage());
        if (reply.getLogsCount() == 0 && warnings.equals(reported)) {
            return new byte[0];
        }
        reported = warnings;
        List<AppLog> oldestFirst = new ArrayList<>(reply.getLogsList());
        Collections.reverse(oldestFirst);
        return ApiJson.reply(200, json -> {
                    LokiJson.writeStreams(json, "streams", oldestFirst, categorized);
                    ApiJson.writeIfAny(json, "warnings", warnings);
                })
                .body();
    }
}
