package io.gossamer.calls;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.proto.CallReport;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CallsStatusTest {
    private static final long SECOND = 1_000_000_000L;

    private final CallsStatus status = status(Installation.SYSTEMD, false);

    private static CallsStatus status(Installation installation, boolean observe) {
        return new CallsStatus(installation, new CallsConfig(observe, Path.of("/unused"), List.of(), 500));
    }

    private void report(float watchedShare, int second) {
        status.add(CallReport.newBuilder().setWatchedShare(watchedShare).build(), second * SECOND);
    }

    @Test
    void withoutTheHelperItNamesTheCommandAndHasNoProblem() {
        status.addSilence(false, Optional.empty(), 0);
        assertThat(status.line(600 * SECOND)).startsWith("not measured").contains("gossamer init --add-calls");
        assertThat(status.problem(600 * SECOND)).isEmpty();
    }

    @Test
    void restartsAreQuietAndAHelperThatStaysDownIsAProblemUntilItIsTurnedOff() {
        status.addSilence(true, Optional.empty(), 0);
        report(1, 20);
        status.addSilence(true, Optional.empty(), 25 * SECOND);
        assertThat(status.problem(50 * SECOND)).isEmpty();
        assertThat(status.line(50 * SECOND)).startsWith("not measured yet");

        status.addSilence(true, Optional.of("the reports are cut"), 55 * SECOND);
        assertThat(status.problem(55 * SECOND).orElseThrow()).contains("are cut", "systemctl status gossamer-calls");

        status.addSilence(false, Optional.empty(), 60 * SECOND);
        assertThat(status.problem(60 * SECOND)).isEmpty();
    }

    @Test
    void figuresAreEstimatesForAMinuteAfterTheBudgetWasSpent() {
        report(0.25f, 0);
        report(1, 2);
        assertThat(status.line(2 * SECOND)).contains("estimated from 25%", "calls.budget (500");
        report(1, 62);
        assertThat(status.line(62 * SECOND)).startsWith("measured");
    }

    @Test
    void aHelperThatBacksOffDoesNotBlameItsBudget() {
        status.add(
                CallReport.newBuilder().setWatchedShare(0.5f).setBackedOff(true).build(), 0);
        assertThat(status.line(SECOND)).isEqualTo("estimated from 50% of the time, because this host is short of CPU");
    }

    @Test
    void aServiceThatTriesToStartTheHelperItselfIsSentToTheUnit() {
        CallsStatus mistaken = status(Installation.SYSTEMD, true);
        mistaken.addSilence(true, Optional.of("cannot open a packet socket"), 0);
        assertThat(mistaken.problem(30 * SECOND).orElseThrow()).contains("Remove calls.observe", "--add-calls");
    }

    @Test
    void aShellInsideAnotherUnitIsNotTheService() {
        assertThat(Installation.of(Map.of("RUNTIME_DIRECTORY", "/run/sshd", "INVOCATION_ID", "1")))
                .isEqualTo(Installation.BY_HAND);
        assertThat(Installation.of(Map.of("RUNTIME_DIRECTORY", "/run/gossamer", "INVOCATION_ID", "1")))
                .isEqualTo(Installation.SYSTEMD);
    }
}
