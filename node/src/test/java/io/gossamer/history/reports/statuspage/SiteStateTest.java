package io.gossamer.history.reports.statuspage;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.alerting.mute.Maintenance;
import io.gossamer.control.ControlView;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.SilenceRecord;
import io.gossamer.proto.TargetVerdict;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SiteStateTest {
    @ParameterizedTest
    @CsvSource({
        "TARGET_DOWN, maintenance, MAINTENANCE",
        "TARGET_DOWN, silence, DOWN",
        "TARGET_DOWN, '', DOWN",
        "TARGET_PARTLY, '', PARTLY",
        "TARGET_ANSWERS, maintenance, UP",
        "TARGET_UNKNOWN, maintenance, UNKNOWN"
    })
    void theMaintenanceOfAHostExplainsOnlyTheFailuresThatItMutes(
            TargetVerdict verdict, String silencedBy, SiteState expected) {
        AlertRecord alert = AlertRecord.newBuilder()
                .setRule("target_down")
                .setKey("shop")
                .setSilencedBy(silencedBy)
                .build();
        ControlView view = new ControlView(
                0,
                0,
                0,
                0,
                new TreeMap<>(Map.of("a", alert)),
                List.of(),
                new TreeMap<>(
                        Map.of("maintenance", silence(Maintenance.LABEL, "db1"), "silence", silence("target", "shop"))),
                new TreeMap<>(),
                new TreeMap<>(),
                new TreeMap<>(),
                List.of(),
                Map.of(),
                new TreeMap<>());

        assertThat(SiteState.of("shop", verdict, view, 0)).isEqualTo(expected);
    }

    private static SilenceRecord silence(String label, String value) {
        SilenceRecord.Builder silence = SilenceRecord.newBuilder().putMatchers(label, value);
        silence.getEndsAtBuilder().setStateNanos(1);
        return silence.build();
    }
}
