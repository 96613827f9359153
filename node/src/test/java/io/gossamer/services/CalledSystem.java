package io.gossamer.services;

import io.gossamer.config.ConfigException;
import io.gossamer.config.ConfigLoader;
import io.gossamer.model.NodeId;
import io.gossamer.proto.CallBaselines;
import io.gossamer.proto.CallFailures;
import io.gossamer.proto.CallParty;
import io.gossamer.proto.CallWindow;
import io.gossamer.services.requests.LoggedRequest;
import io.gossamer.time.Clock;
import io.gossamer.topology.CallTotals;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;

/** Draws the calls of one host, and passes them through the daemon's own judging and counting to a leader, in virtual time. */
final class CalledSystem implements Clock {
    static final String OUTSIDE = "";
    static final String HOST = "h1";
    static final String SHARED_USER = "shop's programs";

    private static final int WINDOW_SECONDS = 2;

    /** What one pair does in the present window. Rates are per second. */
    final class Pair {
        private final CallTotals totals = new CallTotals();
        private boolean countedElsewhere;

        Pair countedElsewhere() {
            countedElsewhere = true;
            return this;
        }

        Pair protocol(String name) {
            totals.numbers().setProtocol(name);
            return this;
        }

        Pair calls(double rate, double millis) {
            return calls("", rate, millis);
        }

        Pair calls(String operation, double rate, double millis) {
            for (int i = draw(rate); i > 0; i--) {
                totals.addSuccesses(operation, 1);
                totals.latency().add((long) (1e3 * millis * Math.exp(0.4 * random.nextGaussian())), 1);
            }
            return this;
        }

        Pair fails(CallFailures.Kind kind, double rate) {
            return fails(kind, "", "", "", rate);
        }

        Pair fails(CallFailures.Kind kind, String code, String text, String operation, double rate) {
            int count = draw(rate);
            if (count > 0) {
                totals.addFailures(kind, code, text, operation, count);
            }
            return this;
        }

        Pair failsOnce(CallFailures.Kind kind, String code, String text) {
            totals.addFailures(kind, code, text, "", 1);
            return this;
        }

        Pair timesOut(double rate, double millis) {
            for (int i = draw(rate); i > 0; i--) {
                totals.addFailures(CallFailures.Kind.ABANDONED, "", "", "", 1);
                totals.latency().add((long) (1e3 * millis), 1);
            }
            return this;
        }

        Pair waits(String operation, double seconds) {
            totals.addWait(operation, (long) (1e6 * seconds));
            return this;
        }

        Pair waits(int calls, double seconds) {
            totals.waits().add((long) (1e6 * seconds), calls);
            return this;
        }

        /** As in a protocol whose messages have no reply. */
        Pair publishes(double rate) {
            int count = draw(rate);
            totals.addMessages(count, 0, 0);
            return protocol("amqp").oneWay(count).open(1, 0);
        }

        Pair consumes(double rate) {
            int count = draw(rate);
            totals.addMessages(0, count, 0);
            totals.addSuccesses("DELIVER", count);
            return protocol("amqp").open(1, 1);
        }

        Pair presumedWaits(int calls, double seconds) {
            totals.presumedWaits().add((long) (1e6 * seconds), calls);
            return this;
        }

        Pair unknown(double rate) {
            totals.addUnknown(draw(rate));
            return this;
        }

        Pair receives(int bytes) {
            totals.numbers().setReceivedBytes(bytes);
            return this;
        }

        Pair oneWay(int messages) {
            totals.numbers().setOneWay(messages);
            return this;
        }

        Pair unacknowledged(int calls, double seconds) {
            totals.numbers().setUnacknowledged(calls);
            return waits(calls, seconds);
        }

        Pair open(int connections, int polling) {
            totals.numbers().setOpen(connections).setPolling(polling);
            return this;
        }

        /** Short connections whose turns all look like successes. */
        Pair connects(double rate, int turns, boolean closedByServer) {
            for (int i = draw(rate); i > 0; i--) {
                totals.addSuccesses("", turns);
                totals.addClosed(5_000, turns, closedByServer);
            }
            return this;
        }

        Pair closes(double rate, double lifeMillis, int turns, boolean byServer) {
            for (int i = draw(rate); i > 0; i--) {
                totals.addClosed((long) (1e3 * lifeMillis * Math.exp(0.3 * random.nextGaussian())), turns, byServer);
            }
            return this;
        }
    }

    /** By id, the first of each symptom that would notify somebody, and when that was. */
    final Map<String, Symptom> raised = new LinkedHashMap<>();

    final Map<String, Integer> raisedAfterSeconds = new LinkedHashMap<>();
    RequestCounter counter;
    ServiceMonitor monitor;

    /** The ids of the absences whose alerts fire. */
    Set<String> firing = Set.of();

    /** Since the beginning of the present phase. */
    int seconds;

    boolean observing = true;
    boolean incomplete;

    private final Random random;
    private final ServiceAlertConfig config;
    private final Map<List<String>, Pair> pairs = new LinkedHashMap<>();
    private long elapsedSeconds;

    CalledSystem(long seed, Map<String, String> settings) throws ConfigException {
        random = new Random(seed);
        config = ConfigLoader.load(Optional.empty(), Map.of(), settings).section(ServiceAlertConfig.SECTION);
        counter = new RequestCounter(() -> config, this, Processes.UNKNOWN);
        monitor = new ServiceMonitor(() -> config, this);
    }

    /** The daemon is down for this long, and leads again afterwards. */
    CalledSystem restart(int downSeconds) {
        CallBaselines stored = counter.callBaselines();
        elapsedSeconds += downSeconds;
        counter = new RequestCounter(() -> config, this, Processes.UNKNOWN);
        counter.restoreCalls(stored, window());
        monitor = new ServiceMonitor(() -> config, this);
        return this;
    }

    /** A callee with a dot in its name is outside the mesh, and NAME@NODE is a replica on another node. */
    Pair pair(String caller, String callee) {
        return pairs.computeIfAbsent(List.of(caller, callee), first -> new Pair());
    }

    void logs(String program, double rate, int status) {
        logs("shop", program, rate, status);
    }

    void logs(String site, String program, double rate, int status) {
        counter.addLogged(Collections.nCopies(
                draw(rate), new LoggedRequest(site, program, "GET /", status, OptionalDouble.empty(), "", "")));
    }

    void logs(double rate, String agent, String route, int status) {
        counter.addLogged(Collections.nCopies(
                draw(rate),
                new LoggedRequest(
                        "shop",
                        "nginx",
                        route,
                        status,
                        OptionalDouble.empty(),
                        "10.0.0.1",
                        agent,
                        "",
                        Optional.empty(),
                        Optional.empty())));
    }

    CalledSystem run(int duration, Consumer<CalledSystem> traffic) {
        for (seconds = WINDOW_SECONDS; seconds <= duration; seconds += WINDOW_SECONDS) {
            elapsedSeconds += WINDOW_SECONDS;
            pairs.clear();
            traffic.accept(this);
            if (observing) {
                counter.addCalls(window());
            }
            RequestCounter.Report report = counter.step(true);
            if (report.urgent() || elapsedSeconds % 10 == 0) {
                monitor.receive(
                        new NodeId(1, 1),
                        report.counts().get().setNodeName(HOST).build());
            }
            monitor.evaluate();
            monitor.useFiringAbsences(firing);
            for (Symptom symptom : ripe()) {
                raised.putIfAbsent(symptom.id(), symptom);
                raisedAfterSeconds.putIfAbsent(symptom.id(), seconds);
            }
        }
        return this;
    }

    List<Symptom> ripe() {
        return monitor.symptoms().stream().filter(Symptom::ripe).toList();
    }

    List<String> summaries() {
        return new ArrayList<>(raised.values().stream().map(Symptom::summary).toList());
    }

    CallWindow window() {
        CallWindow.Builder window = CallWindow.newBuilder()
                .setDurationMillis(1_000 * WINDOW_SECONDS)
                .setAtMillis(wallMillis())
                .setWatchedShare(1)
                .setIncomplete(incomplete);
        pairs.forEach((ends, pair) -> window.addPairsBuilder()
                .setCaller(party(ends.get(0)))
                .setCallee(party(ends.get(1)))
                .setCountedElsewhere(pair.countedElsewhere)
                .setCounts(pair.totals.build()));
        return window.build();
    }

    private static CallParty.Builder party(String name) {
        CallParty.Builder party = CallParty.newBuilder().setName(name);
        if (name.isEmpty() || name.contains(".")) {
            return party;
        }
        if (name.equals(SHARED_USER)) {
            return party(HOST).setUser("shop");
        }
        if (name.contains("@")) {
            String[] parts = name.split("@", 2);
            return party(parts[0]).setNode(parts[1]);
        }
        return name.equals(HOST)
                ? party.setKind(CallParty.Kind.HOST).setNode(HOST)
                : party.setKind(CallParty.Kind.PROGRAM).setNode(HOST).setProgram(name);
    }

    /** A Poisson number for one window. */
    private int draw(double rate) {
        int count = 0;
        for (double at = -Math.log(random.nextDouble()); at < rate * WINDOW_SECONDS; count++) {
            at -= Math.log(random.nextDouble());
        }
        return count;
    }

    @Override
    public long monotonicNanos() {
        return (1_000 + elapsedSeconds) * 1_000_000_000L;
    }

    @Override
    public long wallNanos() {
        return (1_900_000_000L + elapsedSeconds) * 1_000_000_000L;
    }
}
