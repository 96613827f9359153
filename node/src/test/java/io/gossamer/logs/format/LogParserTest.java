package io.gossamer.logs.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.telemetry.attributes.LogAttributes;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LogParserTest {
    /** Ten minutes into the second half of Berlin's repeated hour. */
    private static final Instant NOW = Instant.parse("2026-10-25T01:10:00Z");

    private static final String COMBINED =
            "::1 - ann lee [25/Oct/2026:01:10:00 +0000] \"GET /a?b HTTP/1.1\" 200 5 \"-\" \"x \\\" rt=9.000\" ";

    private static LogRecord read(LogParser parser, String line, boolean fresh) {
        return parser.record(List.of(parser.parse(line)), new ReadTime(NOW.getEpochSecond() * 1_000_000_000L, fresh))
                .build();
    }

    private static LogParser parser(String format) {
        return LogParser.forFile(format, Optional.empty(), ZoneOffset.UTC);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2026-01-05 10:00:00 EST [1] PANIC:  x | UTC | false | 2026-01-05T15:00:00Z
            2026-10-25 09:00:00 CST [1] LOG:  x | UTC | false | 2026-10-25T01:00:00Z
            2026-01-05 09:00:00 CST [1] LOG:  x | Asia/Shanghai | false | 2026-01-05T01:00:00Z
            2026-10-25 06:39:00 IST [1] LOG:  x | UTC | false | 2026-10-25T01:09:00Z
            2026-01-05 10:00:00 -03 [1] LOG:  x | UTC | false | 2026-01-05T13:00:00Z
            2026-10-25 02:09:00 second pass | Europe/Berlin | false | 2026-10-25T01:09:00Z
            2026-10-25 02:50:00 first pass | Europe/Berlin | false | 2026-10-25T00:50:00Z
            2026-10-24 21:09:59 another zone | UTC | true | 2026-10-25T01:09:59Z
            2026-10-24 21:09:59 a backlog | UTC | false | 2026-10-24T21:09:59Z
            2026-10-24 21:03:00 a wrong clock | UTC | true | 2026-10-24T21:03:00Z
            Dec 31 23:59:59 h cron[1]: last year | UTC | false | 2025-12-31T23:59:59Z
            I1025 01:00:00.5 2001 a.go:1] a thread, not a year | UTC | false | 2026-10-25T01:00:00.5Z
            23:59:00.000 [main] INFO a.B - yesterday | UTC | false | 2026-10-24T23:59:00Z
            Oct 24, 2026 12:30:00 AM a.B run | UTC | false | 2026-10-24T00:30:00Z
            INFO [2026-10-24 10:00:00,250] x | UTC | false | 2026-10-24T10:00:00.25Z
            {"ts":1772359200000001} | UTC | false | 2026-03-01T10:00:00.000001Z
            01/02/2026 10:00:00 ambiguous | UTC | false | 1970-01-01T00:00:00Z
            """)
    void times(String line, ZoneId host, boolean fresh, Instant expected) {
        assertThat(Instant.ofEpochSecond(
                        0,
                        read(LogParser.forFile("auto", Optional.empty(), host), line, fresh)
                                .getTimeUnixNano()))
                .isEqualTo(expected);
    }

    @Test
    void anExceptionWithTrailingSpacesContinuesItsRecord() {
        LogParser parser = LogParser.forMessages(ZoneId.of("UTC"));
        assertThat(LogParser.continues(List.of(parser.parse("ERROR failed")), parser.parse("java.io.EOFException  ")))
                .isTrue();
    }

    @Test
    void aConfiguredZoneIsNeverSecondGuessed() {
        LogParser tokyo = LogParser.forFile("auto", Optional.of(ZoneId.of("Asia/Tokyo")), ZoneOffset.UTC);
        assertThat(Instant.ofEpochSecond(
                        0, read(tokyo, "2026-10-25 01:10:00 x", true).getTimeUnixNano()))
                .isEqualTo(NOW.minus(Duration.ofHours(9)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            [log-writer-1] ERROR failed | text | 17
            [error-reporter] [ALERT-1] INFO sent | text | 9
            GET /ok?filter=a,CRITICAL 200 | text | 0
            panic: runtime error | text | 23
            retrying after error: none | text | 0
            {"level":"warn","loss":NaN,} | json | 13
            set ERROR_LIMIT and mode=FATAL | text | 0
            [2026-10-25 01:00:00] production.ERROR: no | text | 17
            2026-10-25 01:00:00,1 WARN  [io.agroal.pool] (agroal-11) refused | java | 13
            2026-10-25T01:00:00.1Z ERROR 7 --- [shop] [   main] a.B   : no | java | 17
            25-Oct-2026 01:00:00.1 SEVERE [main] org.apache.A.start no | java | 17
            2026-10-25T01:00:00.1Z 0 [ERROR] [MY-010119] [Server] Aborting | mysql | 17
            2026-10-25 01:00:00 UTC:10.0.0.1(5):ann@shop:[7]:FATAL:  no | postgresql | 21
            [2026-10-25 01:00:00 +0000] [7] [CRITICAL] WORKER TIMEOUT | python | 21
            [WARNING]  (7) : Server a/b is DOWN, reason: x | haproxy | 17
            [Sun Oct 25 01:00:00.1 2026] [php:warn] [pid 7] [client ::1:5] PHP Warning:  x | apache_error | 13
            W1025 01:00:00.000001       1 a.go:1] ERROR is a word | klog | 13
            2026/10/25 01:00:00 services/a.go:146:(*B).c() [E] GetToken: EOF | text | 17
            2026/10/25 01:00:00 HTTPRequest [I] router: completed GET /a, 500 Internal Server Error | text | 9
            [W 261025 01:00:00 web:2271] 404 GET /a | text | 13
            Oct 25 01:00:00 mod_s2s\twarn\tNo route | text | 13
            index a[E] is out of range | text | 0
            msg="an ERROR level=fatal" level=debug | logfmt | 5
            """)
    void formatsAndLevels(String line, String format, int severity) {
        assertThat(parser("auto").parse(line).formatName()).isEqualTo(format);
        assertThat(read(parser(format), line, false).getSeverityNumberValue()).isEqualTo(severity);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0.250 | 0.25
            "10.0.0.1" 0.250 0.100 | 0.25
            urt="0.100, 0.250" | 0.25
            rt=0.250 uct="0.001" urt="0.100" | 0.25
            250ms | 0.25
            250000us | 0.25
            250 |
            "2.75" |
            """)
    void aDurationAfterTheCombinedFormat(String extras, Double seconds) {
        LogRecord log = read(parser("auto"), COMBINED + extras, false);
        assertThat(LogAttributes.isRequest(log.getAttributesList())).isTrue();
        assertThat(Optional.ofNullable(Attributes.find(log.getAttributesList(), LogAttributes.DURATION_SECONDS))
                        .map(AnyValue::getDoubleValue))
                .isEqualTo(Optional.ofNullable(seconds));
    }

    @Test
    void aLogFormatCanBePastedFromNginxConf() {
        LogRecord log = read(
                parser(
                        "log_format main '$time_local $request_method $host$request_uri '\n '$upstream_addr $status ${request_time}s \"$http_user_agent\"';"),
                "25/Oct/2026:03:10:00 +0200 PUT shop/a?b a:1, b:2 : c:3 504 1.500s \"x y\"",
                false);
        assertThat(Instant.ofEpochSecond(0, log.getTimeUnixNano())).isEqualTo(NOW);
        assertThat(Attributes.toMap(log.getAttributesList()))
                .isEqualTo(Map.of(
                        LogAttributes.METHOD,
                        "PUT",
                        LogAttributes.SERVER,
                        "shop",
                        LogAttributes.PATH,
                        "/a",
                        LogAttributes.UPSTREAM_ADDRESS,
                        "c:3",
                        LogAttributes.STATUS,
                        "504",
                        LogAttributes.DURATION_SECONDS,
                        "1.5",
                        "http_user_agent",
                        "x y"));
        assertThatThrownBy(() -> parser("$status$request_time")).hasMessageContaining("$request_time directly follows");
        assertThatThrownBy(() -> parser("ngnix")).hasMessageContaining("nginx_error");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a=b trace_id=%s span_id=%s",
                "INFO traceId=%s, spanId=%s x",
                "2026-10-25T01:00:00Z  INFO 7 --- [main] [%s-%s] a.B : x",
                COMBINED + "00-%s-%s-01"
            })
    void traceIds(String layout) {
        LogRecord log = read(parser("auto"), layout.formatted("0a".repeat(16), "0b".repeat(8)), false);
        assertThat(log.getTraceId().concat(log.getSpanId()))
                .isEqualTo(ByteString.fromHex("0a".repeat(16) + "0b".repeat(8)));
    }
}
