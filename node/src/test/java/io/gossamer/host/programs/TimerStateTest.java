package io.gossamer.host.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.host.programs.TimerState.Fault;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class TimerStateTest {
    private static final long START = Instant.parse("2026-03-01T02:00:00Z").toEpochMilli();
    private static final String IDLE = "ActiveState=inactive";
    private static final String RUNNING = "ActiveState=activating\nInactiveExitTimestamp=Sun 2026-03-01 02:00:00 UTC";
    private static final String ELAPSED = "ActiveState=active\nSubState=elapsed\n";
    private static final String FIRED = "ActiveState=active\nSubState=running\n";
    private static final String TRIGGERED = "LastTriggerUSec=Sun 2026-03-01 02:00:00 UTC\n";
    private static final String INTERVAL = "TimersMonotonic={ OnUnitActiveUSec=1min ; next_elapse=0 }\n";
    private static final String AT_BOOT = "TimersMonotonic={ OnBootUSec=5s ; next_elapse=5s }\n";
    private static final String CALENDAR = "TimersCalendar={ OnCalendar=*-*-* *:00:00 ; next_elapse=(null) }\n";

    private static TimerState state(String timer, String service) {
        return TimerState.of(
                UnitState.parse(timer).getFirst(),
                UnitState.parse(service).getFirst(),
                0,
                (_, _, _) -> List.of(),
                (_, millis) -> List.of(millis + 3_600_000, millis + 7_200_000));
    }

    @Test
    void aRunOverrunsAtTheSecondDueTime() {
        assertThat(state(FIRED + CALENDAR, RUNNING).overrunMillis()).hasValue(START + 7_200_000);
        assertThat(state(FIRED + AT_BOOT + INTERVAL, RUNNING).overrunMillis()).hasValue(START + 120_000);
        assertThat(state(FIRED + AT_BOOT, RUNNING).overrunMillis()).isEmpty();
        assertThat(state(FIRED + CALENDAR, IDLE).overrunMillis()).isEmpty();
    }

    @Test
    void anElapsedTimerIsAFaultUnlessItWasMeantToFireOnceAndDid() {
        assertThat(state(ELAPSED + INTERVAL, IDLE).fault()).isEqualTo(Fault.ELAPSED);
        assertThat(state(ELAPSED + CALENDAR, IDLE).fault()).isEqualTo(Fault.ELAPSED);
        assertThat(state(ELAPSED + INTERVAL, RUNNING).fault()).isEqualTo(Fault.NONE);
        assertThat(state(ELAPSED + TRIGGERED + AT_BOOT, IDLE).fault()).isEqualTo(Fault.NONE);
    }

    @Test
    void aTimerIsInvalidIfItOrItsServiceDoesNotLoad() {
        assertThat(state("LoadState=bad-setting", IDLE).fault()).isEqualTo(Fault.INVALID);
        assertThat(state("LoadState=loaded", IDLE + "\nLoadState=not-found").fault())
                .isEqualTo(Fault.INVALID);
    }
}
