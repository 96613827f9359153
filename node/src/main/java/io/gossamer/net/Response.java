package io.gossamer.net;

import com.google.protobuf.ByteString;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.Optional;

/** A final HTTP response. The headers include HTTP/2 trailers; the body is cut off at {@link #BODY_BYTES_MAX}. */
public record Response(int status, HttpHeaders headers, ByteString body) {
    public static final int BODY_BYTES_MAX = 1 << 20;

    public Optional<String> header(String name) {
        return Optional.ofNullable(headers.get(name));
    }
}
