package io.gossamer.alerting.mute;

import io.gossamer.control.ControlView;
import io.gossamer.detect.Rules;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.SilenceRecord;
import io.gossamer.proto.TrackedCause;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** A silence of one host and the outages that it explains, or of the whole mesh. */
@NullMarked
public final class Maintenance {
    /** Its only matcher, by which it is listed. No alert has this label, so release 0.7 mutes nothing by it. */
    public static final String LABEL = "(maintenance)";

    public static final String WHOLE_MESH = "*";

    private Maintenance() {}

    /** Whether a host is in maintenance, by itself or with the whole mesh. */
    public static boolean covers(ControlView view, String node, long stateNanos) {
        return view.silences().values().stream()
                .filter(silence -> SilenceRecords.isActive(silence, stateNanos))
                .map(silence -> silence.getMatchersOrDefault(LABEL, ""))
                .anyMatch(scope -> scope.equals(WHOLE_MESH) || scope.equals(node));
    }

    /** Whether the silence is a maintenance, and the alert is about its host or in an incident whose culprit is there. */
    static boolean mutes(SilenceRecord silence, AlertRecord alert, ControlView view, long stateNanos) {
        String scope = silence.getMatchersOrDefault(LABEL, "");
        if (scope.isEmpty() || scope.equals(WHOLE_MESH)) {
            return !scope.isEmpty();
        }
        TrackedCause cause = alert.getEpisode().getIncident().getCause();
        // Either end explains a path. A fault that several hosts share is explained only if all are in maintenance.
        return Stream.of("node", "from", "to").anyMatch(label -> scope.equals(alert.getLabelsOrDefault(label, "")))
                || (cause.getPath() && cause.getNodesList().contains(scope))
                || Stream.of(
                                cause.getNodesList(),
                                List.of(alert.getLabelsOrDefault(Rules.CUT_OFF, "")
                                        .split(", ?")))
                        .anyMatch(nodes -> nodes.contains(scope)
                                && nodes.stream().allMatch(node -> covers(view, node, stateNanos)));
    }
}
