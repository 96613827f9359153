package io.gossamer.cli.traces;

import com.google.protobuf.Message;
import com.google.rpc.RetryInfo;
import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.exit.CommandException;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.MetricSample;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.Otlp;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.telemetry.codec.TraceFileReader;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.StatusProto;
import io.grpc.stub.ClientCalls;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import io.opentelemetry.proto.collector.logs.v1.LogsServiceGrpc;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.collector.metrics.v1.MetricsServiceGrpc;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.collector.trace.v1.TraceServiceGrpc;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Sends the records of one file to a daemon in OTLP batches, and waits when the daemon asks it to. */
final class Uploader implements TraceFileReader.Sink {
    private static final int BATCH_BYTES = 512 << 10;
    private static final int ATTEMPTS_MAX = 30;

    private final MeshClient mesh;
    private final List<SpanRecord> spans = new ArrayList<>();
    private final List<LogEntry> logs = new ArrayList<>();
    private final Map<String, Long> accepted = new LinkedHashMap<>();
    private final List<String> rejections = new ArrayList<>();
    private long bytes;
    private @Nullable TraceId firstTrace;

    Uploader(MeshClient mesh) {
        this.mesh = mesh;
    }

    @Override
    public void span(SpanRecord span) {
        if (firstTrace == null
                && span.span().getTraceId().size() <= 16
                && !span.traceId().isZero()) {
            firstTrace = span.traceId();
        }
        spans.add(span);
        added(span.origin(), span.span());
    }

    @Override
    public void log(LogEntry log) {
        logs.add(log);
        added(log.origin(), log.log());
    }

    @Override
    public void metrics(ResourceMetrics metrics) {
        var partial = send(
                        MetricsServiceGrpc.getExportMethod(),
                        ExportMetricsServiceRequest.newBuilder()
                                .addResourceMetrics(metrics)
                                .build())
                .getPartialSuccess();
        count(
                "metric point",
                MetricSample.of(List.of(metrics)).size(),
                partial.getRejectedDataPoints(),
                partial.getErrorMessage());
    }

    void flush() {
        if (!spans.isEmpty()) {
            var partial = send(
                            TraceServiceGrpc.getExportMethod(),
                            ExportTraceServiceRequest.newBuilder()
                                    .addAllResourceSpans(Otlp.resourceSpans(spans))
                                    .build())
                    .getPartialSuccess();
            count("span", spans.size(), partial.getRejectedSpans(), partial.getErrorMessage());
        }
        if (!logs.isEmpty()) {
            var partial = send(
                            LogsServiceGrpc.getExportMethod(),
                            ExportLogsServiceRequest.newBuilder()
                                    .addAllResourceLogs(Otlp.resourceLogs(logs))
                                    .build())
                    .getPartialSuccess();
            count("log record", logs.size(), partial.getRejectedLogRecords(), partial.getErrorMessage());
        }
        spans.clear();
        logs.clear();
        bytes = 0;
    }

    /** What the daemon accepted, or the empty string. */
    String summary() {
        String counts = accepted.entrySet().stream()
                .map(entry -> plural(entry.getValue(), entry.getKey()))
                .collect(Collectors.joining(", "));
        return counts.isEmpty() || firstTrace == null ? counts : counts + "; see `gossamer trace " + firstTrace + "`";
    }

    List<String> rejections() {
        return rejections;
    }

    static String plural(long count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }

    private void added(Origin origin, Message record) {
        bytes += 16L + origin.resource().getSerializedSize() + record.getSerializedSize();
        if (bytes >= BATCH_BYTES) {
            flush();
        }
    }

    private void count(String noun, long sent, long rejected, String reasons) {
        if (sent > rejected) {
            accepted.merge(noun, sent - rejected, Long::sum);
        }
        if (rejected > 0) {
            rejections.add(plural(rejected, noun) + " rejected (" + reasons + ")");
        }
    }

    private <Q, A> A send(MethodDescriptor<Q, A> method, Q request) {
        for (int attempt = 1; ; attempt++) {
            try {
                return ClientCalls.blockingUnaryCall(
                        mesh.channel(), method, CallOptions.DEFAULT.withDeadlineAfter(1, TimeUnit.MINUTES), request);
            } catch (StatusRuntimeException e) {
                var status = StatusProto.fromStatusAndTrailers(e.getStatus(), e.getTrailers());
                if (status.getDetailsList().stream().noneMatch(detail -> detail.is(RetryInfo.class))) {
                    throw mesh.explained(e);
                }
                if (attempt == ATTEMPTS_MAX) {
                    throw new CommandException(ExitCode.REFUSED, status.getMessage(), e);
                }
                LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
            }
        }
    }
}
