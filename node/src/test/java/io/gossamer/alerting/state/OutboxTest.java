package io.gossamer.alerting.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.alerting.route.Routing;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.NotificationRecord;
import io.gossamer.proto.StateMoment;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class OutboxTest {
    private static final StateMoment NOW =
            StateMoment.newBuilder().setStateNanos(9).build();

    private static List<String> resolvedTo(AlertRecord.Builder alert, Receiver... configured) {
        new Outbox(List.of(configured), Duration.ZERO, Routing.NONE).oweResolved(alert, NOW);
        return alert.getNotificationsList().stream()
                .filter(record -> record.getTransition().equals("resolved"))
                .map(NotificationRecord::getReceiver)
                .toList();
    }

    private static AlertRecord.Builder toldTo(String receiver) {
        AlertRecord.Builder alert = AlertRecord.newBuilder();
        new Outbox(List.of(new Receiver(receiver, true)), Duration.ZERO, Routing.NONE)
                .oweFiring(alert, any -> true, NOW);
        return alert;
    }

    @Test
    void aReceiverThatOnlyAFormerLeaderKnewIsOwedTheEndToo() {
        assertThat(resolvedTo(toldTo("ops"), new Receiver("log", true))).containsExactly("ops");
    }

    @Test
    void whoWantsNoEndsIsToldOfNone() {
        assertThat(resolvedTo(toldTo("ops"), new Receiver("ops", false))).isEmpty();
    }
}
