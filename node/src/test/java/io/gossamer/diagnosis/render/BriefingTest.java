package io.gossamer.diagnosis.render;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import io.gossamer.proto.BriefingReply;
import io.gossamer.proto.MeshSnapshot;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BriefingTest {
    private static final String MINUTE = "start_millis: 3600000 end_millis: 3660000 ";
    private static final String USUAL_TIME = "usual_start_millis: 2940000 usual_end_millis: 3540000 ";
    private static final String USUAL =
            "calls: 6000 per_second: 10 p50_seconds: 0.002 p95_seconds: 0.004 waited_per_second: 0.02";

    private static BriefingReply brief(String snapshot) throws TextFormat.ParseException {
        return Briefing.of(TextFormat.parse(MINUTE + snapshot, MeshSnapshot.class))
                .build();
    }

    private static List<String> lines(BriefingReply briefing) {
        return briefing.getLinesList().stream().map(BriefingReply.Line::getText).toList();
    }

    private static String call(String caller, String figures) {
        return "calls { caller { name: '%s' node: 'web' } callee { name: 'db' node: 'db1' } %s } "
                .formatted(caller, figures);
    }

    private static String steady(String now) {
        return "now { " + now + " } usual { " + USUAL + " } last_per_second: 10";
    }

    private static String log(String service, String severity, String text, int records, int usual) {
        return ("logs { usual_records: %d pattern { service: '%s' severity: '%s' text: '%s' records: %d nodes: 'web'"
                        + " first { seconds: 3620 } } } ")
                .formatted(usual, service, severity, text, records);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            calls: 600 per_second: 10 failed: 598 commonest_error { outcome: 'error' code: '1040' text: 'Too many connections' count: 598 } \
                | 598 of 600 calls failed, usually none: 1040 "Too many connections"
            calls: 600 per_second: 10 failed: 90 commonest_error { outcome: 'refused' count: 40 } \
                | 90 of 600 calls failed, usually none: the connection was refused (40 of them)
            calls: 600 per_second: 10 failed: 1 rejected: 90 commonest_error { outcome: 'refused' count: 1 } \
                | 90 of 600 calls were rejected, usually none
            calls: 600 per_second: 10 p50_seconds: 0.243 p95_seconds: 0.3 | the median call took 240 ms, usually 2 ms
            calls: 600 per_second: 10 p50_seconds: 0.002 p95_seconds: 0.004 waited_per_second: 0.22 \
                | calls waited 220 ms in each second, usually 20 ms
            calls: 600 per_second: 10 p50_seconds: 0.002 p95_seconds: 0.15 | 1 in 20 calls took 150 ms or more, usually 4 ms
            calls: 0 | no calls, usually 10 a second
            calls: 6000 per_second: 100 waited_per_second: 0.2 | 100 calls a second, usually 10
            """)
    void aCallThatDiffersHasOneLineAndIsNotAsUsual(String now, String line) throws Exception {
        BriefingReply briefing = brief(USUAL_TIME + call("shop", steady(now)) + call("cron", steady(USUAL)));

        assertThat(lines(briefing)).containsExactly("shop on web → db on db1: " + line);
        assertThat(briefing.getAsUsual()).isEqualTo("cron on web → db on db1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            not measured now   | usual { calls: 6000 per_second: 10 } last_per_second: 10
            not measured then  | now { calls: 600 per_second: 10 }
            works in bursts    | now {} usual { calls: 6000 per_second: 10 }
            outcomes unseen    | now { calls: 600 per_second: 10 unknown: 500 } usual { calls: 6000 per_second: 10 }
            a third as many    | now { calls: 200 per_second: 3.3 } usual { calls: 6000 per_second: 10 } last_per_second: 10
            one call, failed   | now { calls: 1 failed: 1 } usual { calls: 9 }
            """)
    void whatIsUnknownIsNeitherAFindingNorAsUsual(String why, String figures) throws Exception {
        BriefingReply briefing = brief(USUAL_TIME + call("shop", figures));

        assertThat(lines(briefing)).as(why).isEmpty();
        assertThat(briefing.getAsUsual()).as(why).isEmpty();
    }

    @Test
    void aProgramWhoseCpuHasTripledHasALine() throws Exception {
        BriefingReply briefing = brief(USUAL_TIME + """
                cpu { program { name: 'PostgreSQL' node: 'db1' } cores: 0.21 usual_cores: 0.03 }
                cpu { program { name: 'encoder' node: 'web' } cores: 1.9 usual_cores: 1.2 }
                cpu { program { name: 'cron' node: 'web' } cores: 0.1 }
                """);

        assertThat(lines(briefing)).containsExactly("PostgreSQL on db1 uses 0.21 CPU cores, usually 0.03");
    }

    @Test
    void aSiteIsNotAsUsualByItsLogWhileItsClientsGiveUp() throws Exception {
        String logged = "calls { callee { name: 'db' } " + steady(USUAL) + " } ";

        assertThat(brief(USUAL_TIME + logged).getAsUsual()).isEqualTo("db");
        assertThat(brief(USUAL_TIME + logged + call("shop", steady(USUAL + " abandoned: 500")))
                        .getAsUsual())
                .isEmpty();
    }

    @Test
    void aCountOfWholeMinutesSaysWhereItReachesBeyondTheRange() throws Exception {
        assertThat(lines(brief(USUAL_TIME + call("shop", steady(USUAL + " failed: 500") + " until_millis: 3720000"))))
                .singleElement()
                .asString()
                .endsWith("(counted until 01:02:00 UTC)");
    }

    @Test
    void theFirstMinuteOfADaemonGivesNoUsualRate() throws Exception {
        BriefingReply briefing = brief("usual_start_millis: 3480000 usual_end_millis: 3540000 "
                + call("shop", steady("calls: 6000 per_second: 100")));

        assertThat(lines(briefing)).isEmpty();
        assertThat(briefing.getAsUsual()).isEmpty();
    }

    @Test
    void callsThatHaveFailedAllAlongAreNotAsUsual() throws Exception {
        BriefingReply briefing =
                brief(USUAL_TIME + call("shop", "now { calls: 60 failed: 60 } usual { calls: 600 failed: 599 }"));

        assertThat(lines(briefing)).containsExactly("shop on web → db on db1: 60 of 60 calls failed, usually 99%");
        assertThat(briefing.getAsUsual()).isEmpty();
    }

    @Test
    void callsInsideTlsAreAsUsualOnlyInSpeed() throws Exception {
        assertThat(brief(USUAL_TIME + call("shop", steady(USUAL + " accuracy: 'exact' protocols: 'tls'")))
                        .getAsUsual())
                .isEqualTo("shop on web → db on db1 (speed only)");
    }

    @Test
    void aVisitorsSentenceIsLeftOutAndTheExceptionStays() throws Exception {
        String log = log("shop", "ERROR", "Exception on /call this number now [GET]: KeyError: price", 1, 0)
                .replace("nodes:", "exception: 'KeyError: price' nodes:");

        assertThat(lines(brief(USUAL_TIME + log)).getFirst()).endsWith("\"Exception on …\" with \"KeyError: price\"");
    }

    @Test
    void aLockIsListedWithoutAUsualTime() throws Exception {
        String database = "databases { node: 'db1' name: 'PostgreSQL' socket: '/run/postgresql/.s.PGSQL.5432' %s }";
        String lock = database.formatted("lock { waiting: 2 since { seconds: 3630 } %s }");
        String holder = "holder { id: 71 user: 'shop' address: '10.0.0.5' state: 'idle in transaction'"
                + " since { seconds: 3610 } statement: 'LOCK orders' }";

        assertThat(lines(brief(database.formatted("connections: 3")))).isEmpty();
        assertThat(lines(brief(lock.formatted(""))))
                .containsExactly("PostgreSQL on db1 has 2 sessions waiting for a lock, the first since 01:00:30 UTC");
        assertThat(lines(brief(lock.formatted(holder))))
                .containsExactly(
                        "PostgreSQL on db1 has 2 sessions waiting for a lock; the session of 10.0.0.5 has been"
                                + " idle in transaction as process 71 of the user shop after \"LOCK orders\" since 01:00:10 UTC");
    }

    @Test
    void aQueueCountsOnlyIfItIsUsuallyDrained() throws Exception {
        String producer = call("shop", "now { messages_in: 90 } usual { messages_in: 900 }");

        assertThat(lines(brief(USUAL_TIME + producer))).isEmpty();
        assertThat(lines(brief(USUAL_TIME + producer + call("worker", "now {} usual { messages_out: 900 }"))))
                .containsExactly("db on db1 took in 90 messages and gave out 0");
    }

    @Test
    void logLinesCountAtAnyLevelIfTheyAreNewOrFarMoreFrequent() throws Exception {
        String logs = log("cron", "INFO", "another run is in progress", 3, 0)
                + log("shop", "ERROR", "timeout after *", 40, 20)
                + log("shop", "WARN", "deprecated", 12, 100);

        assertThat(lines(brief(USUAL_TIME + logs)))
                .containsExactly(
                        "shop on web logged (error) 40 times from 01:00:20 UTC, usually 2: \"timeout after *\"",
                        "cron on web logged (info) 3 times from 01:00:20 UTC, usually never: \"another run is in progress\"");
        assertThat(lines(brief(logs)))
                .as("without a usual time")
                .hasSize(2)
                .noneMatch(line -> line.contains("usually"));
    }

    @Test
    void aFloodOfOneKindHidesNoOtherAndTheWholeFitsFortyLines() throws Exception {
        String flood = IntStream.range(0, 200)
                .mapToObj(i -> call("shop" + i, steady("calls: 600 per_second: 10 failed: " + (100 + i))))
                .collect(Collectors.joining());
        String gaps = IntStream.range(0, 6)
                .mapToObj(kind -> "gaps { kind: " + kind + " subject: 'x' }")
                .collect(Collectors.joining());

        BriefingReply briefing = brief(USUAL_TIME + flood + gaps
                + log("cron", "INFO", "two\\nlines \\033[31m", 1, 0)
                + "disks { node: 'db1' path: '/var' used: 0.996 }");

        int headingOmittedAndAsUsual = 3;
        assertThat(headingOmittedAndAsUsual + briefing.getLinesCount() + briefing.getUnseenCount())
                .isLessThan(40);
        assertThat(briefing.getOmitted() + briefing.getLinesCount()).isEqualTo(202);
        assertThat(lines(briefing).subList(0, 2))
                .containsExactly(
                        "/var on db1 has 99% of its space in use",
                        "shop199 on web → db on db1: 299 of 600 calls failed, usually none");
        assertThat(lines(briefing).getLast()).startsWith("cron").doesNotContain("\n", "\033");
    }
}
