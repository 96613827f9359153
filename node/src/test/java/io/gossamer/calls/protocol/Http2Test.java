package io.gossamer.calls.protocol;

import static io.gossamer.calls.wire.Network.failures;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.calls.wire.Flow;
import io.gossamer.calls.wire.Network;
import io.gossamer.proto.CallCounts;
import io.gossamer.topology.Latencies;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersEncoder;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2HeadersEncoder;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the transcripts do not have, written from RFC 9113. */
class Http2Test {
    private static final String MESSAGE = "\0\0\0\0\2hi";

    /** The status 200, and an entry of the table. */
    private static final String INDEXED = "\210\276";

    private final Network network = new Network();
    private final Flow flow = network.flow();

    private static String frame(int type, int flags, int stream, String content) {
        return "\0" + (char) (content.length() >> 8) + (char) (content.length() & 0xff) + (char) type + (char) flags
                + "\0\0\0" + (char) stream + content;
    }

    private static String call(int stream) {
        return frame(1, 4, stream, "\203") + frame(0, 1, stream, MESSAGE);
    }

    private static String answer(int stream, String message) {
        return frame(1, 4, stream, INDEXED) + frame(0, 0, stream, message) + frame(1, 5, stream, "\277");
    }

    private void assertCounts(int succeeded, int waiting, String... failures) {
        CallCounts counts = network.counts();
        assertThat(failures(counts)).map(each -> each.replace(" rpc /*", "")).containsExactlyInAnyOrder(failures);
        assertThat(counts.getSucceeded()).isEqualTo(succeeded);
        assertThat(Latencies.count(counts.getWaits())).isEqualTo(waiting);
    }

    /** Netty uses Huffman's code for texts of at least this length. */
    @ParameterizedTest
    @ValueSource(ints = {0, 512})
    void findsEachStatusThatNettyEncodes(int huffmanLength) throws Http2Exception {
        Random random = new Random(1);
        HeaderBlocks blocks = new HeaderBlocks();
        Http2HeadersEncoder encoder =
                new DefaultHttp2HeadersEncoder(Http2HeadersEncoder.NEVER_SENSITIVE, false, 64, huffmanLength);
        encoder.configuration().maxHeaderTableSize(2_000);
        for (int i = 0; i < 2_000; i++) {
            int http = random.nextBoolean() ? 200 : 100 + random.nextInt(500);
            int grpc = random.nextInt(17);
            Http2Headers headers = new DefaultHttp2Headers()
                    .status(Integer.toString(http))
                    .add("x-milliseconds", Integer.toString(random.nextInt(20)))
                    .add("grpc-status", Integer.toString(grpc))
                    .add("grpc-message", "why ".repeat(random.nextInt(60)));
            ByteBuf encoded = Unpooled.buffer();
            encoder.encodeHeaders(1, headers, encoded);
            byte[] bytes = encoded.toString(ISO_8859_1).getBytes(ISO_8859_1);

            blocks.read(new Segment().set(bytes, 0, bytes.length, bytes.length, true), 0, bytes.length);

            assertThat(blocks.httpStatus()).isEqualTo(http);
            assertThat(blocks.grpcStatus()).isEqualTo(grpc);
        }
    }

    private static KnownPaths.Path read(
            RequestPaths paths, KnownPaths known, Http2HeadersEncoder encoder, String path, int timeout)
            throws Http2Exception {
        ByteBuf encoded = Unpooled.buffer();
        encoder.encodeHeaders(
                1,
                new DefaultHttp2Headers()
                        .method("POST")
                        .scheme("http")
                        .authority("db:50051")
                        .path(path)
                        .add("grpc-timeout", timeout + "u"),
                encoded);
        byte[] bytes = encoded.toString(ISO_8859_1).getBytes(ISO_8859_1);
        return paths.read(
                new HeaderFields(new Segment().set(bytes, 0, bytes.length, bytes.length, true), 0, bytes.length),
                known);
    }

    /** Each new timeout is added to the table, which thus turns over many times. */
    @ParameterizedTest
    @ValueSource(ints = {0, 512})
    void findsEachMethodThatNettyEncodes(int huffmanLength) throws Http2Exception {
        Random random = new Random(1);
        RequestPaths paths = new RequestPaths();
        KnownPaths known = new KnownPaths();
        Http2HeadersEncoder encoder =
                new DefaultHttp2HeadersEncoder(Http2HeadersEncoder.NEVER_SENSITIVE, false, 64, huffmanLength);
        List<String> methods = List.of(
                "Stock/Get", "Stock/ReserveXZ_09", "Quotes/jkqvwxyz", "BCDEFGHIJKLMNOPQRSTUVWY/A345678bdfghlmnpru");
        for (int i = 0; i < 2_000; i++) {
            String method = methods.get(random.nextInt(methods.size()));

            assertThat(read(paths, known, encoder, "/shop.v1." + method, random.nextInt())
                            .method())
                    .isEqualTo("rpc " + method);
        }
        assertThat(read(paths, known, encoder, "/users/17/cart?token=secret", 1).pattern())
                .isEqualTo("HTTP /users/{id}/cart");
    }

    @Test
    void methodsThatWereSpelledOutBeforeItStartedKeepANumber() throws Http2Exception {
        KnownPaths known = new KnownPaths();
        Http2HeadersEncoder encoder = new DefaultHttp2HeadersEncoder();
        read(new RequestPaths(), known, encoder, "/Stock/Get", 0);
        read(new RequestPaths(), known, encoder, "/Stock/Reserve", 0);
        RequestPaths paths = new RequestPaths();
        Set<String> gets = new HashSet<>();
        Set<String> reserves = new HashSet<>();
        for (int i = 1; i < 20; i++) {
            gets.add(read(paths, known, encoder, "/Stock/Get", i).method());
            reserves.add(read(paths, known, encoder, "/Stock/Reserve", i).method());
        }

        assertThat(gets).singleElement().asString().matches("rpc #\\d");
        assertThat(reserves).singleElement().asString().matches("rpc #\\d").isNotIn(gets);
    }

    @Test
    void aCallWithoutAMessageIsNoSuccessIfItsStatusIsUnknown() {
        flow.ask(call(101)).reply(answer(101, MESSAGE));
        flow.ask(call(103)).reply(frame(1, 5, 103, INDEXED));
        flow.ask(frame(1, 5, 105, "\202")).reply(frame(1, 5, 105, INDEXED));

        assertCounts(2, 0, "1 KIND_UNKNOWN empty gRPC replies");
    }

    @Test
    void answersBeyondTheCapturedBytesAreNoHang() {
        flow.ask(call(1) + call(3) + call(5)).reply(answer(1, "x".repeat(2_000)) + answer(3, MESSAGE));
        flow.reply(frame(1, 5, 5, "\216")).ask(call(7));

        assertCounts(1, 1, "1 ERROR 500");
        assertThat(network.counts().getUnknown()).isEqualTo(1);
    }

    @Test
    void entriesThatAreAddedUnseenRenumberTheOthers() {
        String large = "x".repeat(2_000);
        flow.ask(call(1)).reply(frame(1, 5, 1, "\210_\4grpc@\13grpc-status\00214"));
        flow.ask(call(3)).reply(frame(1, 4, 3, "\210\277") + frame(0, 0, 3, large) + frame(1, 5, 3, "~\0010"));
        flow.ask(call(5)).reply(frame(1, 5, 5, "\210\300\277"));
        flow.ask(call(7)).reply(frame(1, 5, 7, "\210\300\276"));

        assertCounts(1, 0, "2 ERROR gRPC status UNAVAILABLE", "1 KIND_UNKNOWN empty gRPC replies");
    }

    @Test
    void aCallHangsAndTimesOutBesideLargeReplies() {
        String large = "x".repeat(2_000);
        flow.ask(call(1)).reply(answer(1, large));
        flow.ask(call(3)).ask(call(5)).reply(answer(5, large));
        assertCounts(2, 1);

        flow.ask(frame(3, 0, 3, "\0\0\0\10"));
        assertCounts(2, 0, "1 ABANDONED");
    }

    @Test
    void aRequestWithLargeHeadersCanBeRejected() {
        String request = frame(1, 4, 3, "x".repeat(2_000)) + frame(0, 1, 3, MESSAGE);
        flow.ask(call(1)).reply(answer(1, MESSAGE));
        flow.ask(request).reply(frame(1, 5, 3, INDEXED));

        assertCounts(1, 0, "1 KIND_UNKNOWN empty gRPC replies");
    }

    @Test
    void anAnswerThatIsResetOrCutOffHasFailed() {
        flow.ask(call(1) + call(3)).reply(frame(1, 4, 1, INDEXED) + frame(0, 0, 1, MESSAGE));
        flow.reply(frame(1, 4, 3, INDEXED) + frame(0, 0, 3, MESSAGE));
        flow.reply(frame(3, 0, 1, "\0\0\0\2")).serverCloses();

        assertCounts(0, 0, "1 ERROR reset streams", "1 DROPPED cut off");
    }

    @Test
    void pingsAndHeadersAreNoAnswer() {
        flow.ask(call(1) + call(3)).reply(frame(1, 4, 1, INDEXED)).reply(frame(6, 0, 0, "12345678"));
        assertCounts(0, 2);

        flow.ask(frame(3, 0, 1, "\0\0\0\10")).serverCloses();
        assertCounts(0, 0, "1 ABANDONED", "1 DROPPED");
    }

    @Test
    void callsThatAServerHandsBackAsItStopsHaveNotFailed() {
        flow.ask(call(1) + call(3)).reply(frame(7, 0, 0, "\0\0\0\1\0\0\0\0")).after(100);
        flow.reply(answer(1, MESSAGE)).serverCloses();

        assertCounts(1, 0);
    }

    @Test
    void eachExchangeOfAnOldStreamIsACall() {
        flow.ask(frame(0, 0, 9, MESSAGE)).reply(frame(0, 0, 9, MESSAGE)).reply(frame(0, 0, 9, MESSAGE));
        flow.ask(frame(0, 0, 9, MESSAGE)).reply(frame(0, 0, 9, MESSAGE));
        assertCounts(2, 0);

        flow.ask(frame(0, 0, 9, MESSAGE));
        assertCounts(2, 1);
    }

    @Test
    void aServerThatSendsNoSettingsHangs() {
        flow.open().ask("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n").ask(frame(4, 0, 0, ""));
        assertCounts(0, 1);

        flow.clientCloses();
        assertCounts(0, 0, "1 ABANDONED");
    }
}
