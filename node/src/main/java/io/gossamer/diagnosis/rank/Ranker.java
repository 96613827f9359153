package io.gossamer.diagnosis.rank;

import com.google.protobuf.util.Timestamps;
import io.gossamer.proto.CauseSuspect;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Ranks the suspects of one range: finds the series that got worse, holds each against a component, and weighs the components. */
public final class Ranker {
    private static final int SUSPECTS_MAX = 10;
    private static final double SCORE_MIN = 0.3;

    /** Each look at the network reads example traces and probe history. */
    private static final int NETWORK_CHECKS_MAX = 6;

    private static final double CONFIDENT_SURPRISE = 5;

    private final Sample sample;
    private final Baseline baseline;
    private final Infrastructure infrastructure;
    private final Profile profile;
    private final Map<String, Harm.Requests> requests;
    private final Map<String, Candidate> candidates = new TreeMap<>();

    private Ranker(Sample sample, Baseline baseline, Infrastructure infrastructure) {
        this.sample = sample;
        this.baseline = baseline;
        this.infrastructure = infrastructure;
        profile = Profile.ofRange(sample, baseline);
        requests = Harm.requests(profile, baseline);
    }

    /**
     * Returns the suspects, best first; none if nothing stands out.
     *
     * @param service unless empty, only suspects within this service's requests are returned
     */
    public static List<Ranked> rank(Sample sample, Baseline baseline, Infrastructure infrastructure, String service) {
        return new Ranker(sample, baseline, infrastructure).rank(service);
    }

    private List<Ranked> rank(String service) {
        assign(new Comparison(profile, baseline).tested);
        List<Candidate> found = new ArrayList<>(candidates.values());
        found.forEach(Candidate::weigh);
        found.removeIf(candidate -> candidate.score < SCORE_MIN);
        UntracedCalls.merge(found);
        found.removeIf(candidate -> !concerns(candidate, service));
        found.forEach(this::locate);
        HostBlame.apply(found, profile, infrastructure);
        found.sort(Comparator.comparingDouble(candidate -> -candidate.score));
        Map<Candidate, Harm> harms = new LinkedHashMap<>();
        found.stream()
                .limit(2 * SUSPECTS_MAX)
                .forEach(candidate -> harms.put(candidate, new Harm(candidate.withVictims(), requests)));
        harms.keySet().forEach(candidate -> demoteIfQueueing(candidate, harms));
        LostSpans.demote(harms.keySet());
        List<Ranked> ranked = new ArrayList<>();
        harms.forEach((candidate, harm) -> ranked.add(describe(candidate, harm)));
        UntracedLogs.addTo(ranked, sample, baseline.totals, service);
        SilentServices.addTo(ranked, sample, baseline, service);
        return ranked.stream()
                .sorted(Comparator.comparingDouble(each -> -each.suspect().getScore()))
                .limit(SUSPECTS_MAX)
                .toList();
    }

    private static boolean concerns(Candidate candidate, String service) {
        if (service.isEmpty() || candidate.name.equalsIgnoreCase(service)) {
            return true;
        }
        return candidate.withVictims().stream()
                .flatMap(anomaly -> anomaly.bad().stream())
                .anyMatch(each -> Stream.iterate(each.culprit(), Objects::nonNull, span -> span.parent)
                        .anyMatch(span -> span.service().equalsIgnoreCase(service)));
    }

    private void assign(List<Anomaly> tested) {
        List<Anomaly> edges = new ArrayList<>();
        int checks = 0;
        for (Anomaly anomaly : tested.stream()
                .sorted(Comparator.comparingDouble(Anomaly::score).reversed())
                .toList()) {
            boolean changed = anomaly.surprise() >= Anomaly.SURPRISE_MIN && anomaly.score() >= SCORE_MIN / 3;
            boolean isCall = anomaly.signal() == Signal.TRANSIT
                    || anomaly.signal() == Signal.DEPENDENCY_TIME
                    || anomaly.signal() == Signal.CALL_ERRORS;
            Optional<Infrastructure.Component> component = changed && isCall && checks++ < NETWORK_CHECKS_MAX
                    ? infrastructure.explain(calls(anomaly))
                    : Optional.empty();
            if (component.isPresent()) {
                Candidate candidate =
                        candidate(component.get().kind(), component.get().subject());
                candidate.anomalies.add(anomaly);
                candidate.nodes.addAll(component.get().nodes());
                if (candidate.condition.isEmpty()) {
                    candidate.condition = component.get().condition();
                    candidate.note(component.get().kind(), component.get().evidence());
                }
            } else if (anomaly.signal() == Signal.TRANSIT) {
                edges.add(anomaly);
            } else if (changed) {
                owner(anomaly, isCall).anomalies.add(anomaly);
            }
        }
        for (TransitBlame.Blame blame : TransitBlame.assign(edges, this::selfTimeScore)) {
            Candidate candidate = candidate("service", blame.service());
            candidate.anomalies.addAll(blame.edges());
            candidate.transitScore = Math.max(candidate.transitScore, blame.score());
        }
    }

    private double selfTimeScore(String service) {
        Candidate candidate = candidates.get("service " + service);
        return candidate == null
                ? 0
                : candidate.anomalies.stream()
                        .filter(anomaly -> anomaly.signal() == Signal.SELF_TIME)
                        .mapToDouble(Anomaly::score)
                        .max()
                        .orElse(0);
    }

    private Candidate owner(Anomaly anomaly, boolean isCall) {
        String peer = anomaly.key().peer();
        if (!isCall || peer.isEmpty() || peer.equals(Routes.UNKNOWN)) {
            return candidate("service", anomaly.key().service());
        }
        boolean reports =
                requests.containsKey(peer) || baseline.totals.requests().containsKey(peer);
        Candidate candidate = candidate(reports ? "service" : "dependency", peer);
        if (reports && !sample.requests().containsKey(peer)) {
            candidate.note("silence", peer + " has sent no spans in this range.");
        }
        return candidate;
    }

    private Candidate candidate(String kind, String name) {
        return candidates.computeIfAbsent(kind + " " + name, absent -> new Candidate(kind, name));
    }

    private Infrastructure.Calls calls(Anomaly anomaly) {
        List<Observation> bad = anomaly.bad();
        return new Infrastructure.Calls(
                anomaly.key().service(),
                anomaly.key().peer(),
                Wording.examples(anomaly, 7),
                anomaly.signal().isError(),
                Series.share(bad, each -> each.span().error && each.span().answer() == null) >= 0.5,
                Math.max(0, Series.quantile(Series.sortedValues(bad), 0.5) - anomaly.before()) / 1e3,
                Onset.nanos(anomaly),
                bad.stream()
                        .map(each -> each.span().address)
                        .filter(address -> !address.isEmpty())
                        .collect(Collectors.toCollection(TreeSet::new)),
                nodesOf(anomaly.key().peer(), baseline.servicesByNode));
    }

    /** Finds the nodes on which a good part of the bad observations were made. */
    private void locate(Candidate candidate) {
        if (!candidate.nodes.isEmpty()) {
            return;
        }
        List<Observation> bad = candidate.headline().bad();
        Map<String, Integer> counts = new HashMap<>();
        for (Observation each : bad) {
            Stream.of(each.culprit(), each.span())
                    .filter(span -> span.service().equals(candidate.name))
                    .map(span -> span.source.node())
                    .findFirst()
                    .ifPresentOrElse(
                            node -> counts.merge(node, 1, Integer::sum),
                            () -> counts.merge("@" + each.span().address, 1, Integer::sum));
        }
        counts.forEach((place, count) -> {
            if (count >= 0.15 * bad.size()) {
                (place.startsWith("@") ? infrastructure.nodeAt(place.substring(1)) : Optional.of(place))
                        .ifPresent(candidate.nodes::add);
            }
        });
        if (candidate.nodes.isEmpty() && candidate.lacksSpans()) {
            candidate.nodes.addAll(silentNodes(candidate.name));
        }
    }

    /** Where a service ran during the baseline and has no spans now, or else the nodes whose spans could not be read. */
    private Set<String> silentNodes(String service) {
        Set<String> silent = nodesOf(service, baseline.servicesByNode);
        silent.removeAll(nodesOf(service, profile.servicesByNode));
        return silent.isEmpty() ? infrastructure.unreadNodes() : silent;
    }

    private static Set<String> nodesOf(String service, Map<String, Set<String>> servicesByNode) {
        return servicesByNode.entrySet().stream()
                .filter(node -> node.getValue().contains(service))
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Calls wait in front of a service whose workers are all waiting for something else, often for longer than that takes. Calls
     * whose server spans are missing also share the cause of the service's other requests.
     */
    private void demoteIfQueueing(Candidate candidate, Map<Candidate, Harm> harms) {
        Harm.Requests own = requests.get(candidate.name);
        if (!candidate.isService()
                || (candidate.lead().signal() != Signal.TRANSIT && !candidate.lacksSpans())
                || own == null) {
            return;
        }
        for (Map.Entry<Candidate, Harm> entry : harms.entrySet()) {
            Candidate other = entry.getKey();
            Harm harm = entry.getValue();
            if (!other.equals(candidate)
                    && !other.secondary
                    && own.isMuchSlower()
                    && harm.slowShares.getOrDefault(candidate.name, 0.0) >= 0.7
                    && candidate.anomalies.stream()
                            .noneMatch(anomaly -> anomaly.signal() == Signal.TRANSIT
                                    && anomaly.key().service().equals(candidate.name))) {
                candidate.secondary = true;
                other.score = Math.max(other.score, candidate.score);
                candidate.score = 0.5 * Math.min(candidate.score, other.score);
                other.anomalies.addAll(candidate.anomalies);
                entry.setValue(new Harm(other.withVictims(), requests));
                return;
            }
        }
    }

    private Ranked describe(Candidate candidate, Harm harm) {
        CauseSuspect.Builder suspect = new Wording(candidate, profile, baseline).describe(harm.services());
        List<String> hurt = harm.services();
        boolean certain = candidate.headline().surprise() >= CONFIDENT_SURPRISE;
        boolean felt = requests.entrySet().stream()
                .anyMatch(each -> harm.errorShares.getOrDefault(each.getKey(), 0.0) >= Ranked.SHARE_MIN
                        || (harm.slowShares.getOrDefault(each.getKey(), 0.0) >= 1.4 * Ranked.SHARE_MIN
                                && each.getValue().isMuchSlower()));
        suspect.setScore(Math.round(100 * candidate.score) / 100.0)
                .setConfidence(
                        certain && felt && !candidate.secondary
                                ? Ranked.HIGH
                                : certain && candidate.score >= 1 ? Ranked.MEDIUM : Ranked.LOW);
        Stream.concat(Stream.of(suspect.getService()), hurt.stream())
                .distinct()
                .limit(Wording.SERVICES_MAX)
                .forEach(service -> Optional.ofNullable(requests.get(service))
                        .ifPresent(own -> suspect.addImpact(own.describe(Timestamps.toNanos(suspect.getOnset()))
                                .setService(service)
                                .setRequestsPerSecond(
                                        sample.requests().getOrDefault(service, 0.0) / sample.seconds()))));
        return new Ranked(
                suspect.build(),
                harm.slowShares,
                harm.errorShares,
                candidate.headline().isOngoing(),
                harm.alarming);
    }
}
