package io.gossamer.lab.replay.variation;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Timestamps;
import io.gossamer.lab.stock.Recording;
import io.gossamer.lab.stock.Recording.Frame;
import io.gossamer.proto.EvidenceFrame;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.Otlp;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.Telemetry;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.LongUnaryOperator;
import java.util.function.UnaryOperator;

/** Decodes and rebuilds the bodies of frames. A damaged body throws {@link UncheckedIOException}. */
final class Frames {
    private Frames() {}

    /** Empty for a frame of another type. */
    static EvidenceFrame evidence(Frame frame) {
        return frame.type() == Recording.Type.EVIDENCE
                ? parse(EvidenceFrame.parser(), frame.body())
                : EvidenceFrame.getDefaultInstance();
    }

    static Frame of(long atMs, String node, EvidenceFrame.Builder evidence) {
        return new Frame(Recording.Type.EVIDENCE, atMs, node, evidence.build().toByteString());
    }

    /** The spans or log records in a frame. Any other frame describes a state, and has none. */
    static List<Telemetry> records(Frame frame) {
        if (frame.type() == Recording.Type.TRACES) {
            return List.copyOf(Otlp.spans(
                    parse(ExportTraceServiceRequest.parser(), frame.body()).getResourceSpansList()));
        }
        ByteString logs = frame.type() == Recording.Type.LOGS
                ? frame.body()
                : evidence(frame).getLogs();
        return List.copyOf(
                Otlp.logs(parse(ExportLogsServiceRequest.parser(), logs).getResourceLogsList()));
    }

    /** A frame of the same type and node, with these records. */
    static Frame like(Frame frame, long atMs, List<? extends Telemetry> records) {
        ByteString body = frame.type() == Recording.Type.TRACES
                ? ExportTraceServiceRequest.newBuilder()
                        .addAllResourceSpans(Otlp.resourceSpans(Otlp.only(SpanRecord.class, records)))
                        .build()
                        .toByteString()
                : ExportLogsServiceRequest.newBuilder()
                        .addAllResourceLogs(Otlp.resourceLogs(Otlp.only(LogEntry.class, records)))
                        .build()
                        .toByteString();
        return frame.type() == Recording.Type.EVIDENCE
                ? of(atMs, frame.node(), EvidenceFrame.newBuilder().setLogs(body))
                : new Frame(frame.type(), atMs, frame.node(), body);
    }

    /** Empty for a log record outside any trace. */
    static ByteString traceOf(Telemetry record) {
        return record instanceof SpanRecord span
                ? span.span().getTraceId()
                : ((LogEntry) record).log().getTraceId();
    }

    /** An access log may date a request by its end, which matters for one that hung. */
    static long startNanos(Telemetry record) {
        if (!(record instanceof LogEntry line)) {
            return ((SpanRecord) record).span().getStartTimeUnixNano();
        }
        long observedNanos = Math.max(line.timeNanos(), line.log().getObservedTimeUnixNano());
        return Math.min(line.timeNanos(), observedNanos - durationNanos(line));
    }

    /** Zero for a log record that states none. */
    static long durationNanos(Telemetry record) {
        if (record instanceof SpanRecord span) {
            return span.span().getEndTimeUnixNano() - span.span().getStartTimeUnixNano();
        }
        AnyValue seconds =
                Attributes.find(((LogEntry) record).log().getAttributesList(), "http.server.request.duration");
        return seconds == null ? 0 : (long) (1e9 * seconds.getDoubleValue());
    }

    static Frame withLeader(Frame frame, UnaryOperator<EvidenceFrame.Leader.Builder> change) {
        EvidenceFrame evidence = evidence(frame);
        return evidence.hasLeader()
                ? of(
                        frame.atMs(),
                        frame.node(),
                        evidence.toBuilder().setLeader(change.apply(evidence.getLeader().toBuilder())))
                : frame;
    }

    /** Replaces every text, including the node's name. */
    static Frame withTexts(Frame frame, UnaryOperator<String> replace) {
        return new Frame(
                frame.type(),
                frame.atMs(),
                replace.apply(frame.node()),
                rewrite(frame, (field, value) -> value instanceof String text ? replace.apply(text) : value));
    }

    /** Replaces every wall-clock time, including that of the receipt. */
    static Frame withTimes(Frame frame, LongUnaryOperator toMs) {
        return new Frame(frame.type(), toMs.applyAsLong(frame.atMs()), frame.node(), rewrite(frame, (field, value) -> {
            if (value instanceof Long time
                    && (field.endsWith("unix_nano") || field.equals("start_nanos") || field.equals("end_nanos"))) {
                return toMs.applyAsLong(time / 1_000_000) * 1_000_000;
            }
            if (value instanceof Long time
                    && (field.endsWith("unix_millis") || field.equals("at_millis") || field.equals("started_millis"))) {
                return toMs.applyAsLong(time);
            }
            return value instanceof Timestamp time
                    ? Timestamps.fromMillis(toMs.applyAsLong(Timestamps.toMillis(time)))
                    : value;
        }));
    }

    private static ByteString rewrite(Frame frame, BiFunction<String, Object, Object> byField) {
        EvidenceFrame evidence = evidence(frame);
        Message message = switch (frame.type()) {
            case TRACES -> parse(ExportTraceServiceRequest.parser(), frame.body());
            case LOGS -> parse(ExportLogsServiceRequest.parser(), frame.body());
            case METRICS -> parse(ExportMetricsServiceRequest.parser(), frame.body());
            case EVIDENCE ->
                evidence.hasLogs() ? parse(ExportLogsServiceRequest.parser(), evidence.getLogs()) : evidence;
            case WEBHOOK -> throw new IllegalArgumentException("a webhook cannot be varied");
        };
        ByteString body = ((Message) rewrite("", message, byField)).toByteString();
        return evidence.hasLogs() ? evidence.toBuilder().setLogs(body).build().toByteString() : body;
    }

    private static Object rewrite(String name, Object value, BiFunction<String, Object, Object> byField) {
        if (value instanceof List<?> values) {
            return values.stream().map(each -> rewrite(name, each, byField)).toList();
        }
        // The keys of attributes are conventions, which no variation changes.
        if (value instanceof KeyValue attribute) {
            return attribute.getValue().hasStringValue()
                    ? Attributes.of(attribute.getKey(), (String)
                            byField.apply(name, attribute.getValue().getStringValue()))
                    : attribute;
        }
        if (value instanceof Message message && !(value instanceof Timestamp)) {
            Message.Builder copy = message.newBuilderForType();
            message.getAllFields()
                    .forEach((field, each) -> copy.setField(field, rewrite(field.getName(), each, byField)));
            return copy.build();
        }
        return byField.apply(name, value);
    }

    private static <T> T parse(Parser<T> parser, ByteString body) {
        try {
            return parser.parseFrom(body);
        } catch (InvalidProtocolBufferException damaged) {
            throw new UncheckedIOException("the recording has a damaged frame", damaged);
        }
    }
}
