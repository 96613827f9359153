package io.gossamer.calls.query;

import io.gossamer.proto.LocalCallsReply;
import io.gossamer.proto.LocalCallsReply.Accuracy;
import io.gossamer.proto.RequestStats;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeSet;

/** The calls of several nodes, added up as one row of a reply. Not thread-safe. */
final class MeshSum {
    final CallSum sum = new CallSum();
    final Set<String> callerNodes = new TreeSet<>();
    final Set<String> calleeNodes = new TreeSet<>();
    Accuracy accuracy = Accuracy.EXACT;
    double perSecond;
    double messagesInPerSecond;
    double messagesOutPerSecond;
    private double waitedPerSecond;

    /** Whether a node knows its present connections and waits. */
    boolean current;

    /** @param seconds for which that node has measured, so that the time before and after does not lower the rate */
    void add(LocalCallsReply node, LocalCallsReply.Step step, LocalCallsReply.Pair pair, double seconds) {
        long before = sum.calls();
        sum.add(pair.getSums());
        perSecond += (sum.calls() - before) / Math.max(1, seconds);
        waitedPerSecond += pair.getSums().getWaitedSeconds() / Math.max(1, seconds);
        messagesInPerSecond += pair.getSums().getMessagesIn() / Math.max(1, seconds);
        messagesOutPerSecond += pair.getSums().getMessagesOut() / Math.max(1, seconds);
        accuracy = Accuracies.worse(accuracy, step.getAccuracy());
        accuracy = sum.count(Outcome.UNKNOWN) > 0 ? Accuracy.INCOMPLETE : accuracy;
        current |= node.getPresent() && node.getObserving();
        if (!pair.getCallerNode().isEmpty()) {
            callerNodes.add(pair.getCallerNode());
        }
        if (!pair.getCalleeNode().isEmpty()) {
            calleeNodes.add(pair.getCalleeNode());
        }
    }

    OptionalDouble waitedPerSecond() {
        return sum.lacksWaited ? OptionalDouble.empty() : OptionalDouble.of(waitedPerSecond);
    }

    RequestStats.Builder describe() {
        RequestStats.Builder row = RequestStats.newBuilder()
                .setCount(sum.calls())
                .setErrors(sum.failed())
                .setPerSecond(perSecond)
                .setMeasuredBy("packets");
        sum.quantileSeconds(0.5).ifPresentOrElse(row::setP50Seconds, () -> row.setUntimed(true));
        sum.quantileSeconds(0.95).ifPresent(row::setP95Seconds);
        sum.quantileSeconds(0.99).ifPresent(row::setP99Seconds);
        sum.quantileSeconds(1).ifPresent(row::setMaxSeconds);
        return row;
    }
}
