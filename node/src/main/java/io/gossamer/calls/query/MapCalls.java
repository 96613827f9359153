package io.gossamer.calls.query;

import com.google.protobuf.util.Timestamps;
import io.gossamer.inventory.MeasuredCalls;
import io.gossamer.mirror.HostQuery;
import io.gossamer.proto.DependencyHistoryReply;
import io.gossamer.proto.LocalCallsReply;
import io.gossamer.proto.LocalCallsRequest;
import io.gossamer.proto.QueryCoverage;
import io.gossamer.proto.RequestStats;
import io.gossamer.proto.ServiceDependency;
import io.gossamer.proto.ServiceDependencyLink;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** The nodes' calls of one range, as the service map needs them. */
final class MapCalls implements MeasuredCalls {
    private static final int LINKS_MAX = 20;

    /** A node that measured for this share of another one's time has seen the same calls. */
    private static final double SAME_TIME_SHARE = 0.9;

    /** One node's count of a pair. */
    private record Part(
            LocalCallsReply node, LocalCallsReply.Step step, LocalCallsReply.Pair pair, long calls, long failed) {}

    private final HostQuery.Replies<LocalCallsReply> replies;
    private final LocalCallsRequest stepped;
    private final Optional<QueryCoverage.Widened> widened;
    private final Function<LocalCallsRequest, HostQuery.Replies<LocalCallsReply>> ask;
    private final Map<Pair, List<Part>> parts = new HashMap<>();
    private final Map<String, Double> observedSeconds = new HashMap<>();
    private boolean overflow;

    /**
     * @param replies of one step each
     * @param stepped the same range in the steps of a chart
     */
    MapCalls(
            HostQuery.Replies<LocalCallsReply> replies,
            LocalCallsRequest stepped,
            Optional<QueryCoverage.Widened> widened,
            Function<LocalCallsRequest, HostQuery.Replies<LocalCallsReply>> ask) {
        this.replies = replies;
        this.stepped = stepped;
        this.widened = widened;
        this.ask = ask;
        replies.replies()
                .forEach(node -> node.getStepsList()
                        .forEach(
                                step -> observedSeconds.merge(node.getNode(), step.getObservedSeconds(), Double::sum)));
        for (LocalCallsReply node : replies.replies()) {
            for (LocalCallsReply.Step step : node.getStepsList()) {
                step.getPairsList().forEach(pair -> add(node, step, pair));
            }
        }
    }

    private void add(LocalCallsReply node, LocalCallsReply.Step step, LocalCallsReply.Pair pair) {
        if (CallPair.of(pair).isOther()) {
            overflow = true;
            return;
        }
        // Until it learns that the caller's node measures calls, the callee's node counts them too, without a program.
        if (!pair.getCallerNode().equals(node.getNode())
                && pair.getCaller().equals(pair.getCallerNode())
                && observedSeconds.getOrDefault(pair.getCallerNode(), 0.0)
                        >= SAME_TIME_SHARE * step.getObservedSeconds()) {
            return;
        }
        CallSum sum = new CallSum();
        sum.add(pair.getSums());
        parts.computeIfAbsent(
                        new Pair(pair.getCaller(), pair.getCallerNode(), pair.getCallee(), pair.getCalleeNode()),
                        first -> new ArrayList<>(1))
                .add(new Part(node, step, pair, sum.calls(), sum.failed()));
    }

    private List<Part> partsOf(Pair pair) {
        return parts.getOrDefault(pair, List.of());
    }

    private long calls(Pair pair) {
        return partsOf(pair).stream().mapToLong(Part::calls).sum();
    }

    private long failed(Pair pair) {
        return partsOf(pair).stream().mapToLong(Part::failed).sum();
    }

    @Override
    public List<Pair> pairs() {
        return parts.keySet().stream()
                .sorted(Comparator.comparingLong(this::failed)
                        .thenComparingLong(this::calls)
                        .reversed()
                        .thenComparing(Pair::toString))
                .toList();
    }

    @Override
    public boolean wasObserved(String node) {
        return observedSeconds.containsKey(node);
    }

    @Override
    public ServiceDependency.Builder sum(Collection<Pair> pairs) {
        MeshSum total = new MeshSum();
        Map<List<String>, ServiceDependencyLink.Builder> links = new HashMap<>();
        for (Pair pair : pairs) {
            partsOf(pair)
                    .forEach(part -> total.add(
                            part.node(), part.step(), part.pair(), part.step().getObservedSeconds()));
            if (!pair.callerNode().isEmpty() && !pair.calleeNode().isEmpty()) {
                ServiceDependencyLink.Builder link = links.computeIfAbsent(
                        List.of(pair.callerNode(), pair.calleeNode()),
                        ends -> ServiceDependencyLink.newBuilder()
                                .setFrom(ends.get(0))
                                .setTo(ends.get(1)));
                link.setCalls(link.getCalls() + calls(pair)).setErrors(link.getErrors() + failed(pair));
            }
        }
        CallSum sum = total.sum;
        ServiceDependency.Builder edge = ServiceDependency.newBuilder()
                .setCalls(sum.calls())
                .setErrors(sum.failed())
                .setPerSecond(total.perSecond)
                .setMeasuredBy("packets")
                .setAccuracy(Accuracies.label(total.accuracy))
                .addAllProtocols(sum.protocols);
        sum.quantileSeconds(0.5).ifPresentOrElse(edge::setP50Seconds, () -> edge.setUntimed(true));
        sum.quantileSeconds(0.95).ifPresent(edge::setP95Seconds);
        total.waitedPerSecond().ifPresent(edge::setWaitedPerSecond);
        if (sum.hasMessages()) {
            edge.setMessagesInPerSecond(total.messagesInPerSecond)
                    .setMessagesOutPerSecond(total.messagesOutPerSecond)
                    .setMessagesEstimated(sum.messagesEstimated > 0);
        }
        if (total.current) {
            edge.setWaiting(sum.waiting);
        }
        if (sum.calls() == 0) {
            edge.setConnections((int) Math.min(Integer.MAX_VALUE, sum.open));
        }
        links.values().stream()
                .sorted(Comparator.comparingLong(ServiceDependencyLink.Builder::getCalls)
                        .reversed()
                        .thenComparing(ServiceDependencyLink.Builder::getFrom)
                        .thenComparing(ServiceDependencyLink.Builder::getTo))
                .limit(LINKS_MAX)
                .forEach(edge::addLinks);
        return edge;
    }

    @Override
    public DependencyHistoryReply.Builder history(Collection<Pair> pairs) {
        LocalCallsRequest.Builder request = stepped.toBuilder();
        pairs.forEach(pair -> request.addPairs(
                new CallPair(pair.caller(), pair.callerNode(), pair.callee(), pair.calleeNode()).toProto()));
        MeshSum total = new MeshSum();
        Map<Long, MeshSum> steps = new TreeMap<>();
        for (LocalCallsReply node : ask.apply(request.build()).replies()) {
            // That another node was observing says nothing about these calls.
            if (node.getStepsList().stream().anyMatch(step -> step.getPairsCount() > 0)) {
                for (LocalCallsReply.Step step : node.getStepsList()) {
                    MeshSum sum = steps.computeIfAbsent(step.getStartMillis(), first -> new MeshSum());
                    for (LocalCallsReply.Pair pair : step.getPairsList()) {
                        sum.add(node, step, pair, step.getObservedSeconds());
                        total.add(node, step, pair, step.getObservedSeconds());
                    }
                }
            }
        }
        DependencyHistoryReply.Builder reply = DependencyHistoryReply.newBuilder()
                .setStepSeconds((int) (stepped.getStepMillis() / 1000))
                .setMeasuredBy("packets")
                .setAccuracy(Accuracies.label(total.accuracy));
        steps.forEach((start, step) -> {
            RequestStats.Builder point = step.describe().setStart(Timestamps.fromMillis(start));
            step.waitedPerSecond().ifPresent(point::setWaitedPerSecond);
            if (total.sum.hasMessages()) {
                point.setMessagesInPerSecond(step.messagesInPerSecond)
                        .setMessagesOutPerSecond(step.messagesOutPerSecond);
            }
            reply.addSeries(point);
        });
        total.sum
                .commonestErrors()
                .forEach(error -> reply.addErrorsBuilder()
                        .setOutcome(error.getOutcome())
                        .setCode(error.getCode())
                        .setText(error.getText())
                        .setOperation(error.getOperation())
                        .setCount(error.getCount()));
        return reply;
    }

    @Override
    public Optional<QueryCoverage.Widened> widened() {
        return widened;
    }

    @Override
    public List<String> warnings(Collection<String> knownMissing) {
        List<String> warnings = new ArrayList<>(CallCoverage.gaps(replies, knownMissing));
        if (overflow) {
            warnings.add("There are too many pairs of programs, so some are missing; see `gossamer calls`.");
        }
        return warnings;
    }
}
