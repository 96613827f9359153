package io.gossamer.diagnosis.rank;

import com.google.protobuf.util.Timestamps;
import io.gossamer.proto.CauseSampleReply.LogCount;
import io.gossamer.proto.CauseSuspect;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Warnings and errors without a trace id. They cannot be tied to requests, so they are compared per second and never page. */
final class UntracedLogs {
    private static final int LINES_MIN = 5;
    private static final double FACTOR_MIN = 10;

    private UntracedLogs() {}

    /** Adds each service's most frequent new line to its suspect, or as a suspect of its own. */
    static void addTo(List<Ranked> ranked, Sample sample, Sample baseline, String only) {
        if (baseline.seconds() == 0) {
            return;
        }
        new TreeMap<>(sample.untracedLogs()).forEach((service, lines) -> lines.stream()
                .filter(line -> only.isEmpty() || only.equalsIgnoreCase(service))
                .filter(line -> line.getSeen() >= LINES_MIN
                        && line.getEstimated() / sample.seconds()
                                >= FACTOR_MIN * (count(baseline, service, line) + 0.5) / baseline.seconds())
                .max(Comparator.comparing((LogCount line) -> line.getSeverity() >= Templates.ERROR)
                        .thenComparingDouble(LogCount::getEstimated))
                .ifPresent(line -> add(ranked, service, line, count(baseline, service, line))));
    }

    private static double count(Sample sample, String service, LogCount line) {
        return sample.untracedLogs().getOrDefault(service, List.of()).stream()
                .filter(other -> other.getTemplate().equals(line.getTemplate()))
                .mapToDouble(LogCount::getEstimated)
                .sum();
    }

    private static void add(List<Ranked> ranked, String service, LogCount line, double before) {
        String logs = "logs " + Wording.quote(line.getExample());
        CauseSuspect.Evidence evidence = CauseSuspect.Evidence.newBuilder()
                .setSignal(Signal.LOGS.label)
                .setText("%s %s: about %d times, and %d in the baseline."
                        .formatted(service, logs, Math.round(line.getEstimated()), Math.round(before)))
                .build();
        double score = line.getSeverity() >= Templates.ERROR ? 1.5 : 0.6;
        for (int i = 0; i < ranked.size(); i++) {
            Ranked known = ranked.get(i);
            if (known.suspect().getService().equals(service)) {
                double sum = known.suspect().getScore();
                CauseSuspect joined = known.suspect().toBuilder()
                        .addEvidence(evidence)
                        .setScore(Math.max(sum, score) + 0.2 * Math.min(sum, score))
                        .build();
                ranked.set(i, known.with(joined));
                return;
            }
        }
        CauseSuspect suspect = CauseSuspect.newBuilder()
                .setKind("service")
                .setService(service)
                .setSubject(service)
                .setSymptom("behaviour")
                .setSummary(service + " " + logs + Wording.since(line.getFirstNanos()) + ".")
                .setOnset(Timestamps.fromNanos(line.getFirstNanos()))
                .setScore(score)
                .setConfidence(line.getSeverity() >= Templates.ERROR ? Ranked.MEDIUM : Ranked.LOW)
                .addEvidence(evidence)
                .build();
        ranked.add(new Ranked(suspect, Map.of(), Map.of(), false, false));
    }
}
