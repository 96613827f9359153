package io.gossamer.core.outbound;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpHeadersFactory;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Decodes one HTTP/1 response as tolerantly as curl does. Netty's decoder guards against response smuggling and rejects replies
 * that clients accept, such as chunks with bare line feeds. That risk does not apply to a connection that serves one caller,
 * one request at a time.
 */
final class LenientResponseDecoder extends ByteToMessageDecoder {
    /** curl's limit for all headers, including those of interim responses. */
    static final int HEADER_BYTES_MAX = 300 * 1024;

    private static final int LINE_BYTES_MAX = 100 * 1024;
    private static final Pattern STATUS_LINE =
            Pattern.compile("(?is)HTTP/(?:1\\.[01]|2|2\\.0) +([1-9]\\d\\d)(?:\\D.*)?");
    private static final Pattern CHUNK_SIZE_LINE = Pattern.compile("0*(\\p{XDigit}{1,15})(?!\\p{XDigit})");
    private static final Pattern LENGTH = Pattern.compile("\\+?(\\d{1,18})");

    private enum State {
        STATUS,
        HEADERS,
        FIXED_BODY,
        BODY_UNTIL_CLOSE,
        CHUNK_SIZE,
        CHUNK,
        CHUNK_END,
        TRAILERS,
        DONE
    }

    private final boolean headRequest;
    private final HttpHeaders headers =
            DefaultHttpHeadersFactory.headersFactory().withValidation(false).newHeaders();
    private final StringBuilder field = new StringBuilder();
    private State state = State.STATUS;
    private int status;
    private int headerBytes;
    private long remaining;
    private boolean persistent;

    LenientResponseDecoder(boolean headRequest) {
        this.headRequest = headRequest;
    }

    /** Whether the response has ended, nothing followed it, and the server takes another request (RFC 9112 §9.3). */
    boolean allowsReuse() {
        return state == State.DONE && persistent && !headers.containsValue(HttpHeaderNames.CONNECTION, "close", true);
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) throws NetworkException {
        switch (state) {
            case DONE -> {
                persistent = false;
                in.skipBytes(in.readableBytes());
            }
            case FIXED_BODY, BODY_UNTIL_CLOSE, CHUNK -> content(in, out);
            default -> {
                int length = in.bytesBefore((byte) '\n');
                if ((length < 0 ? in.readableBytes() : length) > LINE_BYTES_MAX || headerBytes > HEADER_BYTES_MAX) {
                    throw invalid("response headers are too large");
                }
                if (length >= 0) {
                    headerBytes += state == State.CHUNK_SIZE || state == State.CHUNK_END ? 0 : length + 1;
                    String line = in.readCharSequence(length + 1, StandardCharsets.UTF_8)
                            .toString();
                    line(line.substring(0, line.length() - (line.endsWith("\r\n") ? 2 : 1)), out);
                } else if (state == State.STATUS && Character.toUpperCase(in.getByte(in.readerIndex())) != 'H') {
                    throw invalid("response is not HTTP");
                }
            }
        }
    }

    @Override
    protected void decodeLast(ChannelHandlerContext context, ByteBuf in, List<Object> out) throws NetworkException {
        if (state == State.HEADERS) {
            line("", out); // as from `echo HTTP/1.1 200 OK | nc -l`
        }
        if (state == State.BODY_UNTIL_CLOSE) {
            finish(out);
        }
    }

    private void line(String line, List<Object> out) throws NetworkException {
        switch (state) {
            case STATUS -> {
                Matcher matcher = STATUS_LINE.matcher(line);
                if (!matcher.matches()) {
                    throw invalid("response is not HTTP");
                }
                status = Integer.parseInt(matcher.group(1));
                persistent = line.startsWith("HTTP/1.1") && status != 101;
                state = State.HEADERS;
            }
            case HEADERS -> header(line, out);
            case CHUNK_SIZE -> {
                remaining = number(CHUNK_SIZE_LINE, line, 16, "chunk size");
                state = remaining == 0 ? State.TRAILERS : State.CHUNK;
            }
            case CHUNK_END -> {
                if (!line.isEmpty()) {
                    throw invalid("response has a chunk longer than its declared size");
                }
                state = State.CHUNK_SIZE;
            }
            default -> {
                if (line.isEmpty()) {
                    finish(out);
                }
            }
        }
    }

    private void header(String line, List<Object> out) throws NetworkException {
        if (line.startsWith(" ") || line.startsWith("\t")) {
            field.append(' ').append(line.strip());
            return;
        }
        if (!field.isEmpty()) {
            int colon = field.indexOf(":");
            if (colon < 0 || field.indexOf("\0") >= 0) {
                throw invalid("response has a malformed header");
            }
            headers.add(field.substring(0, colon), field.substring(colon + 1).strip());
            field.setLength(0);
        }
        field.append(line);
        if (line.isEmpty()) {
            startBody(out);
        }
    }

    private void startBody(List<Object> out) throws NetworkException {
        if (status < 200 && status != 101) {
            headers.clear();
            state = State.STATUS;
            return;
        }
        List<String> lengths = headers.getAll(HttpHeaderNames.CONTENT_LENGTH);
        out.add(new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(status), headers));
        if (headRequest || status == 101 || status == 204 || status == 304) {
            finish(out);
        } else if (headers.containsValue(HttpHeaderNames.TRANSFER_ENCODING, "chunked", true)) {
            state = State.CHUNK_SIZE;
        } else if (lengths.isEmpty()) {
            remaining = Long.MAX_VALUE;
            state = State.BODY_UNTIL_CLOSE;
        } else {
            remaining = number(LENGTH, lengths.get(lengths.size() - 1), 10, "Content-Length");
            state = State.FIXED_BODY;
            if (remaining == 0) {
                finish(out);
            }
        }
    }

    private void content(ByteBuf in, List<Object> out) {
        int length = (int) Math.min(remaining, in.readableBytes());
        out.add(new DefaultHttpContent(in.readRetainedSlice(length)));
        remaining -= length;
        if (remaining == 0 && state == State.CHUNK) {
            state = State.CHUNK_END;
        } else if (remaining == 0) {
            finish(out);
        }
    }

    private long number(Pattern pattern, String text, int radix, String what) throws NetworkException {
        Matcher matcher = pattern.matcher(text);
        if (!matcher.lookingAt()) {
            throw invalid("response has an invalid " + what);
        }
        return Long.parseLong(matcher.group(1), radix);
    }

    private void finish(List<Object> out) {
        state = State.DONE;
        out.add(LastHttpContent.EMPTY_LAST_CONTENT);
    }

    private NetworkException invalid(String message) {
        persistent = false;
        state = State.DONE;
        return new NetworkException(message);
    }
}
