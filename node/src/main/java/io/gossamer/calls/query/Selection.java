package io.gossamer.calls.query;

import io.gossamer.proto.CallSums;
import io.gossamer.proto.LocalCallsReply;
import io.gossamer.proto.LocalCallsReply.Accuracy;
import io.gossamer.proto.LocalCallsRequest;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Collects one node's answer to a request, from memory and from the series. Not thread-safe. */
final class Selection {
    private static final class Step {
        final Map<CallPair, CallSum> pairs = new HashMap<>();
        double seconds;
        Accuracy accuracy = Accuracy.EXACT;
    }

    private final LocalCallsRequest request;
    private final Map<Long, Step> steps = new TreeMap<>();
    private final Set<CallPair> wanted = new HashSet<>();
    private int rows;

    Selection(LocalCallsRequest request) {
        this.request = request;
        request.getPairsList().forEach(pair -> wanted.add(CallPair.of(pair)));
    }

    long fromMillis() {
        return request.getFromMillis();
    }

    long toMillis() {
        return request.getToMillis();
    }

    /** The start of the step that holds a time. */
    long stepOf(long millis) {
        return request.getStepMillis() <= 0 ? 0 : millis / request.getStepMillis() * request.getStepMillis();
    }

    boolean includes(CallPair pair) {
        if (!wanted.isEmpty()) {
            return wanted.contains(pair);
        }
        String program = request.getProgram();
        return program.isEmpty() || pair.hasCallee(program) || (!request.getCalleesOnly() && pair.hasCaller(program));
    }

    void addObserved(long millis, double seconds, Accuracy accuracy) {
        Step step = step(millis);
        step.seconds += seconds;
        step.accuracy = Accuracies.worse(step.accuracy, accuracy);
    }

    /** Where the calls of a pair at a time are added. */
    CallSum sum(long millis, CallPair pair) {
        Map<CallPair, CallSum> pairs = step(millis).pairs;
        CallPair key = request.getCalleesOnly() ? pair.withoutCaller() : pair;
        boolean fits = pairs.containsKey(key) || ++rows <= CallLimits.ROWS_MAX;
        return pairs.computeIfAbsent(fits ? key : CallPair.OTHER, first -> new CallSum());
    }

    private Step step(long millis) {
        return steps.computeIfAbsent(stepOf(millis), first -> new Step());
    }

    /** @param mask removes secrets from the words of errors */
    void addTo(LocalCallsReply.Builder reply, UnaryOperator<String> mask) {
        steps.forEach((start, step) -> {
            if (step.seconds > 0) {
                LocalCallsReply.Step.Builder added = reply.addStepsBuilder()
                        .setStartMillis(start)
                        .setObservedSeconds(step.seconds)
                        .setAccuracy(step.accuracy);
                step.pairs.forEach((pair, sum) -> added.addPairs(pair.toProto().setSums(masked(sum.toProto(), mask))));
            }
        });
    }

    private CallSums.Builder masked(CallSums.Builder sums, UnaryOperator<String> mask) {
        if (request.getCalleesOnly()) {
            return sums.clearErrors();
        }
        sums.getErrorsBuilderList()
                .forEach(error ->
                        error.setText(mask.apply(error.getText())).setOperation(mask.apply(error.getOperation())));
        return sums;
    }
}
