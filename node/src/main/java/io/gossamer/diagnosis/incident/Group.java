package io.gossamer.diagnosis.incident;

import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.TrackedIncident;
import java.util.List;

/**
 * An incident after one step of tracking.
 *
 * @param members its alerts, the oldest first, each with its new episode
 * @param ongoing false once it has recovered
 */
record Group(TrackedIncident state, List<AlertRecord> members, boolean ongoing) {
    /** Those that a message should speak of: the ones that would page by themselves, if there are any. */
    List<AlertRecord> spokenFor() {
        List<AlertRecord> unmuted = members.stream()
                .filter(alert -> SymptomAlerts.isFiring(alert)
                        && !SymptomAlerts.isMuted(alert)
                        && !SymptomAlerts.isOfRule(alert))
                .toList();
        List<AlertRecord> present = unmuted.stream()
                .filter(alert -> !alert.getEpisode().hasHealthyNanos())
                .toList();
        return present.isEmpty() ? unmuted : present;
    }

    /** An alert that has resolved cannot speak for requests that began to fail afterwards, as those of a flapping site do. */
    boolean mayBeLedBy(AlertRecord speaker) {
        return members.stream()
                .noneMatch(
                        alert -> failsAfter(alert, speaker, alert.getEpisode().getOnsetNanos()));
    }

    /** Whether the alert is about requests or probes that still fail, and began after the other had resolved. */
    static boolean failsAfter(AlertRecord alert, AlertRecord other, long beganNanos) {
        return other.hasResolvedAt()
                && (SymptomAlerts.isSymptom(alert) || alert.containsLabels("target"))
                && !alert.getEpisode().hasHealthyNanos()
                && beganNanos > other.getResolvedAt().getStateNanos();
    }

    /** Whether the diagnosis passes through a component or blames it. */
    boolean hasOnTrail(String name) {
        return state.getCause().getName().equals(name)
                || state.getCause().getTrailList().contains(name);
    }
}
