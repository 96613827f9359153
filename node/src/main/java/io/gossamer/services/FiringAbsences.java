package io.gossamer.services;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * The absences whose alerts fire, by {@link Symptom#id}. Only a fresh stop can be compared with the other clients' calls, so after a
 * restart or a change of leader the alert is the only proof that an old one was trouble. Not thread-safe.
 */
final class FiringAbsences {
    /** The nodes' reports arrive one by one, a restarted node has to see its signs again, and other clients call in bursts. */
    static final long DOUBT_MILLIS = Duration.ofMinutes(1).toMillis();

    private final Map<String, Long> doubtedSinceNanos = new HashMap<>();
    private Set<String> ids = Set.of();

    void replace(Set<String> firing) {
        ids = firing;
        doubtedSinceNanos.keySet().retainAll(firing);
    }

    /** Whether it fires, and the reports have not spoken against it for long. */
    boolean holds(String id, long nowNanos) {
        return ids.contains(id) && nowNanos - doubtedSinceNanos.getOrDefault(id, nowNanos) < 1_000_000 * DOUBT_MILLIS;
    }

    void update(Map<String, Assessment> found, long nowNanos) {
        for (String id : ids) {
            Assessment assessment = found.getOrDefault(id, Assessment.UNKNOWN);
            if (assessment instanceof Assessment.Troubled || assessment instanceof Assessment.Unknown) {
                doubtedSinceNanos.remove(id);
            } else {
                doubtedSinceNanos.putIfAbsent(id, nowNanos);
            }
        }
    }
}
