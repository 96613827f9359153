package io.gossamer.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.diagnosis.cause.Phrases;
import io.gossamer.inventory.LastLines;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.Origin;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
class VisitorTextTest {
    private static List<String> lastLines(String... bodies) {
        LastLines lines = new LastLines();
        for (String body : bodies) {
            lines.add(
                    "web",
                    new LogEntry(
                            Origin.of("web"),
                            LogRecord.newBuilder()
                                    .setBody(AnyValue.newBuilder().setStringValue(body))
                                    .build()));
        }
        return lines.of("web");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[error] 7#7: *1 open() \"/srv/§\" failed (2: No such file or directory)",
                "Not Found: /§",
                "invalid input syntax for type integer: \"§\"",
                "192.0.2.1 - - [01/Jan/2026:03:12:00 +0000] \"GET /§ HTTP/1.1\" 400 157 \"-\" \"-\"",
                "192.0.2.1 - - [01/Jan/2026:03:12:00 +0000] \"GET / HTTP/1.1\" 200 9 \"§\" \"§\""
            })
    void noQuotationHasAVisitorsSentence(String line) {
        for (int repeats : List.of(1, 20)) {
            String logged = line.replace("§", "please call this number ".repeat(repeats) + "now");

            assertThat(List.of(Phrases.quote(logged), lastLines(logged).get(0)))
                    .allSatisfy(quotation -> assertThat(quotation)
                            .contains(Quotation.withoutHeader(line).substring(0, 5))
                            .doesNotContain("call"));
        }
    }

    @Test
    void aVisitorsPathIsNotTakenForTheErrorBeforeACrash() {
        assertThat(LastLines.endingWithError(lastLines("GET /fatal 404", "stopping")))
                .isEqualTo("; last line: \"stopping\"");
    }
}
