package io.gossamer.logs.follow;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.logs.query.LogMapper;
import io.gossamer.proto.AppLog;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.Origin;
import io.gossamer.telemetry.attributes.LogAttributes;
import io.gossamer.telemetry.clean.Cleaner;
import io.gossamer.telemetry.clean.RedactionRules;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads files as the daemon does, up to and including redaction. */
class LineKindsTest {
    private static final String ACCESS =
            "10.0.0.7 - - [01/Mar/2026:10:00:00 +0000] \"GET /a HTTP/1.1\" 200 5 \"-\" \"curl\"";
    private static final Instant NOW = Instant.parse("2026-03-01T11:00:00Z");

    @TempDir
    Path directory;

    private List<AppLog> read(String text, String... maskedKeys) throws IOException {
        List<LogEntry> entries = FilePreview.read(
                Files.writeString(directory.resolve("app.log"), text),
                FileSource.ofProgram("", ""),
                ZoneOffset.UTC,
                NOW);
        return clean(entries, maskedKeys).stream().map(LogMapper::describe).toList();
    }

    private static LogEntry sent(String line) {
        return new LogEntry(
                Origin.of("shop"),
                LogRecord.newBuilder()
                        .setTimeUnixNano(NOW.toEpochMilli() * 1_000_000)
                        .setBody(AnyValue.newBuilder().setStringValue(line))
                        .build());
    }

    private static List<LogEntry> clean(List<LogEntry> entries, String... maskedKeys) {
        return new Cleaner(
                        new RedactionRules(true, List.of(maskedKeys), List.of(), List.of("\\b\\d{16}\\b")), List.of())
                .logs(entries, NOW.toEpochMilli() * 1_000_000, new Cleaner.Listener() {
                    @Override
                    public void repaired(String service, String reason) {}

                    @Override
                    public void rejected(String service, String reason) {
                        throw new AssertionError(reason);
                    }
                });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "1.2.3.4 - - [01/Mar/2026:10:00:00 +0000] \"GET /a?email=1.2.3.4&b=c HTTP/1.1\" 200 5 \"-\" \"v11.2.3.45\"",
                "level=info email=1.2.3.4 msg=\"sent to email=1.2.3.4\" n=1",
                "{\"msg\": \"paid\", \"email\": [\"1.2.3.4\"], \"n\": 1.50, \"client\": {\"address\": \"1.2.3.4\"}}",
                "{\"remote_addr\":\"1.2.3.4\",\"request\":\"GET / HTTP/1.1\",\"status\":200}",
                "Mar  1 10:00:00 web shop[7]: {\"msg\":\"paid\",\"email\":\"1.2.3.4\"}",
                "{\"msg\":\"cookie: 1.2.3.4\",\"headers\":{\"X-Api-Key\":[\"1.2.3.4\"]},\"n\":1}",
                "sent \"X-Api-Key\":[\"1.2.3.4\"] to /a;jsessionid=1.2.3.4 and /b?next=%2Fc%3Ftoken%3D1.2.3.4%26d"
            })
    void aSecretIsMaskedInTheLineAndNothingElseIs(String line) throws IOException {
        AppLog log = read(line, "client.address", "email").get(0);
        assertThat(LogMapper.line(log))
                .isEqualTo(line.replaceAll("\\b1\\.2\\.3\\.4\\b|(?<=%3D)1\\.2\\.3\\.4", "REDACTED"));
        assertThat(log.toString()).doesNotContainPattern("1\\.2\\.3\\.4\\b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"%s", "2026-03-01 10:00:00 INFO %s", "{\"msg\":\"%s\"}"})
    void aPrivateKeyIsMaskedOverSeveralLines(String layout) throws IOException {
        String text = Stream.of(
                        "-----BEGIN RSA PRIVATE KEY-----",
                        "Zm9v".repeat(16),
                        "Zm9v".repeat(15) + "+/+/",
                        "Zm9vZg==",
                        "-----END RSA PRIVATE KEY-----",
                        "done")
                .map(layout::formatted)
                .collect(Collectors.joining("\n"));
        assertThat(read(text).toString()).doesNotContain("Zm9v").contains("done");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {"t":{"$date":"2026-03-01T10:00:00.000+00:00"},"s":"E","c":"STORAGE","msg":"failed"} | s=E
        2026.03.01 10:00:00.123456 [ 71 ] {a-1} <Error> executeQuery: Code: 60 | thread.name=71
        [2026-03-01T10:00:00.310Z] "GET /a?b HTTP/2" 503 UF 0 91 226 - "10.0.0.7" "curl" "id" "shop" "10.0.2.1:80" | duration=0.226
        [2026-03-01T10:00:00.310Z] "GET /a HTTP/2" 503 UF via_upstream - "-" 0 91 4 4 "-" "curl" "id" "shop" "10.0.2.1:80" inbound | upstream.address=10.0.2.1:80
        INFO:     127.0.0.1:54321 - "POST /a?b HTTP/1.1" 500 Internal Server Error | url.path=/a
        """)
    void aServersErrorHasItsLevelAndFields(String line, String field) throws IOException {
        AppLog log = read(line).get(0);
        assertThat(log.getSeverity()).isEqualTo("ERROR");
        assertThat(log.getAttributesMap().toString()).contains(field);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "panic: boom\n\ngoroutine 1 [running]:\nmain.main()\n\t/app/main.go:8 +0x1d\n",
                "ERROR failed\nStack trace:\n#0 {main}\n"
            })
    void spacesAtTheEndsOfItsLinesDoNotDivideATrace(String trace) throws IOException {
        assertThat(read(trace.replace("\n", " \n"))).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"level\":\"WARN \",\"msg\":\"a\"}", "level=\" WARN\" msg=a"})
    void aPaddedLevelIsRead(String line) throws IOException {
        assertThat(read(line)).extracting(AppLog::getSeverity).containsExactly("WARN");
    }

    @Test
    void carriageReturnsAndNoBreakSpacesReadAsTheCleanFile() throws IOException {
        String clean =
                ACCESS + " 0.250\n2026-03-01 10:00:00 ERROR failed\n\tat a.B.c(B.java:1)\nlevel=warn msg=slow n=1\n";
        assertThat(read(clean.replace('\n', '\r'))).hasSize(3).isEqualTo(read(clean));
        assertThat(read(clean.replaceAll("(?m)^(\\S+) ", "$1\u00a0"))).isEqualTo(read(clean));
        assertThat(read("50\u00a0%\r100\u00a0%\n"))
                .extracting(AppLog::getBody)
                .containsExactly("50\u00a0%\r100\u00a0%");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                """
        panic: runtime error: invalid memory address or nil pointer dereference
        [signal SIGSEGV: segmentation violation code=0x1 addr=0x0 pc=0x47e5b6]

        goroutine 6 [running]:
        main.(*Shop).pay(0x0, {0x4b1a20?, 0xc000012345})
        \t/src/shop.go:12 +0x16
        created by main.main in goroutine 1
        \t/src/main.go:8 +0x1a""",
                """
        [2026-03-01 10:00:00] production.ERROR: No cart {"exception":"[object] (RuntimeException(code: 0): No cart at /app/Cart.php:9)
        [stacktrace]
        #0 /app/vendor/Route.php(238): Cart->load()
        #1 [internal function]: Route->run()
        #2 {main}
        "}""",
                "2026-03-01 10:00:00 ERROR bad statement:\nselect x\njava.sql.SQLException: bad\nselect x\nfrom y\n\tat a.B.c(B.java:1)",
                "2026-03-01 10:00:00 | ERROR | boom\nTraceback (most recent call last):\n\n> File \"b.py\", line 2, in g\n    x()\n\nTimeout",
                "Traceback (most recent call last):\n  File \"a.py\", line 3, in f\napp.DoesNotExist: no",
                "Error: connect ECONNREFUSED\n    at f (node:net:1:1) {\n  errno: -111\n}"
            })
    void aTraceIsOneRecord(String trace) throws IOException {
        assertThat(read(trace + "\nlistening again\n"))
                .extracting(AppLog::getBody)
                .containsExactly(trace, "listening again");
    }

    @Test
    void aVisitorsHeaderIsNoDuration() throws IOException {
        assertThat(read(Stream.of(" \"900s\"", " \"900.000\"", " \"900s\" 0.250", " \"-\" \"0.125\"")
                        .map(extra -> ACCESS + extra + "\n")
                        .collect(Collectors.joining())))
                .extracting(log -> log.getAttributesOrDefault(LogAttributes.DURATION_SECONDS, ""))
                .containsExactly("", "", "0.25", "0.125");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        {"password":4111,"n":1} | {"password":"REDACTED","n":1}
        {"card":4111111111111111,"n":1} | {"card":"REDACTED","n":1}
        {"log":"{\\"email\\":\\"4111\\"}"} | {"log":"{\\"email\\":\\"REDACTED\\"}"}
        {"user":{"email":"4111","id":7}} | {"user":{"email":"REDACTED","id":7}}
        {"to":[{"address":{"street":"4111"}}]} | {"to":[{"address":{"street":"REDACTED"}}]}
        got {'email': 'a 4111', 'address': {'zip': 4111}, 'n': 1} | got {'email': 'REDACTED', 'address': {REDACTED}, 'n': 1}
        got {"email"=>"4111", :email=>"4111", "n"=>1} | got {"email"=>"REDACTED", :email=>"REDACTED", "n"=>1}
        n=1 body="{\\"email\\":\\"4111\\"}" | n=1 body="{\\"email\\":\\"REDACTED\\"}"
        sent \033[36memail\033[0m=4111 | sent email=REDACTED
        sent \033[36mpassword\033[0m=4111 | sent password=REDACTED
        {"log":"{\\"token\\":4111,\\"n\\":1}"} | {"log":"{\\"token\\":\\"REDACTED\\",\\"n\\":1}"}
        got { email: '4111', n: 1 } | got { email: 'REDACTED', n: 1 }
        password=ab&4111 n=1 | password=REDACTED n=1
        """)
    void followedAndSentLinesAreMaskedAlike(String line, String masked) throws IOException {
        assertThat(List.of(
                        read(line, "email", "address").get(0),
                        LogMapper.describe(
                                clean(List.of(sent(line)), "email", "address").get(0))))
                .allSatisfy(log -> {
                    assertThat(LogMapper.line(log)).isEqualTo(masked);
                    assertThat(log.getBody() + log.getAttributesMap()).doesNotContain("4111");
                });
    }

    @Test
    void linesThatDifferOnlyInASecretStayDistinctAndRepeatsDoNot() {
        List<LogEntry> request = List.of(sent("email=a"), sent("email=b"), sent("email=a"), sent("email=c"));
        assertThat(clean(request, "email").stream().distinct()).hasSize(3).containsAll(clean(request, "email"));
    }

    @Test
    void theErrorsOfDotNetAndLog15HaveTheirLevel() throws IOException {
        assertThat(read("fail: Microsoft.Hosting[1]\nlvl=eror msg=a\nPASS 3 FAIL 0\n"))
                .extracting(log -> log.getSeverity().equals("ERROR"))
                .containsExactly(true, true, false);
    }
}
