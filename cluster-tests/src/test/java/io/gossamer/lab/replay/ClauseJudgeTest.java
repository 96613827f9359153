package io.gossamer.lab.replay;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.util.Timestamps;
import io.gossamer.lab.stock.Notification;
import io.gossamer.lab.stock.Recording;
import io.gossamer.lab.stock.Truth;
import io.gossamer.proto.AlertPhase;
import io.gossamer.proto.AlertRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** True and false messages about the recorded outages of WordPress. */
class ClauseJudgeTest {
    private static RecordedRun run;
    private static ClauseJudge judge;
    private static RecordedRun withCalls;
    private static ClauseJudge lineJudge;

    @BeforeAll
    static void read() throws IOException {
        run = RecordedRun.read(new Recording(Path.of("src/test/recordings/wordpress")));
        judge = new ClauseJudge(run);
        withCalls = RecordedRun.read(new Recording(Path.of("src/test/recordings/delta")))
                .first(5);
        lineJudge = new ClauseJudge(withCalls);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            bad-plugin        | php on blog-1 says "Call to undefined function related_posts()".         |
            password-rotated  | php on blog-1 says "Call to undefined function related_posts()".         | nothing said
            bad-plugin        | php on blog-1 says "[123] Call to undefined function".                   | a quotation begins
            bad-plugin        | php on blog-1 says "Call to undefined func…".                            | the word func…
            wrong-socket      | it fails; /etc/nginx/sites-enabled/default changed on blog-1; it is down. |
            bad-plugin        | it fails; /etc/nginx/sites-enabled/default changed on blog-1; it is down. | did not happen
            password-rotated  | it fails; /etc/mysql/mariadb.conf.d/60-blog.cnf changed on blog-3.       | did not happen
            password-rotated  | it fails; /etc/mysql/mariadb.conf.d/60-blog.cnf changed on blog-3, 23m before the trouble. |
            database-killed   | MariaDB on blog-3 has stopped.                                           |
            bad-plugin        | MariaDB on blog-3 has stopped.                                           | did not stop
            bad-plugin        | the path to port 3307 of MariaDB on blog-3 is blocked: it listens.       | nothing listened
            database-killed   | it is down; 100% of requests to nginx fail.                              |
            database-killed   | it is down; 15% of requests to nginx fail.                               | not so that 15%
            bad-plugin        | it is full; php on blog-2 holds 151 of its 151 connections.              | nobody held
            """)
    void aFalseClauseIsFound(String name, String summary, String fault) {
        Truth.Scenario scenario = run.truth().scenarios().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
        AlertRecord alert = AlertRecord.newBuilder()
                .setRule("root_cause")
                .setPhase(AlertPhase.PHASE_FIRING)
                .setSummary(summary)
                .build();

        assertThat(judge.faults(scenario, new Notification(scenario.onMs() + 30_000, alert, "")))
                .hasSize(fault == null ? 0 : 1)
                .allMatch(text -> text.contains(fault));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            delta1/lighttpd on node-1 → delta1/portal on node-1: 9 of 65 calls failed, usually none   |
            delta1/lighttpd on node-1 → delta1/portal on node-1: 30 of 65 calls failed, usually none  | 30 is not from
            delta1/lighttpd on node-1 → delta1/portal on node-1: 9 of 20 calls failed, usually none   | 20 is not from
            delta1/portal on node-1 logged 8 times from 14:47:47 UTC: "KeyError: 'solar'"             |
            delta1/portal on node-1 logged 8 times from 14:47:47 UTC: "authorization failed"          | nothing said
            14:47:42 UTC: delta1/portal on node-1 was recreated with meters:1.2.0                     |
            14:46:42 UTC: delta1/portal on node-1 was recreated with meters:1.2.0                     | did not happen
            delta1/influxdb on node-1 has not been seen listening since 14:47:40 UTC                  | it ran
            """)
    void aFalseLineOfTheDeliveredTextIsFound(String line, String fault) {
        Truth.Scenario scenario = withCalls.truth().scenarios().stream()
                .filter(each -> each.name().equals("delta-05-missing-tariff"))
                .findFirst()
                .orElseThrow();
        AlertRecord.Builder alert = AlertRecord.newBuilder().setPhase(AlertPhase.PHASE_FIRING);
        long endMs = Instant.parse("2027-01-08T14:48:11.999Z").toEpochMilli();
        alert.getCauseBuilder()
                .getPageBuilder()
                .addLines(line)
                .setStart(Timestamps.fromMillis(endMs - 32_000))
                .setEnd(Timestamps.fromMillis(endMs));

        assertThat(lineJudge.faults(scenario, new Notification(endMs, alert.build(), "title\n• " + line)))
                .hasSize(fault == null ? 0 : 1)
                .allMatch(text -> text.contains(fault));
    }
}
