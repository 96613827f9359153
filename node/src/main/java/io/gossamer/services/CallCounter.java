package io.gossamer.services;

import io.gossamer.proto.CallBaselines;
import io.gossamer.proto.CallParty;
import io.gossamer.proto.ServiceHealthReport.Calls;
import io.gossamer.services.calls.CallJudge;
import io.gossamer.services.calls.CallLimits;
import io.gossamer.services.calls.FailureText;
import io.gossamer.services.calls.JudgedCalls;
import io.gossamer.topology.ServiceId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Counts this node's judged calls for each pair as {@link ServiceCounter} does a service's requests, and reports them. Not thread-safe. */
final class CallCounter {
    /** What is said of a pair's trouble stays in its reports for this long. */
    private static final long DESCRIBED_MILLIS = 120_000;

    private static final long HANG_MILLIS = 60_000;

    /** A pair that the observer no longer reports is left out after this time. */
    private static final long UNSEEN_MILLIS = 60_000;

    private record Key(String caller, String callee) {}

    private static final class Pair {
        final ServiceCounter counter;
        JudgedCalls latest;
        long seenMillis;
        Optional<JudgedCalls> failed = Optional.empty();
        long failedMillis;
        Optional<JudgedCalls> stalled = Optional.empty();
        long stalledMillis;
        final Map<String, Long> calleeNodesMillis = new TreeMap<>();

        Pair(ServiceCounter counter, JudgedCalls first) {
            this.counter = counter;
            latest = first;
        }
    }

    private final long stepMillis;
    private final Map<Key, Pair> pairs = new HashMap<>();

    /** Those of an earlier run, until the first window. */
    private final Map<Key, CallBaselines.Trouble> resumed = new HashMap<>();

    CallCounter(long stepMillis) {
        this.stepMillis = stepMillis;
    }

    boolean isEmpty() {
        return pairs.isEmpty();
    }

    void add(List<JudgedCalls> window, long nowMillis) {
        for (JudgedCalls calls : window) {
            // A new pair is not judged, but may have taken over the work of another.
            if (!calls.habit().established() && calls.habit().recentPerSecond() < CallLimits.STEADY_PER_SECOND) {
                continue;
            }
            String callee = calls.callee().getName();
            Pair pair = pairs.computeIfAbsent(
                    new Key(CallJudge.nameOf(calls.caller()), callee),
                    first -> new Pair(newCounter(first, nowMillis), calls));
            pair.latest = calls;
            pair.seenMillis = nowMillis;
            pair.counter.addCalls(calls, nowMillis);
            calls.rows()
                    .forEach(row -> pair.calleeNodesMillis.put(row.getCallee().getNode(), nowMillis));
            pair.calleeNodesMillis.values().removeIf(millis -> nowMillis - millis > DESCRIBED_MILLIS);
            if (calls.failures().count() > 0) {
                pair.failed = Optional.of(calls);
                pair.failedMillis = nowMillis;
            }
            // A call that hangs counts in every window. When it ends, those counts must not be given as a share of slow
            // calls.
            boolean hangEnds = calls.delays().hanging() == 0
                    && nowMillis - pair.stalledMillis < HANG_MILLIS
                    && pair.stalled.filter(before -> before.delays().isHang()).isPresent();
            if (calls.delays().stalled() > 0 && !hangEnds) {
                pair.stalled = Optional.of(calls);
                pair.stalledMillis = nowMillis;
            }
        }
        if (!window.isEmpty()) {
            resumed.clear();
        }
    }

    private ServiceCounter newCounter(Key key, long nowMillis) {
        ServiceCounter counter = new ServiceCounter(ServiceId.of(key.callee()), stepMillis, nowMillis);
        Optional.ofNullable(resumed.get(key))
                .ifPresent(trouble -> counter.resumeFailures(trouble.getUsualCount(), trouble.getUsualFailed()));
        return counter;
    }

    /** A small share of failures stands out only against the counts of healthy times, which cannot be learned while it lasts. */
    List<CallBaselines.Trouble> troubles() {
        return pairs.entrySet().stream()
                .flatMap(each -> each.getValue().counter.usualBeforeFailures().stream()
                        .map(usual -> CallBaselines.Trouble.newBuilder()
                                .setCaller(each.getKey().caller())
                                .setCallee(each.getKey().callee())
                                .setUsualCount((float) usual.count())
                                .setUsualFailed((float) usual.bad())
                                .build()))
                .toList();
    }

    void resume(List<CallBaselines.Trouble> troubles) {
        troubles.forEach(trouble -> resumed.put(new Key(trouble.getCaller(), trouble.getCallee()), trouble));
    }

    /** Returns whether the leader should hear of a pair at once. */
    boolean advance(ServiceAlertConfig config, long nowMillis, long unixMillis) {
        pairs.values().removeIf(pair -> nowMillis - pair.seenMillis > UNSEEN_MILLIS);
        boolean urgent = false;
        for (Pair pair : pairs.values()) {
            urgent |= pair.counter.advance(config, Processes.UNKNOWN, nowMillis, unixMillis);
        }
        return urgent;
    }

    void retire(String name) {
        pairs.keySet().removeIf(key -> key.caller().equals(name) || key.callee().equals(name));
    }

    List<ServiceId> known() {
        return pairs.keySet().stream()
                .flatMap(key -> List.of(key.caller(), key.callee()).stream())
                .distinct()
                .map(ServiceId::of)
                .toList();
    }

    /** Those in trouble come first. */
    List<Calls> describe(long nowMillis) {
        return pairs.entrySet().stream()
                .sorted(Comparator.comparing((Map.Entry<Key, Pair> each) ->
                                !each.getValue().counter.isNoteworthy(nowMillis)
                                        && each.getValue().latest.stop().isEmpty())
                        .thenComparing(each -> each.getKey().toString()))
                .map(each -> describe(each.getKey(), each.getValue(), nowMillis))
                .toList();
    }

    private static Calls describe(Key key, Pair pair, long nowMillis) {
        JudgedCalls.Habit habit = pair.latest.habit();
        Calls.Builder calls = Calls.newBuilder()
                .setCounts(pair.counter.describe(nowMillis))
                .setCaller(key.caller())
                .setFromOutside(pair.latest.caller().getKind() == CallParty.Kind.OUTSIDE)
                .setFromUnknown(CallJudge.isUnknown(pair.latest.caller()))
                .setToOutside(pair.latest.callee().getKind() == CallParty.Kind.OUTSIDE)
                .addAllCalleeNodes(
                        pair.calleeNodesMillis.keySet().stream().limit(2).toList())
                .setProtocol(habit.protocol())
                .setUsualPerSecond((float) habit.usualPerSecond())
                .setRecentPerSecond((float) habit.recentPerSecond())
                .setPolls(habit.polls())
                .setRunningMillis((int) Math.min(Integer.MAX_VALUE, habit.runningMillis()));
        habit.queueWrites().ifPresent(calls::setQueueWrites);
        habit.messages().ifPresent(calls::setMessages);
        boolean described = nowMillis - pair.failedMillis < DESCRIBED_MILLIS || pair.counter.isNoteworthy(nowMillis);
        pair.failed
                .filter(any -> described)
                .map(JudgedCalls::failures)
                .ifPresent(failures -> failures.commonest()
                        .ifPresent(
                                commonest -> calls.setFailure(FailureText.of(commonest, key.caller(), habit.protocol()))
                                        .setErrorReplies(FailureText.isReply(commonest))
                                        .setLostOperation(failures.operation())
                                        .setLostOperationShare((float) failures.operationLostShare())));
        pair.stalled
                .filter(any ->
                        nowMillis - pair.stalledMillis < DESCRIBED_MILLIS || pair.counter.isNoteworthy(nowMillis))
                .ifPresent(window -> calls.setHanging(
                                window.delays().isHang() ? window.delays().hanging() : 0)
                        .setOthersAnswered(window.succeeded() > 0
                                && habit.recentPerSecond() > (1 - CallLimits.STOPPED_SHARE) * habit.usualPerSecond())
                        .setSlowMillis((float) window.delays().millis())
                        .setUsualMillis((float) window.delays().usualMillis()));
        pair.latest
                .stop()
                .filter(stop -> nowMillis - pair.seenMillis < UNSEEN_MILLIS / 4)
                .ifPresent(stop -> calls.setStoppedMillis((int) Math.min(Integer.MAX_VALUE, stop.lastedMillis()))
                        .setStopReason(stop.reason())
                        .setAwaitsWork(stop.awaitsWork()));
        return calls.build();
    }
}
