package io.gossamer.tracing.api;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Timestamps;
import io.gossamer.proto.QueryCoverage;
import io.gossamer.proto.TempoAttribute;
import io.gossamer.proto.TempoInstantReply;
import io.gossamer.proto.TempoJobs;
import io.gossamer.proto.TempoRangeReply;
import io.gossamer.proto.TempoSearchReply;
import io.gossamer.proto.TraceQlComparison;
import io.gossamer.proto.TraceQlMatch;
import io.gossamer.proto.TraceQlReply;
import io.gossamer.proto.TraceQlSeries;
import io.gossamer.proto.TraceQlValue;
import io.gossamer.proto.TraceSummary;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.text.Escape;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Maps TraceQL results to the replies of Tempo's API. */
@NullMarked
final class TempoMapper {
    private static final String GROUP = "__meta_type";

    private TempoMapper() {}

    /** Moves spans without a timestamp to their trace's start. Grafana would draw the trace from 1970. */
    static List<SpanRecord> timed(List<SpanRecord> spans, long startNanos) {
        return spans.stream()
                .map(span -> span.startNanos() != 0
                        ? span
                        : new SpanRecord(
                                span.origin(),
                                span.span().toBuilder()
                                        .setStartTimeUnixNano(startNanos)
                                        .setEndTimeUnixNano(startNanos + span.durationNanos())
                                        .build()))
                .toList();
    }

    static TempoSearchReply search(TraceQlReply reply) {
        TempoSearchReply.Builder out = TempoSearchReply.newBuilder().setMetrics(jobs(reply.getCoverage()));
        for (TraceQlMatch match : reply.getTracesList()) {
            TraceSummary summary = match.getSummary();
            TempoSearchReply.Trace.Builder trace = out.addTracesBuilder()
                    .setTraceId(summary.getTraceId())
                    .setRootServiceName(summary.getService())
                    .setRootTraceName(summary.getOperation())
                    .setStartTimeUnixNano(Timestamps.toNanos(summary.getStart()))
                    .setDurationMs((int) (summary.getDurationSeconds() * 1e3 + 1e-7));
            match.getSpanSetsList().forEach(set -> trace.addSpanSets(spanSet(set, summary.getStart())));
            trace.setSpanSet(trace.getSpanSets(0));
            match.getServicesList()
                    .forEach(service -> trace.putServiceStats(
                            service.getName(),
                            TempoSearchReply.ServiceStats.newBuilder()
                                    .setSpanCount(service.getSpans())
                                    .setErrorCount(service.getErrors())
                                    .build()));
        }
        return out.build();
    }

    private static TempoSearchReply.SpanSet spanSet(TraceQlMatch.SpanSet set, Timestamp traceStart) {
        TempoSearchReply.SpanSet.Builder out =
                TempoSearchReply.SpanSet.newBuilder().setMatched(set.getMatched());
        set.getFieldsList().forEach(field -> out.addAttributes(label(field)));
        for (TraceQlMatch.Span span : set.getSpansList()) {
            TempoSearchReply.Span.Builder described = out.addSpansBuilder()
                    .setSpanId(span.getSharesId() ? ownId(span.getSpanId()) : span.getSpanId())
                    .setName(span.getName())
                    .setStartTimeUnixNano(Timestamps.toNanos(span.hasStart() ? span.getStart() : traceStart))
                    .setDurationNanos(span.getDurationNanos());
            // A span's attributes are named without their scope.
            span.getFieldsList()
                    .forEach(field -> described.addAttributes(label(field)
                            .setKey(field.getField()
                                    .replaceFirst(
                                            "(?s)^(?:span|resource|event|link|instrumentation|)\\.\"?(.*?)\"?$",
                                            "$1"))));
        }
        return out.build();
    }

    /** Grafana selects the span by this id in the whole trace. */
    private static String ownId(String shared) {
        return HexFormat.of().toHexDigits(TempoSpans.replacement(HexFormat.fromHexDigitsToLong(shared)));
    }

    /** As in Tempo, a sample carries the end of its step. A comparison has one sample, at {@code end}. */
    static TempoRangeReply range(TraceQlReply reply, Timestamp end) {
        long stepMillis = Math.round(reply.getStepSeconds() * 1e3);
        TempoRangeReply.Builder out = TempoRangeReply.newBuilder().setMetrics(jobs(reply.getCoverage()));
        for (TraceQlSeries series : series(reply, end)) {
            TempoRangeReply.Series.Builder described = out.addSeriesBuilder().addAllLabels(labels(series, reply));
            series.getPointsList()
                    .forEach(point -> described.addSamples(TempoRangeReply.Sample.newBuilder()
                            .setTimestampMs(Timestamps.toMillis(point.getTime()) + stepMillis)
                            .setValue(point.getValue())));
            for (TraceQlSeries.Exemplar exemplar : series.getExemplarsList()) {
                described
                        .addExemplarsBuilder()
                        .addLabels(label(text("trace:id", exemplar.getTraceId())))
                        .setTimestampMs(Timestamps.toMillis(exemplar.getTime()))
                        .setValue(plotted(exemplar, series, reply));
            }
        }
        String gaps = gaps(reply.getCoverage());
        return (gaps.isEmpty() ? out : out.setStatus("PARTIAL").setMessage(gaps)).build();
    }

    /** On a chart of counts or rates, an exemplar sits on the line. */
    private static double plotted(TraceQlSeries.Exemplar exemplar, TraceQlSeries series, TraceQlReply reply) {
        if (!reply.getUnit().startsWith("spans")
                || series.getLabelsList().stream()
                        .anyMatch(label -> label.getField().equals("__bucket"))) {
            return exemplar.getValue();
        }
        return series.getPointsList().stream()
                .filter(point -> Timestamps.compare(point.getTime(), exemplar.getTime()) <= 0)
                .reduce((earlier, later) -> later)
                .map(TraceQlSeries.Point::getValue)
                .orElse(0.0);
    }

    static TempoInstantReply instant(TraceQlReply reply) {
        TempoInstantReply.Builder out = TempoInstantReply.newBuilder().setMetrics(jobs(reply.getCoverage()));
        series(reply, Timestamp.getDefaultInstance())
                .forEach(series -> out.addSeriesBuilder()
                        .addAllLabels(labels(series, reply))
                        .setValue(series.getPoints(0).getValue()));
        String gaps = gaps(reply.getCoverage());
        return (gaps.isEmpty() ? out : out.setStatus("PARTIAL").setMessage(gaps)).build();
    }

    /** Grafana names a series by its labels, so one without any is named after its unit. */
    private static List<TempoAttribute> labels(TraceQlSeries series, TraceQlReply reply) {
        List<TraceQlValue> labels = series.getLabelsCount() > 0
                ? series.getLabelsList()
                : List.of(text("__name__", reply.getUnit().isEmpty() ? "value" : reply.getUnit()));
        return labels.stream().map(label -> label(label).build()).toList();
    }

    private static List<TraceQlSeries> series(TraceQlReply reply, Timestamp start) {
        List<TraceQlSeries> all = new ArrayList<>(reply.getSeriesList());
        for (TraceQlComparison.Field field : reply.getComparison().getFieldsList()) {
            for (TraceQlComparison.Value value : field.getValuesList()) {
                addCount(all, text(GROUP, "baseline"), value.getValue(), start, value.getBaseline());
                addCount(all, text(GROUP, "selection"), value.getValue(), start, value.getSelection());
            }
            TraceQlValue any = text(field.getField(), "nil");
            addCount(all, text(GROUP, "baseline_total"), any, start, field.getBaseline());
            addCount(all, text(GROUP, "selection_total"), any, start, field.getSelection());
            addCount(all, text("__meta_error", "__too_many_values__"), any, start, field.getMoreValues() ? 1 : 0);
        }
        return all;
    }

    private static void addCount(
            List<TraceQlSeries> all, TraceQlValue group, TraceQlValue value, Timestamp time, long count) {
        if (count > 0) {
            all.add(TraceQlSeries.newBuilder()
                    .addLabels(group)
                    .addLabels(value)
                    .addPoints(TraceQlSeries.Point.newBuilder().setTime(time).setValue((double) count))
                    .build());
        }
    }

    private static TraceQlValue text(String field, String text) {
        return TraceQlValue.newBuilder()
                .setField(field)
                .setType("string")
                .setText(text)
                .build();
    }

    private static TempoAttribute.Builder label(TraceQlValue value) {
        TempoAttribute.Builder label = TempoAttribute.newBuilder().setKey(value.getField());
        switch (value.getType()) {
            case "int" -> label.getValueBuilder().setIntValue(Long.parseLong(value.getText()));
            case "float" -> label.getValueBuilder().setDoubleValue(Double.parseDouble(value.getText()));
            case "bool" -> label.getValueBuilder().setBoolValue(Boolean.parseBoolean(value.getText()));
            case "array" -> label.getValueBuilder().setArrayValue(array(value.getText()));
            default -> label.getValueBuilder().setStringValue(value.getText());
        }
        return label;
    }

    /** The text of an array is JSON, except for numbers that are not finite, which become strings. */
    private static TempoAttribute.Array array(String text) {
        TempoAttribute.Array.Builder array = TempoAttribute.Array.newBuilder();
        for (JsonElement element : JsonParser.parseString(text).getAsJsonArray()) {
            JsonPrimitive value = element.getAsJsonPrimitive();
            if (value.isBoolean()) {
                array.addValuesBuilder().setBoolValue(value.getAsBoolean());
            } else if (!value.isNumber()) {
                array.addValuesBuilder().setStringValue(value.getAsString());
            } else if (value.getAsString().contains(".")) {
                array.addValuesBuilder().setDoubleValue(value.getAsDouble());
            } else {
                array.addValuesBuilder().setIntValue(value.getAsLong());
            }
        }
        return array.build();
    }

    private static TempoJobs jobs(QueryCoverage coverage) {
        return TempoJobs.newBuilder()
                .setTotalJobs(coverage.getAsked())
                .setCompletedJobs(coverage.getAsked() - coverage.getMissingCount())
                .build();
    }

    /** What a result leaves out, or empty. */
    static String gaps(QueryCoverage coverage) {
        return Escape.truncate(
                Stream.concat(
                                coverage.getMissingList().stream()
                                        .map(missing ->
                                                missing.getNode() + " did not answer (" + missing.getReason() + ")."),
                                coverage.getWarningsList().stream())
                        .collect(Collectors.joining(" ")),
                2_000);
    }
}
