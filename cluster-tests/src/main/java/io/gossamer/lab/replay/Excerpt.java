package io.gossamer.lab.replay;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.gossamer.lab.stock.Recording;
import io.gossamer.proto.EvidenceFrame;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.metrics.v1.Metric;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Copies the beginning of a recording in a form that is small enough to keep. It leaves out webhooks, metrics that no analysis reads, the
 * frames of stack traces, and the directories of the machine that made it.
 */
public final class Excerpt {
    private static final Pattern DIRECTORY = Pattern.compile("/(root|home|work|tmp|var|opt|usr)/[^\\s:\"'=]*/");
    private static final Pattern STACK_FRAME = Pattern.compile("(?m)^[ \\t|]+(at |File \"|\\.\\.\\. |[ \\t]).*\\n?");
    private static final Pattern USEFUL_METRIC = Pattern.compile(
            ".*(after_last_gc|memory\\.limit|gc\\.duration|pending|connections?\\.max|eventloop\\.(util|delay\\.p99)).*");

    private Excerpt() {}

    /** Copies the warm-up and the first scenarios. */
    public static void copy(Recording from, Recording to, int scenarios) throws IOException {
        RecordedRun run = RecordedRun.read(from).first(scenarios);
        try (Recording.Writer writer = to.create()) {
            for (Recording.Frame frame : run.frames()) {
                if (frame.type() != Recording.Type.WEBHOOK) {
                    writer.write(new Recording.Frame(
                            frame.type(),
                            frame.atMs(),
                            frame.node(),
                            frame.type() == Recording.Type.EVIDENCE
                                    ? frame.body()
                                    : reduce(parse(frame)).toByteString()));
                }
            }
        }
        to.pack();
        to.write(run.truth());
    }

    private static Message parse(Recording.Frame frame) throws IOException {
        return switch (frame.type()) {
            case TRACES -> ExportTraceServiceRequest.parseFrom(frame.body());
            case LOGS -> ExportLogsServiceRequest.parseFrom(frame.body());
            case EVIDENCE -> EvidenceFrame.parseFrom(frame.body());
            case METRICS, WEBHOOK -> ExportMetricsServiceRequest.parseFrom(frame.body());
        };
    }

    private static Message reduce(Message message) {
        Message.Builder reduced = message.newBuilderForType();
        for (Map.Entry<FieldDescriptor, Object> field : message.getAllFields().entrySet()) {
            reduced.setField(
                    field.getKey(),
                    field.getValue() instanceof List<?> values
                            ? values.stream()
                                    .filter(value -> !(value instanceof Metric metric)
                                            || USEFUL_METRIC
                                                    .matcher(metric.getName())
                                                    .matches())
                                    .map(Excerpt::reduceValue)
                                    .toList()
                            : reduceValue(field.getValue()));
        }
        return reduced.build();
    }

    private static Object reduceValue(Object value) {
        if (value instanceof String text) {
            return DIRECTORY.matcher(STACK_FRAME.matcher(text).replaceAll("")).replaceAll("");
        }
        return value instanceof Message message ? reduce(message) : value;
    }
}
