package io.gossamer.alerting.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.alerting.route.Routing;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.NotificationState;
import io.gossamer.proto.StateMoment;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** The entries of {@code alerting.webhooks} have no route, and so repeat by a rule of their own. */
@NullMarked
class WebhookRepeatTest {
    @Test
    void anAbsentServiceIsRepeatedLikeAnyPage() {
        Duration repeat = Duration.ofHours(4);
        Outbox outbox = new Outbox(List.of(new Receiver("hook", true)), repeat, Routing.NONE);
        AlertRecord.Builder alert =
                AlertRecord.newBuilder().setRule("service_absent").setSeverity("critical");
        outbox.oweFiring(alert, receiver -> true, StateMoment.getDefaultInstance());
        alert.getNotificationsBuilder(0).setState(NotificationState.NOTIFICATION_SENT);

        outbox.oweFiring(
                alert,
                receiver -> true,
                StateMoment.newBuilder().setStateNanos(repeat.toNanos()).build());

        assertThat(alert.getNotificationsCount()).isEqualTo(2);
    }
}
