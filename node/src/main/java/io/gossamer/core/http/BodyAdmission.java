package io.gossamer.core.http;

import io.gossamer.core.http.message.HttpCall;
import io.gossamer.core.http.message.HttpReply;

/** Decides whether a request's body may be buffered. Runs on the event loop and must not block. */
public interface BodyAdmission {
    /**
     * Called with the request's head, after authorisation.
     *
     * @throws Rejection to answer without reading the body
     */
    Permit admit(HttpCall head);

    /** The memory granted to one request. */
    interface Permit {
        /**
         * Asks to hold {@code totalBytes} in all: once with the content length, or for each piece of a chunked body.
         *
         * @throws Rejection to discard the body and answer
         */
        void reserve(long totalBytes);

        /** Called exactly once, when the handler has finished or the request is abandoned. */
        default void release() {}
    }

    /** Carries the reply to a request that is not admitted. */
    final class Rejection extends RuntimeException {
        private static final long serialVersionUID = 1L;
        private final transient HttpReply reply;

        public Rejection(HttpReply reply) {
            super(null, null, false, false);
            this.reply = reply;
        }

        public HttpReply reply() {
            return reply;
        }
    }

    /** Admits every body up to a fixed size. */
    static BodyAdmission upTo(int bytesMax) {
        return head -> totalBytes -> {
            if (totalBytes > bytesMax) {
                throw new Rejection(HttpReply.error(
                        413, "the request's body is larger than " + bytesMax + " bytes", "send a smaller request"));
            }
        };
    }
}
