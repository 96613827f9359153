package io.gossamer.alerting.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.alerting.route.Routing;
import io.gossamer.control.ControlView;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.StateMoment;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BacklogTest {
    private final Outbox outbox =
            new Outbox(List.of(new Receiver("a", true), new Receiver("b", true)), Duration.ZERO, Routing.NONE);

    private int queued(String severity, String receiver) {
        AlertRecord.Builder alert = AlertRecord.newBuilder().setSeverity(severity);
        outbox.oweFiring(alert, receiver::equals, StateMoment.getDefaultInstance());
        return alert.getNotificationsCount();
    }

    @Test
    void warningsLeaveRoomForCriticalAlertsAndForOtherReceivers() {
        outbox.prepare(ControlView.EMPTY, 60);

        assertThat(IntStream.range(0, 100).map(i -> queued("warning", "a")).sum())
                .isEqualTo(10);
        assertThat(queued("critical", "a")).isEqualTo(1);
        assertThat(queued("warning", "b")).isEqualTo(1);
    }
}
