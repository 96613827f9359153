package io.gossamer.core.http.stream;

import io.gossamer.core.http.message.HttpCall;
import io.gossamer.core.http.message.HttpReply;
import io.gossamer.core.http.message.SecurityHeaders;
import io.gossamer.core.os.Niceness;
import io.gossamer.model.Tally;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Streams large replies in constant memory. Each download has its own thread, which waits while the client is slow.
 *
 * <p>A failure before the first chunk becomes an error reply. A later one closes the connection without the final chunk, so that the
 * client cannot mistake a partial file for a complete one.
 */
public final class Downloads implements HttpStream {
    private static final Logger LOG = LoggerFactory.getLogger(Downloads.class);
    private static final int CHUNK_BYTES = 64 * 1024;
    private static final long STALL_SECONDS_MAX = 60;

    /** A reply whose body has yet to be written. The body may add to the headers before its first write. */
    public record Download(String contentType, Map<String, String> headers, Body body) {}

    /** Writes the body. May block. */
    public interface Body {
        void writeTo(OutputStream out) throws IOException;
    }

    private final Function<HttpCall, Download> prepare;
    private final StreamPlaces places;

    /** @param prepare validates the request without blocking, and throws if it is invalid */
    public Downloads(int concurrentMax, Tally tally, Function<HttpCall, Download> prepare) {
        this.prepare = prepare;
        this.places = new StreamPlaces(concurrentMax, "download", tally);
    }

    @Override
    public Optional<HttpReply> open(ChannelHandlerContext context, HttpCall call) {
        Download download = prepare.apply(call);
        if (HttpMethod.HEAD.equals(call.method())) {
            return Optional.of(new HttpReply(200, download.contentType(), new byte[0], download.headers()));
        }
        return places.begin(
                context,
                call,
                () -> Niceness.threads("gossamer-download")
                        .newThread(() -> send(context.channel(), call, download))
                        .start());
    }

    private static void send(Channel channel, HttpCall call, Download download) {
        Chunks chunks = new Chunks(channel, () -> head(200, download.contentType(), download.headers()));
        try {
            try {
                OutputStream out = new BufferedOutputStream(chunks, CHUNK_BYTES);
                download.body().writeTo(out);
                out.flush();
            } catch (IOException | RuntimeException e) {
                if (chunks.started) {
                    throw e;
                }
                HttpReply error = call.failed(e);
                chunks = new Chunks(channel, () -> head(error.status(), error.contentType(), error.headers()));
                chunks.write(error.body());
            }
            chunks.send(LastHttpContent.EMPTY_LAST_CONTENT);
        } catch (IOException | RuntimeException e) {
            LOG.warn("A download was aborted: {}", e.toString());
        } finally {
            channel.close();
        }
    }

    private static HttpResponse head(int status, String contentType, Map<String, String> headers) {
        HttpResponse head = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(status));
        head.headers().set(HttpHeaderNames.CONTENT_TYPE, contentType).set(HttpHeaderNames.CACHE_CONTROL, "no-store");
        SecurityHeaders.addTo(head.headers());
        headers.forEach(head.headers()::set);
        HttpUtil.setTransferEncodingChunked(head, true);
        HttpUtil.setKeepAlive(head, false);
        return head;
    }

    /** Sends each write as chunks, and waits until the socket has taken them. */
    private static final class Chunks extends OutputStream {
        private final Channel channel;
        private final Supplier<HttpResponse> head;
        private boolean started;

        Chunks(Channel channel, Supplier<HttpResponse> head) {
            this.channel = channel;
            this.head = head;
        }

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value});
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            for (int sent = 0; sent < length; sent += CHUNK_BYTES) {
                send(new DefaultHttpContent(
                        Unpooled.copiedBuffer(bytes, offset + sent, Math.min(CHUNK_BYTES, length - sent))));
            }
        }

        void send(HttpContent content) throws IOException {
            if (!started) {
                started = true;
                channel.write(head.get());
            }
            ChannelFuture written = channel.writeAndFlush(content);
            if (!written.awaitUninterruptibly(STALL_SECONDS_MAX, TimeUnit.SECONDS) || !written.isSuccess()) {
                throw new IOException("the client stopped reading", written.cause());
            }
        }
    }
}
