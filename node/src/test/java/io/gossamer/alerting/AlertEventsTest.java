package io.gossamer.alerting;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.core.environment.SystemClock;
import io.gossamer.core.events.EventLog;
import io.gossamer.proto.AlertPhase;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.StateMoment;
import org.junit.jupiter.api.Test;

class AlertEventsTest {
    @Test
    void anAlertThatIsOverIsNotToldAsIfItWereTrueStill() {
        AlertRecord.Builder alert =
                AlertRecord.newBuilder().setSummary("n5 is unreachable").setPhase(AlertPhase.PHASE_FIRING);
        assertThat(AlertEvents.words(alert.build())).isEqualTo("n5 is unreachable");
        alert.setPhase(AlertPhase.PHASE_RESOLVED);
        assertThat(AlertEvents.words(alert.build())).isEqualTo("resolved: n5 is unreachable");
        alert.setResolveReason("returned");
        assertThat(AlertEvents.words(alert.build())).isEqualTo("resolved (returned): n5 is unreachable");
    }

    @Test
    void replayAfterARestartEmitsNothing() {
        SystemClock clock = new SystemClock();
        long now = clock.wallMillis();
        EventLog before = new EventLog(clock);
        AlertRecord byAClockAhead = firing("ahead", now + 60_000);
        new AlertEvents(before).tell(byAClockAhead);

        EventLog after = new EventLog(clock);
        after.remember(before.recent(10, ""));
        AlertEvents events = new AlertEvents(after);
        events.tell(firing("old", now - 5_000));
        events.tell(firing("older", now - 3_600_000));
        events.tell(byAClockAhead);
        events.tell(firing("new", now + 61_000));

        assertThat(after.recent(10, ""))
                .extracting(event -> event.getLabelsOrThrow("alert"))
                .containsExactly("ahead", "new");
    }

    private static AlertRecord firing(String id, long millis) {
        return AlertRecord.newBuilder()
                .setId(id)
                .setPhase(AlertPhase.PHASE_FIRING)
                .setFiringAt(StateMoment.newBuilder().setWallUnixMillis(millis))
                .build();
    }
}
