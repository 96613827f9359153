package io.gossamer.services.calls;

import io.gossamer.proto.CallBaselines;
import io.gossamer.proto.CallCounts;
import io.gossamer.proto.CallFailures;
import io.gossamer.proto.CallParty;
import io.gossamer.proto.CallWindow;
import io.gossamer.proto.ServiceHealthReport.Rates;
import io.gossamer.services.calls.JudgedCalls.Delays;
import io.gossamer.services.calls.JudgedCalls.Failures;
import io.gossamer.topology.CallTotals;
import io.gossamer.topology.Latencies;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** What is usual between one caller and one callee, learned from the windows that had no trouble. */
final class PairBaseline {
    /** A pair polls if this many of its connections do on average. */
    private static final double POLLING_MIN = 0.3;

    /** Fewer long polls than this share of the calls cannot make a pair seem to hang. */
    private static final double POLLS_SHARE_MIN = 0.2;

    private static final double CALLS_PER_LASTING_CONNECTION = 30;

    /** A rate has fallen if it is below this share of the earlier one, and by this many standard deviations. */
    private static final double FALLEN_SHARE = 0.85;

    private static final double FALLEN_DEVIATIONS = 3;

    private static final double HEARTBEATS_PER_SECOND_MIN = 1 / 150.0;

    private static final String TLS = "tls";

    private record Window(CallCounts counts, long millis, int bad, boolean lostOperation) {}

    final CallParty caller;
    final Successes successes = new Successes();
    final Retries retries = new Retries();
    final StopSigns stopSigns = new StopSigns();

    private final UsualFailures failures = new UsualFailures();
    private final Successes queueWrites = new Successes();
    private final Allowance closes = new Allowance();
    private final Allowance oneWay = new Allowance();
    private final MessageRates messages = new MessageRates();
    private final UsualWaiting waiting = new UsualWaiting();
    private final Pushes pushes = new Pushes();
    private final Deque<Window> unlearned = new ArrayDeque<>();
    private UsualDelays delays = new UsualDelays();
    private Runs runs = new Runs(0);
    private CallParty callee;
    private List<String> callerNodes;
    private String protocol = "";

    /** Whether its past was counted by a release that could not read the protocols of brokers, MongoDB and Memcached. */
    private boolean hasUnreadPast;

    private double polling;
    private double open;
    private double learnedMillis;
    /** From its first call to its latest, and since then. */
    private long workedMillis;

    private long pausedMillis;
    private long openMillis;
    private long succeededMillis;
    private long calls;
    private long idleMillis;
    private long sinceSuccessMillis;
    private long sinceTlsMillis = CallLimits.TOGETHER_MILLIS;
    private long runningMillis;
    private long frozenMillis;

    /** The calls that waited, and the rate of successes, before the present trouble or fresh drop. */
    private long earlierWaits;

    private double earlierPerSecond;

    /** For how long it was not watched just before. What is lost since then may have been lost for that much longer. */
    private long unwatchedMillis;

    private long watchedMillis;

    private long sinceBadMillis = CallLimits.ADOPTION_MILLIS;
    private long sinceHangMillis = CallLimits.ADOPTION_MILLIS;
    private long sinceSuspectMillis = CallLimits.ADOPTION_MILLIS;
    private long sinceDisplacedMillis = CallLimits.ADOPTION_MILLIS;

    // The present window.
    private List<CallWindow.Pair> rows = List.of();
    private CallCounts counts = CallCounts.getDefaultInstance();
    private List<CallFailures> excess = List.of();

    PairBaseline(CallParty caller, CallParty callee) {
        this.caller = caller;
        this.callee = callee;
        callerNodes = List.of(caller.getNode());
    }

    /**
     * @param windowMillis the length of the windows that it was learned from
     * @param ageMillis the time since it was stored
     */
    PairBaseline(CallBaselines.Pair stored, long windowMillis, long ageMillis) {
        this(stored.getCaller(), stored.getCallee());
        long millis = Math.max(1, Math.min((long) CallLimits.MEMORY_MILLIS, stored.getMillis()));
        learn(stored.getUsual(), millis);
        delays.setWindows((double) millis / windowMillis);
        protocol = stored.getUsual().getProtocol();
        hasUnreadPast = protocol.isEmpty() && !stored.getUsual().hasWaitedMicros();
        messages.restore(stored.getUsual(), millis);
        polling = stored.getPolling();
        workedMillis = stored.getWorkedMillis();
        runningMillis = workedMillis + ageMillis;
        runs = new Runs(millis);
        calls = Math.max(calls, CallLimits.ESTABLISHED_CALLS);
        earlierPerSecond = successes.usualPerSecond();
        resumeOutage(stored, ageMillis);
        noteUnwatched(ageMillis);
    }

    /** The daemon or the observer has been away. */
    void noteUnwatched(long millis) {
        unwatchedMillis = millis + (watchedMillis <= CallLimits.TOGETHER_MILLIS ? unwatchedMillis : 0);
        watchedMillis = 0;
    }

    private void resumeOutage(CallBaselines.Pair stored, long ageMillis) {
        long lostMillis = Math.max(stored.getStoppedMillis(), stored.getHangingMillis());
        if (lostMillis > 0) {
            frozenMillis = lostMillis + ageMillis;
            successes.resumeDrop(frozenMillis);
            stopSigns.restore(stored);
            sinceSuspectMillis = 0;
        }
        if (stored.getHangingMillis() > 0) {
            sinceBadMillis = 0;
            sinceHangMillis = 0;
        }
        stored.getStuckMillisMap().forEach((name, millis) -> failures.stuck.resume(name, millis + ageMillis));
    }

    /** Whether it has a stop or a hang that a restart must not forget. */
    boolean hasOutage() {
        return stoppedMillis() + hangingMillis() > 0
                || !failures.stuck.lastedMillis().isEmpty();
    }

    /** A younger stop begins anew after a restart, which may be that of its whole host. */
    private long stoppedMillis() {
        return hasStopped() && successes.stopMillis() >= CallLimits.RESTART_MILLIS ? successes.stopMillis() : 0;
    }

    private long hangingMillis() {
        return sinceHangMillis <= CallLimits.TOGETHER_MILLIS ? successes.dropMillis() : 0;
    }

    CallBaselines.Pair stored() {
        double seconds = learnedMillis / 1e3;
        CallCounts.Builder usual = CallCounts.newBuilder()
                .setProtocol(protocol)
                .setOpen((int) Math.round(open))
                .setSucceeded((int) Math.round(successes.usualPerSecond() * seconds))
                .setOneWay((int) Math.round(oneWay.usualPerSecond() * seconds));
        failures.store(usual, seconds);
        delays.store(usual);
        waiting.store(usual, seconds);
        messages.store(usual, seconds);
        CallBaselines.Pair.Builder stored = CallBaselines.Pair.newBuilder();
        if (stoppedMillis() > 0) {
            stopSigns.store(stored);
        }
        return stored.setCaller(caller)
                .setCallee(callee)
                .setMillis((int) learnedMillis)
                .setUsual(usual)
                .setPolling((float) polling)
                .setWorkedMillis(workedMillis)
                .setStoppedMillis(stoppedMillis())
                .setHangingMillis(hangingMillis())
                .putAllStuckMillis(failures.stuck.lastedMillis())
                .build();
    }

    boolean isEstablished() {
        return workedMillis >= CallLimits.ESTABLISHED_MILLIS
                && (calls >= CallLimits.ESTABLISHED_CALLS || openMillis >= CallLimits.ESTABLISHED_MILLIS);
    }

    boolean isForgotten() {
        return frozenMillis == 0
                && idleMillis > (isEstablished() ? CallLimits.FORGOTTEN_MILLIS : CallLimits.QUIET_ADOPTION_MILLIS);
    }

    long idleMillis() {
        return idleMillis;
    }

    boolean wasLastCalledFrom(String node) {
        return callerNodes.contains(node);
    }

    CallParty callee() {
        return callee;
    }

    /** Of the present window. */
    CallCounts counts() {
        return counts;
    }

    String protocol() {
        return protocol;
    }

    private boolean isOpaque() {
        return protocol.isEmpty() || protocol.equals(TLS);
    }

    /** Whether these rows count other things as calls than its past did, so that the two cannot be compared. */
    boolean isCountedAnew(List<CallWindow.Pair> own) {
        return hasUnreadPast
                && own.stream()
                        .map(row -> row.getCounts().getProtocol())
                        .anyMatch(name -> Brokers.speak(name) || name.equals("mongodb") || name.equals("memcached"));
    }

    /** Call it after {@link #add}. */
    void addMessages(CallWindow window, boolean learns) {
        if (!window.getIncomplete()) {
            messages.add(counts, window.getDurationMillis(), learns);
        }
    }

    boolean polls() {
        return polling >= POLLING_MIN;
    }

    /** Takes its rows of a window, of which there may be none. */
    void add(List<CallWindow.Pair> own, CallWindow window) {
        long millis = window.getDurationMillis();
        rows = own;
        counts = successes.areLost() && !polls() ? withPresumedWaits(sum(own)) : sum(own);
        watchedMillis += millis;
        if (!own.isEmpty()) {
            callerNodes = own.stream().map(row -> row.getCaller().getNode()).toList();
        }
        // A connection that asks for TLS begins in plain text.
        sinceTlsMillis = counts.getProtocol().equals(TLS) ? 0 : sinceTlsMillis + millis;
        protocol = sinceTlsMillis < CallLimits.TOGETHER_MILLIS
                ? TLS
                : counts.getProtocol().isEmpty() ? protocol : counts.getProtocol();
        if (losesItsConnections()) {
            counts = withoutLogins(counts, Integer.MAX_VALUE);
        }
        if (!own.isEmpty() && caller.getKind() != CallParty.Kind.OUTSIDE && runs.add(millis, idleMillis)) {
            delays = new UsualDelays();
        }
        idleMillis = own.isEmpty() ? idleMillis + millis : 0;
        sinceSuccessMillis = counts.getSucceeded() > 0 ? 0 : sinceSuccessMillis + millis;
        sinceDisplacedMillis += millis;
        own.stream()
                .max(Comparator.comparingLong(row -> trouble(row.getCounts())))
                .filter(row -> trouble(row.getCounts()) > 0 || sinceBadMillis > CallLimits.TOGETHER_MILLIS)
                .ifPresent(row -> callee = row.getCallee());
        double activity =
                successes.usualPerSecond() == 0 ? 1 : 1e3 * counts.getSucceeded() / millis / successes.usualPerSecond();
        // Errors that come with each call, as when IPv6 is tried first, are no excuse once the calls have gone.
        boolean gone = successes.areLost() && successes.lostShare() >= CallLimits.STOPPED_SHARE;
        runningMillis = gone ? 0 : runningMillis + millis;
        excess = failures.add(counts, millis, gone ? activity : Math.max(1, activity), isOpaque());
        if (!losesItsConnections()) {
            excess.stream()
                    .filter(FailureText::isShutOut)
                    .forEach(shutOut -> counts = withoutLogins(counts, shutOut.getCount()));
        }
        oneWay.excess(counts.getOneWay(), millis, 1);
        retries.add(
                excess, closes.excess(Latencies.count(counts.getLives()), millis, 1), counts.getSucceeded(), millis);
        if (!window.getIncomplete()) {
            successes.add(
                    notLost(counts), millis, window.getWatchedShare(), failures.displacing(CallJudge.isKnown(caller)));
            queueWrites.add(QueueWrites.count(counts), millis, window.getWatchedShare(), 0);
            failures.addOperations(counts, millis, window.getWatchedShare());
            pushes.add(counts, millis);
        }
        boolean settled = successes.dropMillis() == 0
                || Math.min(successes.dropMillis(), sinceBadMillis) > CallLimits.TOGETHER_MILLIS;
        if (settled && counts.getSucceeded() > 0 && !unlearned.isEmpty()) {
            earlierWaits = longWaits(unlearned.element().counts());
            earlierPerSecond += (successes.recentPerSecond() - earlierPerSecond)
                    * Math.min(1, (double) millis / CallLimits.TOGETHER_MILLIS);
        }
    }

    /** A call whose outcome is unknown is no success, but neither has it stopped. */
    private static int notLost(CallCounts counts) {
        return counts.getSucceeded() + counts.getUnknown();
    }

    private static CallCounts withPresumedWaits(CallCounts counts) {
        if (!counts.hasPresumedWaits()) {
            return counts;
        }
        Latencies waits = Latencies.of(counts.getWaits());
        waits.add(counts.getPresumedWaits(), 1);
        return counts.toBuilder().setWaits(waits.toProto()).build();
    }

    /** A web client may well change from one lasting connection to many short ones. A consumer or a client of a broker does not. */
    private boolean losesItsConnections() {
        return isEstablished()
                && (protocol.isEmpty() || (isOpaque() && polls()))
                && caller.getKind() != CallParty.Kind.OUTSIDE
                && closes.usualPerSecond() < successes.usualPerSecond() / CALLS_PER_LASTING_CONNECTION
                && counts.getOpen() < open / 2;
    }

    /**
     * The turns of a client that keeps connecting anew are those of its login, and no calls.
     *
     * @param connections how many of the closed ones to take, the shortest first
     */
    private static CallCounts withoutLogins(CallCounts counts, int connections) {
        int turns = 0;
        int left = connections;
        for (int i = 0; i < Math.min(CallTotals.TURNS_MAX, counts.getClosedAfterTurnsCount()); i++) {
            int taken = Math.min(left, counts.getClosedAfterTurns(i));
            turns += i * taken;
            left -= taken;
        }
        return counts.toBuilder()
                .setSucceeded(Math.max(0, counts.getSucceeded() - turns))
                .build();
    }

    private static CallCounts sum(List<CallWindow.Pair> rows) {
        if (rows.size() <= 1) {
            return rows.isEmpty()
                    ? CallCounts.getDefaultInstance()
                    : rows.get(0).getCounts();
        }
        CallTotals totals = new CallTotals();
        // The protocol of the busiest comes last, and so stays.
        rows.stream()
                .map(CallWindow.Pair::getCounts)
                .sorted(Comparator.comparingInt(CallCounts::getSucceeded))
                .forEach(each -> {
                    totals.addEvents(each, 1);
                    totals.addState(each);
                });
        return totals.build();
    }

    private static long trouble(CallCounts counts) {
        return CallTotals.failed(counts)
                + longWaits(counts)
                + Latencies.countOver(counts.getLatency(), CallLimits.WAIT_MILLIS_MIN / 2.0);
    }

    double errorsPerSecond() {
        return failures.recentExcessPerSecond();
    }

    /** @param displaced whether its errors have taken the place of the successes of the host's other callers */
    JudgedCalls judge(CallWindow window, UsualDelays.Thresholds thresholds, boolean displaced) {
        boolean established = isEstablished();
        Failures failed = established || displaced
                ? failures.judge(established && CallJudge.isKnown(caller), displaced || successes.areDisplaced())
                : Failures.NONE;
        boolean asks = successes.usualPerSecond() >= oneWay.usualPerSecond() / 2;
        Delays delayed = established && !isConsumer() && asks && !runs.hasJustBegun()
                ? delays.judge(
                        awaitsNoAnswer() ? counts.toBuilder().clearWaits().build() : counts,
                        thresholds,
                        isOpaque(),
                        successes.areLost() && !window.getIncomplete() && mayHaveLostThemToWaits(),
                        isHeldUpByOneCall())
                : established ? UsualDelays.ofConsumer(counts, isCutOff(window)) : Delays.NONE;
        Optional<Failures> stuck = failed.count() == 0 && established ? stuckOperation(window) : Optional.empty();
        failed = stuck.isEmpty() && failed.count() == 0 ? timeouts(delayed).orElse(failed) : failed;
        if (stuck.isPresent()) {
            failed = stuck.get();
            delayed = delayed.withoutHanging();
        } else if (areGivenUp(failed, delayed)) {
            delayed = delayed.withAbandoned(failed.count());
            failed = new Failures(0, failed.commonest(), "", 0);
        } else if (counts.getSucceeded() + failed.count() + delayed.hanging() == 0 && successes.areLost()) {
            delayed = delayed.stalled() > 0 ? delayed.withAbandoned(Math.min(delayed.stalled(), abandoned())) : delayed;
        }
        if (delayed.hanging() > 0 && successes.dropMillis() >= CallLimits.LONE_WAIT_MILLIS) {
            successes.markTroubled();
        }
        failed = protocol.equals("dns") ? failed : failures.withoutArbitraryOperation(failed);
        int bad = failed.count() + delayed.stalled();
        sinceHangMillis = delayed.hanging() > 0 ? 0 : sinceHangMillis + window.getDurationMillis();
        sinceBadMillis = bad > 0 ? 0 : sinceBadMillis + window.getDurationMillis();
        if (!window.getIncomplete()) {
            unlearned.add(new Window(
                    counts, window.getDurationMillis(), bad, !failed.operation().isEmpty()));
        }
        return new JudgedCalls(
                caller,
                callee,
                rows,
                window.getWatchedShare(),
                new JudgedCalls.Habit(
                        established || displaced || isRecoveringUnknown(),
                        protocol,
                        successes.usualPerSecond() + oneWay.usualPerSecond(),
                        successes.recentPerSecond()
                                + (asks ? 0 : 1e3 * counts.getOneWay() / window.getDurationMillis()),
                        polls(),
                        runningMillis,
                        queueWrites(),
                        messages.describe()),
                // Unknown calls keep the share of failures from being overstated, but alone they show no recovery.
                (counts.getSucceeded() + failed.count() > 0 ? notLost(counts) : 0) + (asks ? 0 : counts.getOneWay()),
                failed,
                delayed,
                hasStopped() && successes.isConfirmed()
                        ? Optional.of(new JudgedCalls.Stop(successes.stopMillis(), "", awaitsWork(), Optional.empty()))
                        : Optional.empty(),
                waiting.judge(counts, window.getDurationMillis())
                        .filter(any ->
                                established && asks && !isConsumer() && !runs.hasJustBegun() && !awaitsNoAnswer()));
    }

    /** A broker's consumer stays subscribed even if it takes no more messages. */
    private boolean awaitsWork() {
        return !isOpaque() && !Brokers.speak(protocol) && counts.getPolling() > 0;
    }

    private int abandoned() {
        return excess.stream()
                .filter(each -> each.getKind() == CallFailures.Kind.ABANDONED)
                .mapToInt(CallFailures::getCount)
                .sum();
    }

    private Optional<Rates> queueWrites() {
        return QueueWrites.areKnownIn(protocol)
                ? Optional.of(Rates.newBuilder()
                        .setUsualPerSecond((float) queueWrites.usualPerSecond())
                        .setRecentPerSecond((float) queueWrites.recentPerSecond())
                        .build())
                : Optional.empty();
    }

    /** The last word on a lasting connection that has gone quiet may be a heartbeat. A client that is held up goes on sending, or never does. */
    private boolean awaitsNoAnswer() {
        return isOpaque()
                && Latencies.count(counts.getWaits()) == 1
                && counts.getUnacknowledged() == 0
                && oneWay.usualPerSecond() > Math.max(HEARTBEATS_PER_SECOND_MIN, 2 * closes.usualPerSecond())
                && oneWay.recentExcessPerSecond() < oneWay.usualPerSecond();
    }

    /** A consumer may wait for any time, but not for the acknowledgement of its packets. */
    private boolean isCutOff(CallWindow window) {
        return !window.getIncomplete()
                && counts.getUnacknowledged() > 0
                && (Latencies.count(counts.getWaits()) == 0 || !areWaitsOlderThanDrop())
                && successes.areLost()
                && successes.lostShare() >= CallLimits.STOPPED_SHARE / 2;
    }

    /** Quiet WebSockets inside TLS wait too, and users leave. In a partial hang, the waits rise as the successes fall. */
    private boolean mayHaveLostThemToWaits() {
        double chance = FALLEN_DEVIATIONS * Math.sqrt(earlierPerSecond / (2 * Successes.RECENT_MILLIS / 1e3));
        boolean fallen =
                successes.recentPerSecond() < Math.min(FALLEN_SHARE * earlierPerSecond, earlierPerSecond - chance);
        return !areWaitsOlderThanDrop()
                && ((longWaits(counts) > 2 * earlierWaits && fallen)
                        || successes.lostShare() >= CallLimits.STOPPED_SHARE);
    }

    /** Calls beside which others went on succeeding, such as those left over from an earlier outage, did not cause a later loss. */
    private boolean areWaitsOlderThanDrop() {
        long lostMillis = Math.max(successes.dropMillis(), sinceSuccessMillis);
        lostMillis += unwatchedBefore(lostMillis);
        double olderMillis = 1.25 * lostMillis + 2 * CallLimits.TOGETHER_MILLIS;
        // The last bucket has no end, so its waits may be of any age.
        long older = olderMillis < Latencies.endMillis(Latencies.BUCKETS - 2)
                ? Latencies.countOver(counts.getWaits(), olderMillis)
                : 0;
        return older == Latencies.count(counts.getWaits());
    }

    /** It is 0 unless the loss was there when the watching resumed. */
    private long unwatchedBefore(long lostMillis) {
        return watchedMillis - lostMillis <= CallLimits.TOGETHER_MILLIS ? unwatchedMillis : 0;
    }

    private static long longWaits(CallCounts counts) {
        return Latencies.countOver(counts.getWaits(), CallLimits.WAIT_MILLIS_MIN);
    }

    /** A long query during a lull is no hang. The call must have waited about since the successes dropped, or since the last one. */
    private boolean isHeldUpByOneCall() {
        long lostMillis = sinceSuccessMillis < CallLimits.LONE_WAIT_MILLIS
                ? successes.dropMillis()
                : Math.min(sinceSuccessMillis, successes.dropMillis());
        return isStanding()
                && lostMillis >= CallLimits.LONE_WAIT_MILLIS
                && (sinceBadMillis <= CallLimits.TOGETHER_MILLIS
                        || Latencies.countOver(counts.getWaits(), Math.max(1, lostMillis - CallLimits.TOGETHER_MILLIS))
                                > 0);
    }

    /** The callers of a server that hangs give up sooner or later. That is the same trouble, and must not be reported anew. */
    private boolean areGivenUp(Failures failed, Delays delayed) {
        return failed.count() > 0
                && failed.commonest()
                        .filter(each -> each.getKind() == CallFailures.Kind.ABANDONED)
                        .isPresent()
                && 2 * failed.count() >= counts.getSucceeded() - delayed.stalled();
    }

    /** A consumer waits for as long as no work arrives, and a subscriber for as long as nothing happens. */
    private boolean isConsumer() {
        return caller.getKind() != CallParty.Kind.OUTSIDE
                && (((polls() || pushes.areUsual()) && isOpaque() && callee.getKind() != CallParty.Kind.OUTSIDE)
                        || (polls() && Brokers.speak(protocol) && !delays.hasTimedCalls())
                        || failures.stuck.pollsPerSecond() > POLLS_SHARE_MIN * successes.usualPerSecond());
    }

    private Optional<Failures> stuckOperation(CallWindow window) {
        return failures.stuck
                .judge(counts, window.getDurationMillis(), this::unwatchedBefore)
                .filter(stuck ->
                        isStanding() && !window.getIncomplete() && successes.lostShare() < CallLimits.STOPPED_SHARE);
    }

    /** A few calls that a program gives up after an unusual wait have failed, even if the loss is too small to show in the rate. */
    private Optional<Failures> timeouts(Delays delayed) {
        int late = delayed.slower() - delayed.waiting();
        boolean timesOut = late > 0 && CallJudge.isKnown(caller) && !polls() && !successes.areLost();
        return excess.stream()
                .filter(each -> timesOut && each.getKind() == CallFailures.Kind.ABANDONED)
                .findFirst()
                .map(each -> new Failures(Math.min(late, each.getCount()), Optional.of(each), "", 0));
    }

    /** The short connections of a known program lose its name if it is not found in time, or once its user has a second program. */
    boolean mayStandForOthers() {
        return CallJudge.isUnknown(caller)
                || (!isEstablished()
                        && (caller.getKind() == CallParty.Kind.HOST
                                || (caller.getKind() == CallParty.Kind.PROGRAM
                                        && retries.failure().isPresent())));
    }

    /** Notes that the failures of another pair have taken the place of its successes. */
    void markDisplaced() {
        sinceDisplacedMillis = 0;
        successes.markTroubled();
    }

    boolean hasJustBeenDisplaced() {
        return sinceDisplacedMillis <= CallLimits.TOGETHER_MILLIS / 3;
    }

    /** Whether it stands for unidentified callers, whose trouble has just ceased. */
    boolean isRecoveringUnknown() {
        return mayStandForOthers()
                && sinceBadMillis > 0
                && sinceBadMillis < CallLimits.QUIET_ADOPTION_MILLIS
                && successes.recentPerSecond() < CallLimits.STEADY_PER_SECOND;
    }

    /** The rate of successes that it has gained within this time. */
    double gainedPerSecond(long millis) {
        return successes.recentPerSecond() - (workedMillis > millis ? successes.usualPerSecond() : 0);
    }

    private boolean isStanding() {
        return workedMillis >= CallLimits.STANDING_MILLIS;
    }

    private boolean hasStopped() {
        return isStanding()
                && caller.getKind() != CallParty.Kind.OUTSIDE
                && successes.usualPerSecond() >= CallLimits.STEADY_PER_SECOND
                && successes.areLost()
                && successes.lostShare() >= CallLimits.STOPPED_SHARE
                && sinceBadMillis > CallLimits.TOGETHER_MILLIS;
    }

    /**
     * Learns the windows that are old enough, unless there has been trouble since.
     *
     * @param suspect whether it is part of trouble that its own counts do not show
     */
    void learn(long millis, boolean suspect, boolean mayAdopt) {
        sinceSuspectMillis = suspect ? 0 : sinceSuspectMillis + millis;
        if (successes.dropMillis() == 0) {
            stopSigns.clear();
        }
        long bad = unlearned.stream().mapToLong(Window::bad).sum();
        long good = unlearned.stream()
                .mapToLong(window -> window.counts().getSucceeded())
                .sum();
        boolean troubled = suspect
                || (bad > 0 && bad >= CallLimits.BAD_SHARE_MIN * (bad + good))
                || unlearned.stream().anyMatch(Window::lostOperation)
                || (successes.dropMillis() > 0 && sinceSuspectMillis < CallLimits.RESTART_MILLIS)
                || (successes.dropMillis() > 0 && sinceBadMillis < CallLimits.QUIET_ADOPTION_MILLIS);
        if (!troubled && (hasCaughtUp() || hasOnlyStarted())) {
            adopt();
        }
        boolean dropped = isEstablished() && successes.dropMillis() > 0;
        frozenMillis = troubled || dropped ? frozenMillis + millis : 0;
        boolean hasBecomeUsual = mayAdopt && frozenMillis > CallLimits.ADOPTION_MILLIS;
        if ((troubled ? hasBecomeUsual : frozenMillis > CallLimits.QUIET_ADOPTION_MILLIS) && dropped) {
            adopt();
        }
        while (unlearned.size() > Math.max(1, CallLimits.LAG_MILLIS / millis)) {
            Window oldest = unlearned.remove();
            if (frozenMillis == 0 || hasBecomeUsual) {
                learn(oldest.counts(), oldest.millis());
            }
        }
    }

    private void adopt() {
        successes.adopt();
        queueWrites.adopt();
        failures.adopt();
    }

    /** A new consumer first works off its backlog. What follows is its usual rate, and no drop that would stop it from learning. */
    private boolean hasCaughtUp() {
        return !isStanding()
                && successes.dropMillis() >= CallLimits.LAG_MILLIS
                && counts.getSucceeded() > 0
                && errorsPerSecond() < 0.01
                && sinceBadMillis > CallLimits.TOGETHER_MILLIS;
    }

    /** A job that opens its connections at the start, and gets no more, has no usual calls to lose. */
    private boolean hasOnlyStarted() {
        return !isEstablished()
                && successes.dropMillis() >= CallLimits.LAG_MILLIS / 2
                && succeededMillis <= CallLimits.LAG_MILLIS / 2;
    }

    private void learn(CallCounts past, long millis) {
        succeededMillis += past.getSucceeded() > 0 ? millis : 0;
        calls += notLost(past) + past.getOneWay();
        openMillis += past.getOpen() > 0 ? millis : 0;
        pausedMillis += calls > 0 || openMillis > 0 ? millis : 0;
        if (past.getSucceeded() + past.getOneWay() + past.getOpen() > 0) {
            workedMillis += pausedMillis;
            pausedMillis = 0;
        }
        learnedMillis = Math.min(CallLimits.MEMORY_MILLIS, learnedMillis + millis);
        polling += (past.getPolling() - polling) * millis / learnedMillis;
        open += (past.getOpen() - open) * millis / learnedMillis;
        successes.learn(notLost(past), millis);
        queueWrites.learn(QueueWrites.count(past), millis);
        oneWay.learn(past.getOneWay(), millis);
        closes.learn(Latencies.count(past.getLives()), millis);
        failures.learn(past, millis);
        delays.learn(past, millis);
        waiting.learn(past, millis);
    }
}
