package io.gossamer.services;

import io.gossamer.proto.AlertDetails;
import io.gossamer.proto.ServiceHealthReport.Calls;
import io.gossamer.proto.ServiceHealthReport.Rates;
import io.gossamer.proto.ServiceHealthReport.Silence;
import io.gossamer.services.calls.Brokers;
import io.gossamer.services.calls.CallLimits;
import io.gossamer.topology.ServiceId;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the brokers that take in far more messages than they give out, over all their clients and nodes. The symptom is that of the
 * consumer which falls furthest behind. Not thread-safe.
 */
@NullMarked
final class Backlogs {
    /** Of the messages that a broker usually gives out for each that it takes in, but at most one. */
    private static final double BEGINS_BELOW_SHARE = 0.5;

    private static final double ENDS_AT_SHARE = 0.75;

    /** A burst, or the restart of a consumer, is over sooner. */
    private static final long RIPE_MILLIS = 90_000;

    private static final long ADOPTION_MILLIS = Duration.ofDays(1).toMillis();

    private record Flow(double in, double out, double usualIn, double usualOut) {
        static Flow of(List<CallPair> clients) {
            return new Flow(
                    sum(clients, calls -> calls.getMessages().getIn(), false),
                    sum(clients, calls -> calls.getMessages().getOut(), false),
                    sum(clients, calls -> calls.getMessages().getIn(), true),
                    sum(clients, calls -> calls.getMessages().getOut(), true));
        }

        private static double sum(List<CallPair> clients, Function<Calls, Rates> direction, boolean usual) {
            return clients.stream()
                    .flatMap(pair -> pair.reports().stream())
                    .map(direction)
                    .mapToDouble(rates -> usual ? rates.getUsualPerSecond() : rates.getRecentPerSecond())
                    .sum();
        }

        double usualShare() {
            return usualOut >= usualIn ? 1 : usualOut / usualIn;
        }
    }

    /** @param before has the usual rates from before it began */
    private record Backlog(String subject, long onsetMillis, Flow before) {}

    /** By broker. */
    private final Map<String, Backlog> backlogs = new HashMap<>();

    /**
     * By the name of the subject.
     *
     * @param explained whether a broker or a consumer has another symptom, which says more
     */
    Map<String, Assessment> assess(List<CallPair> pairs, Predicate<String> explained, long unixMillis) {
        Map<String, List<CallPair>> brokers = pairs.stream()
                .filter(pair -> pair.any(Calls::hasMessages))
                .collect(Collectors.groupingBy(CallPair::callee, TreeMap::new, Collectors.toList()));
        backlogs.keySet().retainAll(brokers.keySet());
        Map<String, Assessment> found = new TreeMap<>();
        brokers.forEach((broker, clients) -> {
            Flow flow = Flow.of(clients);
            Backlog known = backlogs.get(broker);
            Backlog backlog =
                    known != null ? known : new Backlog(subject(clients, flow).orElse(broker), unixMillis, flow);
            double expected = flow.in() * backlog.before().usualShare();
            boolean behind = flow.out() < expected * (known == null ? BEGINS_BELOW_SHARE : ENDS_AT_SHARE);
            boolean judged = flow.usualOut() >= CallLimits.STEADY_PER_SECOND
                    && expected >= CallLimits.STEADY_PER_SECOND
                    && clients.stream().allMatch(pair -> pair.any(calls -> Brokers.speak(calls.getProtocol())));
            boolean ripe = unixMillis - backlog.onsetMillis() >= RIPE_MILLIS;
            if (!behind || !judged || (!ripe && (explained.test(broker) || explained.test(backlog.subject())))) {
                backlogs.remove(broker);
                // A queue to which nothing is added any more has not been worked off by that.
                if (!behind && flow.out() >= CallLimits.STEADY_PER_SECOND) {
                    clients.forEach(pair -> found.putIfAbsent(pair.caller(), new Assessment.Healthy(0)));
                    found.putIfAbsent(broker, new Assessment.Healthy(0));
                }
                return;
            }
            backlogs.put(broker, backlog);
            boolean adopted = unixMillis - backlog.onsetMillis() > ADOPTION_MILLIS;
            found.put(
                    backlog.subject(),
                    adopted ? new Assessment.Adopted() : describe(broker, clients, backlog, flow, ripe));
            if (adopted && flow.out() >= flow.in() * flow.usualShare() * ENDS_AT_SHARE) {
                backlogs.remove(broker);
            }
        });
        return found;
    }

    private static Optional<String> subject(List<CallPair> clients, Flow all) {
        double growth = Math.max(1, all.in() / Math.max(CallLimits.STEADY_PER_SECOND, all.usualIn()));
        return clients.stream()
                .filter(pair -> Flow.of(List.of(pair)).usualOut() > 0)
                .max(Comparator.comparingDouble(pair -> {
                    Flow own = Flow.of(List.of(pair));
                    return growth * own.usualOut() - own.out();
                }))
                .filter(pair -> !pair.any(Calls::getFromOutside))
                .map(CallPair::caller);
    }

    private static Assessment describe(
            String broker, List<CallPair> clients, Backlog backlog, Flow flow, boolean ripe) {
        String loss = (backlog.subject().equals(broker) ? "" : backlog.subject() + " falls behind: ") + broker
                + " takes in " + rate(flow.in()) + " messages a second and gives out " + rate(flow.out());
        String summary = loss + ", usually " + rate(backlog.before().usualIn()) + " and "
                + rate(backlog.before().usualOut());
        return new Assessment.Troubled(new Symptom(
                ServiceRule.LATENCY,
                ServiceId.of(backlog.subject()),
                backlog.subject(),
                summary,
                AlertDetails.newBuilder()
                        .setCondition(summary)
                        .setLostCalls(loss)
                        .build(),
                backlog.onsetMillis(),
                ripe,
                false,
                1 - flow.out() / flow.in(),
                false,
                Silence.Process.PROCESS_UNKNOWN,
                clients.stream()
                        .filter(pair -> backlog.subject().equals(broker)
                                || pair.caller().equals(backlog.subject()))
                        .flatMap(pair ->
                                IntStream.range(0, pair.reports().size()).mapToObj(i -> part(pair, i)))
                        .toList()));
    }

    private static Symptom.Part part(CallPair pair, int report) {
        Rates out = pair.reports().get(report).getMessages().getOut();
        return new Symptom.Part(
                pair.nodes().get(report).node(),
                1,
                pair.caller() + " gets " + rate(out.getRecentPerSecond()) + " messages a second from " + pair.callee(),
                List.of());
    }

    private static String rate(double perSecond) {
        return String.format(Locale.ROOT, perSecond >= 9.95 || perSecond < 0.05 ? "%.0f" : "%.1f", perSecond);
    }
}
