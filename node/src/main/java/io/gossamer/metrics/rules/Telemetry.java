package io.gossamer.metrics.rules;

import io.gossamer.promql.QueryResult;
import io.gossamer.proto.SearchLogsRequest;
import io.gossamer.proto.TraceQlReply;
import io.gossamer.proto.TraceQlRequest;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** The spans and logs that rules can read. All methods block, and throw {@link CallFailure} or {@link IllegalArgumentException}. */
public interface Telemetry {
    /** Runs a query over the whole mesh. */
    TraceQlReply traceQl(TraceQlRequest request);

    /** Runs a metric query over the whole mesh. */
    QueryResult logQl(String query, long timeMillis);

    /** By service, the number of matching records that this node received. */
    Map<String, Long> countLogs(SearchLogsRequest filter, BooleanSupplier expired);

    /** PromQL that reads as far back as a LogQL query, and reacts to missing data in the same way. */
    String promQlLike(String logQl);
}
