package io.gossamer.host.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.host.programs.TimerState;
import io.gossamer.proto.Job;
import io.gossamer.proto.JobRecord;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class TimerRecordsTest {
    static final JobDurations LIMITS = new JobDurations(3, 300_000, 30_000, 7);

    private static final long MINUTE = 60_000;
    private static final long DAY = 1_440 * MINUTE;

    private JobRecord record = JobRecord.getDefaultInstance();
    private String schedule = "OnCalendar=*-*-* 02:00:00";
    private long due = Instant.parse("2026-03-01T02:00:00Z").toEpochMilli();
    private OptionalLong active = OptionalLong.of(due - DAY);
    private OptionalLong attempt = OptionalLong.empty();
    private Optional<TimerState.Run> run = Optional.empty();
    private OptionalLong overrun = OptionalLong.empty();
    private TimerState.Fault fault = TimerState.Fault.NONE;

    private Job read(long now) {
        OptionalLong next =
                active.isPresent() && fault == TimerState.Fault.NONE ? OptionalLong.of(due) : OptionalLong.empty();
        record = TimerRecords.update(
                record,
                new TimerState(
                        "backup.timer", schedule, active, next, MINUTE, attempt, attempt, true, run, overrun, fault),
                "db-1",
                now);
        return JobState.of(record).toJob(LIMITS, now);
    }

    private Job night(long millis, String result, String... errors) {
        long start = due;
        due += DAY;
        attempt = OptionalLong.of(start);
        run = Optional.of(
                new TimerState.Run(start, OptionalLong.of(millis), result, OptionalInt.of(0), List.of(errors)));
        return read(start + millis + MINUTE);
    }

    @Test
    void aWeeklyAndAMonthlyFullRunStayUsual() {
        for (int day = 0; day < 200; day++) {
            Job job = night((day % 30 == 3 ? 400 : day % 7 == 5 ? 60 : 10) * MINUTE, "success");
            assertThat(job.getState()).as("day %d", day).isEqualTo("ok");
        }
        assertThat(record.getSuccessesCount()).isLessThanOrEqualTo(12);
        assertThat(night(20_000, "success").getProblem())
                .endsWith("after only 20 seconds; it usually takes 10 minutes");
        assertThat(night(1_300 * MINUTE, "success").getProblem()).contains("after 22 hours");
        assertThat(night(10 * MINUTE, "success").getState()).isEqualTo("ok");
    }

    @Test
    void aRunThatHangsIsUnusualAndARebootEndsIt() {
        for (int day = 0; day < 7; day++) {
            night(10 * MINUTE, "success");
        }
        attempt = OptionalLong.of(due);
        run = Optional.of(new TimerState.Run(due, OptionalLong.empty(), "", OptionalInt.empty(), List.of()));
        assertThat(read(due + 29 * MINUTE).getState()).isEqualTo("running");
        assertThat(read(due + 34 * MINUTE).getProblem()).endsWith("and is still running; it usually takes 10 minutes");

        run = Optional.empty();
        due += DAY;
        assertThat(read(due - DAY / 2).getProblem()).endsWith("(interrupted)");
        assertThat(JobState.of(record).failure(due))
                .as("a timer's unit alerts by itself")
                .isEmpty();
    }

    private void startRun(long periodMillis) {
        attempt = OptionalLong.of(due);
        overrun = OptionalLong.of(due + 2 * periodMillis);
        run = Optional.of(new TimerState.Run(due, OptionalLong.empty(), "", OptionalInt.empty(), List.of()));
    }

    @Test
    void aYoungJobHangsOnceItsRunHasMadeTheTimerMissOne() {
        night(5_000, "success");
        startRun(MINUTE);
        assertThat(read(due + 4 * MINUTE).getState()).isEqualTo("running");
        assertThat(read(due + 6 * MINUTE).getProblem()).endsWith("and is still running; it usually takes 5 seconds");
    }

    @Test
    void aFirstRunHasUntilTheSecondDueTime() {
        startRun(60 * MINUTE);
        assertThat(read(due + 110 * MINUTE).getState()).isEqualTo("running");
        assertThat(read(due + 125 * MINUTE).getProblem()).endsWith("and is still running");
    }

    @Test
    void aJobThatAlwaysOutlastsItsPeriodDoesNotHang() {
        night(10 * MINUTE, "success");
        startRun(MINUTE);
        assertThat(read(due + 25 * MINUTE).getState()).isEqualTo("running");
    }

    @Test
    void aTimerThatCannotFireHasItsOwnAdviceAndNoAlert() {
        schedule = "OnUnitActiveSec=1min";
        fault = TimerState.Fault.ELAPSED;
        Job elapsed = read(due);
        assertThat(elapsed.getProblem())
                .isEqualTo(
                        "The timer of job backup.timer on db-1 is active, but has no next run (OnUnitActiveSec=1min)");
        assertThat(elapsed.getStep()).contains("Add `OnActiveSec=`");

        active = OptionalLong.empty();
        fault = TimerState.Fault.INVALID;
        assertThat(read(due + DAY).getStep()).startsWith("Fix what `systemd-analyze verify backup.timer` reports");

        fault = TimerState.Fault.NONE;
        assertThat(read(due + 2 * DAY).getStep()).endsWith("Start the timer, or disable it.");
        assertThat(JobState.of(record).miss(due + 2 * DAY)).isEmpty();
    }

    @Test
    void onlyANewErrorIsUnusualAndOnlyForAWeek() {
        for (int day = 0; day < 5; day++) {
            assertThat(night(MINUTE, "success", "tar: /tmp/f" + day + ": Cannot stat 'a b" + day + "'")
                            .getState())
                    .isEqualTo("ok");
        }
        for (int day = 0; day < 7; day++) {
            assertThat(night(MINUTE, "success", "pg_dump: error: connection refused")
                            .getProblem())
                    .contains("but logged a new error", "connection refused");
        }
        assertThat(night(MINUTE, "success", "pg_dump: error: connection refused")
                        .getState())
                .isEqualTo("ok");
    }

    @Test
    void aTimeThatPassedWhileTheHostWasOffIsMissedUntilTheNextRun() {
        assertThat(read(due - MINUTE).getState()).isEqualTo("waiting");
        long boot = due + 60 * MINUTE;
        active = OptionalLong.of(boot);
        due += DAY;

        assertThat(read(boot + MINUTE).getState()).as("it may still catch up").isEqualTo("waiting");
        assertThat(read(boot + 3 * MINUTE).getProblem())
                .isEqualTo("Job backup.timer did not run at 02:00 UTC on db-1 (OnCalendar=*-*-* 02:00:00)");
        assertThat(night(MINUTE, "success").getState()).isEqualTo("ok");
    }

    @Test
    void aSkippedRunANewScheduleAndAnIntervalAfterARebootAreNotMissed() {
        read(due - MINUTE);
        attempt = OptionalLong.of(due);
        due += DAY;
        assertThat(read(due - DAY / 2).getState()).isEqualTo("waiting");

        schedule = "OnUnitActiveSec=1d";
        due += DAY;
        assertThat(read(due - DAY / 2).getState()).isEqualTo("waiting");

        due += DAY;
        assertThat(read(due - DAY / 2).getState()).isEqualTo("waiting");
    }

    @Test
    void aStoppedTimerIsMissedOnceItsTimeHasPassed() {
        night(MINUTE, "success");
        active = OptionalLong.empty();

        assertThat(read(due - MINUTE).getState()).isEqualTo("stopped");
        assertThat(JobState.of(record).miss(due + DAY))
                .as("only its host decides")
                .isEmpty();
        assertThat(read(due + 3 * MINUTE).getProblem()).contains("did not run", "its timer is stopped");
    }
}
