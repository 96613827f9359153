package io.gossamer.history.reports.statuspage;

import io.gossamer.alerting.mute.Maintenance;
import io.gossamer.control.ControlView;
import io.gossamer.proto.TargetVerdict;
import java.util.stream.Stream;

/** What a site does now, worst first. */
enum SiteState {
    DOWN("Down", "Some services are down"),
    PARTLY("Partly down", "Some services are partly down"),
    MAINTENANCE("Maintenance", "Maintenance is in progress"),
    UNKNOWN("Unknown", "The state of some services is unknown"),
    UP("Up", "All services are up");

    final String label;

    /** For a page on which this is the worst state. */
    final String headline;

    SiteState(String label, String headline) {
        this.label = label;
        this.headline = headline;
    }

    /** A failure is a maintenance if one mutes its alert. Other silences are the operator's own business, and change nothing. */
    static SiteState of(String target, TargetVerdict verdict, ControlView view, long stateNanos) {
        SiteState state = switch (verdict) {
            case TARGET_ANSWERS -> UP;
            case TARGET_DOWN -> DOWN;
            case TARGET_PARTLY -> PARTLY;
            default -> UNKNOWN;
        };
        boolean planned = Maintenance.covers(view, Maintenance.WHOLE_MESH, stateNanos)
                || Stream.of("target_down", "target_unreachable_from")
                        .flatMap(rule -> view.open(rule, target).stream())
                        .flatMap(alert -> Stream.ofNullable(view.silences().get(alert.getSilencedBy())))
                        .anyMatch(silence -> silence.containsMatchers(Maintenance.LABEL));
        return planned && (state == DOWN || state == PARTLY) ? MAINTENANCE : state;
    }
}
