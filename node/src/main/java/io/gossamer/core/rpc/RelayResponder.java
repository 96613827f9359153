package io.gossamer.core.rpc;

import com.google.protobuf.Message;
import io.gossamer.model.NodeId;
import io.gossamer.proto.NodeRef;
import io.gossamer.proto.RelayFrame;
import io.gossamer.proto.RelayRequest;
import io.gossamer.proto.Unreached;
import io.grpc.stub.ServerCallStreamObserver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A relay's side of one query: calls the members of its group and streams their replies back, merged if the query allows it. */
@NullMarked
final class RelayResponder<Q extends Message, A extends Message> {
    static final long HEARTBEAT_MILLIS = 500;

    private static final Logger LOG = LoggerFactory.getLogger(RelayResponder.class);
    private static final int MEMBERS_MAX = 1_024;
    private static final long TIMEOUT_MILLIS_MAX = Duration.ofMinutes(10).toMillis();

    /** Replies are merged and sent once this much is waiting, which bounds both memory and the size of a frame. */
    private static final int HELD_BYTES_MAX = 2 << 20;

    private final RelayedQuery<Q, A> query;
    private final Q request;
    private final ServerCallStreamObserver<RelayFrame> out;
    private final Map<String, A> held = new LinkedHashMap<>();
    private long heldBytes;
    private boolean closed;

    private RelayResponder(RelayedQuery<Q, A> query, Q request, ServerCallStreamObserver<RelayFrame> out) {
        this.query = query;
        this.request = request;
        this.out = out;
    }

    /** Throws if the request is not valid. */
    static <Q extends Message, A extends Message> void start(
            RelayedQuery<Q, A> query, RelayRequest relayed, Fanout fanout, ServerCallStreamObserver<RelayFrame> out) {
        if (relayed.getMembersCount() > MEMBERS_MAX) {
            throw CallFailure.invalid("a relay calls at most " + MEMBERS_MAX + " members", "");
        }
        relayed.getMembersList().forEach(member -> NodeId.parse(member.getId()));
        long timeoutMillis = Math.min(TIMEOUT_MILLIS_MAX, Integer.toUnsignedLong(relayed.getTimeoutMillis()));
        Q request = query.method().parseRequest(relayed.getRequest().newInput());
        new RelayResponder<>(query, request, out)
                .run(fanout.withTimeout(Duration.ofMillis(timeoutMillis)), relayed.getMembersList());
    }

    private void run(Fanout fanout, List<NodeRef> members) {
        out.setCompression("gzip");
        // With a handler, writing to a cancelled call does nothing instead of throwing.
        out.setOnCancelHandler(() -> {});
        Future<?> heartbeats = fanout.peers()
                .timer()
                .scheduleWithFixedDelay(
                        () -> fanout.peers().executor().execute(() -> send(RelayFrame.getDefaultInstance())),
                        0,
                        HEARTBEAT_MILLIS,
                        TimeUnit.MILLISECONDS);
        Fanout.Call<A> call = Fanout.call(query.method(), request);
        var unused = fanout.each(members, member -> call, this::add, Fanout.GROUP_CONCURRENCY_MAX)
                .whenComplete((unreached, failure) -> {
                    heartbeats.cancel(false);
                    finish(failure == null ? unreached : List.of());
                });
    }

    private synchronized void add(NodeRef member, A reply) {
        if (heldBytes + reply.getSerializedSize() > HELD_BYTES_MAX) {
            flush();
        }
        held.put(member.getId(), reply);
        heldBytes += reply.getSerializedSize();
        if (!query.merges()) {
            flush();
        }
    }

    private void flush() {
        A merged = null;
        try {
            merged = query.merge(request, new ArrayList<>(held.values()));
        } catch (RuntimeException failure) {
            LOG.warn(
                    "Failed to merge replies of {}; sending them unmerged",
                    query.method().getFullMethodName(),
                    failure);
        }
        if (merged != null) {
            send(frame(held.keySet(), merged));
        } else {
            held.forEach((member, reply) -> send(frame(List.of(member), reply)));
        }
        held.clear();
        heldBytes = 0;
    }

    private static RelayFrame frame(Iterable<String> members, Message reply) {
        return RelayFrame.newBuilder()
                .addAllAnswered(members)
                .setReply(reply.toByteString())
                .build();
    }

    private synchronized void send(RelayFrame frame) {
        if (!closed) {
            out.onNext(frame);
        }
    }

    private synchronized void finish(List<Unreached> unreached) {
        flush();
        if (!unreached.isEmpty()) {
            send(RelayFrame.newBuilder().addAllUnreached(unreached).build());
        }
        closed = true;
        out.onCompleted();
    }
}
