package io.gossamer.core.http;

import io.gossamer.core.http.message.HttpCall;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;

/** An admitted request whose body is still arriving. Event loop only. */
final class PendingRequest {
    private final HttpRoute route;
    private final HttpCall head;
    private final boolean keepAlive;
    private final BodyAdmission.Permit permit;
    private final ByteBuf body;
    private long reserved;

    PendingRequest(HttpRoute route, HttpCall head, boolean keepAlive) {
        this.route = route;
        this.head = head;
        this.keepAlive = keepAlive;
        this.permit = route.admission().admit(head);
        this.body = route.buffersOffHeap() ? Unpooled.directBuffer(0) : Unpooled.buffer(0);
    }

    /** Makes room for a body of this size, or throws the admission's rejection. */
    void reserve(long totalBytes) {
        if (totalBytes > reserved) {
            permit.reserve(totalBytes);
            reserved = totalBytes;
        }
        if (totalBytes > body.capacity()) {
            body.capacity(Math.toIntExact(Math.max(totalBytes, body.capacity() * 3L / 2)));
        }
    }

    void append(ByteBuf piece) {
        int size = piece.readableBytes();
        reserve((long) body.writerIndex() + size);
        body.writeBytes(piece, piece.readerIndex(), size);
    }

    /** The request with its whole body. */
    HttpCall complete() {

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

    /** Called once, from any thread, when the request has been handled or abandoned. */
    void release() {
        if (route.buffersOffHeap()) {
            body.release();
        }
        permit.release();
    }
}
