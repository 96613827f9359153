package io.gossamer.services.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.logs.format.LogParser;
import io.gossamer.logs.format.ReadTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class JobLogsTest {
    private final JobLogs logs = new JobLogs();

    private List<String> read(String... records) {
        List<LoggedRequest> requests = new ArrayList<>();
        for (String record : records) {
            logs.addTo(
                    requests,
                    JobEvent.in(LogParser.forMessages(ZoneOffset.UTC)
                            .record(
                                    List.of(LogParser.forMessages(ZoneOffset.UTC)
                                            .parse(record)),
                                    new ReadTime(0, false))
                            .getBody()
                            .getStringValue()),
                    "worker",
                    "worker");
        }
        return requests.stream()
                .map(each -> each.route() + " " + each.job().orElseThrow().stage())
                .toList();
    }

    @Test
    void celeryCountsOnlyIfItLogsMoreThanFailures() {
        String head = "[2026-01-02 03:04:05,678: INFO/MainProcess] Task a.send";
        assertThat(read(head + "[0] raised unexpected: KeyError('x')")).isEmpty();
        assertThat(read(
                        head + "[1] received",
                        head + "[1] retry: Retry in 3s",
                        head + "[1] succeeded in 0.1s: 'Task b[2] raised unexpected'",
                        head + "[3] raised unexpected: KeyError('x')"))
                .containsExactly("a.send RECEIVED", "a.send DEFERRED", "a.send SUCCEEDED", "a.send FAILED");
    }

    @Test
    void aSidekiqJobFailsOnceHoweverOftenItIsRetried() {
        String head = "2026-01-02T03:04:05.678Z pid=7 tid=ab class=Mail::Send jid=6d91 ";
        assertThat(read(
                        head + "INFO: start",
                        head + "elapsed=0.2 INFO: fail",
                        head + "elapsed=0.2 INFO: fail",
                        head + "elapsed=0.2 INFO: done"))
                .containsExactly(
                        "Mail::Send RECEIVED", "Mail::Send FAILED", "Mail::Send DEFERRED", "Mail::Send SUCCEEDED");
    }

    @Test
    void anRqJobKeepsTheTaskOfItsFirstLine() {
        assertThat(read(
                        "03:04:05 default: a.count(7) (1-a)",
                        "03:04:05 default: Job OK (1-a)",
                        "03:04:06 [Job 2-b]: exception raised while executing (a.sum)"))
                .containsExactly("a.count RECEIVED", "a.count SUCCEEDED", "a.sum FAILED");
    }

    @Test
    void laravelHasTwoFormats() {
        assertThat(read(
                        "  2026-01-02 03:04:05 App\\Mail ...... RUNNING\n  2026-01-02 03:04:05 App\\Mail .. 3.1ms DONE",
                        "[2026-01-02 03:04:05][9] Failed:     App\\Mail"))
                .containsExactly("App\\Mail RECEIVED", "App\\Mail SUCCEEDED", "App\\Mail FAILED");
    }

    @Test
    void aLaravelJobEndsOnceInEveryWay() {
        String head = "  2026-01-02 03:04:05 ";
        String start = head + "App\\A ...... RUNNING";
        String failure = head + "App\\A .. 1s FAIL";
        String success = head + "App\\A .. 1s DONE";
        String timeout = head + "Worker STOPPED Job timed out";

        assertThat(ends(start, timeout)).containsExactly("App\\A FAILED");
        assertThat(ends(start, failure, timeout)).containsExactly("App\\A FAILED");
        assertThat(ends(start, failure, success)).containsExactly("App\\A FAILED");
        assertThat(ends(start, start, failure, success)).containsExactly("App\\A FAILED", "App\\A SUCCEEDED");
        assertThat(ends(start, "progress" + success)).containsExactly("App\\A SUCCEEDED");
    }

    private List<String> ends(String... records) {
        return read(records).stream()
                .filter(each -> each.matches(".* (FAILED|SUCCEEDED)"))
                .toList();
    }

    @Test
    void aRejectedCeleryJobFailsUnlessItIsQueuedAgain() {
        String head = "[2026-01-02 03:04:05,678: INFO/MainProcess] Task a.send";
        assertThat(read(head + "[1] reject requeue=True: busy", head + "[1] reject requeue=False: no"))
                .containsExactly("a.send DEFERRED", "a.send FAILED");
    }

    @Test
    void aLineThatOnlyQuotesOneIsNoJob() {
        assertThat(read("Not Found: /Task a[1] received", "2026-01-02 03:04:05 backup ... DONE"))
                .isEmpty();
    }
}
