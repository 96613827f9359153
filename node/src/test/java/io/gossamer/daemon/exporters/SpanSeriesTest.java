package io.gossamer.daemon.exporters;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.gossamer.core.metrics.MetricsRegistry;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.Ids;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.storage.trace.internal.SpanBatch;
import io.gossamer.time.ManualClock;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import io.opentelemetry.proto.trace.v1.Status;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SpanSeriesTest {
    private static final long ANSWERED = 1;

    private final ManualClock clock = new ManualClock();
    private final MetricsRegistry metrics = new MetricsRegistry();
    private final SpanSeries series = new SpanSeries(
            metrics.meters().getPrometheusRegistry(),
            20,
            (trace, span) ->
                    CompletableFuture.completedFuture(Optional.of("cart").filter(name -> trace.low() == ANSWERED)),
            servers -> CompletableFuture.completedFuture(servers.stream()
                    .filter(server -> server.traceId().low() % 2 == 0)
                    .collect(Collectors.toMap(
                            server -> server, server -> new SpanRecord(Origin.of("web"), Span.getDefaultInstance())))),
            clock);

    @AfterEach
    void close() {
        metrics.close();
    }

    private void add(long trace, String service, SpanKind kind, String name, boolean failed, String key, String value) {
        Span.Builder span = Span.newBuilder()
                .setTraceId(new TraceId(0, trace).bytes())
                .setKind(kind)
                .setName(name)
                .setStartTimeUnixNano(1)
                .setEndTimeUnixNano(250_000_001)
                .setStatus(Status.newBuilder().setCodeValue(failed ? Status.StatusCode.STATUS_CODE_ERROR_VALUE : 0))
                .addAttributes(Attributes.of(key, value));
        series.onSpans(new SpanBatch(List.of(new SpanRecord(Origin.of(service), span.build()))));
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            clock.advance(Duration.ofSeconds(1).toNanos());
            series.tick();
        }
    }

    private List<String> lines(String metric) {
        return metrics.scrape()
                .lines()
                .filter(line -> line.startsWith(metric + "{"))
                .map(line -> line.substring(metric.length()).replace("\"", ""))
                .toList();
    }

    @Test
    void callsAreCountedOnceUnderTheServiceThatAnswersTheirAddress() {
        add(2, "web", SpanKind.SPAN_KIND_CLIENT, "GET", true, "server.address", "10.0.0.2");
        add(ANSWERED, "web", SpanKind.SPAN_KIND_CLIENT, "GET", false, "server.address", "10.0.0.2");
        add(3, "web", SpanKind.SPAN_KIND_CLIENT, "GET", false, "server.address", "api.example.com");
        add(4, "web", SpanKind.SPAN_KIND_CLIENT, "SELECT", false, "db.system", "mysql");
        add(5, "web", SpanKind.SPAN_KIND_CONSUMER, "process", false, "messaging.system", "kafka");
        add(6, "web", SpanKind.SPAN_KIND_SERVER, "GET /", false, "url.path", "/");
        pass(700);
        // The service is gone, and its address is checked again.
        add(7, "web", SpanKind.SPAN_KIND_CLIENT, "GET", true, "server.address", "10.0.0.2");
        pass(15);
        add(8, "web", SpanKind.SPAN_KIND_CLIENT, "GET", true, "server.address", "10.0.0.2");

        assertThat(lines("traces_service_graph_request_total"))
                .containsExactlyInAnyOrder(
                        "{client=web,connection_type=,server=cart} 4.0",
                        "{client=web,connection_type=virtual_node,server=api.example.com} 1.0",
                        "{client=web,connection_type=database,server=mysql} 1.0",
                        "{client=kafka,connection_type=messaging_system,server=web} 1.0",
                        "{client=user,connection_type=virtual_node,server=web} 1.0");
        assertThat(lines("traces_service_graph_request_failed_total"))
                .contains("{client=web,connection_type=,server=cart} 3.0");
        assertThat(lines("traces_service_graph_request_server_seconds_sum"))
                .contains("{client=web,connection_type=,server=cart} 1.0");
        assertThat(lines("traces_spanmetrics_calls_total"))
                .contains("{service=web,span_kind=SPAN_KIND_CLIENT,span_name=GET,status_code=STATUS_CODE_ERROR} 3.0");
        assertThat(lines("traces_spanmetrics_latency_bucket")).isNotEmpty();
    }

    @Test
    void labelSetsAreBoundedAndOneServiceCannotTakeThemAll() {
        for (int i = 0; i < 1_000; i++) {
            add(2, "noisy", SpanKind.SPAN_KIND_CLIENT, "GET /" + i, false, "db.system", "db" + i);
        }
        add(2, "quiet", SpanKind.SPAN_KIND_CLIENT, "GET", false, "db.system", "mysql");
        for (int i = 0; i < 1_000; i++) {
            add(2, "service" + i, SpanKind.SPAN_KIND_CLIENT, "GET", false, "db.system", "mysql");
        }
        for (String metric : List.of("traces_spanmetrics_calls_total", "traces_service_graph_request_total")) {
            List<String> lines = lines(metric);
            assertThat(lines).hasSize(21).anyMatch(line -> line.contains("quiet"));
            assertThat(lines.stream()
                            .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                            .sum())
                    .isEqualTo(2_001);
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "9, 1"})
    void theTraceIsNotReadIfTheServersOwnClientHasFailedHere(long failedClient, int edges) {
        Span.Builder span = Span.newBuilder()
                .setTraceId(new TraceId(0, 2).bytes())
                .setStatus(Status.newBuilder().setCode(Status.StatusCode.STATUS_CODE_ERROR));
        Span client = span.setSpanId(Ids.toBytes(failedClient))
                .setKind(SpanKind.SPAN_KIND_CLIENT)
                .build();
        Span server = span.setSpanId(Ids.toBytes(2))
                .setParentSpanId(Ids.toBytes(1))
                .setKind(SpanKind.SPAN_KIND_SERVER)
                .build();
        series.onSpans(new SpanBatch(
                List.of(new SpanRecord(Origin.of("cart"), server), new SpanRecord(Origin.of("web"), client))));
        pass(15);

        assertThat(lines("traces_service_graph_request_failed_total")).hasSize(edges);
    }

    @ParameterizedTest
    @CsvSource({"2, 1, 0", "4000, 2000, 1000"})
    void aFailureThatOnlyTheServerRecordsCountsOnce(int failedServers, int expected, int tolerance) {
        for (int trace = 1; trace <= failedServers; trace++) {
            Span server = Span.newBuilder()
                    .setTraceId(new TraceId(0, trace).bytes())
                    .setSpanId(Ids.toBytes(2))
                    .setParentSpanId(Ids.toBytes(1))
                    .setKind(SpanKind.SPAN_KIND_SERVER)
                    .setStatus(Status.newBuilder().setCodeValue(Status.StatusCode.STATUS_CODE_ERROR_VALUE))
                    .build();
            series.onSpans(new SpanBatch(List.of(new SpanRecord(Origin.of("cart"), server))));
        }
        pass(15);

        String labels = "{client=web,connection_type=,server=cart} ";
        assertThat(lines("traces_service_graph_request_total")).containsExactly(labels + "0.0");
        assertThat(Double.parseDouble(lines("traces_service_graph_request_failed_total")
                        .get(0)
                        .replace(labels, "")))
                .isCloseTo(expected, within((double) tolerance));
    }
}
