package io.gossamer.services;

import io.gossamer.proto.ServiceHealthReport.FailingOperation;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Adds up what the nodes report of a service's failing operations. */
final class OperationLoss {
    /** Among many operations, a few failures in a row are chance. */
    private static final int FAILURES_MIN = 5;

    /** An operation counts only if it has this part of the service's failures, so that a rare one that is always broken does not. */
    private static final double PART_MIN = 0.2;

    private static final double MOST = 0.7;

    private static final class Sum {
        double failed;
        double spans;
        double share;
        long lastedMillis;
    }

    private OperationLoss() {}

    /**
     * Raises the loss of a whole service to that of its worst operation.
     *
     * @param share of the service's requests that failed in the last {@code recentMillis}
     * @param lastingMillis how long failures must go on to count as lasting
     */
    static Loss addTo(Loss service, List<NodeRequests> nodes, double share, long recentMillis, long lastingMillis) {
        Map<String, Sum> sums = sums(nodes, recentMillis);
        double failed = Math.max(
                sums.values().stream().mapToDouble(sum -> sum.failed).sum(),
                nodes.stream().mapToDouble(node -> node.requests().getFailed()).sum());
        Loss loss = service;
        for (Map.Entry<String, Sum> operation : sums.entrySet()) {
            Sum sum = operation.getValue();
            if (sum.failed >= Math.max(FAILURES_MIN, PART_MIN * failed)) {
                boolean named = sum.failed >= failed / 2 && share < MOST * sum.share;
                loss = new Loss(
                        Math.max(loss.certain(), Surprise.atLeast(sum.share, sum.spans)),
                        Math.max(
                                loss.lasting(),
                                sum.lastedMillis < lastingMillis
                                        ? 0
                                        : Surprise.atLeast(sum.share, sum.spans / ShareEvidence.REPEATED_LOOKS)),
                        named ? operation.getKey() : loss.operation(),
                        named ? sum.share : loss.operationShare(),
                        loss.recedes());
            }
        }
        return loss;
    }

    /** A node that does not report an operation serves it well, so each node's share weighs as much as its traffic. */
    private static Map<String, Sum> sums(List<NodeRequests> nodes, long recentMillis) {
        double requests = nodes.stream().mapToDouble(OperationLoss::weight).sum();
        Map<String, Sum> sums = new TreeMap<>();
        for (NodeRequests node : nodes) {
            for (FailingOperation operation : node.requests().getFailingOperationsList()) {
                if (operation.getIdleMillis() <= recentMillis && operation.getCount() > 0) {
                    Sum sum = sums.computeIfAbsent(operation.getName(), first -> new Sum());
                    sum.failed += operation.getFailed();
                    sum.spans += operation.getSpans();
                    sum.share = Math.min(
                            1, sum.share + weight(node) / requests * operation.getFailed() / operation.getCount());
                    sum.lastedMillis = Math.max(sum.lastedMillis, operation.getLastedMillis());
                }
            }
        }
        return sums;
    }

    private static double weight(NodeRequests node) {
        return Math.max(0.1, node.requests().getCount());
    }
}
