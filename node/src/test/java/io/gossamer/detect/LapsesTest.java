package io.gossamer.detect;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.control.Commands;
import io.gossamer.control.ControlLimits;
import io.gossamer.control.ControlState;
import io.gossamer.control.ControlView;
import io.gossamer.model.Tally;
import io.gossamer.proto.AlertChange;
import io.gossamer.proto.AlertPhase;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.NotificationRecord;
import io.gossamer.proto.StateMoment;
import io.gossamer.proto.StateStamp;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LapsesTest {
    private final AlertRecord.Builder incident = alert("root_cause", "critical")
            .addNotifications(NotificationRecord.newBuilder().setReceiver("pager"));
    private final AlertRecord.Builder slow = alert("service_latency", "warning").setCauseId("root_cause");
    private final AlertRecord.Builder failing =
            alert("service_errors", "warning").setCauseId("root_cause");

    private static AlertRecord.Builder alert(String rule, String severity) {
        return AlertRecord.newBuilder()
                .setId(rule)
                .setRule(rule)
                .setSeverity(severity)
                .setPhase(AlertPhase.PHASE_FIRING)
                .setFiringAt(minute(0));
    }

    private static StateMoment minute(int minute) {
        return StateMoment.newBuilder()
                .setStateNanos(Duration.ofMinutes(minute).toNanos())
                .build();
    }

    private ControlView view() {
        ControlState state = new ControlState(ControlLimits.SHIPPED, new Tally("control"));
        state.apply(
                1,
                Commands.alerts(
                                StateStamp.getDefaultInstance(),
                                Stream.of(incident, slow, failing)
                                        .map(alert -> AlertChange.newBuilder()
                                                .setAfter(alert)
                                                .build())
                                        .toList())
                        .toByteArray());
        return state.view();
    }

    @Test
    void aWarningInACriticalIncidentLapsesOnlyOnceThatIsClosed() {
        assertThat(Lapses.awaitingRecovery(view())).hasSize(3);
        incident.setClosedBy("ops");
        assertThat(Lapses.awaitingRecovery(view())).isEmpty();
        assertThat(Lapses.closedBy(view(), slow.build())).contains("ops");
    }

    @Test
    void anIncidentIsUnconfirmedSinceItsLastPartWasSeen() {
        slow.setUnjudgedSince(minute(1));
        assertThat(Lapses.unconfirmedSince(view(), incident.build(), minute(30)))
                .isEmpty();
        failing.setUnjudgedSince(minute(5));
        assertThat(Lapses.unconfirmedSince(view(), incident.build(), minute(14)))
                .isEmpty();
        assertThat(Lapses.unconfirmedSince(view(), incident.build(), minute(15)))
                .contains(minute(5));
    }
}
