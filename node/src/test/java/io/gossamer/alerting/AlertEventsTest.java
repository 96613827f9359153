package io.gossamer.alerting;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.proto.AlertPhase;
import io.gossamer.proto.AlertRecord;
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
}
