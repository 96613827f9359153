package io.gossamer.alerting.state;

import io.gossamer.alerting.paging.Relation;
import io.gossamer.alerting.route.Routing;
import io.gossamer.alerting.rule.CausePlan;
import io.gossamer.control.ControlLimits;
import io.gossamer.control.ControlView;
import io.gossamer.proto.AlertChange;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.StateMoment;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Queues notifications for receivers that the leader lacks. The leader still decides what fires, and queues the resolutions. */
@NullMarked
public final class DeputyOutbox {
    private DeputyOutbox() {}

    /** Only alerts that the leader has notified its own receivers of, the log at least, are passed on. */
    public static List<AlertChange> changes(
            ControlView view, List<Receiver> webhooks, Duration repeatAfter, Routing routing, StateMoment now) {
        Outbox outbox = new Outbox(webhooks, repeatAfter, routing);
        outbox.prepare(view, ControlLimits.SHIPPED.extended().outboxMax());
        PagingRound round = new PagingRound(new IncidentRecords(CausePlan.NONE, view, now), outbox, false);
        for (AlertRecord alert : view.open().values()) {
            if (alert.getNotificationsCount() > 0) {
                round.add(
                        alert,
                        alert.getCauseId().equals(alert.getInhibitedBy()) ? List.of() : List.of(alert.getCauseId()),
                        alert.getDecisionsList().stream()
                                .filter(decision -> decision.hasUntil())
                                .<Relation>map(held -> new Relation.Awaits(held.getReason()))
                                .toList());
            }
        }
        return round.decide().stream()
                .filter(after -> after.getNotificationsCount()
                        > view.open().getOrDefault(after.getId(), after).getNotificationsCount())
                .map(after -> AlertChange.newBuilder()
                        .setExpectedRevision(after.getRevision())
                        .setAfter(after)
                        .build())
                .toList();
    }
}
