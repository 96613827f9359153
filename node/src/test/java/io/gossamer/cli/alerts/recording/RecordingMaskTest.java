package io.gossamer.cli.alerts.recording;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.proto.RecordedFrame;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.internal.FollowedLines;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecordingMaskTest {
    private final RecordingMask mask = new RecordingMask();

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
    No mailbox ann@shop.test | No mailbox REDACTED
    GET /reset?token=abc&u=ann HTTP/1.1 | GET /reset?… HTTP/1.1
    from 203.0.113.9 and 2001:db8::7 to 10.0.0.3:5432 | from 240.0.0.1 and 240.0.0.2 to 10.0.0.3:5432
    UPDATE users SET name = 'Ann Lee', city = 'Oslo' | UPDATE users SET name = 'REDACTED', city = 'REDACTED'
    Key (phone)=(555-0100) already exists | Key (phone)=(REDACTED) already exists
    succeeded in 0.0123456789012345678s: None | succeeded in 0.0123456789012345678s: None
    at #1 /srv/a.php(5): login('ann', 'a)b') #2 {main} | at #1 /srv/a.php(5): login(…) #2 {main}
            syntax error at or near "Brien" | syntax error at or near "REDACTED"
            card 4111111111111111 | card 0000000000000001
    [31/Dec/2026:10:00:01] can't open 'cache' | [31/Dec/2026:10:00:01] can't open 'cache'
    """)
    void valuesGoAndTheProgramsWordsStay(String plain, String masked) {
        assertThat(mask.text(plain)).isEqualTo(masked);
        assertThat(mask.text(plain)).isEqualTo(masked);
        assertThat(mask.remainingTexts()).containsExactly(masked);
    }

    @Test
    void anAccessLineKeepsOnlyTheFieldsThatAreRead() throws Exception {
        ExportLogsServiceRequest.Builder logs = ExportLogsServiceRequest.newBuilder();
        logs.addResourceLogsBuilder()
                .addScopeLogsBuilder()
                .addLogRecordsBuilder()
                .addAttributes(Attributes.of("url.path", "/cart"))
                .addAttributes(Attributes.of("http.response.status_code", 502))
                .addAttributes(Attributes.of("user.name", "annlee"))
                .addAttributes(Attributes.of(FollowedLines.LINE, "{\"user\":\"annlee\"}"))
                .addAttributes(Attributes.of("customer", 778899))
                .getBodyBuilder()
                .setStringValue("annlee GET /cart");
        RecordedFrame masked = mask.frame(RecordedFrame.newBuilder()
                .setSentLogs(logs.build().toByteString())
                .build());
        assertThat(ExportLogsServiceRequest.parseFrom(masked.getSentLogs()).toString())
                .contains("/cart", "502")
                .doesNotContain("annlee", "778899");
    }
}
