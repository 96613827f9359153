package io.gossamer.telemetry.keep;

import static org.assertj.core.api.Assertions.assertThat;

import io.opentelemetry.proto.trace.v1.Span;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SlowSpansTest {
    private final SlowSpans spans = new SlowSpans();

    private boolean isSlow(String operation, long millis) {
        return spans.of("web", operation, Span.SpanKind.SPAN_KIND_SERVER).observe(millis * 1_000_000);
    }

    @Test
    void onlyOutliersOfTheirOwnOperationAreSlow() {
        assertThat(isSlow("get", 3000)).as("a cold start").isFalse();
        for (int i = 0; i < 60; i++) {
            assertThat(isSlow("get", 10 + i % 8) || isSlow("report", 1000 + i)).isFalse();
        }
        assertThat(isSlow("get", 100)).isTrue();
        assertThat(isSlow("report", 1500)).isFalse();
        assertThat(IntStream.range(0, 1000).filter(i -> isSlow("get", 100)).count())
                .as("a lasting change")
                .isLessThan(100);
    }
}
