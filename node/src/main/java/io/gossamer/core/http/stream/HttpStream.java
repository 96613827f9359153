package io.gossamer.core.http.stream;

import io.gossamer.core.http.message.HttpCall;
import io.gossamer.core.http.message.HttpReply;
import io.netty.channel.ChannelHandlerContext;
import java.util.Optional;

/** What a path answers with a stream instead of one reply. */
@FunctionalInterface
public interface HttpStream {
    /**
     * Empty when the stream has begun, else the reply that refuses it. On a worker thread.
     *
     * @param context of the handler that took the call; the stream takes its place
     */
    Optional<HttpReply> open(ChannelHandlerContext context, HttpCall call);
}
