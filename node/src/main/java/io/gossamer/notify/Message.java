package io.gossamer.notify;

import io.gossamer.proto.AlertNotification;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a routed receiver is sent at once.
 *
 * @param key the same for every attempt, on every node
 * @param groups one, unless a rate limit merged several
 * @param active all alerts that fire for this receiver once the message is delivered, for receivers that hold a state
 * @param threads keys of the earlier messages that first reported these alerts
 */
public record Message(
        String key,
        Kind kind,
        NotifyDriver.Sender sender,
        List<Group> groups,
        List<AlertNotification> active,
        List<String> threads) {

    /** Why the message is sent. */
    public enum Kind {
        CHANGE,
        SUMMARY,
        REFRESH,
        TEST
    }

    /**
     * The alerts of one routing group.
     *
     * @param changed newly firing, repeated or resolved
     * @param unchanged reported earlier and still firing
     */
    public record Group(String key, List<AlertNotification> changed, List<AlertNotification> unchanged) {
        public List<AlertNotification> firing() {
            return Stream.concat(changed.stream().filter(Message::isFiring), unchanged.stream())
                    .toList();
        }
    }

    /** Firing alerts first, the most severe at the top. */
    public static final Comparator<AlertNotification> URGENT_FIRST = Comparator.comparing(
                    (AlertNotification alert) -> !isFiring(alert))
            .thenComparingInt(alert -> -level(alert))
            .thenComparing(AlertNotification::getSubject);

    /** A message about one alert, outside any group. */
    public static Message of(AlertNotification alert) {
        return new Message(
                alert.getIdempotencyKey(),
                Kind.CHANGE,
                new NotifyDriver.Sender(alert.getCluster(), alert.getSender()),
                List.of(new Group(alert.getAlertId(), List.of(alert), List.of())),
                isFiring(alert) ? List.of(alert) : List.of(),
                isFiring(alert) ? List.of() : List.of(alert.getAlertId() + "-firing"));
    }

    public static boolean isFiring(AlertNotification alert) {
        return alert.getStatus().equals("firing");
    }

    /** 1 for info, 2 for warning, 3 for critical. */
    public static int level(AlertNotification alert) {
        return switch (alert.getSeverity()) {
            case "critical" -> 3;
            case "info" -> 1;
            default -> 2;
        };
    }

    public List<AlertNotification> changed() {
        return groups.stream()
                .flatMap(group -> group.changed().stream())
                .sorted(URGENT_FIRST)
                .toList();
    }

    public List<AlertNotification> unchanged() {
        return groups.stream()
                .flatMap(group -> group.unchanged().stream())
                .sorted(URGENT_FIRST)
                .toList();
    }

    /** This message, reduced to the given alerts. */
    public Message about(List<AlertNotification> alerts) {
        return new Message(key, kind, sender, List.of(new Group(key, alerts, List.of())), active, threads);
    }
}
