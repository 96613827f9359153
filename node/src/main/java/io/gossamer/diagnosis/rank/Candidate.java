package io.gossamer.diagnosis.rank;

import io.gossamer.proto.CauseSuspect;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** A suspect while its evidence is collected. */
final class Candidate {
    final String kind;
    final String name;
    final List<Anomaly> anomalies = new ArrayList<>();

    /** Anomalies elsewhere that follow from it. They count towards its harm, and say nothing about its cause. */
    final List<Anomaly> victims = new ArrayList<>();
    /** Evidence that does not come from a series. */
    final List<CauseSuspect.Evidence> notes = new ArrayList<>();

    final Set<String> nodes = new TreeSet<>();

    /** What is wrong with the host, link or control group, if that is known. */
    String condition = "";

    /** The joint score of its slow calls, which are weighed together. */
    double transitScore;

    double score;

    /** A stronger suspect accounts for this one. */
    boolean secondary;

    Candidate(String kind, String name) {
        this.kind = kind;
        this.name = name;
    }

    boolean isService() {
        return kind.equals("service");
    }

    /** Whether it is a service that stands out by slow calls whose server spans are missing. */
    boolean lacksSpans() {
        return isService()
                && lead().signal() == Signal.DEPENDENCY_TIME
                && lead().key().peer().equals(name);
    }

    List<Anomaly> withVictims() {
        return Stream.concat(anomalies.stream(), victims.stream()).toList();
    }

    Anomaly lead() {
        return anomalies.get(0);
    }

    void note(String signal, String text) {
        CauseSuspect.Evidence note = CauseSuspect.Evidence.newBuilder()
                .setSignal(signal)
                .setText(text)
                .build();
        if (!notes.contains(note)) {
            notes.add(note);
        }
    }

    /** Orders the anomalies and scores them: the strongest kind of evidence counts fully, and other kinds corroborate it. */
    void weigh() {
        anomalies.sort(Comparator.comparingDouble(this::weight)
                .reversed()
                .thenComparing(anomaly -> anomaly.key() + " " + anomaly.event()));
        Map<Signal, Double> best = new TreeMap<>();
        anomalies.forEach(anomaly -> best.merge(anomaly.signal(), weight(anomaly), Math::max));
        double strongest = weight(lead());
        double sum = best.values().stream().mapToDouble(Double::doubleValue).sum();
        score = strongest + 0.4 * (sum - strongest);
    }

    private double weight(Anomaly anomaly) {
        return anomaly.signal() == Signal.TRANSIT && isService() ? transitScore : anomaly.score();
    }

    /** The anomaly that tells users most: failures, then time, and a change of behaviour only if there is nothing comparable. */
    Anomaly headline() {
        double strongest = weight(lead());
        return anomalies.stream()
                .filter(anomaly -> weight(anomaly) >= 0.4 * strongest)
                .min(Comparator.comparingInt(anomaly ->
                        anomaly.signal().isError() ? 0 : anomaly.signal().isLatency() ? 1 : 2))
                .orElseThrow();
    }
}
