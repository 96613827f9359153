package io.gossamer.inventory;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.Origin;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import org.junit.jupiter.api.Test;

class LastLinesTest {
    private final LastLines lines = new LastLines();

    private String log(long second, String text) {
        lines.add(
                "worker",
                new LogEntry(
                        Origin.of("worker"),
                        LogRecord.newBuilder()
                                .setTimeUnixNano(second * 1_000_000_000)
                                .setBody(AnyValue.newBuilder().setStringValue(text))
                                .build()));
        return LastLines.endingWithError(lines.of("worker"));
    }

    @Test
    void theLineThatNamesAFileSaysMoreThanThatTheStartFailed() {
        log(100, "bad option at line 3 of /etc/dnsmasq.conf");
        assertThat(log(100, "FAILED to start up"))
                .isEqualTo("; before its last line: \"bad option at line 3 of /etc/dnsmasq.conf\"");
    }

    @Test
    void aBannerSaysLessThanTheLinesBelowIt() {
        log(100, "*** FATAL CONFIG FILE ERROR (Redis 7.0.15) ***");
        log(100, "Reading the configuration file, at line 2277");
        assertThat(log(100, "Bad directive or wrong number of arguments"))
                .isEqualTo("; last line: \"Bad directive or wrong number of arguments\"");
    }

    @Test
    void anErrorOfAnEarlierOutageIsNotTheReasonForAnEnd() {
        log(100, "cannot connect to Redis");
        assertThat(log(105, "giving up")).isEqualTo("; before its last line: \"cannot connect to Redis\"");
        assertThat(log(400, "giving up")).isEqualTo("; last line: \"giving up\"");
    }

    @Test
    void aTracebackIsItsOwnReason() {
        log(100, "cannot connect to Redis");
        assertThat(log(110, "Traceback (most recent call last):\n  File \"w.py\", line 1\nKeyError: 'id'"))
                .isEqualTo("; last line: \"KeyError: 'id'\"");
    }

    @Test
    void aBoxedErrorIsQuotedInsteadOfItsPlace() {
        assertThat(
                        log(
                                1,
                                "In Finder.php line 652:\n      \n  The /app/config dir  \n  ectory does  \n   not exist.  \n    "))
                .isEqualTo("; last line: \"The /app/config directory does not exist.\"");
    }

    @Test
    void anErrorsMessageIsQuotedWithTheClassAboveIt() {
        assertThat(log(1, "   App\\QueryException \n\n  Access denied for user app\n\n  at a.php:825\n    821"))
                .startsWith("; last line: ")
                .endsWith("QueryException: Access denied for user app\"");
    }

    @Test
    void aWorkersNameAndAJobsIdAreNotQuoted() {
        assertThat(log(
                        1,
                        "15:19:19 Worker 85f4305c2e8844eab9b7ad4d339aac10: job 657b0f4e-36e7-4ee5-b453-3671a51d79d9"
                                + " failed (Work-horse terminated unexpectedly; waitpid returned 9 (signal 9); )"))
                .startsWith("; last line: \"failed (Work-horse terminated unexpectedly");
    }

    @Test
    void aLongLineLosesItsHeaderAndKeepsItsReason() {
        assertThat(log(
                        1,
                        "77:C 01 Jan 2027 10:00:00.123 # Failed opening the temp RDB file temp-77.rdb (in server root dir "
                                + "/data".repeat(30) + ") for saving: Permission denied"))
                .startsWith("; last line: \"Failed opening the temp RDB")
                .endsWith("Permission denied\"");
    }
}
