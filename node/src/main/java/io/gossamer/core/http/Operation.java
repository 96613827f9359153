package io.gossamer.core.http;

import io.grpc.MethodDescriptor;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * What a route takes and returns, for the OpenAPI document.
 *
 * @param rpc the RPC whose request the route takes
 * @param summary empty for the comment on the RPC
 * @param omitted fields of the request that the route does not take
 */
@NullMarked
public record Operation(Optional<MethodDescriptor<?, ?>> rpc, String summary, Reply reply, List<String> omitted) {
    public enum Reply {
        /** The RPC's reply as JSON. The request of such a POST is its body; all other requests are URL parameters. */
        MESSAGE,
        /** The RPC's replies as Server-Sent Events. */
        EVENTS,
        FILE,
        /** A JSON object that is not a message. */
        OBJECT,
        /** A JSON array of objects that are not messages. */
        ARRAY,
        EMPTY
    }

    public static Operation json(MethodDescriptor<?, ?> rpc) {
        return new Operation(Optional.of(rpc), "", Reply.MESSAGE, List.of());
    }

    public static Operation events(MethodDescriptor<?, ?> rpc) {
        return new Operation(Optional.of(rpc), "", Reply.EVENTS, List.of());
    }

    public static Operation file(MethodDescriptor<?, ?> rpc, String summary) {
        return new Operation(Optional.of(rpc), summary, Reply.FILE, List.of());
    }

    /** A route that is not an RPC. */
    public static Operation other(String summary, Reply reply) {
        return new Operation(Optional.empty(), summary, reply, List.of());
    }

    public Operation withParametersOf(MethodDescriptor<?, ?> other) {
        return new Operation(Optional.of(other), summary, reply, omitted);
    }

    public Operation without(String... fields) {
        return new Operation(rpc, summary, reply, List.of(fields));
    }
}
