package io.gossamer.control.security;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.gossamer.proto.AddTargetRequest;
import io.gossamer.proto.AuditEntry;
import io.gossamer.proto.BackupPage;
import io.gossamer.proto.RevokeTokenRequest;
import io.gossamer.proto.RotateSecretRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AuditTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({
        "https://user:hidden@example.org:8443/a?b=hidden, https://example.org:8443/***",
        "user:hidden@example.org, example.org",
        "https://example.org/hooks/hidden, https://example.org/***",
        "https://user:12/hidden@example.org, ***",
        "tcp://[::1]:22, tcp://[::1]:22"
    })
    void urlsKeepOnlyTheirOrigin(String url, String shown) {
        assertThat(RequestSummary.of(AddTargetRequest.newBuilder().setUrl(url).build()))
                .isEqualTo("url=" + shown);
    }

    @Test
    void secretsAndTokensAreMasked() {
        assertThat(RequestSummary.of(
                        RotateSecretRequest.newBuilder().setSecret("hidden").build()))
                .isEqualTo("secret=***");
        assertThat(RequestSummary.of(RevokeTokenRequest.newBuilder()
                        .setName("gsm_" + "a".repeat(64))
                        .build()))
                .isEqualTo("name=***");
        assertThat(RequestSummary.ofJson(
                        "{\"a\": [{\"apiToken\": \"hidden\"}], \"comment\": \"see http://u:hidden@h\"}"))
                .isEqualTo("a.apiToken=*** comment=\"see http://h\"");
    }

    @Test
    void aTornLineLosesOnlyItself() throws IOException {
        AuditFiles files = new AuditFiles(directory, 1000);
        files.append(
                AuditEntry.newBuilder().setId("first").setDetail("two\nlines").build());
        Files.writeString(directory.resolve("audit.0.jsonl"), "{\"id\":\"to", StandardOpenOption.APPEND);
        files.append(AuditEntry.newBuilder().setId("second").build());
        assertThat(files.read(entry -> true, 10)).extracting(AuditEntry::getId).containsExactly("second", "first");
    }

    @Test
    void theOldestFileIsDropped() throws IOException {
        AuditFiles files = new AuditFiles(directory, 1);
        for (int i = 1; i <= 20; i++) {
            files.append(AuditEntry.newBuilder().setId("" + i).build());
        }
        assertThat(files.read(entry -> true, 100))
                .extracting(AuditEntry::getId)
                .hasSize(AuditFiles.FILES_MAX)
                .startsWith("20")
                .endsWith("5");
    }

    @Test
    void aRestoreIsAuditedAtItsFirstPageAndWhenItFails() {
        PagedTransfers transfers = new PagedTransfers();
        BackupPage page = BackupPage.newBuilder()
                .setNextCursor(ByteString.copyFromUtf8("more"))
                .build();
        assertThat(transfers.continues("a", page, false)).isFalse();
        assertThat(transfers.continues("b", page, false)).isFalse();
        assertThat(transfers.continues("b", page, true)).isFalse();
        assertThat(transfers.continues("a", BackupPage.getDefaultInstance(), false))
                .isTrue();
        assertThat(transfers.continues("a", page, false)).isFalse();
    }
}
