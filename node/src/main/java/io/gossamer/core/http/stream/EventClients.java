package io.gossamer.core.http.stream;

import io.gossamer.core.events.EventFeed;
import io.gossamer.core.events.EventSubscription;
import io.gossamer.core.http.message.HttpCall;
import io.gossamer.core.http.message.HttpReply;
import io.gossamer.core.http.message.QueryParameters;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.model.Tally;
import io.gossamer.proto.EventsRequest;
import io.netty.channel.ChannelHandlerContext;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The clients that follow events as Server-Sent Events: at most so many, each with its own bounded queue. */
public final class EventClients implements HttpStream {
    private final EventFeed feed;
    private final Duration heartbeat;
    private final Tally tally;
    private final StreamPlaces places;

    public EventClients(EventFeed feed, int clientsMax, Duration heartbeat, Tally tally) {
        this.feed = feed;
        this.heartbeat = heartbeat;
        this.tally = tally;
        this.places = new StreamPlaces(clientsMax, "event", tally);
    }

    @Override
    public Optional<HttpReply> open(ChannelHandlerContext context, HttpCall call) {
        return places.begin(context, call, () -> {
            EventStream stream = new EventStream(context.channel(), heartbeat, resumedAfter(call), tally);
            EventSubscription subscription = feed.subscribe(request(call), stream::wake);
            context.channel().closeFuture().addListener(closed -> subscription.close());
            context.executor().execute(() -> stream.begin(context, subscription));
        });
    }

    /** A stream always follows; a client that comes back (Last-Event-ID) gets what it missed, if it is still kept. */
    private static EventsRequest request(HttpCall call) {
        Map<String, java.util.List<String>> parameters = new TreeMap<>(call.parameters());
        parameters.remove("follow");
        EventsRequest.Builder request =
                QueryParameters.read(EventsRequest.getDefaultInstance(), parameters).toBuilder();
        if (call.lastEventId().isPresent()) {
            request.setBacklog(1000);
        }
        return request.setFollow(true).build();
    }

    /**
     * After a start with a full disk or a fresh history numbers begin again below those that a client has seen: it is told too much then,
     * and misses nothing.
     */
    private long resumedAfter(HttpCall call) {
        long lastSeen = lastSeen(call);
        return Long.compareUnsigned(lastSeen, feed.newest()) > 0 ? 0 : lastSeen;
    }

    private static long lastSeen(HttpCall call) {
        if (call.lastEventId().isEmpty()) {
            return 0;
        }
        try {
            return Long.parseUnsignedLong(call.lastEventId().get());
        } catch (NumberFormatException malformed) {
            throw CallFailure.invalid("Last-Event-ID was not issued by this node", "omit it to start a new stream");
        }
    }
}
