package io.gossamer.detect;

import io.gossamer.control.ControlView;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.StateMoment;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Decides which alerts may end without a measured recovery. A critical page may not, unless a person has closed it. */
@NullMarked
public final class Lapses {
    /** A reminder of trouble that has not been seen for this long says so. */
    public static final long UNCONFIRMED_NANOS = Duration.ofMinutes(10).toNanos();

    private static final String INCIDENT_RULE = "root_cause";

    private Lapses() {}

    /** The open alert that leads this one's incident, or else the alert itself. */
    public static AlertRecord lead(ControlView view, AlertRecord alert) {
        return view.open().getOrDefault(alert.getCauseId(), alert);
    }

    /** Who has closed the alert or its incident. */
    public static Optional<String> closedBy(ControlView view, AlertRecord alert) {
        return Stream.of(alert, lead(view, alert))
                .filter(AlertRecord::hasClosedBy)
                .map(AlertRecord::getClosedBy)
                .findFirst();
    }

    /** An alert that was never sent, such as a link of a lost node, has no resolution that could mislead anybody. */
    public static boolean isAllowed(ControlView view, AlertRecord alert) {
        return closedBy(view, alert).isPresent()
                || Stream.of(alert, lead(view, alert)).noneMatch(Lapses::isCriticalPage);
    }

    /** The open alerts that only a recovery may end. While one is open, its trouble must not become the usual level. */
    public static Stream<AlertRecord> awaitingRecovery(ControlView view) {
        return view.open().values().stream().filter(alert -> !isAllowed(view, alert));
    }

    /** The open alerts that a lead explains, and the lead itself unless it only stands for them. */
    public static List<AlertRecord> measuredParts(ControlView view, AlertRecord lead) {
        return view.open().values().stream()
                .filter(alert ->
                        alert.getCauseId().equals(lead.getId()) || alert.getId().equals(lead.getId()))
                .filter(alert -> alert.hasFiringAt() && !alert.getRule().equals(INCIDENT_RULE))
                .toList();
    }

    /** When any part of an incident was last seen, if none has been for {@link #UNCONFIRMED_NANOS}. */
    public static Optional<StateMoment> unconfirmedSince(ControlView view, AlertRecord lead, StateMoment now) {
        List<AlertRecord> parts = measuredParts(view, lead);
        return parts.stream()
                .map(part -> part.hasUnjudgedSince() ? part.getUnjudgedSince() : now)
                .max(Comparator.comparingLong(StateMoment::getStateNanos))
                .filter(since -> now.getStateNanos() - since.getStateNanos() >= UNCONFIRMED_NANOS);
    }

    private static boolean isCriticalPage(AlertRecord alert) {
        return alert.getSeverity().equals("critical") && alert.getNotificationsCount() > 0;
    }
}
