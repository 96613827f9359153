package io.gossamer.alerting;

import io.gossamer.control.ControlView;
import io.gossamer.core.events.EventLog;
import io.gossamer.proto.AlertPhase;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.StateMoment;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Records the phase changes of alerts in the event log. */
final class AlertEvents {
    private final EventLog events;
    private Map<String, AlertPhase> phases = new TreeMap<>();

    AlertEvents(EventLog events) {
        this.events = events;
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

    /** A node that starts, or catches up, applies in a second what was decided in an hour: of that only what still fires is worth a word. */
    private void tell(AlertRecord alert) {
        StateMoment since =
                switch (alert.getPhase()) {
                    case PHASE_FIRING -> alert.getFiringAt();
                    case PHASE_RESOLVED -> alert.getResolvedAt();
                    default -> alert.getPendingAt();
                };
        boolean isOld = events.isLongAgo(since.getWallUnixMillis());
        if (isOld && alert.getPhase() != AlertPhase.PHASE_FIRING) {
            return;
        }
        String fires = isOld ? "firing since " + Instant.ofEpochSecond(since.getWallUnixMillis() / 1_000) + ": " : "";
        String phase = alert.getPhase().name().replace("PHASE_", "").toLowerCase(Locale.ROOT);
        events.add(
                "alert." + phase,
                alert.getSubject(),
                fires + words(alert),
                Map.of("alert", alert.getId(), "rule", alert.getRule()));
    }

    /** The summary is of the time when it was true: without more words "n5 is unreachable" would be said of one that is back. */
    static String words(AlertRecord alert) {
        if (alert.getPhase() != AlertPhase.PHASE_RESOLVED) {
            return alert.getSummary();
        }
        String reason = alert.getResolveReason();
        return "resolved" + (reason.isEmpty() ? "" : " (" + reason + ")") + ": " + alert.getSummary();
    }
}
