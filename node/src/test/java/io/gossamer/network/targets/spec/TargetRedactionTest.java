package io.gossamer.network.targets.spec;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.proto.AddTargetRequest;
import io.gossamer.proto.TargetRecord;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TargetRedactionTest {
    @Test
    void uuidsAndNamedPathSegmentsAreMasked() {
        assertThat(TargetRedaction.url("https://a.test/3f2b8c1e-5d4a-4e6f-9a7b-0c1d2e3f4a5b/api_key/ab12/ping"))
                .isEqualTo("https://a.test/***/api_key/***/ping");
    }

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
        assertThat(TargetDefinitions.toRecord(request).getName()).isEqualTo("https://a.test/-/ping~742290a4");
    }

    @Test
    void ordinaryUrlsStayReadable() {
        for (String url : List.of(
                "https://0123456789abcdef0123456789abcdef.a.test/health",
                "https://a.test/oauth/token/refresh",
                "https://key/page1",
                "https://a.test/GetCustomerAccountStatusV2?page=release-notes-2026-03-01")) {
            assertThat(TargetRedaction.url(url)).isEqualTo(url);
        }
    }

    @Test
    void urlsThatDifferOnlyInAMaskedValueGetDifferentNames() {
        TargetRecord first = unnamed("https://a.test/weather?zipcode=10115");
        Map<String, TargetRecord> stored = Map.of(first.getName(), first);
        assertThat(TargetDefinitions.withUniqueName(first, stored)).isEqualTo(first);
        assertThat(TargetDefinitions.withUniqueName(unnamed("https://a.test/weather?zipcode=80331"), stored)
                        .getName())
                .isEqualTo("https://a.test/weather?zipcode~2");
    }

    @Test
    void aTargetStoredUnderItsUnmaskedUrlKeepsThatName() {
        String url = "https://a.test/3f2b8c1e-5d4a-4e6f-9a7b-0c1d2e3f4a5b";
        TargetRecord released = unnamed(url).toBuilder().setName(url).build();
        assertThat(TargetDefinitions.withUniqueName(unnamed(url), Map.of(url, released)))
                .isEqualTo(released);
    }

    private static TargetRecord unnamed(String url) {
        return TargetDefinitions.toRecord(
                AddTargetRequest.newBuilder().setUrl(url).build());
    }
}
