package io.gossamer.services.calls;

import io.gossamer.proto.CallCounts;
import io.gossamer.proto.CallFailures;
import io.gossamer.proto.CallFailures.Kind;
import io.gossamer.services.calls.JudgedCalls.Failures;
import io.gossamer.text.Routes;
import io.gossamer.topology.CallTotals;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Which of one pair's errors are failures. Some are if they are merely new. Others are what scanners, broken clients and duplicate keys
 * cause too, and count only while they take the place of successes: those of the pair, or of one of its operations.
 */
final class UsualFailures {
    /** The code of connections that end after fewer turns than usual. */
    static final String CLOSED_EARLY = "early";

    private static final int REASONS_MAX = 32;

    /** A client that closes after more turns has got in, and has a reason of its own. */
    private static final int LOGIN_TURNS_MAX = 4;

    /** The loss of one operation counts from this share on. */
    private static final double OPERATION_LOST_MIN = 0.4;

    /** Strangers get these for their probes. A known program gets them from a release that has dropped what it needs. */
    private static final List<String> NOT_IMPLEMENTED = List.of("501", "gRPC status UNIMPLEMENTED");

    /** @param otherPaths keeps a scanner from using up the allowance of the known routes */
    private record Reason(Kind kind, String code, boolean otherPaths) {}

    private final Map<Reason, Allowance> allowances = new HashMap<>();
    private final Map<String, Successes> operations = new HashMap<>();
    final StuckOperations stuck = new StuckOperations(operations);
    private final double[] closedAfterTurns = new double[CallTotals.TURNS_MAX + 1];

    /** It fades like {@link #closedAfterTurns}. */
    private double learnedCalls;

    private double learnedMillis;

    /** The present window's errors beyond the usual. */
    private List<CallFailures> excess = List.of();

    void learn(CallCounts counts, long millis) {
        Map<Reason, Long> byReason = byReason(counts.getFailuresList());
        byReason.keySet().forEach(reason -> allowance(reason));
        allowances.forEach((reason, allowance) -> allowance.learn(byReason.getOrDefault(reason, 0L), millis));
        counts.getOperationsMap().keySet().stream().sorted().forEach(name -> {
            if (operations.size() < CallTotals.OPERATIONS_MAX && !operations.containsKey(name)) {
                Successes added = new Successes();
                added.learn(0, (long) Math.max(1, learnedMillis));
                operations.put(name, added);
            }
        });
        operations.forEach((name, successes) -> successes.learn(counts.getOperationsOrDefault(name, 0), millis));
        operations.values().removeIf(each -> each.usualPerSecond() < 1e-3);
        double fading = Math.exp(-millis / CallLimits.MEMORY_MILLIS);
        for (int turns = 0; turns < closedAfterTurns.length; turns++) {
            closedAfterTurns[turns] = fading * closedAfterTurns[turns] + closedAfter(counts, turns);
        }
        learnedCalls = fading * learnedCalls + counts.getSucceeded() + counts.getUnknown();
        learnedMillis = Math.min(CallLimits.MEMORY_MILLIS, learnedMillis + millis);
        stuck.learn(counts, millis / learnedMillis);
    }

    /** Adds the usual counts of this much time. */
    void store(CallCounts.Builder usual, double seconds) {
        allowances.forEach((reason, allowance) -> usual.addFailuresBuilder()
                .setKind(reason.kind())
                .setCode(reason.code())
                .setOperation(reason.otherPaths() ? Routes.OTHER_PATHS : "")
                .setCount((int) Math.round(allowance.usualPerSecond() * seconds)));
        operations.forEach(
                (name, successes) -> usual.putOperations(name, (int) Math.round(successes.usualPerSecond() * seconds)));
        stuck.store(usual);
        for (double count : closedAfterTurns) {
            usual.addClosedAfterTurns((int) Math.round(count));
        }
    }

    private static int closedAfter(CallCounts counts, int turns) {
        return turns < counts.getClosedAfterTurnsCount() ? counts.getClosedAfterTurns(turns) : 0;
    }

    private Map<Reason, Long> byReason(List<CallFailures> failures) {
        Map<Reason, Long> counts = new HashMap<>();
        failures.forEach(each -> counts.merge(reasonOf(each), (long) each.getCount(), Long::sum));
        return counts;
    }

    private Reason reasonOf(CallFailures failures) {
        Reason own = new Reason(failures.getKind(), failures.getCode(), isOtherPaths(failures.getOperation()));
        return allowances.size() < REASONS_MAX || allowances.containsKey(own) ? own : new Reason(own.kind(), "", false);
    }

    private static boolean isOtherPaths(String operation) {
        return operation.endsWith(Routes.OTHER_PATHS);
    }

    /** Each new route counts as one of the other paths at first, which does not make those an operation that is in use. */
    private boolean isUsual(String operation) {
        Successes successes = operations.get(operation);
        return successes != null
                && (!isOtherPaths(operation) || successes.usualPerSecond() >= CallLimits.STEADY_PER_SECOND);
    }

    /** An error that is new has not occurred in all the time before. */
    private Allowance allowance(Reason reason) {
        return allowances.computeIfAbsent(reason, first -> {
            Allowance added = new Allowance();
            added.learn(0, (long) Math.max(1, learnedMillis));
            return added;
        });
    }

    /**
     * Finds the window's errors that are beyond the usual.
     *
     * @param activity see {@link Allowance#excess}
     */
    List<CallFailures> add(CallCounts counts, long millis, double activity, boolean opaque) {
        List<CallFailures> all = new ArrayList<>(counts.getFailuresList());
        if (opaque && all.isEmpty()) {
            closedEarly(counts).ifPresent(all::add);
        }
        Map<Reason, Long> byReason = byReason(all);
        byReason.keySet().forEach(reason -> allowance(reason));
        Map<Reason, Integer> left = new HashMap<>();
        allowances.forEach((reason, allowance) ->
                left.put(reason, allowance.excess(byReason.getOrDefault(reason, 0L), millis, activity)));
        List<CallFailures> beyond = new ArrayList<>();
        for (CallFailures each : all) {
            int count = Math.min(each.getCount(), left.getOrDefault(reasonOf(each), 0));
            if (count > 0) {
                left.merge(reasonOf(each), -count, Integer::sum);
                beyond.add(each.toBuilder().setCount(count).build());
            }
        }
        excess = beyond;
        return beyond;
    }

    /** A server of an unknown protocol that shuts its clients out answers their first words. Then either side closes. */
    private Optional<CallFailures> closedEarly(CallCounts counts) {
        double usual = 0;
        for (double count : closedAfterTurns) {
            usual += count;
        }
        int early = 0;
        int atLogin = 0;
        int closed = 0;
        double rarer = 0;
        double callsOfRarer = 0;
        for (int turns = 0; turns < closedAfterTurns.length; turns++) {
            rarer += closedAfterTurns[turns];
            closed += closedAfter(counts, turns);
            callsOfRarer += turns * closedAfterTurns[turns];
            // A young pair has closed few connections, but those may be all that it has had.
            boolean rare = rarer <= Math.max(2, usual / 20) && 2 * callsOfRarer < learnedCalls;
            early += turns < CallTotals.TURNS_MAX && rare ? closedAfter(counts, turns) : 0;
            atLogin = turns <= LOGIN_TURNS_MAX ? early : atLogin;
        }
        early = 2 * counts.getClosedByServer() >= closed ? early : atLogin;
        return early == 0
                ? Optional.empty()
                : Optional.of(CallFailures.newBuilder()
                        .setKind(Kind.DROPPED)
                        .setCode(CLOSED_EARLY)
                        .setCount(early)
                        .build());
    }

    /** Call it after {@link #add}, unless calls are missing from the window. */
    void addOperations(CallCounts counts, long millis, double watchedShare) {
        operations.forEach((name, successes) -> successes.add(
                counts.getOperationsOrDefault(name, 0),
                millis,
                watchedShare,
                countExcess(each -> mayBeOf(each, name))));
    }

    /** How many of the present window's errors may have taken the place of a success. */
    int displacing(boolean known) {
        return countExcess(each -> known || !isStray(each));
    }

    private int countExcess(Predicate<CallFailures> counts) {
        return excess.stream().filter(counts).mapToInt(CallFailures::getCount).sum();
    }

    /** Operations are read only outside TLS, so a failed handshake is of none. */
    private static boolean mayBeOf(CallFailures failures, String operation) {
        return failures.getOperation().isEmpty()
                ? failures.getKind() != Kind.HANDSHAKE
                : failures.getOperation().equals(operation);
    }

    double recentExcessPerSecond() {
        return allowances.values().stream()
                .mapToDouble(Allowance::recentExcessPerSecond)
                .sum();
    }

    /**
     * @param known whether the caller is one known program, which has no strangers' errors
     * @param displaced whether the errors have taken the place of the pair's successes
     */
    Failures judge(boolean known, boolean displaced) {
        Optional<Map.Entry<String, Successes>> lost = operations.entrySet().stream()
                .filter(each -> isUsual(each.getKey())
                        && each.getValue().lostShare() >= OPERATION_LOST_MIN
                        && each.getValue().areDisplaced()
                        && excess.stream().anyMatch(failures -> mayBeOf(failures, each.getKey())))
                .max(Comparator.comparing((Map.Entry<String, Successes> each) -> excess.stream()
                                .anyMatch(failures -> failures.getOperation().equals(each.getKey())))
                        .thenComparingDouble(each ->
                                each.getValue().lostShare() * each.getValue().usualPerSecond())
                        .thenComparing(Map.Entry::getKey));
        List<CallFailures> failed = excess.stream()
                .filter(each -> known || !isStray(each))
                .filter(each -> displaced
                        || isServersFault(each, known)
                        || lost.filter(operation -> mayBeOf(each, operation.getKey()))
                                .isPresent())
                .toList();
        return new Failures(
                failed.stream().mapToInt(CallFailures::getCount).sum(),
                failed.stream().max(Comparator.comparingInt(CallFailures::getCount)),
                lost.map(Map.Entry::getKey).orElse(""),
                lost.map(each -> each.getValue().lostShare()).orElse(0.0));
    }

    /** While several operations fail alike, the commonest one of a window is chance, and naming it would clear the others. */
    Failures withoutArbitraryOperation(Failures failed) {
        return new Failures(
                failed.count(),
                failed.commonest()
                        .map(one -> isOneOfSeveral(one)
                                ? one.toBuilder().clearOperation().build()
                                : one),
                failed.operation(),
                failed.operationLostShare());
    }

    private boolean isOneOfSeveral(CallFailures one) {
        return operations.entrySet().stream()
                .filter(other -> isUsual(other.getKey()) && !other.getKey().equals(one.getOperation()))
                .anyMatch(other -> other.getValue().areDisplaced()
                        || excess.stream()
                                .anyMatch(each -> each.getOperation().equals(other.getKey())
                                        && each.getCode().equals(one.getCode())));
    }

    /** Whether it is of a path or a name that nobody usually gets, as a scanner's are. */
    private boolean isStray(CallFailures failures) {
        return !failures.getOperation().isEmpty()
                && operations.keySet().stream().anyMatch(this::isUsual)
                && operations.size() < CallTotals.OPERATIONS_MAX
                && !isUsual(failures.getOperation());
    }

    private static boolean isServersFault(CallFailures failures, boolean known) {
        return switch (failures.getKind()) {
            case ERROR -> true;
            case REFUSED, UNREACHABLE, HANDSHAKE -> known;
            case DROPPED -> known && !failures.getCode().equals(CLOSED_EARLY);
            case REJECTED -> known && NOT_IMPLEMENTED.contains(failures.getCode());
            default -> false;
        };
    }

    void adopt() {
        operations.clear();
    }
}
