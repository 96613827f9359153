package io.gossamer.targets;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.proto.AddTargetRequest;
import java.util.List;
import org.junit.jupiter.api.Test;

class TargetRedactionTest {
    @Test
    void generatedKeysAreMaskedInPathsAndUnderAnyParameter() {
        assertThat(TargetRedaction.url(
                        "https://a.test/hook/x9Kf2LmQ7pZr4TvB8nWc/ping?k=0123456789abcdef0123456789abcdef&v=2"))
                .isEqualTo("https://a.test/hook/***/ping?k=***&v=2");
    }

    @Test
    void defaultNameLeavesTheKeyOut() {
        AddTargetRequest request = AddTargetRequest.newBuilder()
                .setUrl("https://a.test/x9Kf2LmQ7pZr4TvB8nWc/ping")
                .build();
        assertThat(TargetDefinitions.toRecord(request).getName()).isEqualTo("https://a.test/-/ping");
    }

    @Test
    void ordinaryUrlsStayReadable() {
        for (String url : List.of(
                "https://0123456789abcdef0123456789abcdef.a.test/health",
                "https://a.test/GetCustomerAccountStatusV2?page=release-notes-2026-03-01")) {
            assertThat(TargetRedaction.url(url)).isEqualTo(url);
        }
    }
}
