package io.gossamer.telemetry;

import static io.gossamer.telemetry.Fixtures.JSON;
import static io.gossamer.telemetry.Fixtures.PROTOBUF;
import static io.gossamer.telemetry.Fixtures.export;
import static io.gossamer.telemetry.Fixtures.gzip;
import static io.gossamer.telemetry.Fixtures.post;
import static io.gossamer.telemetry.Fixtures.request;
import static io.gossamer.telemetry.Fixtures.send;
import static io.gossamer.telemetry.Fixtures.span;
import static io.gossamer.telemetry.Fixtures.stored;
import static io.gossamer.telemetry.Fixtures.to;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.rpc.RetryInfo;
import io.airlift.compress.snappy.SnappyCompressor;
import io.airlift.compress.zstd.ZstdOutputStream;
import io.gossamer.daemon.EmbeddedNode;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.Tier;
import io.gossamer.telemetry.codec.OtlpJson;
import io.grpc.Compressor;
import io.grpc.CompressorRegistry;
import io.grpc.protobuf.StatusProto;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.compression.SnappyFrameEncoder;
import io.opentelemetry.proto.collector.trace.v1.TraceServiceGrpc;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("daemons")
class ReceiversTest {
    @TempDir
    static Path directory;

    private static EmbeddedNode node;

    @BeforeAll
    static void start() throws Exception {
        node = EmbeddedNode.start(
                directory, "a", Map.of("tracing.body_max", "6MiB", "api.allowed_origins", "https://shop.example"));
        assertThat(node.module(TelemetryModule.class).store()).isEmpty();
        assertThat(directory.resolve("a/traces")).doesNotExist();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @AfterEach
    void everyRecordIsAccountedForAndNoMemoryIsHeld() throws Exception {
        assertThat(metric("received_total")).isEqualTo(metric("stored_total") + metric("rejected_total"));
        await().atMost(Duration.ofSeconds(60)).pollDelay(Duration.ZERO).until(() -> metric("queue_bytes") == 0);
    }

    private static double metric(String name) throws Exception {
        return send(to(node, "/metrics"))
                .body()
                .lines()
                .filter(line -> line.startsWith("gossamer_tracing_" + name))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .reduce(Double::sum)
                .orElseThrow();
    }

    @Test
    void theSameSpanInEveryOtlpEncodingIsStoredOnce() throws Exception {
        SpanRecord span = span(1, 1, false);
        double rejected = metric("rejected_total");
        assertThat(export(node, span).hasPartialSuccess()).isFalse();
        var json = send(post(node, "/v1/traces", JSON + "; charset=utf-8", OtlpJson.write(request(span))));
        var protobuf =
                send(post(node, "/v1/traces", PROTOBUF, gzip(request(span).toByteArray()))
                        .header("Content-Encoding", "gzip"));
        assertThat(json.body()).isEqualTo("{}");
        assertThat(protobuf.statusCode()).isEqualTo(200);
        assertThat(protobuf.headers().firstValue("content-type")).contains(PROTOBUF);
        assertThat(stored(node, Tier.RECENT, 1)).containsExactly(span);
        assertThat(metric("rejected_total")).isEqualTo(rejected + 2);
    }

    @Test
    void oneBadSpanDoesNotFailItsBatch() throws Exception {
        assertThat(export(node, span(2, 1, false), span(2, 0, false))
                        .getPartialSuccess()
                        .getRejectedSpans())
                .isOne();
        var zipkin = send(post(
                node,
                "/api/v2/spans",
                JSON,
                "[{\"traceId\":\"2\",\"id\":\"B\"},{\"traceId\":\"xyz\",\"id\":\"c\"}]".getBytes(UTF_8)));
        assertThat(zipkin.statusCode()).isEqualTo(202);
        assertThat(zipkin.body()).contains("invalid_id: 1");
        assertThat(stored(node, Tier.RECENT, 2)).extracting(SpanRecord::spanId).containsExactly(1L, 11L);
    }

    @Test
    void emptyRequestsSucceed() throws Exception {
        for (String path : List.of("/v1/traces", "/v1/logs", "/v1/metrics")) {
            assertThat(send(post(node, path, PROTOBUF, new byte[0])).statusCode())
                    .isEqualTo(200);
            assertThat(send(post(node, path, JSON, "{}".getBytes(UTF_8))).statusCode())
                    .isEqualTo(200);
        }
        assertThat(send(post(node, "/api/v2/spans", JSON, "[]".getBytes(UTF_8))).statusCode())
                .isEqualTo(202);
    }

    @Test
    void badRequestsGetTheProtocolsStatus() throws Exception {
        var malformed = send(post(node, "/v1/traces", JSON, "{\"resourceSpans\":7}".getBytes(UTF_8)));
        assertThat(malformed.statusCode()).isEqualTo(400);
        assertThat(malformed.body()).contains("\"code\":3", "expected an array at /resourceSpans");
        assertThat(send(post(node, "/v1/traces", "text/plain", new byte[1])).statusCode())
                .isEqualTo(415);
        var brotli = send(post(node, "/v1/traces", JSON, new byte[1]).header("Content-Encoding", "br"));
        assertThat(brotli.statusCode()).isEqualTo(415);
        assertThat(brotli.body()).contains("gzip");
        assertThat(send(post(node, "/v1/traces", PROTOBUF, gzip(new byte[7 << 20]))
                                .header("Content-Encoding", "gzip"))
                        .statusCode())
                .isEqualTo(413);
        assertThat(send(post(node, "/v1/traces", PROTOBUF, new byte[7 << 20])).statusCode())
                .isEqualTo(413);
    }

    @Test
    void grpcAcceptsMessagesUpToTheBodyLimit() throws Exception {
        Function<Integer, SpanRecord> sized = bytes -> new SpanRecord(
                Origin.of("shop"),
                span(3, 1, false).span().toBuilder().setName("x".repeat(bytes)).build());
        assertThatThrownBy(() -> export(node, sized.apply(7 << 20))).hasMessageContaining("tracing.body_max");
        export(node, sized.apply(5 << 20));
        assertThat(stored(node, Tier.RECENT, 3).get(0).span().getName())
                .hasSize(1024)
                .endsWith("…");
    }

    @Test
    void onlyListedOriginsMaySendFromABrowser() throws Exception {
        var preflight = send(to(node, "/v1/traces")
                .header("Origin", "https://shop.example")
                .method("OPTIONS", HttpRequest.BodyPublishers.noBody()));
        var posted = send(post(node, "/v1/traces", PROTOBUF, new byte[0]).header("Origin", "https://shop.example"));
        assertThat(preflight.headers().firstValue("access-control-allow-headers"))
                .contains("content-type");
        for (var response : List.of(preflight, posted)) {
            assertThat(response.statusCode()).isBetween(200, 204);
            assertThat(response.headers().firstValue("access-control-allow-origin"))
                    .contains("https://shop.example");
            assertThat(response.headers().firstValue("access-control-allow-credentials"))
                    .contains("true");
        }
        assertThat(send(post(node, "/v1/traces", PROTOBUF, new byte[0]).header("Origin", "https://other.example"))
                        .statusCode())
                .isEqualTo(403);
    }

    @Test
    void anUnusableStoreGetsARetryableStatusAndAStatusProblem() throws Exception {
        try (EmbeddedNode broken = EmbeddedNode.start(directory, "b", Map.of())) {
            Files.writeString(directory.resolve("b/traces"), "a file is in the way");
            var response = send(post(
                    broken, "/v1/traces", PROTOBUF, request(span(4, 1, false)).toByteArray()));
            assertThat(response.statusCode()).isEqualTo(503);
            assertThat(response.headers().firstValue("retry-after")).isPresent();
            assertThatThrownBy(() -> export(broken, span(4, 1, false)))
                    .hasMessageStartingWith("UNAVAILABLE")
                    .matches(error ->
                            StatusProto.fromThrowable(error).getDetails(0).is(RetryInfo.class));
            assertThat(broken.registry().problems()).anyMatch(problem -> problem.contains("trace store"));
        }
    }

    private static byte[] compress(String format, byte[] plain) throws IOException {
        if (format.equals("snappy")) {
            SnappyCompressor snappy = new SnappyCompressor();
            byte[] block = new byte[snappy.maxCompressedLength(plain.length)];
            return Arrays.copyOf(block, snappy.compress(plain, 0, plain.length, block, 0, block.length));
        }
        if (format.equals("snappy framed")) {
            EmbeddedChannel channel = new EmbeddedChannel(new SnappyFrameEncoder());
            channel.writeOutbound(Unpooled.wrappedBuffer(plain));
            ByteBuf frames = channel.readOutbound();
            try {
                return ByteBufUtil.getBytes(frames);
            } finally {
                frames.release();
            }
        }
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream out = format.equals("zstd")
                ? new ZstdOutputStream(packed)
                : new DeflaterOutputStream(packed, new Deflater(1, format.endsWith("raw")))) {
            out.write(plain);
        }
        return packed.toByteArray();
    }

    @Test
    void everyCompressionIsAcceptedWithinTheSameLimit() throws Exception {
        long trace = 900;
        for (String format : List.of("zstd", "snappy", "snappy framed", "deflate", "deflate raw")) {
            SpanRecord span = Fixtures.span(++trace, 1, false);
            byte[] good = compress(format, Fixtures.request(span).toByteArray());
            Map<Integer, byte[]> bodies = Map.of(
                    200, good, 400, Arrays.copyOf(good, good.length / 2), 413, compress(format, new byte[7 << 20]));
            for (Map.Entry<Integer, byte[]> body : bodies.entrySet()) {
                assertThat(send(post(node, "/v1/traces", PROTOBUF, body.getValue())
                                        .header("Content-Encoding", format.replaceAll(" .*", "")))
                                .statusCode())
                        .as(format)
                        .isEqualTo(body.getKey());
            }
            assertThat(Fixtures.stored(node, Tier.RECENT, trace)).containsExactly(span);
        }
    }

    @Test
    void grpcAcceptsZstd() throws Exception {
        CompressorRegistry.getDefaultInstance().register(new Compressor() {
            @Override
            public String getMessageEncoding() {
                return "zstd";
            }

            @Override
            public OutputStream compress(OutputStream out) throws IOException {
                return new ZstdOutputStream(out);
            }
        });
        SpanRecord span = Fixtures.span(950, 1, false);
        assertThat(TraceServiceGrpc.newBlockingStub(node.channel())
                        .withCompression("zstd")
                        .export(Fixtures.request(span))
                        .hasPartialSuccess())
                .isFalse();
        assertThat(Fixtures.stored(node, Tier.RECENT, 950)).containsExactly(span);
    }

    @Test
    void aResourceThatZipkinRepeatsInEverySpanIsNotExpandedBeyondTheBudget() throws Exception {
        Origin origin = new Origin(
                Origin.of("heavy").resource().toBuilder()
                        .addAttributes(Attributes.of("class.path", "x".repeat(25_000)))
                        .build(),
                "",
                Origin.of("heavy").scope(),
                "");
        Fixtures.export(
                node,
                IntStream.rangeClosed(1, 30_000)
                        .mapToObj(id -> new SpanRecord(
                                origin, Fixtures.span(960, id, false).span()))
                        .toArray(SpanRecord[]::new));

        var search = send(Fixtures.to(node, "/api/v2/traces?limit=10&serviceName=heavy"));
        assertThat(search.statusCode()).isEqualTo(200);
        assertThat(search.body().length()).isLessThan(2 << 20);
        assertThat(search.headers().firstValue("gossamer-warning").orElseThrow())
                .contains("of 30000 spans");
        assertThat(send(Fixtures.to(node, "/api/v2/trace/3c0")).body()).contains("exceeds 15 MiB");
    }
}
