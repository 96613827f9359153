package io.gossamer.services.calls;

import io.gossamer.proto.CallBaselines;
import io.gossamer.proto.CallCounts;
import io.gossamer.proto.CallParty;
import io.gossamer.proto.CallWindow;
import io.gossamer.proto.SocketSample;
import io.gossamer.topology.Latencies;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Compares each window of a node's calls with the past of its pairs. Replicas and ports of one name are one callee. Thread-safe. */
public final class CallJudge {
    /** Stands for the callers from outside the mesh. */
    public static final String OUTSIDE = "outside clients";

    /** Begins the reason of a stop whose caller starts again and again. */
    public static final String RECONNECTS = "keeps reconnecting to ";

    /** Ends the reason of a stop whose caller has crashed. */
    public static final String CRASHED = "has ended after an error";

    private record Key(CallParty.Kind kind, String caller, String callee) {
        static Key of(CallParty caller, CallParty callee) {
            return new Key(caller.getKind(), nameOf(caller), callee.getName());
        }

        static Key of(CallWindow.Pair row) {
            return of(row.getCaller(), row.getCallee());
        }
    }

    private final BiFunction<String, Double, Double> slowMillis;
    private final BiFunction<String, Double, Double> stalledMillis;
    private final Map<Key, PairBaseline> pairs = new LinkedHashMap<>();
    private final Map<Key, JobRuns> jobs = new HashMap<>();
    private long lastMillis;
    private Set<String> running = Set.of();
    private Set<String> frozen = Set.of();
    private Supplier<Map<String, Long>> crashes = Map::of;
    private Predicate<String> awaitsRecovery = name -> false;
    private Predicate<String> isSlow = name -> false;
    private long uncounted;

    /** Both give a threshold from a callee's name and the usual 95th percentile of a pair. */
    public CallJudge(BiFunction<String, Double, Double> slowMillis, BiFunction<String, Double, Double> stalledMillis) {
        this.slowMillis = slowMillis;
        this.stalledMillis = stalledMillis;
    }

    public static String nameOf(CallParty caller) {
        return switch (caller.getKind()) {
            case PROGRAM -> caller.getName();
            case HOST ->
                (caller.getUser().isEmpty() ? "programs" : "user " + caller.getUser()) + " on " + caller.getNode();
            default -> OUTSIDE;
        };
    }

    /** Whether its calls are those of programs that keep running, so that no stranger's errors are among them. */
    static boolean isKnown(CallParty caller) {
        return caller.getKind() == CallParty.Kind.PROGRAM || !caller.getUser().isEmpty();
    }

    /** Whether it stands for any program of its host. */
    public static boolean isUnknown(CallParty caller) {
        return caller.getKind() == CallParty.Kind.HOST && !isKnown(caller);
    }

    /** @param source gives the host's programs that have ended after an error, with the Unix time at which each last ran */
    public synchronized void useCrashes(Supplier<Map<String, Long>> source) {
        crashes = source;
    }

    /** @param names the callers and callees whose trouble must not become usual */
    public synchronized void awaitRecovery(Predicate<String> names) {
        awaitsRecovery = names;
    }

    /** @param names the callers and callees that may have a backlog, whose rates of messages must not become usual */
    public synchronized void useSlow(Predicate<String> names) {
        isSlow = names;
    }

    /** How often a pair had no room. */
    public synchronized long uncounted() {
        return uncounted;
    }

    public synchronized void addSockets(SocketSample sample) {
        running = sample.getInstancesList().stream()
                .map(SocketSample.Instance::getName)
                .collect(Collectors.toSet());
        frozen = sample.getInstancesList().stream()
                .filter(SocketSample.Instance::getSuspended)
                .map(SocketSample.Instance::getName)
                .collect(Collectors.toSet());
    }

    public synchronized CallBaselines stored(long unixMillis) {
        return CallBaselines.newBuilder()
                .setAtMillis(unixMillis)
                .addAllPairs(pairs.values().stream()
                        .filter(PairBaseline::isEstablished)
                        .map(PairBaseline::stored)
                        .toList())
                .build();
    }

    /** The number of pairs that have stopped or hang. */
    public synchronized long outages() {
        return pairs.values().stream().filter(PairBaseline::hasOutage).count();
    }

    /** Continues from an earlier run, unless that was long ago. Returns whether it has. */
    public synchronized boolean restore(CallBaselines stored, CallWindow first) {
        long ageMillis = first.getAtMillis() - stored.getAtMillis();
        boolean recent = Math.abs(ageMillis) < CallLimits.FORGOTTEN_MILLIS;
        if (recent) {
            stored.getPairsList().stream()
                    .limit(CallLimits.PAIRS_MAX)
                    .forEach(pair -> pairs.put(
                            Key.of(pair.getCaller(), pair.getCallee()),
                            new PairBaseline(pair, Math.max(1, first.getDurationMillis()), Math.max(0, ageMillis))));
        }
        return recent;
    }

    /** Forgets the pairs of a caller or a callee. */
    public synchronized void retire(String name) {
        pairs.keySet().removeIf(key -> key.caller().equals(name) || key.callee().equals(name));
        jobs.keySet().removeIf(key -> key.caller().equals(name) || key.callee().equals(name));
    }

    /** One result for each pair that is remembered, also if it had no calls. */
    public synchronized List<JudgedCalls> judge(CallWindow window) {
        if (window.getDurationMillis() <= 0) {
            return List.of();
        }
        Map<Key, List<CallWindow.Pair>> rows = new HashMap<>();
        for (CallWindow.Pair row : window.getPairsList()) {
            if (!row.getCountedElsewhere() && admit(row)) {
                rows.computeIfAbsent(Key.of(row), first -> new ArrayList<>()).add(row);
            }
        }
        long gapMillis = window.getAtMillis() - window.getDurationMillis() - lastMillis;
        if (lastMillis > 0 && gapMillis > window.getDurationMillis()) {
            pairs.values().forEach(pair -> pair.noteUnwatched(gapMillis));
        }
        lastMillis = window.getAtMillis();
        forgetHandedBack(window, rows.keySet());
        pairs.replaceAll((key, pair) -> pair.isCountedAnew(rows.getOrDefault(key, List.of()))
                ? new PairBaseline(pair.caller, pair.callee())
                : pair);
        pairs.forEach((key, pair) -> {
            pair.add(rows.getOrDefault(key, List.of()), window);
            pair.addMessages(window, !isSlow.test(key.caller()) && !isSlow.test(key.callee()));
        });
        endRetries();
        Map<PairBaseline, JudgedCalls> judged = new LinkedHashMap<>();
        pairs.forEach((key, pair) -> judged.put(
                pair,
                pair.judge(
                        window,
                        new UsualDelays.Thresholds(
                                p95 -> slowMillis.apply(key.callee(), p95),
                                p95 -> stalledMillis.apply(key.callee(), p95)),
                        displacesOthers(pair))));
        judged.replaceAll((pair, calls) ->
                pair.isRecoveringUnknown() ? calls.withSuccesses(ofKnownCallers(pair, judged)) : calls);
        jobs.values().removeIf(job -> lastMillis - job.lastMillis() > CallLimits.JOB_FORGOTTEN_MILLIS);
        pairs.forEach((key, pair) -> judged.computeIfPresent(pair, (same, calls) -> compareRuns(key, pair, calls)));
        Set<PairBaseline> suspects = new HashSet<>();
        pairs.values().forEach(pair -> explainStop(pair, judged, suspects, window.getAtMillis()));
        pairs.forEach((key, pair) -> pair.learn(
                window.getDurationMillis(),
                suspects.contains(pair),
                !awaitsRecovery.test(key.caller()) && !awaitsRecovery.test(key.callee())));
        pairs.values().removeIf(PairBaseline::isForgotten);
        return List.copyOf(judged.values());
    }

    private JudgedCalls compareRuns(Key key, PairBaseline pair, JudgedCalls calls) {
        boolean present = !calls.rows().isEmpty();
        if (present && key.kind() == CallParty.Kind.PROGRAM && jobs.size() < 2 * CallLimits.PAIRS_MAX) {
            jobs.computeIfAbsent(key, first -> new JobRuns(lastMillis));
        }
        JobRuns job = jobs.get(key);
        CallCounts counts = pair.counts();
        int hanging = job != null && present ? job.add(counts, lastMillis) : 0;
        return job != null && job.hasHung()
                ? calls.asJob(
                        hanging, hanging > 0 ? Latencies.of(counts.getWaits()).quantileMillis(1) : 0)
                : calls;
    }

    /** A node counts another's calls only while that one's observer is away. When it returns, they have not stopped. */
    private void forgetHandedBack(CallWindow window, Set<Key> counted) {
        window.getPairsList().stream()
                .filter(row -> row.getCountedElsewhere() && !counted.contains(Key.of(row)))
                .forEach(row -> pairs.computeIfPresent(
                        Key.of(row),
                        (key, pair) -> pair.wasLastCalledFrom(row.getCaller().getNode()) ? null : pair));
    }

    private boolean admit(CallWindow.Pair row) {
        Key key = Key.of(row);
        if (!pairs.containsKey(key) && pairs.size() >= CallLimits.PAIRS_MAX) {
            pairs.entrySet().stream()
                    .filter(each -> each.getValue().idleMillis()
                            > (each.getValue().isEstablished() ? CallLimits.QUIET_ADOPTION_MILLIS : 0))
                    .max(Comparator.comparing((Map.Entry<Key, PairBaseline> each) ->
                                    !each.getValue().isEstablished())
                            .thenComparingLong(each -> each.getValue().idleMillis()))
                    .map(Map.Entry::getKey)
                    .ifPresent(pairs::remove);
        }
        if (!pairs.containsKey(key) && pairs.size() >= CallLimits.PAIRS_MAX) {
            uncounted++;
            return false;
        }
        pairs.computeIfAbsent(key, first -> new PairBaseline(row.getCaller(), row.getCallee()));
        return true;
    }

    /** Ends the retries that began with a drop which is now over, unless another such drop goes on. */
    private void endRetries() {
        List<Long> ended = pairs.values().stream()
                .map(pair -> pair.successes.endedDropMillis())
                .filter(millis -> millis > 0)
                .toList();
        pairs.values().stream()
                .filter(trying -> ended.stream().anyMatch(trying.retries::beganNear))
                .filter(trying -> pairs.values().stream()
                        .noneMatch(other -> other.successes.dropMillis() > 0
                                && trying.retries.beganNear(other.successes.dropMillis())))
                .forEach(trying -> trying.retries.endIfPaused());
    }

    /**
     * A connection that fails is gone before its program can be found. So the failures of known callers arrive as those of their host,
     * their user or a new program, and may pass from one of these to the next.
     */
    private boolean displacesOthers(PairBaseline unknown) {
        if (!unknown.mayStandForOthers() || unknown.errorsPerSecond() < 0.01) {
            return false;
        }
        List<PairBaseline> displaced = pairs.values().stream()
                .filter(known -> isKnown(known.caller)
                        && known.caller.getNode().equals(unknown.caller.getNode())
                        && known.callee().getName().equals(unknown.callee().getName())
                        && known.isEstablished()
                        && known.successes.areLost()
                        && known.successes.lostShare() >= CallLimits.STOPPED_SHARE / 2
                        && (unknown.retries.beganNear(known.successes.dropMillis()) || known.hasJustBeenDisplaced()))
                .toList();
        displaced.forEach(PairBaseline::markDisplaced);
        return !displaced.isEmpty();
    }

    /** After the repair, the callers that failed without a name succeed with theirs. */
    private static int ofKnownCallers(PairBaseline unknown, Map<PairBaseline, JudgedCalls> judged) {
        return judged.values().stream()
                .filter(known -> isKnown(known.caller())
                        && known.callee().getName().equals(unknown.callee().getName()))
                .mapToInt(JudgedCalls::succeeded)
                .sum();
    }

    /** Calls also stop because their work is done. It takes a caller that is frozen, has crashed or keeps trying to make that trouble. */
    private void explainStop(
            PairBaseline pair, Map<PairBaseline, JudgedCalls> judged, Set<PairBaseline> suspects, long nowMillis) {
        JudgedCalls own = judged.get(pair);
        if (own == null || own.stop().isEmpty()) {
            return;
        }
        JudgedCalls.Stop stop = own.stop().get();
        Optional<PairBaseline> trying = pairs.values().stream()
                .filter(other -> other.retries.beganWith(stop.lastedMillis()) && mayBeCallerOf(other, pair))
                .max(Comparator.comparing(other -> other.retries.failure().isPresent()));
        Optional<String> retries = pair.stopSigns.updateRetries(trying.map(CallJudge::describeRetries));
        Optional<String> crashed =
                pair.stopSigns.updateCrash(crashed(pair.caller, nowMillis - stop.lastedMillis()), running);
        String reason = frozen.contains(pair.caller.getProgram())
                ? "is frozen"
                : retries.or(() -> crashed.map(
                                program -> (program.equals(pair.caller.getProgram()) ? "" : program + " ") + CRASHED))
                        .orElse("");
        if (reason.isEmpty() && pairs.values().stream().anyMatch(other -> hasTakenName(other, pair))) {
            judged.put(pair, own.withoutStop());
            return;
        }
        judged.put(pair, own.with(new JudgedCalls.Stop(stop.lastedMillis(), reason, stop.awaitsWork(), crashed)));
        if (!reason.isEmpty()) {
            pair.successes.markTroubled();
        }
        if (!reason.isEmpty() || (pair.polls() && !stop.awaitsWork())) {
            suspects.add(pair);
        }
        trying.ifPresent(other -> {
            suspects.add(other);
            judged.computeIfPresent(
                    other,
                    (same, calls) -> calls.failures().commonest().isPresent()
                            ? calls
                            : calls.with(new JudgedCalls.Failures(0, other.retries.failure(), "", 0)));
        });
    }

    /** After a restart, a program that shares its user may be known only by that user. */
    private static boolean hasTakenName(PairBaseline user, PairBaseline program) {
        double gained = user.gainedPerSecond(program.successes.dropMillis());
        return program.caller.getKind() == CallParty.Kind.PROGRAM
                && user.caller.getKind() == CallParty.Kind.HOST
                && user.caller.getNode().equals(program.caller.getNode())
                && user.callee().getName().equals(program.callee().getName())
                && gained >= (program.successes.usualPerSecond() - program.successes.recentPerSecond()) / 2;
    }

    private static String describeRetries(PairBaseline trying) {
        String callee = trying.callee().getName();
        return trying.retries
                .failure()
                .map(failure -> "cannot get through: " + callee + " "
                        + FailureText.of(failure, nameOf(trying.caller), trying.protocol()))
                .orElse(RECONNECTS + callee);
    }

    /** The program that may be this caller, and that ended with an error when the calls stopped. */
    private Optional<String> crashed(CallParty caller, long stopMillis) {
        return crashes.get().entrySet().stream()
                .filter(crash -> Math.abs(crash.getValue() - stopMillis) <= CallLimits.TOGETHER_MILLIS)
                .map(Map.Entry::getKey)
                .filter(program -> caller.getKind() == CallParty.Kind.HOST || program.equals(caller.getProgram()))
                .min(Comparator.naturalOrder());
    }

    /** A program that lives only for moments is not found, so its attempts are those of its host. */
    private static boolean mayBeCallerOf(PairBaseline trying, PairBaseline stopped) {
        boolean sameCallee = trying.callee().getName().equals(stopped.callee().getName());
        boolean fails = trying.retries.failure().isPresent();
        return trying.caller.equals(stopped.caller)
                ? fails || sameCallee || trying.polls()
                : isUnknown(trying.caller)
                        && trying.caller.getNode().equals(stopped.caller.getNode())
                        && (fails || (sameCallee && stopped.polls()));
    }
}
