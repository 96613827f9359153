package io.gossamer.diagnosis.source;

import io.gossamer.diagnosis.cause.Phrases;
import io.gossamer.proto.CallFailures;
import io.gossamer.proto.CallParty;
import io.gossamer.proto.CallWindow;
import io.gossamer.services.calls.CallJudge;
import io.gossamer.services.calls.CallLimits;
import io.gossamer.services.calls.FailureText;
import io.gossamer.services.calls.JudgedCalls;
import io.gossamer.topology.CallTotals;
import io.gossamer.topology.Edge;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Facts;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Observation.Kind;
import io.gossamer.topology.Product;
import io.gossamer.topology.Source;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Observes from measured calls who calls whom, and how each pair's calls fail, wait or have stopped. Thread-safe. */
public final class CallSource implements Source {
    private static final int ENTRIES_MAX = 4 * CallLimits.PAIRS_MAX;

    /** A run of trouble ends after this time without any, or after half of its own length. */
    private static final long PAUSE_MILLIS = 30_000;

    /** Fewer windows, or a smaller share of the calls, may be chance. */
    private static final int WINDOWS_MIN = 2;

    private static final double SLOWER_SHARE_MIN = 0.1;

    private static final long STALE_MILLIS = 10_000;

    /** A few short connections of any program lose its name. More than this share may be those of a program that never has one. */
    private static final double UNNAMED_SHARE_MAX = 0.05;

    private record Call(Entity caller, Entity callee) {}

    private record Trouble(Call call, Kind kind) {}

    /**
     * @param service whose symptom it would raise
     * @param crashed the program with whose end the calls stopped
     * @param server the program that has the calls, if it is known
     */
    private record Run(
            Observation seen, String service, int windows, Optional<String> crashed, Optional<Entity> server) {}

    /** A program and the name of an outside server that it calls. Several names may share an address. */
    private record Use(Entity caller, Entity address, String name) {}

    private final String node;
    private final Map<Call, Long> callsMillis = new LinkedHashMap<>(16, 0.75f, true);
    private final Map<Call, Long> successes = new HashMap<>();
    private final Set<Use> outsideNames = Collections.newSetFromMap(new LinkedHashMap<>(16, 0.75f, true));
    private final Map<Trouble, Run> runs = new LinkedHashMap<>(16, 0.75f, true);

    /** The endpoints and the programs whose waits the latest window could tell. */
    private Set<Entity> measured = Set.of();

    private List<Observation> transactions = List.of();

    /** By name. The analysis of a backlog begins at them. */
    private Map<String, Entity> consumers = Map.of();

    private long latestMillis;

    public CallSource(String node) {
        this.node = node;
    }

    public synchronized void add(List<JudgedCalls> window, long nowMillis) {
        Set<Entity> timed = new HashSet<>();
        Set<Entity> untimed = new HashSet<>();
        List<Observation> open = new ArrayList<>();
        Map<String, Entity> consuming = new LinkedHashMap<>();
        for (JudgedCalls calls : window) {
            for (CallWindow.Pair row : calls.rows()) {
                Call call = new Call(caller(row.getCaller()), endpoint(row.getCallee()));
                if (row.getCounts().getSucceeded() + row.getCounts().getOpen() > 0) {
                    callsMillis.put(call, nowMillis);
                    successes.merge(call, (long) row.getCounts().getSucceeded(), Long::sum);
                }
                if (row.getCallee().getKind() == CallParty.Kind.OUTSIDE
                        && !row.getCallee().getName().contains(":")) {
                    outsideNames.add(new Use(
                            call.caller(), call.callee(), row.getCallee().getName()));
                }
                if (row.getCounts().getTransactionMillis() > 0) {
                    long beganMillis = nowMillis - row.getCounts().getTransactionMillis();
                    open.add(Observation.of(call.caller(), Kind.IN_TRANSACTION, beganMillis, nowMillis)
                            .pointingAt(call.callee()));
                }
                boolean known =
                        calls.delays().usualMillis() > 0 || calls.habit().polls();
                Collections.addAll(
                        known && calls.watchedShare() == 1 ? timed : untimed,
                        call.callee(),
                        Entity.instance(
                                row.getCallee().getNode(), row.getCallee().getProgram()));
            }
            if (calls.habit()
                    .messages()
                    .filter(each -> each.getOut().getUsualPerSecond() > 0)
                    .isPresent()) {
                consuming.put(CallJudge.nameOf(calls.caller()), caller(calls.caller()));
            }
            addFailures(calls, nowMillis);
            addDelays(calls, nowMillis);
            calls.stop().ifPresent(stop -> addStop(calls, stop, nowMillis));
        }
        timed.removeAll(untimed);
        measured = timed;
        transactions = open;
        consumers = consuming;
        latestMillis = nowMillis;
        callsMillis
                .values()
                .removeIf(millis -> callsMillis.size() > ENTRIES_MAX || nowMillis - millis > Inquiry.HISTORY_MILLIS);
        successes.keySet().retainAll(callsMillis.keySet());
        outsideNames.removeIf(use -> outsideNames.size() > ENTRIES_MAX);
        runs.values().removeIf(run -> runs.size() > ENTRIES_MAX || isOver(run.seen(), nowMillis));
    }

    private static boolean isOver(Observation run, long nowMillis) {
        return nowMillis - run.lastMillis()
                > Math.max(PAUSE_MILLIS, Math.min(4 * PAUSE_MILLIS, (run.lastMillis() - run.onsetMillis()) / 2));
    }

    static Entity caller(CallParty party) {
        return switch (party.getKind()) {
            case PROGRAM -> Entity.instance(party.getNode(), party.getProgram());
            case HOST -> Entity.host(party.getNode());
            default -> Entity.dependency("clients outside the mesh");
        };
    }

    private Entity endpoint(CallParty party) {
        return Entity.endpoint(node, party.getAddress(), party.getPort());
    }

    private void addFailures(JudgedCalls calls, long nowMillis) {
        if (calls.failures().commonest().isEmpty()) {
            return;
        }
        CallFailures failures = calls.failures().commonest().get();
        boolean lookup = calls.habit().protocol().equals("dns");
        Kind kind = switch (failures.getKind()) {
            case REFUSED -> lookup ? Kind.LOOKS_UP : Kind.REFUSED;
            case UNREACHABLE -> lookup ? Kind.LOOKS_UP : Kind.UNANSWERED;
            case ABANDONED -> Kind.WAITS;
            case DROPPED -> FailureText.isShutOut(failures) ? Kind.REJECTED : Kind.TURNED_AWAY;
            default ->
                lookup && !failures.getOperation().isEmpty()
                        ? Kind.UNRESOLVED
                        : FailureText.isBareStatus(failures)
                                ? Kind.BAD_STATUS
                                : failures.getKind() == CallFailures.Kind.REJECTED ? Kind.REJECTED : Kind.TURNED_AWAY;
        };
        Entity callee =
                kind == Kind.UNRESOLVED ? Entity.endpoint(node, failures.getOperation(), 0) : endpoint(calls.callee());
        boolean worded = List.of(Kind.WAITS, Kind.BAD_STATUS, Kind.REJECTED, Kind.TURNED_AWAY)
                .contains(kind);
        extend(
                calls,
                callee,
                kind,
                worded
                        ? FailureText.of(
                                failures,
                                CallJudge.nameOf(calls.caller()),
                                calls.habit().protocol())
                        : "",
                failures.getCount(),
                nowMillis);
    }

    private void addDelays(JudgedCalls calls, long nowMillis) {
        JudgedCalls.Delays delays = calls.delays();
        boolean gaveUp = calls.failures()
                .commonest()
                .filter(each -> each.getKind() == CallFailures.Kind.ABANDONED)
                .isPresent();
        // A subscriber's wait for its next message is long by chance.
        int polls = calls.habit().polls() && delays.hanging() == 0
                ? calls.rows().stream()
                        .mapToInt(row -> row.getCounts().getPolling())
                        .sum()
                : 0;
        if (delays.slower() <= polls
                || gaveUp
                || delays.slower() < SLOWER_SHARE_MIN * delays.timed()
                || areErrors(calls)) {
            calls.waited()
                    .filter(any -> !gaveUp && !areErrors(calls))
                    .ifPresent(waited -> addWaited(calls, waited, nowMillis));
            return;
        }
        String caller = CallJudge.nameOf(calls.caller());
        String text = 2 * delays.waiting() >= delays.slower()
                ? "keeps " + (delays.waiting() == 1 ? "a call" : delays.waiting() + " calls") + " of " + caller
                        + " waiting"
                : (delays.ofConnections()
                                ? "has connections from " + caller + " that last " + Phrases.time(delays.millis())
                                : "takes " + Phrases.time(delays.millis()) + " to answer " + caller
                                        + (2 * failed(calls) > delays.slower() && failed(calls) > calls.succeeded()
                                                ? " with an error"
                                                : ""))
                        + ", usually " + Phrases.time(delays.usualMillis());
        extend(
                calls,
                endpoint(calls.callee()),
                delays.unacknowledged() ? Kind.UNANSWERED : Kind.WAITS,
                delays.unacknowledged() ? "" : text,
                delays.slower(),
                nowMillis);
    }

    /** Too few of the calls are slow to describe it by those. */
    private void addWaited(JudgedCalls calls, JudgedCalls.Waited waited, long nowMillis) {
        extend(
                calls,
                endpoint(calls.callee()),
                Kind.WAITS,
                "keeps " + CallJudge.nameOf(calls.caller()) + " waiting " + describe(waited),
                (int) Math.max(1, Math.round(waited.perSecond())),
                nowMillis);
    }

    private static String describe(JudgedCalls.Waited waited) {
        return "for " + Phrases.time(1e3 * waited.perSecond()) + " in each second, usually "
                + Phrases.time(1e3 * waited.usualPerSecond());
    }

    /** An error may take longer than a success, as when a password is checked. Unless it keeps its caller waiting, its time explains nothing. */
    private static boolean areErrors(JudgedCalls calls) {
        long failed = failed(calls);
        return calls.delays().waiting() == 0
                && calls.delays().millis() < CallLimits.WAIT_MILLIS_MIN
                && (2 * failed >= calls.delays().slower() || calls.succeeded() == 0)
                && (failed >= calls.succeeded() || calls.failures().commonest().isPresent());
    }

    private static long failed(JudgedCalls calls) {
        return calls.rows().stream()
                .mapToLong(row -> CallTotals.failed(row.getCounts()))
                .sum();
    }

    private void addStop(JudgedCalls calls, JudgedCalls.Stop stop, long nowMillis) {
        Call call = new Call(caller(calls.caller()), endpoint(calls.callee()));
        runs.put(
                new Trouble(call, Kind.CALLS_STOPPED),
                new Run(
                        Observation.of(call.caller(), Kind.CALLS_STOPPED, nowMillis - stop.lastedMillis(), nowMillis)
                                .measuring(
                                        calls.habit().recentPerSecond(),
                                        calls.habit().usualPerSecond())
                                .quoting(stop.reason())
                                .pointingAt(call.callee()),
                        CallJudge.nameOf(calls.caller()),
                        WINDOWS_MIN,
                        stop.crashed(),
                        Optional.empty()));
    }

    private void extend(JudgedCalls calls, Entity callee, Kind kind, String text, int count, long nowMillis) {
        Call call = new Call(caller(calls.caller()), callee);
        Observation seen = Observation.of(call.caller(), kind, nowMillis, nowMillis)
                .measuring(count, 0)
                .quoting(text)
                .pointingAt(callee);
        boolean gauge = kind == Kind.WAITS || kind == Kind.UNANSWERED;
        Optional<Entity> server = Optional.of(calls.callee())
                .filter(party -> party.getKind() == CallParty.Kind.PROGRAM && kind != Kind.UNRESOLVED)
                .map(party -> Entity.instance(party.getNode(), party.getProgram()));
        runs.merge(
                new Trouble(call, kind),
                new Run(seen, calls.callee().getName(), 1, Optional.empty(), server),
                (before, now) -> new Run(
                        new Observation(
                                seen.entity(),
                                kind,
                                before.seen().onsetMillis(),
                                nowMillis,
                                gauge ? count : count + before.seen().value(),
                                0,
                                seen.quotation(),
                                seen.pointsAt()),
                        now.service(),
                        before.windows() + 1,
                        Optional.empty(),
                        server));
    }

    @Override
    public synchronized void observe(Inquiry inquiry, Facts facts) {
        callsMillis.forEach((call, millis) -> {
            // All programs share a name server, which does not make them one application.
            if (call.callee().port() != Product.DNS_PORT && !call.caller().is(Entity.Kind.DEPENDENCY)) {
                facts.add(call.caller(), Edge.Kind.CALLS, call.callee(), millis);
            }
        });
        callsMillis.keySet().stream()
                .map(Call::caller)
                .filter(caller -> caller.is(Entity.Kind.INSTANCE))
                .distinct()
                .forEach(caller -> facts.add(Observation.of(caller, Kind.MEASURED, 0, inquiry.nowMillis())));
        if (inquiry.nowMillis() - latestMillis < STALE_MILLIS) {
            Observation measuredHost = Observation.of(Entity.host(node), Kind.MEASURED, 0, inquiry.nowMillis());
            facts.add(measuredHost);
            calleesOfNamedCallers().forEach(callee -> facts.add(measuredHost.pointingAt(callee)));
        }
        consumers.forEach(
                (name, consumer) -> facts.add(Entity.service(name), Edge.Kind.MEASURED_AT, consumer, latestMillis));
        transactions.stream()
                .filter(seen -> inquiry.nowMillis() - seen.lastMillis() < STALE_MILLIS)
                .forEach(facts::add);
        runs.forEach((trouble, run) -> {
            if (run.windows() < WINDOWS_MIN || isOver(run.seen(), inquiry.nowMillis())) {
                return;
            }
            Call call = trouble.call();
            facts.add(run.seen());
            facts.add(
                    Entity.service(run.service()),
                    Edge.Kind.MEASURED_AT,
                    run.crashed().map(program -> Entity.instance(node, program)).orElse(call.caller()),
                    run.seen().lastMillis());
            if (trouble.kind() != Kind.CALLS_STOPPED) {
                facts.add(
                        Entity.service(run.service()),
                        Edge.Kind.CALLED_AT,
                        call.callee(),
                        run.seen().lastMillis());
            }
            run.server()
                    .ifPresent(server -> facts.add(
                            call.callee(),
                            Edge.Kind.ANSWERED_BY,
                            server,
                            run.seen().lastMillis()));
            addNames(call.callee(), run, facts);
        });
    }

    /** What this host calls, where nearly all of those calls have the name of their program. */
    private List<Entity> calleesOfNamedCallers() {
        Map<Entity, Long> named = new LinkedHashMap<>();
        successes.forEach((call, count) -> {
            if (call.caller().is(Entity.Kind.INSTANCE) && call.caller().node().equals(node)) {
                named.merge(call.callee(), count, Long::sum);
            }
        });
        named.entrySet()
                .removeIf(each -> successes.getOrDefault(new Call(Entity.host(node), each.getKey()), 0L)
                        >= UNNAMED_SHARE_MAX * each.getValue());
        return List.copyOf(named.keySet());
    }

    /** Names an outside callee as the calls in trouble do. A name that does not resolve concerns the programs that have called it. */
    private void addNames(Entity callee, Run run, Facts facts) {
        long lastMillis = run.seen().lastMillis();
        outsideNames.stream()
                .filter(use -> use.address().equals(callee))
                .map(Use::name)
                .max(Comparator.comparing(run.service()::equals))
                .ifPresent(name -> facts.add(
                        Observation.of(callee, Kind.NAMED, 0, lastMillis).quoting(name)));
        outsideNames.stream()
                .filter(use -> run.seen().is(Kind.UNRESOLVED) && use.name().equalsIgnoreCase(callee.name()))
                .forEach(use -> facts.add(use.caller(), Edge.Kind.CALLS, callee, lastMillis));
    }

    /** Whether it is the sockets' guess that a call waits, where that is measured. */
    public synchronized boolean supersedes(Observation seen, long nowMillis) {
        Optional<Entity> awaited = seen.is(Kind.OWES)
                ? Optional.of(seen.entity())
                : seen.pointsAt().filter(callee -> seen.is(Kind.WAITS, Kind.KEEPS_OPEN));
        return seen.quotation().isEmpty()
                && nowMillis - latestMillis < STALE_MILLIS
                && awaited.filter(measured::contains).isPresent();
    }
}
