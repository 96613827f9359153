package io.gossamer.telemetry.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.util.JsonFormat;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.Ids;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.Otlp;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.StoreLimits;
import io.gossamer.storage.trace.Telemetry;
import io.gossamer.storage.trace.Tier;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.storage.trace.TraceStore;
import io.gossamer.telemetry.clean.Cleaner;
import io.gossamer.telemetry.clean.RedactionRules;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.ArrayValue;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.logs.v1.LogsData;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Status;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.Supplier;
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

    private static List<SpanRecord> spans(SpanSlices.Decoder decoder, byte[] body)
            throws IOException, StorageException {
        List<SpanRecord> spans = new ArrayList<>();
        SpanSlices.read(ByteBuffer.wrap(body), decoder, spans::addAll);
        return spans;
    }

    private static byte[] request(List<SpanRecord> spans) {
        return TracesData.newBuilder()
                .addAllResourceSpans(Otlp.resourceSpans(spans))
                .build()
                .toByteArray();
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
    void flatSpansAgreeWithTheGeneratedCode() throws Exception {
        for (int round = 0; round < ROUNDS; round++) {
            byte[] valid = round % 2 == 0
                    ? messages.fill(TracesData.newBuilder(), 0).build().toByteArray()
                    : request(ZipkinMapper.fromZipkin(List.of(zipkinSpan())));
            for (int i = 0; i < 20; i++) {
                byte[] body = i == 0 ? valid : messages.mutate(valid);
                Optional<List<SpanRecord>> expected = unlessMalformed(
                        () -> Otlp.spans(((TracesData) proto(TYPES.get(0), body)).getResourceSpansList()));
                try {
                    assertThat(expected)
                            .as(() -> HexFormat.of().formatHex(body))
                            .contains(spans(OtlpSpans::read, body));
                } catch (IOException e) {
                    assertThat(unlessMalformed(() -> TracesData.parseFrom(body)))
                            .as(() -> HexFormat.of().formatHex(body))
                            .isEmpty();
                    // Repairing the UTF-8 of a whole message also happens to mend an overlong varint.
                    assertThat(expected.isEmpty() || e.getMessage().contains("malformed varint"))
                            .as(e.getMessage())
                            .isTrue();
                }
            }
        }
    }

    @Test
    void aFlatSpanIsCleanedAndStoredLikeItsMessage(@TempDir Path directory) throws Exception {
        long now = 1_700_000_000_000_000_000L;
        Cleaner cleaner =
                new Cleaner(new RedactionRules(true, List.of("masked"), List.of("dropped"), List.of()), List.of());
        int unchanged = 0;
        try (TraceStore store = TraceStore.open(directory, StoreLimits.DEFAULT, () -> 1)) {
            for (int round = 1; round <= 10 * ROUNDS; round++) {
                List<SpanRecord> message = List.of(new SpanRecord(Origin.of("s"), sometimesFaulty(round, now)));
                Reasons expectedReasons = new Reasons(new ArrayList<>());
                Reasons reasons = new Reasons(new ArrayList<>());
                List<SpanRecord> expected = cleaner.spans(message, now, expectedReasons);
                List<SpanRecord> cleaned = cleaner.spans(spans(OtlpSpans::read, request(message)), now, reasons);

                assertThat(cleaned).isEqualTo(expected);
                assertThat(reasons).isEqualTo(expectedReasons);
                if (!cleaned.isEmpty() && cleaned.get(0).flat() != null) {
                    unchanged++;
                    assertThat(store.appendSpans(cleaned)).isOne();
                    assertThat(store.appendSpans(expected)).as("a duplicate").isZero();
                    assertThat(store.records(Tier.RECENT, List.of(new TraceId(0, round)), false))
                            .isEqualTo(expected);
                }
            }
        }
        assertThat(unchanged).isBetween(2 * ROUNDS, 8 * ROUNDS);
    }

    private record Reasons(List<String> all) implements Cleaner.Listener {
        @Override
        public void repaired(String service, String reason) {
            all.add(reason);
        }

        @Override
        public void rejected(String service, String reason) {
            all.add("rejected " + reason);
        }
    }

    private Span sometimesFaulty(int trace, long now) {
        Supplier<String> text =
                () -> usually(messages.text(), List.of("password=x", "x".repeat(1025), "caf" + (char) 0xfffd));
        Supplier<String> key = () -> usually(text.get(), List.of("masked", "dropped", "token", "peer.service"));
        long start = usually(now, List.of(0L, -1L, now / 1000, 2 * now));
        return Span.newBuilder()
                .setTraceId(usually(new TraceId(0, trace).bytes(), List.of(ByteString.EMPTY, Ids.toBytes(1))))
                .setSpanId(usually(Ids.toBytes(1), List.of(ByteString.EMPTY, ByteString.copyFromUtf8("short"))))
                .setParentSpanId(usually(Ids.toBytes(2), List.of(Ids.toBytes(1), ByteString.copyFrom(new byte[8]))))
                .setStartTimeUnixNano(start)
                .setEndTimeUnixNano(start + usually(5L, List.of(-1L, now)))
                .setName(text.get())
                .setTraceState(text.get())
                .setStatus(Status.newBuilder().setMessage(text.get()))
                .addAttributes(Attributes.of(key.get(), text.get()))
                .addAllAttributes(Collections.nCopies(usually(1, List.of(0, 2, 2048)), Attributes.of(key.get(), 7)))
                .addEvents(Span.Event.newBuilder().setName(text.get()))
                .addLinks(Span.Link.newBuilder().setTraceState(text.get()))
                .build();
    }

    private <T> T usually(T usual, List<T> others) {
        return random.nextInt(16) > 0 ? usual : others.get(random.nextInt(others.size()));
    }

    @Test
    void aLargeRequestArrivesInSlicesOrNotAtAll() throws Exception {
        List<SpanRecord> sent = new ArrayList<>();
        for (int i = 1; i <= 1100; i++) {
            sent.add(new SpanRecord(
                    Origin.of("s"),
                    Span.newBuilder()
                            .setName("x".repeat(500))
                            .setStartTimeUnixNano(i)
                            .build()));
        }
        byte[] body = request(sent);
        List<Integer> sizes = new ArrayList<>();
        SpanSlices.Sink<List<SpanRecord>> sink = slice -> sizes.add(slice.size());

        assertThatThrownBy(() ->
                        SpanSlices.read(ByteBuffer.wrap(Arrays.copyOf(body, body.length + 1)), OtlpSpans::read, sink))
                .hasMessageContaining("invalid or truncated");
        assertThat(sizes).isEmpty();
        SpanSlices.read(ByteBuffer.wrap(body), OtlpSpans::read, sink);
        assertThat(sizes).containsExactly(512, 512, 76);
        assertThat(spans(OtlpSpans::read, body)).isEqualTo(sent);

        sent.add(new SpanRecord(Origin.of("untimed"), Span.getDefaultInstance()));
        SpanSlices.read(ByteBuffer.wrap(request(sent)), OtlpSpans::read, sink);
        assertThat(sizes).endsWith(1101);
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
            assertThat(spans(ZipkinProto::read, proto)).isEqualTo(expected);
            for (int i = 0; i < 20; i++) {
                byte[] mutated = messages.mutate(proto);
                Optional<List<SpanRecord>> ours = unlessMalformed(() -> spans(ZipkinProto::read, mutated));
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
        AnyValue deep = Stream.iterate(
                        AnyValue.getDefaultInstance(),
                        inner -> AnyValue.newBuilder()
                                .setArrayValue(ArrayValue.newBuilder().addValues(inner))
                                .build())
                .skip(40)
                .findFirst()
                .orElseThrow();
        assertThatThrownBy(() -> proto(deep, deep.toByteArray())).hasMessageContaining("nesting");
        assertThatThrownBy(() -> json(deep, OtlpJson.write(deep))).hasMessageContaining("nested");
        Span nested = Span.newBuilder().addAttributes(Attributes.of("k", deep)).build();
        assertThatThrownBy(() -> spans(OtlpSpans::read, request(List.of(new SpanRecord(Origin.of("s"), nested)))))
                .hasMessageContaining("nesting");
        Span wide = Span.newBuilder()
                .addAllEvents(Collections.nCopies(800_000, Span.Event.getDefaultInstance()))
                .build();
        assertThatThrownBy(() ->
                        spans(OtlpSpans::read, request(Collections.nCopies(2, new SpanRecord(Origin.of("s"), wide)))))
                .isInstanceOf(TooLargeException.class);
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
