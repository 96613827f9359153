package io.gossamer.logs.follow;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.gossamer.logs.format.LogParser;
import io.gossamer.logs.format.ReadTime;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.internal.FollowedLines;
import io.gossamer.time.ManualClock;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LogFormatsTest {
    private static final List<String> SAMPLES = List.of(
            "2026-03-01 10:00:00.123 UTC [77] FATAL:  the database system is starting up\n",
            "2026/03/01 10:00:00 [error] 7#7: connect() failed\n\tat a.B.c(B.java:1)\n",
            "{\"level\":50,\"time\":1772359200000,\"msg\":\"no\",\"a\":{\"b\":[1,null]},\"trace_id\":\"0af7651916cd43dd8448eb211c80319c\"}\n",
            "{\"log\":\"half\",\"stream\":\"stderr\",\"time\":\"2026-03-01T10:00:00.5Z\"}\n",
            "2026-03-01T11:00:00.000000001+01:00 stdout P part \n",
            "<165>1 2026-03-01T10:00:00Z web-1 shop 42 ID [a@1 k=\"v\\]\"][b x=\"y\"] text\n",
            "52 <11>Mar  1 10:00:00 web-1 cron[7]: something failed\n",
            "{\"MESSAGE\":[104,105],\"PRIORITY\":\"3\",\"__REALTIME_TIMESTAMP\":\"1772359200000000\",\"UNIT\":\"a.service\"}");
    private static final long TEN_O_CLOCK =
            Instant.parse("2026-03-01T10:00:00Z").getEpochSecond() * 1_000_000_000L;

    private static final ReadTime READ = new ReadTime(TEN_O_CLOCK, false);

    private static EntrySplitter splitter(String firstLine, ZoneId zone) {
        return new EntrySplitter(firstLine, LogParser.forFile("auto", Optional.empty(), zone));
    }

    private static JournalEntries journal() {
        return new JournalEntries(
                "n1",
                ZoneOffset.UTC,
                new ProgramLogs(new StandardLogs(Path.of("/none"), Path.of("/none")), new ManualClock()),
                "");
    }

    private static List<LogRecord.Builder> split(String text, String firstLine) {
        byte[] bytes = text.getBytes(UTF_8);
        return splitter(firstLine, ZoneOffset.UTC)
                .split(bytes, bytes.length, LogEncoding.UTF_8, READ, true, true)
                .entries();
    }

    private static List<String> bodies(List<LogRecord.Builder> entries) {
        return entries.stream().map(entry -> entry.getBody().getStringValue()).toList();
    }

    /** The reason for a container's exit is taken from it. */
    @Test
    void theKernelsLineAboutAnOomKillStaysWhole() {
        String line =
                "oom-kill:constraint=CONSTRAINT_MEMCG,nodemask=(null),task_memcg=/docker/5aa9,task=dd,pid=719,uid=0";
        JournalEntries journal = journal();
        journal.add("{\"SYSLOG_IDENTIFIER\":\"kernel\",\"PRIORITY\":\"6\",\"MESSAGE\":\"" + line + "\"}", 0);

        assertThat(journal.take(true, true, 0)).singleElement().satisfies(entry -> {
            assertThat(entry.service()).isEqualTo("kernel");
            assertThat(entry.log().getBody().getStringValue()).isEqualTo(line);
            assertThat(entry.log().getAttributesList())
                    .noneMatch(each -> each.getKey().equals("process.pid"));
        });
    }

    @Test
    void timesAndLevelsAreReadFromCommonFormats() {
        assertThat(split(String.join("", SAMPLES.subList(0, 3)) + "GET /error 200 no error\n", ""))
                .extracting(entry -> entry.getTimeUnixNano() - TEN_O_CLOCK, LogRecord.Builder::getSeverityNumberValue)
                .containsExactly(tuple(123_000_000L, 21), tuple(0L, 17), tuple(0L, 17), tuple(-TEN_O_CLOCK, 0));
        LogRecord.Builder json = split(SAMPLES.get(2), "").get(0);
        assertThat(json.getBody().getStringValue()).isEqualTo("no");
        assertThat(json.getTraceId()).hasSize(16);
        assertThat(json.getAttributesList())
                .containsExactly(
                        Attributes.of("a.b.0", "1"),
                        Attributes.of(FollowedLines.LINE, SAMPLES.get(2).strip()));
    }

    @Test
    void stackTracesAndContainerPartsAreJoined() {
        String java = "ERROR failed\njava.io.IOException: no\n\tat a.B\nCaused by: x\n\t... 3 more";
        String python = "ERROR too\nTraceback (most recent call last):\n  File \"a.py\"\nValueError: bad";
        assertThat(bodies(split(java + "\r\n" + python + "\nnext\n", ""))).containsExactly(java, python, "next");
        assertThat(bodies(split("# one\nSELECT 1;\n# two\n", "#"))).containsExactly("# one\nSELECT 1;", "# two");
        assertThat(bodies(split(
                        SAMPLES.get(3)
                                + SAMPLES.get(3).replace("half", " whole\\n")
                                + SAMPLES.get(4)
                                + SAMPLES.get(4).replace("P part", "F two"),
                        "")))
                .containsExactly("half whole", "part two");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            <165>1 2026-03-01T10:00:00Z web-1 shop 42 ID [a@1 k="v\\]"] text | shop   | web-1    | 10 | text
            <11>1 - - - - - - bare                                           | syslog | 10.0.0.9 | 17 | bare
            <11>Mar  1 10:00:00 web-1 cron[7]: it failed                     | cron   | web-1    | 17 | it failed
            <14>Mar  1 10:00:00 cron: ERROR here: there                      | cron   | 10.0.0.9 | 17 | ERROR here: there
            <13>sl[1]: no header                                             | sl     | 10.0.0.9 | 10 | no header
            <13>sl: no header                                                | sl     | 10.0.0.9 | 10 | no header
            <11>error: no tag                                                | syslog | 10.0.0.9 | 17 | error: no tag
            no header                                                        | syslog | 10.0.0.9 | 0  | no header
            """)
    void syslogHeadersAreRead(String message, String service, String host, int severity, String body) {
        LogEntry entry = SyslogMessage.parse(message, "10.0.0.9", 1, LogParser.forMessages(ZoneOffset.UTC));
        assertThat(List.of(
                        entry.service(),
                        Attributes.text(entry.origin().resource().getAttributesList(), "host.name"),
                        entry.severity(),
                        entry.log().getBody().getStringValue()))
                .isEqualTo(List.of(service, host, severity, body));
    }

    @Test
    void eachStreamOfAContainerHasItsOwnUnfinishedLine() {
        String cri = """
                2026-03-01T10:00:00Z stdout F before
                2026-03-01T10:00:00Z stdout P one-
                2026-03-01T10:00:00Z stderr P be
                2026-03-01T10:00:00Z stderr F tween
                2026-03-01T10:00:00Z stderr F more
                """;
        assertThat(bodies(split(cri + "2026-03-01T10:00:00Z stdout F two\n", "")))
                .containsExactly("before", "one-two", "between", "more");
        byte[] bytes = cri.getBytes(UTF_8);
        EntrySplitter.Split early =
                splitter("", ZoneOffset.UTC).split(bytes, bytes.length, LogEncoding.UTF_8, READ, false, false);
        assertThat(bodies(early.entries())).containsExactly("before");
        assertThat(early.consumed()).isEqualTo(cri.indexOf('\n') + 1);
        assertThat(bodies(split("""
                {"log":"one-","stream":"stdout"}
                {"log":"between\\n","stream":"stderr"}
                {"log":"two\\n","stream":"stdout"}
                """, ""))).containsExactly("one-two", "between");
    }

    @Test
    void chainedPythonTracebacksAreOneEntry() {
        String trace = "Traceback (most recent call last):\n  File \"a.py\"\nKeyError: 1";
        String chain = String.join(
                "\n\n",
                trace,
                "During handling of the above exception, another exception occurred:",
                trace,
                "The above exception was the direct cause of the following exception:",
                trace);
        assertThat(bodies(split(chain + "\nnext\n", ""))).containsExactly(chain, "next");
    }

    @Test
    void serilogLogFieldsAndColouredLinesHaveAMessageAndALevel() {
        assertThat(split("""
                {"@t":"2026-03-01T10:00:00Z","@l":"Error","@m":"serilog"}
                {"@l":"Information","@mt":"template"}
                {"log":"own key","level":"warn"}
                \033[1;31mERROR\033[0m colour
                """, ""))
                .extracting(entry -> entry.getBody().getStringValue(), LogRecord.Builder::getSeverityNumberValue)
                .containsExactly(
                        tuple("serilog", 17), tuple("template", 9), tuple("own key", 13), tuple("ERROR colour", 17));
    }

    @Test
    void tcpFramesMayArriveByteByByte() {
        List<String> messages = new ArrayList<>();
        ByteBuffer buffer = ByteBuffer.allocate(32);
        for (byte next : "7 <1>a\nbc<2>line\n12 monkeys\n".getBytes(UTF_8)) {
            assertThat(SyslogMessage.frames(buffer.put(next).flip(), false, messages::add))
                    .isTrue();
            buffer.compact();
        }
        assertThat(messages).containsExactly("<1>a\nbc", "<2>line", "12 monkeys");
        assertThat(SyslogMessage.frames(buffer.put("99 <1>".getBytes(UTF_8)).flip(), false, messages::add))
                .isFalse();
    }

    /** Mutates and splices valid input. No parser may fail, and what was consumed must split the same way again, as after a crash. */
    @Test
    void fuzzedInputNeverFailsAndSplitsRepeatably() {
        Random random = new Random(1);
        EntrySplitter splitter = splitter("", ZoneId.of("Europe/Berlin"));
        for (int round = 0; round < 30_000; round++) {
            String text = random.ints(3, 0, SAMPLES.size())
                    .mapToObj(SAMPLES::get)
                    .map(each -> random.nextInt(4) == 0 ? each.substring(0, random.nextInt(each.length())) : each)
                    .limit(1 + random.nextInt(3))
                    .collect(Collectors.joining());
            byte[] bytes = text.getBytes(UTF_8);
            for (int i = random.nextInt(5); i > 0 && bytes.length > 0; i--) {
                bytes[random.nextInt(bytes.length)] =
                        random.nextBoolean() ? (byte) random.nextInt() : bytes[random.nextInt(bytes.length)];
            }
            String mutated = new String(bytes, UTF_8);
            EntrySplitter.Split first =
                    splitter.split(bytes, bytes.length, LogEncoding.UTF_8, READ, random.nextBoolean(), false);
            assertThat(splitter.split(bytes, first.consumed(), LogEncoding.UTF_8, READ, true, true).entries().stream()
                            .map(LogRecord.Builder::build)
                            .toList())
                    .as(mutated)
                    .isEqualTo(first.entries().stream()
                            .map(LogRecord.Builder::build)
                            .toList());
            assertThat(SyslogMessage.parse(mutated, "sender", 1, LogParser.forMessages(ZoneOffset.UTC))
                            .service())
                    .isNotEmpty();
            SyslogMessage.frames(
                    ByteBuffer.wrap(bytes),
                    random.nextBoolean(),
                    message -> assertThat(message).isNotEmpty());
            JournalEntries journal = journal();
            journal.add(mutated, 0);
            assertThat(journal.take(true, false, 0)).hasSizeLessThan(2);
        }
    }

    @Test
    void theJournalsCursorNeverPassesPartOfATraceback() {
        JournalEntries journal = journal();
        List<String> lines = List.of(
                "a|started", "a|Traceback (most recent call last):", "b|another unit", "a|  File x", "a|KeyError: 1");
        for (int i = 0; i < lines.size(); i++) {
            journal.add(
                    "{\"__CURSOR\":\"%d\",\"_STREAM_ID\":\"%s\"}"
                            .formatted(i, lines.get(i).replace("|", "\",\"MESSAGE\":\"")),
                    0);
            assertThat(journal.take(false, false, 0)).isEmpty();
            assertThat(journal.takenCursor()).isEmpty();
        }
        assertThat(journal.take(false, false, 1_000_000_000))
                .map(entry -> entry.log().getBody().getStringValue().lines().count())
                .containsExactly(4L, 1L);
        assertThat(journal.takenCursor()).isEqualTo("4");
    }
}
