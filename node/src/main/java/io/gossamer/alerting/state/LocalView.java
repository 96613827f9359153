package io.gossamer.alerting.state;

import io.gossamer.control.ControlView;
import io.gossamer.model.NodeId;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.DrainRecord;
import io.gossamer.proto.SilenceRecord;
import io.gossamer.proto.StateMoment;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A node's own few alerts in the shape of the replicated state, so that one book serves both. Silences and drains apply as they were when
 * this node last heard of the state.
 */
final class LocalView {
    private LocalView() {}

    /** {@code aheadNanos}: how far the time in which the local alerts are kept is ahead of state time. A silence or drain also ends
     * when this host's clock says so: no other can be asked, and a wrong clock then pages instead of muting. */
    static ControlView of(
            ControlView control,
            SortedMap<String, AlertRecord> open,
            List<AlertRecord> resolved,
            long aheadNanos,
            long unixMillis) {
        TreeMap<String, AlertRecord> byId = new TreeMap<>();
        open.values().forEach(alert -> byId.put(alert.getId(), alert));
        TreeMap<String, SilenceRecord> silences = new TreeMap<>(control.silences());
        silences.values().removeIf(silence -> silence.getEndsAt().getWallUnixMillis() <= unixMillis);
        silences.replaceAll((id, silence) -> silence.toBuilder()
                .setStartsAt(later(silence.getStartsAt(), aheadNanos))
                .setEndsAt(later(silence.getEndsAt(), aheadNanos))
                .build());
        TreeMap<NodeId, DrainRecord> drains = new TreeMap<>(control.drains());
        drains.values().removeIf(drain -> drain.getUntil().getWallUnixMillis() <= unixMillis);
        drains.replaceAll((node, drain) ->
                drain.toBuilder().setUntil(later(drain.getUntil(), aheadNanos)).build());
        return new ControlView(
                control.index(),
                control.restores(),
                control.stateNanos(),
                control.wallUnixMillis(),
                byId,
                resolved,
                silences,
                drains,
                control.departures(),
                control.rules(),
                control.receivers(),
                new TreeMap<>(),
                new TreeMap<>());
    }

    /** Never past the end of time, which a silence of centuries reaches. */
    private static StateMoment later(StateMoment moment, long nanos) {
        long sum = moment.getStateNanos() + nanos;
        boolean over = nanos > 0 && sum < moment.getStateNanos();
        return moment.toBuilder().setStateNanos(over ? Long.MAX_VALUE : sum).build();
    }
}
