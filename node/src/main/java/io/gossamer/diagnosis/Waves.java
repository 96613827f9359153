package io.gossamer.diagnosis;

import io.gossamer.diagnosis.cause.Cause;
import io.gossamer.diagnosis.cause.CauseThresholds;
import io.gossamer.diagnosis.cause.Explanation;
import io.gossamer.diagnosis.incident.SymptomAlerts;
import io.gossamer.proto.AlertRecord;
import io.gossamer.topology.Facts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Explains symptoms in waves, by when they began. Each wave has its own range and baseline, so that an old problem neither dilutes a new
 * one nor takes away its healthy time.
 */
final class Waves {
    /** Queues and timeouts spread a fault to its callers within about this time. */
    private static final long LENGTH_MILLIS = 45_000;

    /** Each wave costs a sample. Older ones keep the explanation that they have. */
    static final int ANALYSED_MAX = 4;

    /** A later symptom that an earlier cause accounts for by this share needs no analysis of its own. */
    private static final double EXPLAINED_SHARE = 0.5;

    private Waves() {}

    /** The latest waves, oldest first. */
    static List<List<AlertRecord>> of(List<AlertRecord> symptoms) {
        List<List<AlertRecord>> waves = new ArrayList<>();
        long endMillis = Long.MIN_VALUE;
        for (AlertRecord symptom : symptoms.stream()
                .sorted(Comparator.comparingLong(Waves::beganMillis))
                .toList()) {
            if (beganMillis(symptom) > endMillis) {
                waves.add(new ArrayList<>());
                endMillis = beganMillis(symptom) + LENGTH_MILLIS;
            }
            waves.get(waves.size() - 1).add(symptom);
        }
        return waves.subList(Math.max(0, waves.size() - ANALYSED_MAX), waves.size());
    }

    private static long beganMillis(AlertRecord symptom) {
        return symptom.getPendingAt().getWallUnixMillis();
    }

    static Explanation explain(List<AlertRecord> symptoms, Function<List<AlertRecord>, Explanation> analysis) {
        List<List<AlertRecord>> waves = of(symptoms);
        if (waves.size() == 1) {
            return analysis.apply(waves.get(0));
        }
        Facts facts = new Facts();
        Map<String, Cause> causes = new LinkedHashMap<>();

        for (List<AlertRecord> wave : waves) {
            List<AlertRecord> open = wave.stream()
                    .filter(symptom -> causes.values().stream()
                            .noneMatch(cause ->
                                    cause.isConfident() && cause.share(SymptomAlerts.id(symptom)) >= EXPLAINED_SHARE))
                    .toList();
            if (!open.isEmpty()) {
                Explanation found = analysis.apply(open);
                facts.addAll(found.facts());
                Set<String> ids = open.stream().map(SymptomAlerts::id).collect(Collectors.toSet());
                found.causes().stream()
                        .filter(cause -> ids.stream().anyMatch(id -> cause.share(id) >= CauseThresholds.SHARE_MIN))
                        .map(cause -> cause.ongoing() ? cause : limitedTo(ids, cause))
                        .forEach(cause -> causes.merge(cause.suspect().getIdentity(), cause, Waves::merge));
            }
        }
        return new Explanation(
                causes.values().stream()
                        .sorted(Comparator.comparingDouble(
                                cause -> -cause.suspect().getScore()))
                        .toList(),
                facts);
    }

    /** A fault that has ended does not explain other waves. */
    private static Cause limitedTo(Set<String> ids, Cause cause) {
        Map<String, Double> shares = new HashMap<>(cause.shares());
        shares.keySet().retainAll(ids);
        return cause.withShares(shares);
    }

    private static Cause merge(Cause earlier, Cause later) {
        Map<String, Double> shares = new HashMap<>(earlier.shares());
        later.shares().forEach((id, share) -> shares.merge(id, share, Math::max));
        return (earlier.isConfident() && (earlier.ongoing() || !later.isConfident()) ? earlier : later)
                .withShares(shares);
    }
}
