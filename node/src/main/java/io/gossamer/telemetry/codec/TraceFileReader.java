package io.gossamer.telemetry.codec;

import com.google.protobuf.Message;
import io.gossamer.core.rpc.Compression;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.Otlp;
import io.gossamer.storage.trace.SpanRecord;
import io.opentelemetry.proto.logs.v1.ResourceLogs;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * Streams a file of OTLP, Zipkin v2 or Jaeger JSON, optionally compressed with gzip or zstd. Documents may follow one another, as in JSON Lines, and may be
 * wrapped in arrays, as in a download from Zipkin's search.
 */
public final class TraceFileReader {
    /** Receives the contents of a file in order. */
    public interface Sink {
        void span(SpanRecord span);

        void log(LogEntry log);

        void metrics(ResourceMetrics metrics);
    }

    private TraceFileReader() {}

    public static void read(InputStream file, Sink sink) throws IOException {
        InputStream input = new BufferedInputStream(file);
        input.mark(2);
        int magic = input.read() << 8 | input.read();
        String encoding = magic == 0x1f8b ? "gzip" : magic == 0x28b5 ? "zstd" : "";
        input.reset();
        Json.read(Compression.open(encoding, input, Integer.MAX_VALUE), in -> {
            for (JsonToken token = in.nextToken(); token != null; token = in.nextToken()) {
                if (token != JsonToken.START_ARRAY && token != JsonToken.END_ARRAY) {
                    readObject(in, sink);
                }
            }
        });
    }

    /** Describes a decoding failure in one line. */
    public static String describe(IOException failure) {
        return Objects.requireNonNullElse(failure.getMessage(), "unexpected end of input");
    }

    private static void readObject(JsonParser in, Sink sink) throws IOException {
        Json.expect(in, JsonToken.START_OBJECT);
        ZipkinJson zipkin = new ZipkinJson(in);
        ZipkinSpanBuilder span = new ZipkinSpanBuilder();
        JaegerJson jaeger = new JaegerJson(in);
        int fields = 0;
        int otherFields = 0;
        boolean isZipkin = false;
        for (String name = Json.nextField(in); name != null; name = Json.nextField(in)) {
            fields++;
            switch (name) {
                case "resourceSpans", "resource_spans", "batches" ->
                    readEach(
                            in,
                            ResourceSpans::newBuilder,
                            spans -> Otlp.spans(List.of(spans.build())).forEach(sink::span));
                case "resourceLogs", "resource_logs" ->
                    readEach(
                            in,
                            ResourceLogs::newBuilder,
                            logs -> Otlp.logs(List.of(logs.build())).forEach(sink::log));
                case "resourceMetrics", "resource_metrics" ->
                    readEach(in, ResourceMetrics::newBuilder, metrics -> sink.metrics(metrics.build()));
                // The envelopes of Jaeger's v3 API and Tempo's v2 API.
                case "result", "trace" -> readObject(in, sink);
                case "data" -> {
                    Json.expect(in, JsonToken.START_ARRAY);
                    while (Json.nextElement(in)) {
                        readObject(in, sink);
                    }
                }
                case "spans" -> jaeger.readSpans();
                case "processes" -> jaeger.readProcesses();
                default -> {
                    otherFields++;
                    isZipkin |= name.equals("traceId") || name.equals("id");
                    zipkin.readField(name, span);
                }
            }
        }
        jaeger.finish(sink::span);
        if (fields > 0 && otherFields == fields) {
            if (!isZipkin) {
                throw Json.error(
                        in,
                        "expected OTLP JSON (\"resourceSpans\") or a Zipkin v2 span (\"traceId\") or Jaeger JSON (\"data\")");
            }
            sink.span(span.build());
        }
    }

    private static <B extends Message.Builder> void readEach(JsonParser in, Supplier<B> builders, Consumer<B> each)
            throws IOException {
        Json.expect(in, JsonToken.START_ARRAY);
        while (Json.nextElement(in)) {
            B builder = builders.get();
            OtlpJson.readMessage(in, builder, new DecodeBudget(Integer.MAX_VALUE), 1);
            each.accept(builder);
        }
    }
}
