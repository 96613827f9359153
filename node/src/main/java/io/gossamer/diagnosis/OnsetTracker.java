package io.gossamer.diagnosis;

import io.gossamer.control.ControlView;
import io.gossamer.diagnosis.cause.CauseThresholds;
import io.gossamer.diagnosis.incident.SymptomAlerts;
import io.gossamer.diagnosis.track.TrackLimits;
import io.gossamer.proto.AlertRecord;
import io.gossamer.services.Symptom;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Remembers where each symptom's bad run began, because the counts forget that as their window moves on. Thread-safe. */
final class OnsetTracker {
    /** An alert about a target or a stuck program becomes pending about this long after its fault began. */
    static final long ALERT_LAG_MILLIS = 12_000;

    /** A sudden fault of a busy service fires within this time, and its first bad request dates it. */
    private static final long SUDDEN_MILLIS = 30_000;

    private static final long UNCERTAIN_MILLIS_MAX = Duration.ofMinutes(10).toMillis();

    /** Trouble that returns is given a new pending time. */
    private record Episode(String alertId, long pendingMillis) {}

    private final Map<Episode, Long> onsets = new HashMap<>();

    synchronized long onsetMillis(AlertRecord alert, Optional<Symptom> symptom, ControlView view) {
        onsets.keySet().removeIf(episode -> !view.open().containsKey(episode.alertId()));
        long pending = alert.getPendingAt().getWallUnixMillis();
        Episode episode = new Episode(alert.getId(), pending);
        symptom.ifPresent(counts -> onsets.computeIfAbsent(
                episode, first -> Math.min(pending, Math.max(healthyMillis(alert, view), counts.onsetUnixMillis()))));
        return onsets.getOrDefault(episode, SymptomAlerts.beganMillis(alert) - ALERT_LAG_MILLIS);
    }

    /** Trouble that took long to prove may have gone unseen for as long. */
    static long earliestMillis(AlertRecord alert, long onsetMillis, ControlView view, long nowMillis) {
        long provenMillis = alert.hasFiringAt() ? alert.getFiringAt().getWallUnixMillis() : nowMillis;
        long uncertain = SymptomAlerts.isSymptom(alert)
                ? Math.min(UNCERTAIN_MILLIS_MAX, provenMillis - onsetMillis - SUDDEN_MILLIS)
                : 0;
        return Math.min(onsetMillis, Math.max(healthyMillis(alert, view), onsetMillis - uncertain));
    }

    /** When the service's previous trouble was over. What came before belongs to that. */
    static long healthyMillis(AlertRecord alert, ControlView view) {
        long pending = alert.getPendingAt().getWallUnixMillis();
        long latest = pending - 3 * ALERT_LAG_MILLIS;
        if (alert.getEpisode().getNoticedUnixMillis() == pending) {
            // The sources take the last seconds before an onset for a part of the trouble, which the previous one must
            // not be in.
            long afterMillis = pending
                    - (alert.getPendingAt().getStateNanos() - alert.getEpisode().getAfterNanos()) / 1_000_000;
            return Math.min(pending, afterMillis + TrackLimits.RECOVERY_NANOS / 1_000_000);
        }
        return Math.min(
                latest,
                Stream.concat(view.resolved().stream(), view.open().values().stream())
                        .filter(other -> other.getKey().equals(alert.getKey()) && other.hasClearSince())
                        .mapToLong(other ->
                                other.getClearSince().getWallUnixMillis() + CauseThresholds.TRIGGER_NANOS / 1_000_000)
                        .max()
                        .orElse(0));
    }
}
