package io.gossamer.core.events;

import io.gossamer.core.rpc.CallFailure;
import io.gossamer.model.Tally;
import io.gossamer.proto.Event;
import io.gossamer.proto.EventsRequest;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Hands this node's events to the clients that follow them: one listener at the mesh, one bounded queue a client, so that a
 * client that does not read costs its own queue and delays nobody.
 */
public final class EventFeed implements AutoCloseable {
    /** How many clients may follow, of both faces together. */
    public static final int SUBSCRIBERS_MAX = 256;

    static final int BACKLOG_MAX = 1000;

    private final EventLog log;
    private final Tally tally;
    private final List<EventSubscription> followers = new CopyOnWriteArrayList<>();
    private @Nullable AutoCloseable listening;
    private boolean closed;

    public EventFeed(EventLog log, Tally tally) {
        this.log = log;
        this.tally = tally;
    }

    /** The number of the newest event; 0: there is none. */
    public long newest() {
        List<Event> newest = log.recent(1, "");
        return newest.isEmpty() ? 0 : newest.get(newest.size() - 1).getSequence();
    }

    /**
     * Begins with the kept events that the request asks for, then follows if it says so.
     *
     * @param wake run on any thread when something can be polled again, or the subscription has ended; must not block
     * @throws CallFailure BUSY when too many follow already
     */
    public EventSubscription subscribe(EventsRequest request, Runnable wake) {
        if (request.getBacklog() < 0 || request.getBacklog() > BACKLOG_MAX) {
            throw CallFailure.invalid(
                    "invalid backlog: " + Integer.toUnsignedString(request.getBacklog()),
                    "at most " + BACKLOG_MAX + " events are kept");
        }
        EventSubscription subscription = new EventSubscription(request, wake, tally, followers::remove);
        if (request.getFollow()) {
            follow(subscription);
        }
        // live events come in from here on; those that are in the backlog too are told apart by their sequence
        subscription.prime(
                request.getBacklog() == 0 && request.getFollow()
                        ? List.of()
                        : log.recent(
                                request.getBacklog() > 0 ? request.getBacklog() : BACKLOG_MAX,
                                request.getKindPrefix()));
        return subscription;
    }

    private synchronized void follow(EventSubscription subscription) {
        if (closed || followers.size() >= SUBSCRIBERS_MAX) {
            tally.count("followers_refused", "too_many");
            throw new CallFailure(
                    CallFailure.Kind.BUSY,
                    SUBSCRIBERS_MAX + " clients are already following this node's events",
                    "ask another node");
        }
        followers.add(subscription);
        if (listening == null) {
            listening = log.listen(event -> followers.forEach(follower -> follower.offer(event)));
        }
    }

    /** Serves one gRPC client. */
    public void stream(EventsRequest request, StreamObserver<Event> observer, Executor executor) {
        EventPump pump = new EventPump((ServerCallStreamObserver<Event>) observer, executor);
        try {
            pump.start(subscribe(request, pump::wake));
        } catch (RuntimeException e) {
            observer.onError(CallFailure.of(e).toStatus().asRuntimeException());
        }
    }

    public int followers() {
        return followers.size();
    }

    /** Ends every subscription. */
    @Override
    public synchronized void close() {
        closed = true;
        if (listening != null) {
            try {
                listening.close();
            } catch (Exception alreadyGone) {
                tally.count("listener_close_failed");
            }
        }
        followers.forEach(EventSubscription::close);
    }
}
