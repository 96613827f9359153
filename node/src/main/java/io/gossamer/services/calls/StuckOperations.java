package io.gossamer.services.calls;

import io.gossamer.proto.CallCounts;
import io.gossamer.proto.CallFailures;
import io.gossamer.services.calls.JudgedCalls.Failures;
import io.gossamer.text.Routes;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;
import java.util.regex.Pattern;

/** Finds an operation of one pair that hangs while the others work: its successes have stopped, and a call of it has waited since. */
final class StuckOperations {
    /** An operation that has a waiting call for this share of the time is a long poll. */
    private static final double POLLING_MIN = 0.3;

    private static final Pattern POLL_NAME =
            Pattern.compile("(?i)poll|watch|wait|subscri|listen|receive|events|changes|updates|sync");

    private final Map<String, Successes> operations;
    private final Map<String, Double> waitingShares = new HashMap<>();
    private final Set<String> stuck = new HashSet<>();

    /** @param operations is kept up to date by its owner */
    StuckOperations(Map<String, Successes> operations) {
        this.operations = operations;
    }

    /** @param weight of the window, among those that were learned */
    void learn(CallCounts counts, double weight) {
        waitingShares.keySet().retainAll(operations.keySet());
        waitingShares.replaceAll((name, share) -> share * (1 - weight));
        counts.getWaitingList().stream()
                .filter(waiting -> operations.containsKey(waiting.getOperation()))
                .forEach(waiting -> waitingShares.merge(waiting.getOperation(), weight, Double::sum));
    }

    void store(CallCounts.Builder usual) {
        waitingShares.keySet().stream()
                .filter(this::polls)
                .forEach(name -> usual.addWaitingBuilder().setOperation(name));
    }

    /** By operation, for how long it has been stuck. */
    Map<String, Long> lastedMillis() {
        Map<String, Long> lasted = new TreeMap<>();
        stuck.forEach(name -> stopped(name).ifPresent(successes -> lasted.put(name, successes.dropMillis())));
        return lasted;
    }

    /** Continues after a restart. The call of an operation that is stuck has waited since before it. */
    void resume(String operation, long lastedMillis) {
        Optional.ofNullable(operations.get(operation)).ifPresent(successes -> {
            successes.resumeDrop(lastedMillis);
            stuck.add(operation);
        });
    }

    private boolean polls(String operation) {
        return waitingShares.getOrDefault(operation, 0.0) >= POLLING_MIN;
    }

    /** The usual rate of the long polls that are named as such. Nothing else tells them from the calls of a busy worker, which can hang. */
    double pollsPerSecond() {
        return operations.entrySet().stream()
                .filter(each ->
                        polls(each.getKey()) && POLL_NAME.matcher(each.getKey()).find())
                .mapToDouble(each -> each.getValue().usualPerSecond())
                .sum();
    }

    /**
     * The successes that it lacks in the window count as its failures.
     *
     * @param unwatched gives the time before a loss of this age in which it could not have been seen
     */
    Optional<Failures> judge(CallCounts counts, long millis, LongUnaryOperator unwatched) {
        stuck.removeIf(name -> stopped(name).isEmpty());
        return counts.getWaitingList().stream()
                .flatMap(waiting -> stopped(waiting.getOperation())
                        .filter(successes ->
                                stuck.contains(waiting.getOperation()) || holdsUp(waiting, successes, unwatched))
                        .map(successes -> failures(waiting.getOperation(), successes, millis))
                        .stream())
                .max(Comparator.comparingInt(Failures::count))
                .map(failures -> {
                    stuck.add(failures.operation());
                    return failures;
                });
    }

    private Optional<Successes> stopped(String operation) {
        return Optional.ofNullable(operations.get(operation))
                .filter(successes -> successes.usualPerSecond() >= CallLimits.STEADY_PER_SECOND
                        && successes.areLost()
                        && successes.lostShare() >= CallLimits.STOPPED_SHARE
                        && !polls(operation)
                        && !operation.endsWith(Routes.OTHER_PATHS));
    }

    private static boolean holdsUp(CallCounts.Waiting waiting, Successes successes, LongUnaryOperator unwatched) {
        long earlierMillis = waiting.getMillis() - successes.dropMillis();
        return waiting.getMillis() >= CallLimits.LONE_WAIT_MILLIS
                && earlierMillis >= -CallLimits.TOGETHER_MILLIS
                && earlierMillis <= CallLimits.TOGETHER_MILLIS + unwatched.applyAsLong(successes.dropMillis());
    }

    private static Failures failures(String operation, Successes successes, long millis) {
        int count = (int) Math.ceil((successes.usualPerSecond() - successes.recentPerSecond()) * millis / 1e3);
        CallFailures lost = CallFailures.newBuilder()
                .setKind(CallFailures.Kind.ABANDONED)
                .setOperation(operation)
                .setCount(count)
                .build();
        return new Failures(count, Optional.of(lost), operation, successes.lostShare());
    }
}
