package io.gossamer.host.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.util.Timestamps;
import io.gossamer.proto.Job;
import io.gossamer.proto.JobRecord;
import io.gossamer.proto.JobReport;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JobStateTest {
    private static final JobReport NIGHTLY =
            JobReport.newBuilder().setName("backup").setCron("0 2 * * *").build();

    private final JobTable table = new JobTable();

    private static long at(String time) {
        return Instant.parse("2026-03-" + time + "Z").toEpochMilli();
    }

    private void report(JobReport report, String event, String time) {
        table.merge(List.of(JobState.recordOf(report.toBuilder().setEvent(event).build(), "db-1", at(time))), at(time));
    }

    private Optional<String> miss(String time) {
        return table.job("backup/db-1").orElseThrow().miss(at(time));
    }

    @ParameterizedTest
    @ValueSource(ints = {256, -1})
    void anExitCodeFitsOneByte(int code) {
        assertThatThrownBy(() ->
                        JobState.recordOf(NIGHTLY.toBuilder().setExitCode(code).build(), "db-1", 1))
                .hasMessageContaining("from 0 to 255");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            */15 * * * *      | UTC           | 2026-03-01T10:15:00Z | 2026-03-01T10:30:00Z
            30 8-17/4 * * 1-5 | UTC           | 2026-02-27T16:30:00Z | 2026-03-02T08:30:00Z
            0 0 13 * fri      | UTC           | 2026-03-01T00:00:00Z | 2026-03-06T00:00:00Z
            0 0 * * 7         | UTC           | 2026-03-02T00:00:00Z | 2026-03-08T00:00:00Z
            @weekly           | UTC           | 2026-03-02T00:00:00Z | 2026-03-08T00:00:00Z
            0 0 29 feb *      | UTC           | 2026-03-01T00:00:00Z | 2028-02-29T00:00:00Z
            30 2 * * *        | Europe/Berlin | 2026-03-28T12:00:00Z | 2026-03-29T01:00:00Z
            30 2 * * *        | Europe/Berlin | 2026-03-29T01:00:20Z | 2026-03-30T00:30:00Z
            30 */2 * * *      | Europe/Berlin | 2026-03-28T23:30:00Z | 2026-03-29T02:30:00Z
            30 2 * * *        | Europe/Berlin | 2026-10-25T00:30:00Z | 2026-10-26T01:30:00Z
            """)
    void cronFindsTheNextRun(String cron, String zone, Instant after, Instant next) {
        assertThat(new Cron(cron).next(after.toEpochMilli(), ZoneId.of(zone))).isEqualTo(next.toEpochMilli());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "* * * *",
                "60 * * * *",
                "*/0 * * * *",
                "5-1 * * * *",
                "0 0 31 2 *",
                "0 0 * * moo",
                "1,,2 * * * *",
                "@sometimes",
                " "
            })
    void aWrongScheduleIsRefused(String cron) {
        assertThatThrownBy(() -> report(NIGHTLY.toBuilder().setCron(cron).build(), "success", "01T02:00:00"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("cron");
    }

    @Test
    void aRunIsMissedAfterItsGraceEvenIfTheLastOneReportedALittleEarly() {
        report(NIGHTLY, "success", "01T01:59:58");
        assertThat(miss("02T02:59:00")).isEmpty();
        assertThat(miss("02T03:01:00")).contains("Job backup did not run at 02:00 UTC on db-1 (0 2 * * * UTC)");
    }

    @Test
    void aRunThatStartedMayTakeUntilTheNextIsDueAndFurtherStartsDoNotHideIt() {
        report(NIGHTLY, "success", "01T02:10:00");
        report(NIGHTLY, "start", "02T02:00:00");
        assertThat(miss("02T23:00:00")).isEmpty();
        report(NIGHTLY, "start", "03T02:00:00");
        assertThat(miss("03T03:01:00")).contains("Job backup started at 02:00 UTC on db-1 and has not finished");
    }

    @Test
    void copiesAgreeInAnyOrderAndARemovedJobReturnsWithoutItsPast() {
        List<JobRecord> records = new ArrayList<>(List.of(
                JobState.recordOf(
                        NIGHTLY.toBuilder().setHosts("any").setExitCode(3).build(), "a", 1_000),
                JobRecord.newBuilder().setName("backup").setRemovedMillis(2_000).build(),
                JobState.recordOf(
                        JobReport.newBuilder()
                                .setName("backup")
                                .setHosts("any")
                                .setEvent("start")
                                .build(),
                        "b",
                        3_000)));
        for (int seed = 0; seed < 20; seed++) {
            Collections.shuffle(records, new Random(seed));
            JobTable copy = new JobTable();
            copy.merge(records, 4_000);
            assertThat(copy.job("backup").orElseThrow().toJob(TimerRecordsTest.LIMITS, 4_000))
                    .isEqualTo(Job.newBuilder()
                            .setName("backup")
                            .setState("running")
                            .setNode("b")
                            .setStarted(Timestamps.fromMillis(3_000))
                            .build());
        }
    }

    @Test
    void aJobThatRunsAtBootCanFailButIsNeverMissed() {
        report(NIGHTLY.toBuilder().setCron("@reboot").setTimezone("UTC").build(), "failure", "01T02:00:00");
        assertThat(table.job("backup/db-1").orElseThrow().failure(at("01T02:00:01")))
                .isPresent();
        assertThat(miss("30T00:00:00")).isEmpty();
    }

    private void reportOn(String node, JobReport report, String event, String time) {
        table.merge(List.of(JobState.recordOf(report.toBuilder().setEvent(event).build(), node, at(time))), at(time));
    }

    private List<String> states(String time) {
        return table.jobs().stream()
                .map(job -> job.toJob(TimerRecordsTest.LIMITS, at(time)))
                .map(job -> job.getName() + " " + job.getNode() + " " + job.getState())
                .toList();
    }

    @Test
    void oneHostsSuccessHidesNeitherTheFailureNorTheMissedRunOfAnother() {
        reportOn("a", NIGHTLY, "failure", "01T02:00:01");
        reportOn("b", NIGHTLY, "success", "01T02:00:02");
        assertThat(states("01T03:00:00")).containsExactly("backup a failed", "backup b ok");
        reportOn("b", NIGHTLY, "success", "02T02:00:02");
        assertThat(states("02T04:00:00")).containsExactly("backup a missed", "backup b ok");
    }

    @ParameterizedTest
    @CsvSource({"a, b, any", "'', '', each"})
    void aJobMayMoveIfItSaysSoOrReportsFromElsewhere(String first, String second, String hosts) {
        JobReport moving = NIGHTLY.toBuilder().setHosts(hosts).build();
        reportOn(first, moving, "failure", "01T02:00:01");
        reportOn(second, moving, "success", "02T02:00:01");
        assertThat(states("02T04:00:00")).containsExactly("backup " + second + " ok");
    }

    /** Earlier releases stored every job as one of any host. */
    @ParameterizedTest
    @CsvSource({"any, each", "each, any"})
    void aHostThatChangesTheFormKeepsItsScheduleAndFailure(String before, String after) {
        reportOn("a", NIGHTLY.toBuilder().setHosts(before).build(), "failure", "01T02:00:01");
        List<JobRecord> stale = table.records().getRecordsList();
        JobReport bare = NIGHTLY.toBuilder().clearCron().setHosts(after).build();
        reportOn("a", bare, "start", "02T02:00:00");
        assertThat(states("02T02:00:01")).containsExactly("backup a failed");
        reportOn("a", bare, "success", "02T02:00:02");
        table.merge(stale, at("02T02:00:03"));
        assertThat(states("02T04:00:00")).containsExactly("backup a ok");
        assertThat(states("03T04:00:00")).containsExactly("backup a missed");
    }

    @Test
    void aHostThatIsGoneCountsUntilAnotherRunsItsJob() {
        reportOn("old", NIGHTLY, "success", "01T02:00:01");
        table.retireHosts("old"::equals, at("02T04:00:00"));
        assertThat(states("02T04:00:00")).containsExactly("backup old missed");
        reportOn("new", NIGHTLY, "success", "03T02:00:01");
        table.retireHosts("old"::equals, at("03T02:00:20"));
        assertThat(states("03T04:00:00")).containsExactly("backup new ok");
    }

    @Test
    void aJobThatReportsItsStartHasDurations() {
        for (int day = 10; day < 18; day++) {
            report(NIGHTLY, "start", day + "T02:00:00");
            report(NIGHTLY, "success", day + (day < 17 ? "T02:10:00" : "T02:00:05"));
        }
        JobState job = table.job("backup/db-1").orElseThrow();

        assertThat(job.anomaly(TimerRecordsTest.LIMITS, at("17T03:00:00")))
                .contains("Job backup on db-1 ended at 02:00 UTC after only 5 seconds; it usually takes 10 minutes");
        assertThat(job.toJob(TimerRecordsTest.LIMITS, at("17T03:00:00")).getDurationSeconds())
                .isEqualTo(5);
    }
}
