package io.gossamer.promql.api;

import io.gossamer.core.http.message.HttpReply;
import io.gossamer.promql.QueryResult;
import io.gossamer.promql.model.Formats;
import io.gossamer.promql.model.Histogram;
import io.gossamer.promql.model.Samples;
import io.gossamer.promql.syntax.ValueType;
import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/** Writes the replies of Prometheus' API. */
public final class ApiJson {
    private static final JsonFactory JSON = new JsonFactory();

    /** Writes the value of {@code data}. */
    public interface Data {
        void write(JsonGenerator json);
    }

    private ApiJson() {}

    public static HttpReply success(Data data, List<String> warnings, List<String> infos) {
        return reply(200, json -> {
            json.writeStringProperty("status", "success");
            json.writeName("data");
            data.write(json);
            writeIfAny(json, "warnings", warnings);
            writeIfAny(json, "infos", infos);
        });
    }

    public static HttpReply error(int status, String type, String message) {
        return reply(status, json -> {
            json.writeStringProperty("status", "error");
            json.writeStringProperty("errorType", type);
            json.writeStringProperty("error", message);
        });
    }

    public static HttpReply reply(int status, Data fields) {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        try (JsonGenerator json = JSON.createGenerator(ObjectWriteContext.empty(), body)) {
            json.writeStartObject();
            fields.write(json);
            json.writeEndObject();
        }
        return new HttpReply(status, "application/json", body.toByteArray(), Map.of());
    }

    public static void writeIfAny(JsonGenerator json, String field, List<String> texts) {
        if (!texts.isEmpty()) {
            json.writeName(field);
            writeStrings(json, texts);
        }
    }

    public static void writeStrings(JsonGenerator json, List<String> texts) {
        json.writeArray(texts.toArray(String[]::new), 0, texts.size());
    }

    /** From alternating names and values. */
    public static void writeObject(JsonGenerator json, List<String> pairs) {
        json.writeStartObject();
        for (int i = 0; i < pairs.size(); i += 2) {
            json.writeStringProperty(pairs.get(i), pairs.get(i + 1));
        }
        json.writeEndObject();
    }

    public static void writeResult(JsonGenerator json, QueryResult result, int limit, long time) {
        json.writeStartObject();
        json.writeStringProperty("resultType", result.type().name().toLowerCase(Locale.ROOT));
        json.writeName("result");
        if (result.type() == ValueType.STRING) {
            startPoint(json, time);
            json.writeString(result.string());
            json.writeEndArray();
        } else if (result.type() == ValueType.SCALAR) {
            writePoint(json, result.series().get(0).samples(), 0);
        } else {
            json.writeStartArray();
            for (QueryResult.Series series :
                    result.series().subList(0, Math.min(limit, result.series().size()))) {
                writeSeries(json, series, result.type() == ValueType.MATRIX);
            }
            json.writeEndArray();
        }
        json.writeEndObject();
    }

    private static void writeSeries(JsonGenerator json, QueryResult.Series series, boolean matrix) {
        Samples samples = series.samples();
        json.writeStartObject();
        json.writeName("metric");
        writeObject(json, List.of(series.labels().toArray()));
        if (matrix) {
            writePoints(json, "values", samples, index -> samples.histogram(index) == null);
            writePoints(json, "histograms", samples, index -> samples.histogram(index) != null);
        } else {
            json.writeName(samples.histogram(0) == null ? "value" : "histogram");
            writePoint(json, samples, 0);
        }
        json.writeEndObject();
    }

    private static void writePoints(JsonGenerator json, String field, Samples samples, IntPredicate wanted) {
        int[] indexes = IntStream.range(0, samples.size()).filter(wanted).toArray();
        if (indexes.length > 0) {
            json.writeArrayPropertyStart(field);
            for (int index : indexes) {
                writePoint(json, samples, index);
            }
            json.writeEndArray();
        }
    }

    private static void startPoint(JsonGenerator json, long millis) {
        json.writeStartArray();
        if (millis % 1000 == 0) {
            json.writeNumber(millis / 1000);
        } else {
            json.writeNumber(BigDecimal.valueOf(millis, 3));
        }
    }

    private static void writePoint(JsonGenerator json, Samples samples, int index) {
        startPoint(json, samples.time(index));
        Histogram histogram = samples.histogram(index);
        if (histogram == null) {
            json.writeString(number(samples.value(index)));
        } else {
            writeHistogram(json, histogram);
        }
        json.writeEndArray();
    }

    private static String number(double value) {
        return Math.abs(value) < 1e-6 || Math.abs(value) >= 1e21 ? Formats.general(value) : Formats.plain(value);
    }

    /** A bucket's first number says which boundaries belong to it: 0 the upper, 1 the lower, 2 neither and 3 both. */
    private static void writeHistogram(JsonGenerator json, Histogram histogram) {
        json.writeStartObject();
        json.writeStringProperty("count", number(histogram.count()));
        json.writeStringProperty("sum", number(histogram.sum()));
        json.writeArrayPropertyStart("buckets");
        for (Histogram.Bucket bucket : histogram.buckets()) {
            json.writeStartArray();
            json.writeNumber(
                    histogram.includesLower(bucket)
                            ? (histogram.includesUpper(bucket) ? 3 : 1)
                            : (histogram.includesUpper(bucket) ? 0 : 2));
            json.writeString(number(bucket.lower()));
            json.writeString(number(bucket.upper()));
            json.writeString(number(bucket.count()));
            json.writeEndArray();
        }
        json.writeEndArray();
        json.writeEndObject();
    }
}
