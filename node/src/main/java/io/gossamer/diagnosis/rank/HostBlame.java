package io.gossamer.diagnosis.rank;

import io.gossamer.proto.HostFinding;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Connects resource shortages with the services that slowed down. A shortage alone proves no harm, so a host becomes the suspect only
 * if most of its services suffer and the other hosts do not report the same, as hosts that share a kernel would.
 */
final class HostBlame {
    private static final double SEVERE = 0.5;

    /** Shortages that slow every process of a host. */
    private static final List<String> HOST_WIDE =
            List.of("cpu", "steal", "memory", "conntrack", Infrastructure.OVERLOAD);
    /** The share of bad calls that must come from one place for that place to explain them. */
    private static final double CONFINED_MIN = 0.85;
    /** A wait for the CPU lengthens a call about as much as other work. A call that grew by far more has a cause of its own. */
    private static final double ADDED_RATIO_MAX = 4;

    private static final int OTHER_CALLS_MIN = 10;

    private HostBlame() {}

    static void apply(List<Candidate> candidates, Profile profile, Infrastructure infrastructure) {
        if (candidates.isEmpty()) {
            return;
        }
        Set<String> nodes = new TreeSet<>(profile.servicesByNode.keySet());
        candidates.forEach(candidate -> nodes.addAll(candidate.nodes));
        List<HostFinding> shortages = infrastructure.shortages(nodes).stream()
                .filter(shortage ->
                        shortage.getSeverity() >= SEVERE && !shortage.getKind().equals("retransmits"))
                .toList();
        for (HostFinding shortage : shortages) {
            List.copyOf(candidates).forEach(candidate -> annotate(candidate, shortage, candidates, profile));
        }
        for (HostFinding shortage : shortages) {
            boolean widespread = shortages.stream()
                    .anyMatch(other -> other.getKind().equals(shortage.getKind())
                            && other.getSeverity() >= 0.8 * shortage.getSeverity()
                            && !other.getNode().equals(shortage.getNode()));
            if (HOST_WIDE.contains(shortage.getKind()) && !widespread) {
                promote(shortage, candidates, profile);
            }
        }
    }

    private static void annotate(
            Candidate candidate, HostFinding shortage, List<Candidate> candidates, Profile profile) {
        boolean named = shortage.getServicesList().contains(candidate.name);
        boolean throttling = shortage.getKind().equals("throttling");
        if (!candidate.nodes.contains(shortage.getNode())
                || (!named && shortage.getServicesCount() > 0)
                || (throttling && !named && !candidate.headline().signal().isLatency())) {
            return;
        }
        candidate.note("host", shortage.getSummary());
        boolean alone = profile.servicesByNode
                .getOrDefault(shortage.getNode(), Set.of())
                .equals(Collections.singleton(candidate.name));
        if (throttling && (named || alone) && isSlowed(candidate)) {
            candidate.condition = "is throttled by its CPU limit";
            absorbCalls(
                    candidate,
                    span -> span.service().equals(candidate.name)
                            && span.source.node().equals(shortage.getNode()),
                    candidates);
        } else if (shortage.getKind().equals("oom") && named) {
            candidate.condition = "was killed for lack of memory";
        }
    }

    private static void promote(HostFinding shortage, List<Candidate> candidates, Profile profile) {
        Predicate<SampledSpan> onHost = span -> span.source.node().equals(shortage.getNode());
        List<Candidate> victims = candidates.stream()
                .filter(candidate -> candidate.condition.isEmpty()
                        && (candidate.headline().signal() == Signal.DEPENDENCY_TIME
                                ? !candidate.isService() || candidate.lacksSpans()
                                : candidate.isService() && isSlowed(candidate))
                        && candidate.nodes.equals(Collections.singleton(shortage.getNode())))
                .toList();
        Set<String> suffering = victims.stream().map(victim -> victim.name).collect(Collectors.toSet());
        candidates.stream()
                .filter(other -> isSlowFrom(other, onHost) && isWellElsewhere(other.headline(), onHost))
                .forEach(other -> suffering.add(other.headline().key().service()));
        Set<String> residents = new TreeSet<>(suffering);
        residents.addAll(profile.servicesByNode.getOrDefault(shortage.getNode(), Set.of()));
        if (victims.isEmpty() || 2 * suffering.size() <= residents.size()) {
            return;
        }
        Candidate host = new Candidate(Ranked.HOST, shortage.getNode());
        host.nodes.add(shortage.getNode());
        host.condition = switch (shortage.getKind()) {
            case "cpu" -> "the host is short of CPU";
            case "steal" -> "the hypervisor withholds CPU time from the host";
            case "memory" -> "the host is short of memory";
            case "conntrack" -> "the host's connection tracking table is full";
            default -> "the host is overloaded";
        };
        for (Candidate victim : victims) {
            host.anomalies.addAll(victim.anomalies);
            host.victims.addAll(victim.victims);
            victim.notes.forEach(note -> host.note(note.getSignal(), note.getText()));
        }
        host.weigh();
        candidates.removeAll(victims);
        absorbCalls(host, onHost, candidates);
        candidates.add(host);
    }

    /** A call is timed by its caller, so whatever a starved process calls seems slow. */
    private static void absorbCalls(Candidate cause, Predicate<SampledSpan> starved, List<Candidate> candidates) {
        double added = cause.anomalies.stream()
                .filter(anomaly -> anomaly.signal().isLatency())
                .mapToDouble(Anomaly::meanAddedMillis)
                .max()
                .orElse(0);
        for (Candidate other : List.copyOf(candidates)) {
            if (!other.equals(cause)
                    && isSlowFrom(other, starved)
                    && (isWellElsewhere(other.headline(), starved)
                            || other.headline().meanAddedMillis() <= ADDED_RATIO_MAX * added)) {
                cause.victims.addAll(other.withVictims());
                cause.score = Math.max(cause.score, other.score);
                candidates.remove(other);
            }
        }
    }

    /** Whether the candidate stands out by slow calls that were made in this place. */
    private static boolean isSlowFrom(Candidate candidate, Predicate<SampledSpan> place) {
        Anomaly calls = candidate.headline();
        return candidate.condition.isEmpty()
                && (calls.signal() == Signal.DEPENDENCY_TIME || calls.signal() == Signal.TRANSIT)
                && Series.share(calls.bad(), each -> place.test(each.span())) >= CONFINED_MIN;
    }

    private static boolean isWellElsewhere(Anomaly calls, Predicate<SampledSpan> place) {
        Map<Boolean, List<Observation>> byPlace =
                calls.all().stream().collect(Collectors.partitioningBy(each -> place.test(each.span())));
        List<Observation> elsewhere = byPlace.getOrDefault(false, List.of());
        return elsewhere.size() >= OTHER_CALLS_MIN
                && 4 * Series.share(elsewhere, calls.isBad())
                        <= Series.share(byPlace.getOrDefault(true, List.of()), calls.isBad());
    }

    /** Calls to a service that is slow enough also time out. */
    private static boolean isSlowed(Candidate candidate) {
        Stream<Anomaly> signs = candidate.headline().signal() == Signal.CALL_ERRORS
                ? candidate.anomalies.stream()
                : Stream.of(candidate.headline());
        return signs.anyMatch(anomaly -> anomaly.signal() == Signal.SELF_TIME || anomaly.signal() == Signal.TRANSIT);
    }
}
