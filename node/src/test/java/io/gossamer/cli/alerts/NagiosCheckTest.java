package io.gossamer.cli.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.proto.Alert;
import io.gossamer.proto.AlertState;
import io.gossamer.proto.AlertsReply;
import io.gossamer.proto.StatusReply;
import org.junit.jupiter.api.Test;

class NagiosCheckTest {
    private final StatusReply.Builder status =
            StatusReply.newBuilder().setComplete(true).setVerdict("3/3 alive");

    @Test
    void aSilencedCriticalAlertIsOk() {
        AlertsReply silenced = AlertsReply.newBuilder()
                .addAlerts(Alert.newBuilder()
                        .setState(AlertState.FIRING)
                        .setSeverity("critical")
                        .setSilenced(true))
                .build();
        NagiosCheck check = NagiosCheck.of(status.build(), silenced);
        assertThat(check.exitCode()).isZero();
        assertThat(check.line()).startsWith("GOSSAMER OK - 3/3 alive | nodes_alive=");
    }

    @Test
    void aProblemIsAWarningAndStaysOutOfThePerformanceData() {
        NagiosCheck check = NagiosCheck.of(status.addProblems("{n1} | {n2}").build(), AlertsReply.getDefaultInstance());
        assertThat(check.exitCode()).isEqualTo(1);
        assertThat(check.line()).startsWith("GOSSAMER WARNING - {n1} / {n2} | ");
    }
}
