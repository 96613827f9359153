package io.gossamer.logs.query;

import io.gossamer.core.rpc.CallFailure;
import io.gossamer.promql.syntax.QueryException;
import io.gossamer.proto.AppLog;
import io.gossamer.proto.QueryCoverage;
import io.gossamer.proto.ShardReply;
import io.gossamer.proto.ShardRequest;
import io.gossamer.telemetry.query.LogReader;
import io.gossamer.telemetry.query.QueryRun;
import java.util.Collection;
import java.util.Map;
import java.util.Set;

/** Asks nodes for their part of a log query. */
final class LogRound {
    private LogRound() {}

    /** A node whose release has ignored part of the question is named as missing, unless it has no records that could match. */
    static Map<String, ShardReply> ask(QueryRun run, Set<String> nodes, ShardRequest.Builder request) {
        if (LogReader.scansLogs(request) && !run.askedStores().containsAll(nodes)) {
            // A scan has a long timeout, so an empty question first rules out silent nodes.
            run.ask(nodes, ShardRequest.newBuilder().setLinks(ShardRequest.Links.getDefaultInstance()));
        }
        Set<String> silent = run.missingNodes();
        Map<String, ShardReply> answers = run.ask(nodes, request);
        if (needsEveryScan(request, answers.values())) {
            refuseFailedScans(run, silent);
        }
        answers.forEach((node, reply) -> {
            if (!reply.getLogError().isEmpty()) {
                throw QueryException.execution(reply.getLogError());
            }
            reply.getWarningsList().forEach(run::warn);
        });
        return answers;
    }

    /** A count, or an empty search, would pass for the whole answer. A rule knows what a missing node means, and following catches up later. */
    private static boolean needsEveryScan(ShardRequest.Builder request, Collection<ShardReply> answers) {
        return LogReader.scansLogs(request)
                && !request.getLogRange().getForRule()
                && request.getLogs().getFollow().isEmpty()
                && answers.stream().allMatch(reply -> reply.getLogsCount() == 0);
    }

    /** Throws if a node that runs has not finished its scan. */
    private static void refuseFailedScans(QueryRun run, Set<String> silent) {
        for (QueryCoverage.Missing missing : run.coverage().getMissingList()) {
            if (!silent.contains(missing.getNode())) {
                throw new CallFailure(
                        CallFailure.Kind.TIMEOUT,
                        "the query did not finish on " + missing.getNode() + ": " + missing.getReason(),
                        "");
            }
        }
    }

    /** A second copy names the node that first received it. */
    static AppLog heldBy(String node, AppLog log) {
        return log.getNode().isEmpty() ? log.toBuilder().setNode(node).build() : log;
    }
}
