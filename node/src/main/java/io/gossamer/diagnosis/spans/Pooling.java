package io.gossamer.diagnosis.spans;

import io.gossamer.diagnosis.cause.CauseThresholds;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Combines the evidence of a service's operations. A fault that is spread over many operations leaves few observations in each, so that
 * none stands out alone. Squared surprises add up, as in a chi-squared test.
 */
final class Pooling {
    /** An operation with less than this shares in nothing that the others show. */
    private static final double MEMBER_SURPRISE_MIN = 1;

    /** The squared surprise that one series reaches by chance, with a margin. Times are tested at several thresholds. */
    private static final double CHANCE_OF_TIMES = 2;

    private Pooling() {}

    /** The same anomalies, each with the surprise of its group where that is higher than its own. */
    static List<Anomaly> pool(List<Anomaly> tested) {
        Map<SeriesKey, List<Anomaly>> groups = new LinkedHashMap<>();
        for (Anomaly each : tested) {
            SeriesKey key = each.key();
            groups.computeIfAbsent(
                            new SeriesKey(key.signal(), key.service(), "", key.peer()), first -> new ArrayList<>())
                    .add(each);
        }
        List<Anomaly> pooled = new ArrayList<>();
        for (List<Anomaly> group : groups.values()) {
            double joint = group.size() < 2 ? 0 : jointSurprise(group);
            group.forEach(each -> pooled.add(
                    each.surprise() >= MEMBER_SURPRISE_MIN && joint > each.surprise()
                            ? each.withSurprise(joint)
                            : each));
        }
        return pooled;
    }

    private static double jointSurprise(List<Anomaly> group) {
        double sum = 0;
        int badTraces = 0;
        Set<Object> distinct = new HashSet<>();
        for (Anomaly each : group) {
            // One clear finding must not lend its weight to unrelated noise.
            double surprise = Math.min(CauseThresholds.SURPRISE_MIN, each.surprise());
            boolean quiet = each.before() == 0 && each.after() == 0;
            sum += surprise * surprise - (quiet ? 0 : CHANCE_OF_TIMES);
            if (surprise >= MEMBER_SURPRISE_MIN) {
                List<Observation> bad = each.bad();
                badTraces += Series.traces(bad);
                bad.forEach(observation -> distinct.add(observation.span().trace));
            }
        }
        // One pause hits several operations of the same trace, and counts once.
        return Math.sqrt(Math.max(0, sum) * distinct.size() / Math.max(1, badTraces));
    }
}
