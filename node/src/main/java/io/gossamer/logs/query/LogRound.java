package io.gossamer.logs.query;

import io.gossamer.promql.syntax.QueryException;
import io.gossamer.proto.AppLog;
import io.gossamer.proto.SearchLogsRequest;
import io.gossamer.proto.ShardReply;
import io.gossamer.proto.ShardRequest;
import io.gossamer.telemetry.query.LogReader;
import io.gossamer.telemetry.query.QueryRun;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Asks nodes for their part of a log query. */
final class LogRound {
    private LogRound() {}

    /** A node whose release has ignored part of the question is named as missing, unless it has no records that could match. */
    static Map<String, ShardReply> ask(QueryRun run, Set<String> nodes, ShardRequest.Builder request) {
        if (nodes.size() > 1
                && LogReader.scansLogs(request)
                && !run.askedStores().containsAll(nodes)) {
            // A scan has a long timeout, so an empty question first rules out silent nodes.
            run.ask(nodes, ShardRequest.newBuilder().setLinks(ShardRequest.Links.getDefaultInstance()));
        }
        SearchLogsRequest filter =
                request.hasLogs() ? request.getLogs() : request.getLogSummary().getFilter();
        Map<String, ShardReply> replies = new TreeMap<>();
        run.ask(nodes, request).forEach((node, reply) -> {
            if (!reply.getLogError().isEmpty()) {
                throw QueryException.execution(reply.getLogError());
            }
            String lacking = lacking(filter, reply);
            if (lacking.isEmpty()) {
                replies.put(node, reply);
            } else {
                run.exclude(node, "it runs an older release that cannot " + lacking);
            }
        });
        return replies;
    }

    private static String lacking(SearchLogsRequest filter, ShardReply reply) {
        if (reply.getLogqlApplied()
                || (reply.getLogsCount() == 0 && reply.getLogSummary().getRecords() == 0)) {
            return "";
        }
        if (!filter.getFollow().isEmpty()) {
            return "follow logs";
        }
        if (!filter.getQuery().isBlank()
                || filter.getOldestFirst()
                || filter.getLabels()
                || !filter.getAround().isEmpty()) {
            return "search by words or LogQL, only for a substring";
        }
        if (reply.hasLogSummary()) {
            return "";
        }
        if (!filter.getAttributes().isBlank() && !reply.getConditionsApplied()) {
            return "filter logs by attribute";
        }
        return filter.getPattern().isEmpty() || reply.getPatternApplied() ? "" : "filter logs by pattern";
    }

    /** A second copy names the node that first received it. */
    static AppLog heldBy(String node, AppLog log) {
        return log.getNode().isEmpty() ? log.toBuilder().setNode(node).build() : log;
    }
}
