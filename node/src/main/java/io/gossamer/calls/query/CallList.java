package io.gossamer.calls.query;

import io.gossamer.mirror.HostQuery;
import io.gossamer.proto.CallPairStats;
import io.gossamer.proto.CallsReply;
import io.gossamer.proto.CallsRequest;
import io.gossamer.proto.LocalCallsReply;
import io.gossamer.proto.QueryCoverage;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;

/** Merges the nodes' calls into the reply of {@code Calls}. */
final class CallList {
    private static final Comparator<CallPairStats> ORDER = Comparator.comparingLong(CallPairStats::getFailed)
            .thenComparingLong(CallPairStats::getCalls)
            .thenComparingLong(CallPairStats::getWaiting)
            .reversed()
            .thenComparing(CallPairStats::getCaller)
            .thenComparing(CallPairStats::getCallee)
            .thenComparing(pair -> pair.getCallerNodesList() + " " + pair.getCalleeNodesList());

    /** Takes the place of the nodes of replicas, and keeps those apart from an outside party of the same name. */
    private static final String ANY_NODE = "*";

    private CallList() {}

    static CallsReply of(CallsRequest request, HostQuery.Replies<LocalCallsReply> replies) {
        Map<CallPair, MeshSum> rows = new HashMap<>();
        for (LocalCallsReply node : replies.replies()) {
            for (LocalCallsReply.Step step : node.getStepsList()) {
                for (LocalCallsReply.Pair pair : step.getPairsList()) {
                    CallPair key = request.getHosts() ? CallPair.of(pair) : merged(pair);
                    boolean fits = rows.size() < CallLimits.ROWS_MAX || rows.containsKey(key);
                    rows.computeIfAbsent(fits ? key : CallPair.OTHER, first -> new MeshSum())
                            .add(node, step, pair, step.getObservedSeconds());
                }
            }
        }
        QueryCoverage.Builder coverage = CallCoverage.of(replies);
        if (rows.containsKey(CallPair.OTHER)) {
            coverage.addWarnings(CallCoverage.OVERFLOW);
        }
        int limit = request.getLimit() == 0 ? CallLimits.LISTED_MAX : request.getLimit();
        return CallsReply.newBuilder()
                .addAllPairs(rows.entrySet().stream()
                        .map(row -> describe(row.getKey(), row.getValue()))
                        .sorted(ORDER)
                        .limit(limit)
                        .toList())
                .setOmitted(Math.max(0, rows.size() - limit))
                .addAllUnobserved(CallCoverage.unobserved(replies.replies()))
                .setCoverage(coverage)
                .build();
    }

    private static CallPair merged(LocalCallsReply.Pair pair) {
        return new CallPair(
                pair.getCaller(),
                pair.getCallerNode().isEmpty() ? "" : ANY_NODE,
                pair.getCallee(),
                pair.getCalleeNode().isEmpty() ? "" : ANY_NODE);
    }

    private static CallPairStats describe(CallPair pair, MeshSum row) {
        CallSum sum = row.sum;
        CallPairStats.Builder stats = CallPairStats.newBuilder()
                .setCaller(pair.caller())
                .setCallee(pair.callee())
                .addAllCallerNodes(row.callerNodes)
                .addAllCalleeNodes(row.calleeNodes)
                .addAllProtocols(sum.protocols)
                .setCalls(sum.calls())
                .setPerSecond(row.perSecond)
                .setFailed(sum.failed())
                .setUnknown(sum.count(Outcome.UNKNOWN))
                .setRejected(sum.count(Outcome.REJECTED))
                .setAbandoned(sum.count(Outcome.ABANDONED))
                .setConnectionsOpened(sum.opened)
                .setAccuracy(Accuracies.label(row.accuracy));
        sum.quantileSeconds(0.5).ifPresent(stats::setP50Seconds);
        sum.quantileSeconds(0.95).ifPresent(stats::setP95Seconds);
        row.waitedPerSecond().ifPresent(stats::setWaitedPerSecond);
        if (sum.hasMessages()) {
            stats.setMessagesIn(sum.messagesIn)
                    .setMessagesOut(sum.messagesOut)
                    .setMessagesEstimated(sum.messagesEstimated);
        }
        sum.commonestError().ifPresent(stats::setCommonestError);
        if (row.current) {
            stats.setConnectionsOpen(sum.open).setWaiting(sum.waiting);
        }
        return stats.build();
    }
}
