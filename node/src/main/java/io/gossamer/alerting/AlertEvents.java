package io.gossamer.alerting;

import io.gossamer.control.ControlView;
import io.gossamer.core.events.EventLog;
import io.gossamer.proto.AlertPhase;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.Event;
import io.gossamer.proto.StateMoment;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Records the phase changes of alerts in the event log. */
final class AlertEvents {
    private final EventLog events;
    private Map<String, AlertPhase> phases = new TreeMap<>();

    /** The kind, alert and time of decision of the events of earlier runs. */
    private final Set<List<String>> earlier = new HashSet<>();

    AlertEvents(EventLog events) {
        this.events = events;
        for (Event event : events.recent(EventLog.KEPT_MAX, "alert.")) {
            earlier.add(List.of(
                    event.getKind(),
                    event.getLabelsOrDefault("alert", ""),
                    event.getLabelsOrDefault("decided_unix_millis", "")));
        }
    }

    /** On the applying thread of the log. */
    synchronized void onControl(ControlView view) {

        Map<String, AlertPhase> now = new TreeMap<>();
        for (AlertRecord alert : view.open().values()) {
            now.put(alert.getId(), alert.getPhase());
            if (phases.get(alert.getId()) != alert.getPhase()) {
                tell(alert);
            }
        }
        for (String gone : phases.keySet()) {
            if (!now.containsKey(gone)) {
                view.alert(gone).ifPresent(this::tell);
            }
        }
        phases = now;
    }

    /** A node that catches up applies in a second what was decided in an hour: of that only what still fires is worth a word. */
    void tell(AlertRecord alert) {
        StateMoment since = switch (alert.getPhase()) {
            case PHASE_FIRING -> alert.getFiringAt();
            case PHASE_RESOLVED -> alert.getResolvedAt();
            default -> alert.getPendingAt();
        };
        String decided = Long.toString(since.getWallUnixMillis());
        String phase = alert.getPhase().name().replace("PHASE_", "").toLowerCase(Locale.ROOT);
        // The log is replayed at every start. The earlier events cover a leader whose clock is ahead.
        if (events.isBeforeStart(since.getWallUnixMillis())
                || earlier.contains(List.of("alert." + phase, alert.getId(), decided))) {
            return;
        }
        boolean isOld = events.isLongAgo(since.getWallUnixMillis());
        if (isOld && alert.getPhase() != AlertPhase.PHASE_FIRING) {
            return;
        }
        String fires = isOld ? "firing since " + Instant.ofEpochSecond(since.getWallUnixMillis() / 1_000) + ": " : "";
        events.add(
                "alert." + phase,
                alert.getSubject(),
                fires + words(alert),
                Map.of("decided_unix_millis", decided, "alert", alert.getId(), "rule", alert.getRule()));
    }

    /** The summary is of the time when it was true: without more words "n5 is unreachable" would be said of one that is back. */
    static String words(AlertRecord alert) {
        if (alert.getPhase() != AlertPhase.PHASE_RESOLVED) {
            return alert.getSummary();
        }
        String reason = alert.getResolveReason();
        return (alert.getLapsed() ? "ended without a recovery" : "resolved")
                + (reason.isEmpty() ? "" : " (" + reason + ")") + ": " + alert.getSummary();
    }
}
