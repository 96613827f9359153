package io.gossamer.telemetry;

import static io.gossamer.waiting.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.daemon.EmbeddedNode;
import io.gossamer.services.ServiceAlertsModule;
import io.gossamer.services.ServiceMonitor;
import io.gossamer.services.ServiceRule;
import io.gossamer.storage.trace.SpanRecord;
import io.opentelemetry.proto.trace.v1.Span;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("daemons")
class SheddingTest {
    @Test
    void aServiceIsMissedOnlyOnceIngestHasCaughtUp(@TempDir Path directory) throws Exception {
        try (EmbeddedNode node = EmbeddedNode.start(directory, "n1", Map.of("tracing.alerts.interval", "2s"))) {
            ServiceMonitor monitor = node.module(ServiceAlertsModule.class).monitor();
            for (int trace = 2; trace < 300; trace++) {
                Fixtures.export(node, request(trace));
                Thread.sleep(100);
            }
            CompletableFuture<Void> released = new CompletableFuture<>();
            node.module(TelemetryModule.class).spans().subscribe(spans -> released.join());
            CompletableFuture<Void> stalled = CompletableFuture.runAsync(() -> Fixtures.export(node, request(1)));
            try {
                Thread.sleep(8_000);
                assertThat(monitor.symptoms()).isEmpty();
            } finally {
                released.complete(null);
            }
            stalled.join();

            await().until(() -> monitor.symptoms().stream().anyMatch(symptom -> symptom.rule() == ServiceRule.ABSENT));
        }
    }

    private static SpanRecord request(long trace) {
        SpanRecord span = Fixtures.span(trace, 1, false);
        return new SpanRecord(
                span.origin(),
                span.span().toBuilder().setKind(Span.SpanKind.SPAN_KIND_SERVER).build());
    }
}
