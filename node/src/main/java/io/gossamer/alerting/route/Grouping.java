package io.gossamer.alerting.route;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Which alerts share a message, and how often it is sent.
 *
 * @param by label names; {@link #EACH_ALERT} gives every alert its own group
 * @param byIsSet whether a route has set {@code by}; otherwise each receiver has its own default
 * @param groupWait before the first message of a new group
 * @param groupInterval between messages about changes in a group
 * @param repeatInterval before an unchanged, unacknowledged group is sent again; zero means never
 * @param prompt whether a new outage joins an active group after {@code groupWait}; true unless a route sets its interval
 */
public record Grouping(
        List<String> by,
        boolean byIsSet,
        Duration groupWait,
        Duration groupInterval,
        Duration repeatInterval,
        boolean prompt) {
    public static final List<String> EACH_ALERT = List.of("...");

    public static Grouping defaults(Duration repeatInterval) {
        return new Grouping(
                List.of("rule"), false, Duration.ofSeconds(5), Duration.ofSeconds(30), repeatInterval, true);
    }

    /** The same timers, with a group for each alert. */
    public Grouping perAlert() {
        return new Grouping(EACH_ALERT, byIsSet, groupWait, groupInterval, repeatInterval, prompt);
    }

    /** The labels that identify an alert's group. */
    public SortedMap<String, String> labels(Map<String, String> alertLabels) {
        SortedMap<String, String> labels = new TreeMap<>(alertLabels);
        if (!by.equals(EACH_ALERT)) {
            labels.keySet().retainAll(by);
        }
        return labels;
    }

    /** Voters compare their routes by a digest of this text, so it stays as release 0.3 writes it, without {@code prompt}. */
    @Override
    public String toString() {
        return "Grouping[by=%s, groupWait=%s, groupInterval=%s, repeatInterval=%s]"
                .formatted(by, groupWait, groupInterval, repeatInterval);
    }
}
