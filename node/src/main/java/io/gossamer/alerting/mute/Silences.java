package io.gossamer.alerting.mute;

import io.gossamer.alerting.match.Matchers;
import io.gossamer.control.ControlView;
import io.gossamer.detect.Detection;
import io.gossamer.detect.Rules;
import io.gossamer.model.NodeId;
import io.gossamer.notify.AlertLabels;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.SilenceRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;

/**
 * Which alerts people asked not to be told of: silences in force, and drained nodes.
 *
 * <p>A silence applies when its matchers accept the {@link AlertLabels} of an alert.
 */
public final class Silences {
    private Silences() {}

    /**
     * The id of the first silence in force that matches, "drain" for what is about nodes in maintenance, or empty.
     *
     * @param detection what the alert stands on now, if that is still there
     */
    public static String silencedBy(
            ControlView view, AlertRecord alert, Optional<Detection> detection, long stateNanosNow) {
        Map<String, String> labels = view.silences().isEmpty() ? Map.of() : AlertLabels.of(alert);
        for (SilenceRecord silence : view.silences().values()) {
            if (mutes(silence, alert, labels, view, stateNanosNow)) {
                return silence.getId();
            }
        }
        boolean drained = isAboutDrainedNode(view, alert, stateNanosNow)
                || detection
                        .filter(found -> isCutFromDrainedOnly(view, found.sides(), stateNanosNow))
                        .isPresent();
        return drained ? "drain" : "";
    }

    /** Whether the silence is in force and applies to the alert, which has these {@link AlertLabels}. */
    public static boolean mutes(
            SilenceRecord silence,
            AlertRecord alert,
            Map<String, String> labels,
            ControlView view,
            long stateNanosNow) {
        return SilenceRecords.isActive(silence, stateNanosNow)
                && (Maintenance.mutes(silence, alert, view, stateNanosNow) || SilenceRecords.matches(silence, labels));
    }

    /** Of the sides of a cut, at most one has a node that is not in maintenance: two hosts that are switched off together. */
    private static boolean isCutFromDrainedOnly(ControlView view, List<SortedSet<NodeId>> sides, long stateNanosNow) {
        return !sides.isEmpty()
                && sides.stream()
                                .filter(side -> side.stream().anyMatch(node -> !view.isDrained(node, stateNanosNow)))
                                .count()
                        <= 1;
    }

    /**
     * Is it silenced, and only by words that fit later incidents as well? {@code rule=partition} means no certain nodes: whoever said it
     * wants to hear of two hosts that die together tomorrow.
     */
    static boolean isSilencedAtLarge(ControlView view, AlertRecord alert, long stateNanosNow) {
        Map<String, String> labels = AlertLabels.of(alert);
        List<Matchers> matching = view.silences().values().stream()
                .filter(silence -> SilenceRecords.isActive(silence, stateNanosNow))
                .flatMap(silence -> SilenceRecords.matcherSets(silence).stream())
                .filter(matchers -> matchers.matches(labels))
                .toList();
        return !matching.isEmpty()
                && matching.stream()
                        .flatMap(matchers -> matchers.all().stream())
                        .noneMatch(matcher -> !matcher.isNegative()
                                && List.of("id", Rules.CUT_OFF).contains(matcher.name()));
    }

    /** Its own alerts, and those of links with it at one end. */
    private static boolean isAboutDrainedNode(ControlView view, AlertRecord alert, long stateNanosNow) {
        return nodesOf(alert.getKey()).stream().anyMatch(node -> view.isDrained(node, stateNanosNow));
    }

    /** The nodes that a key names: one, the two ends of a pair, or none. */
    static List<NodeId> nodesOf(String key) {
        List<NodeId> nodes = new ArrayList<>();
        for (String part : key.split("\\|", 3)) {
            if (part.length() == 2 * NodeId.BYTES && part.matches("[0-9a-f]+")) {
                nodes.add(NodeId.parse(part));
            }
        }
        return nodes;
    }
}
