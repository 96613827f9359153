package io.gossamer.diagnosis.rank;

import io.gossamer.storage.trace.TraceId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A lost span cuts its trace in two. The time and errors of the lower part then seem to start in the span above the gap. */
final class LostSpans {
    private static final double EXPLAINED_MIN = 0.8;

    private record Fault(Anomaly anomaly, Observation observation) {}

    private LostSpans() {}

    /** Demotes each candidate whose bad spans enclose those of another one in a detached part of the same trace. */
    static void demote(Collection<Candidate> candidates) {
        for (Candidate cause : candidates) {
            Map<TraceId, List<Fault>> faults = new HashMap<>();
            for (Anomaly anomaly : cause.anomalies) {
                anomaly.bad().forEach(each -> faults.computeIfAbsent(each.span().trace, first -> new ArrayList<>())
                        .add(new Fault(anomaly, each)));
            }
            for (Candidate victim : candidates) {
                if (!victim.equals(cause) && !cause.secondary && explains(faults, victim.headline())) {
                    victim.secondary = true;
                    victim.score = Math.min(victim.score, 0.9 * cause.score);
                    victim.note(
                            "calls",
                            "Spans below it are missing; they probably lead to " + Wording.name(cause.name) + ".");
                }
            }
        }
    }

    private static boolean explains(Map<TraceId, List<Fault>> faults, Anomaly symptom) {
        return !symptom.signal().isBehaviour()
                && Series.share(symptom.bad(), each -> faults.getOrDefault(each.span().trace, List.of()).stream()
                                .anyMatch(fault -> explains(fault, new Fault(symptom, each))))
                        >= EXPLAINED_MIN;
    }

    private static boolean explains(Fault cause, Fault symptom) {
        SampledSpan inner = cause.observation().span();
        SampledSpan outer = symptom.observation().span();
        boolean sufficient = symptom.anomaly().signal().isError()
                ? cause.anomaly().signal().isError()
                : cause.anomaly().addedMillis(cause.observation())
                        >= symptom.anomaly().addedMillis(symptom.observation()) / 2;
        return sufficient
                && inner.startNanos >= outer.startNanos
                && inner.endNanos() <= outer.endNanos()
                && !root(inner).equals(root(outer));
    }

    private static SampledSpan root(SampledSpan span) {
        SampledSpan root = span;
        while (root.parent != null) {
            root = root.parent;
        }
        return root;
    }
}
