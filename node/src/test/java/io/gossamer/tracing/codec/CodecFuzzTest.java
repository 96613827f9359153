package io.gossamer.tracing.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.util.JsonFormat;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.Otlp;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.StoreLimits;
import io.gossamer.storage.trace.Telemetry;
import io.gossamer.storage.trace.Tier;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.storage.trace.TraceStore;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.ArrayValue;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.logs.v1.LogsData;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zipkin2.Endpoint;
import zipkin2.codec.SpanBytesEncoder;

/** Compares our decoders with the generated protobuf code and Zipkin's codecs. {@code -Dfuzz.rounds=N} runs longer. */
class CodecFuzzTest {
    private static final int ROUNDS = Integer.getInteger("fuzz.rounds", 100);
    private static final List<Message> TYPES =
            List.of(TracesData.getDefaultInstance(), LogsData.getDefaultInstance(), MetricsData.getDefaultInstance());

    private final Random random = new Random(7);
    private final RandomMessages messages = new RandomMessages(random);

    private static Message json(Message type, byte[] body) throws IOException {
        Message.Builder builder = type.newBuilderForType();
        OtlpJson.read(body, builder);
        return builder.build();
    }

    private static Message proto(Message type, byte[] body) throws IOException {
        Message.Builder builder = type.newBuilderForType();
        OtlpProto.read(body, builder);
        return builder.build();
    }

    /** Any other exception fails the test. */
    private static <T> Optional<T> unlessMalformed(Callable<T> decode) throws Exception {
        try {
            return Optional.of(decode.call());
        } catch (IOException malformed) {
            return Optional.empty();
        }
    }

    @Test
    void otlpAgreesWithTheGeneratedCode() throws Exception {
        for (int round = 0; round < ROUNDS; round++) {
            Message message =
                    messages.fill(TYPES.get(round % 3).newBuilderForType(), 0).build();
            byte[] json = OtlpJson.write(message);
            JsonFormat.Printer printer =
                    round % 2 == 0 ? JsonFormat.printer() : JsonFormat.printer().preservingProtoFieldNames();
            assertThat(json(message, json)).isEqualTo(message);
            assertThat(json(message, printer.print(message).getBytes(UTF_8))).isEqualTo(message);
            for (int i = 0; i < 5; i++) {
                byte[] mutated = messages.mutate(message.toByteArray());
                Optional<Message> ours = unlessMalformed(() -> proto(message, mutated));
                try {
                    Message generated = message.getParserForType().parseFrom(mutated);
                    assertThat(ours).contains(generated);
                } catch (InvalidProtocolBufferException e) {
                    assertThat(ours.isEmpty() || e.getMessage().contains("UTF-8"))
                            .as(e.getMessage())
                            .isTrue();
                }
                unlessMalformed(() -> json(message, messages.mutate(json)));
            }
        }
    }

    @Test
    void zipkinAgreesWithItsOwnCodecsAndRoundTrips() throws Exception {
        for (int round = 0; round < ROUNDS; round++) {
            List<zipkin2.Span> spans = Stream.generate(this::zipkinSpan)
                    .limit(1 + random.nextInt(4))
                    .toList();
            List<SpanRecord> expected = ZipkinMapper.fromZipkin(spans);
            byte[] json = SpanBytesEncoder.JSON_V2.encodeList(spans);
            byte[] proto = SpanBytesEncoder.PROTO3.encodeList(spans);
            assertThat(expected.stream().map(ZipkinMapper::toZipkin)).isEqualTo(spans);
            assertThat(ZipkinJson.read(json)).isEqualTo(expected);
            assertThat(ZipkinProto.read(proto)).isEqualTo(expected);
            for (int i = 0; i < 20; i++) {
                byte[] mutated = messages.mutate(proto);
                Optional<List<SpanRecord>> ours = unlessMalformed(() -> ZipkinProto.read(mutated));
                if (ours.isPresent()) {
                    assertThat(ours.get())
                            .hasSameSizeAs(UnknownFieldSet.parseFrom(mutated)
                                    .getField(1)
                                    .getLengthDelimitedList());
                }
                unlessMalformed(() -> ZipkinJson.read(messages.mutate(json)));
            }
        }
    }

    @Test
    void theStoreLosesNoOtlpField(@TempDir Path directory) throws Exception {
        UnknownFieldSet future =
                UnknownFieldSet.newBuilder().mergeVarintField(999, 1).build();
        try (TraceStore store = TraceStore.open(directory, StoreLimits.DEFAULT, () -> 1)) {
            for (int round = 1; round <= Math.min(ROUNDS, 2000); round++) {
                TraceId trace = new TraceId(random.nextLong(), round);
                Origin origin = new Origin(
                        messages.fill(Resource.newBuilder(), 4).build(),
                        messages.text(),
                        messages.fill(InstrumentationScope.newBuilder(), 4).build(),
                        messages.text());
                List<Telemetry> records = List.of(
                        new SpanRecord(
                                origin,
                                messages.fill(Span.newBuilder(), 3)
                                        .setTraceId(trace.bytes())
                                        .setUnknownFields(future)
                                        .build()),
                        new LogEntry(
                                origin,
                                messages.fill(LogRecord.newBuilder(), 3)
                                        .setTraceId(trace.bytes())
                                        .build()));
                store.append(Tier.RECENT, records, duplicate -> {});
                assertThat(store.records(Tier.RECENT, List.of(trace), true)).isEqualTo(records);
            }
        }
    }

    @Test
    void invalidUtf8IsReplacedAndTheRestIsKept() throws Exception {
        Function<String, TracesData> named = name -> TracesData.newBuilder()
                .addAllResourceSpans(Otlp.resourceSpans(List.of(new SpanRecord(
                        Origin.of("s"),
                        Span.newBuilder()
                                .setName(name)
                                .setFlags(3)
                                .setKindValue(2)
                                .build()))))
                .build();
        UnaryOperator<byte[]> cut = bytes -> new String(bytes, StandardCharsets.ISO_8859_1)
                .replace('~', (char) 0xc3)
                .getBytes(StandardCharsets.ISO_8859_1);
        TracesData sent = named.apply("caf~");
        assertThat(List.of(proto(sent, cut.apply(sent.toByteArray())), json(sent, cut.apply(OtlpJson.write(sent)))))
                .containsOnly(named.apply("caf" + (char) 0xfffd));
    }

    @Test
    void deepAndExplosiveBodiesAreRefused() {
        AnyValue deep = Stream.iterate(AnyValue.getDefaultInstance(), inner -> AnyValue.newBuilder()
                        .setArrayValue(ArrayValue.newBuilder().addValues(inner))
                        .build())
                .skip(40)
                .findFirst()
                .orElseThrow();
        assertThatThrownBy(() -> proto(deep, deep.toByteArray())).hasMessageContaining("nesting");
        assertThatThrownBy(() -> json(deep, OtlpJson.write(deep))).hasMessageContaining("nested");
        assertThatThrownBy(() -> proto(TYPES.get(0), "\n\0".repeat(2_000_000).getBytes(UTF_8)))
                .isInstanceOf(TooLargeException.class);
        assertThatThrownBy(() -> json(deep, "{\"intValue\":1e999999999}".getBytes(UTF_8)))
                .hasMessageContaining("64 bits");
    }

    @Test
    void jsonAsRealSendersWriteIt() throws Exception {
        Span span = (Span) json(Span.getDefaultInstance(), """
                {"spanId":"00000000000000AB","kind":"SPAN_KIND_SERVER","start_time_unix_nano":1700000000000000001,"status":null,"new":{"a":[]}}""".getBytes(UTF_8));
        assertThat(new String(OtlpJson.write(span), UTF_8))
                .isEqualTo(
                        "{\"spanId\":\"00000000000000ab\",\"kind\":2,\"startTimeUnixNano\":\"1700000000000000001\"}");
        assertThat(((AnyValue) json(AnyValue.getDefaultInstance(), "{\"doubleValue\":NaN}".getBytes(UTF_8)))
                        .getDoubleValue())
                .isNaN();
        List<SpanRecord> zipkin = ZipkinJson.read("""
                [{"traceId":"a","id":"b","timestamp":1.53e+15,"localEndpoint":null,"tags":{"status":200}}]""".getBytes(UTF_8));
        assertThat(ZipkinMapper.toZipkin(zipkin.get(0)))
                .isEqualTo(zipkin2.Span.newBuilder()
                        .traceId("a")
                        .id("b")
                        .timestamp(1_530_000_000_000_000L)
                        .putTag("status", "200")
                        .build());
    }

    private zipkin2.Span zipkinSpan() {
        zipkin2.Span.Builder span = zipkin2.Span.newBuilder()
                .traceId(random.nextBoolean() ? 0 : random.nextLong(), random.nextLong())
                .id(random.nextLong())
                .parentId(random.nextInt(3))
                .name(messages.text())
                .kind(
                        random.nextInt(5) == 0
                                ? null
                                : List.of(zipkin2.Span.Kind.values()).get(random.nextInt(4)))
                .timestamp(random.nextBoolean() ? 0 : random.nextLong(1L << 51))
                .duration(random.nextInt(3) * 12345L)
                .localEndpoint(endpoint())
                .remoteEndpoint(endpoint())
                .shared(random.nextBoolean() ? true : null)
                .debug(random.nextBoolean() ? true : null);
        for (int i = random.nextInt(4); i > 0; i--) {
            span.putTag(List.of("error", "peer.service", "k" + messages.text()).get(random.nextInt(3)), messages.text())
                    .addAnnotation(1 + random.nextInt(1000), "a" + messages.text());
        }
        return span.build();
    }

    private Endpoint endpoint() {
        return Endpoint.newBuilder()
                .serviceName(messages.text())
                .ip(random.nextBoolean() ? "192.0.2.1" : null)
                .ip(random.nextBoolean() ? "2001:db8::1" : null)
                .port(random.nextInt(2) * 65535)
                .build();
    }
}
