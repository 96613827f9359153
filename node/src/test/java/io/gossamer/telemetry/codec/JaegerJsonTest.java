package io.gossamer.telemetry.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.TraceId;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import io.opentelemetry.proto.trace.v1.Span;
import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class JaegerJsonTest {
    private static final String DOWNLOAD = """
            {"data":[{"traceID":"abc","spans":[
              {"traceID":"abc","spanID":"2","operationName":"query","startTime":1700000000000001,"duration":1500,"processID":"p2","warnings":null,
               "references":[{"refType":"FOLLOWS_FROM","traceID":"def","spanID":"9"},{"refType":"CHILD_OF","traceID":"abc","spanID":"1"}],
               "tags":[{"key":"span.kind","type":"string","value":"client"},{"key":"error","type":"bool","value":true},
                       {"key":"rows","type":"int64","value":9007199254740993},{"key":"otel.scope.name","type":"string","value":"jdbc"}],
               "logs":[{"timestamp":1700000000000500,"fields":[{"key":"event","type":"string","value":"retry"},{"key":"n","type":"float64","value":0.5}]}]},
              {"traceID":"abc","spanID":"1","operationName":"GET /","references":[],"startTime":1700000000000000,"duration":2000,"processID":"p1"}],
              "processes":{"p1":{"serviceName":"web","tags":[]},"p2":{"serviceName":"cart","tags":[{"key":"host.name","type":"string","value":"h"}]}},
              "warnings":null}],"total":0,"limit":0,"offset":0,"errors":null}""";

    @Test
    void aDownloadFromJaegersUiIsRead() throws Exception {
        List<Object> read = new ArrayList<>();
        TraceFileReader.read(new ByteArrayInputStream(DOWNLOAD.getBytes(UTF_8)), new TraceFileReader.Sink() {
            @Override
            public void span(SpanRecord span) {
                read.add(span);
            }

            @Override
            public void log(LogEntry log) {
                read.add(log);
            }

            @Override
            public void metrics(ResourceMetrics metrics) {
                read.add(metrics);
            }
        });

        assertThat(read).hasSize(2);
        SpanRecord query = (SpanRecord) read.get(0);
        assertThat(List.of(
                        query.service(),
                        query.origin().scope().getName(),
                        query.traceId(),
                        query.parentId(),
                        query.startNanos(),
                        query.durationNanos(),
                        query.error(),
                        query.kind()))
                .isEqualTo(List.of(
                        "cart",
                        "jdbc",
                        TraceId.parse("abc"),
                        1L,
                        1_700_000_000_000_001_000L,
                        1_500_000L,
                        true,
                        Span.SpanKind.SPAN_KIND_CLIENT));
        assertThat(query.span().getAttributesList()).containsExactly(Attributes.of("rows", 9_007_199_254_740_993L));
        assertThat(query.span().getEvents(0).getName()).isEqualTo("retry");
        assertThat(query.span().getLinks(0).getTraceId())
                .isEqualTo(TraceId.parse("def").bytes());
        assertThat(((SpanRecord) read.get(1)).service()).isEqualTo("web");
    }
}
