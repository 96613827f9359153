package io.gossamer.history.changes;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.proto.Change;
import org.junit.jupiter.api.Test;

class ChangeFieldsTest {
    @Test
    void credentialsAreMaskedInEveryText() {
        String url = "https://ci:hunter2@ci.example/run/7?token=hunter2";
        String image = "shop:2.1@sha256:" + "0f".repeat(32);
        Change change = ChangeFields.fromClient(
                Change.newBuilder()
                        .setId(url)
                        .setService("shop")
                        .setFrom(image)
                        .setTo(url)
                        .putLabels("url", url)
                        .putLabels("api_key", "hunter2")
                        .build(),
                1_000);

        assertThat(change.toString()).doesNotContain("hunter2");
        assertThat(change.getLabelsMap()).containsEntry("url", "https://REDACTED@ci.example/run/7?token=REDACTED");
        assertThat(change.getFrom()).isEqualTo(image);
    }
}
