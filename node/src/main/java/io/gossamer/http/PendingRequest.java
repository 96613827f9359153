package io.gossamer.http;

import io.gossamer.http.message.HttpCall;
import io.netty.buffer.ByteBuf;
import java.util.Arrays;

/** An admitted request whose body is still arriving. Event loop only. */
final class PendingRequest {
    private final HttpRoute route;
    private final HttpCall head;
    private final boolean keepAlive;
    private final BodyAdmission.Permit permit;
    private byte[] body = new byte[0];
    private int length;
    private long reserved;

    PendingRequest(HttpRoute route, HttpCall head, boolean keepAlive) {
        this.route = route;
        this.head = head;
        this.keepAlive = keepAlive;
        this.permit = route.admission().admit(head);
    }

    /** Makes room for a body of this size, or throws the admission's rejection. */
    void reserve(long totalBytes) {
        if (totalBytes > reserved) {
            permit.reserve(totalBytes);
            reserved = totalBytes;
        }
        if (totalBytes > body.length) {
            body = Arrays.copyOf(body, Math.toIntExact(Math.max(totalBytes, body.length * 3L / 2)));
        }
    }

    void append(ByteBuf piece) {
        int size = piece.readableBytes();
        reserve((long) length + size);
        piece.getBytes(piece.readerIndex(), body, length, size);
        length += size;
    }

    /** The request with its whole body. */
    HttpCall complete() {
        if (body.length != length) {
            body = Arrays.copyOf(body, length);
        }
        return head.withContent(body);
    }

    HttpRoute route() {
        return route;
    }

    HttpCall head() {
        return head;
    }

    boolean keepAlive() {
        return keepAlive;
    }

    BodyAdmission.Permit permit() {
        return permit;
    }
}
