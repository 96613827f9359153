package io.gossamer.history.changes;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.proto.Change;
import org.junit.jupiter.api.Test;

class ChangeIdsTest {
    private static String id(String service, String version, long nowMillis) {
        return ChangeFields.fromClient(
                        Change.newBuilder()
                                .setId("job-7")
                                .setService(service)
                                .setTo(version)
                                .build(),
                        nowMillis)
                .getId();
    }

    @Test
    void aRetryIsTheSameChangeButAnotherDeployOfTheSameJobIsNot() {
        assertThat(id("shop", "2", 1_000))
                .startsWith("job-7")
                .isEqualTo(id("shop", "2", 9_000))
                .isNotEqualTo(id("cart", "2", 1_000))
                .isNotEqualTo(id("shop", "1", 1_000));
    }
}
