package io.gossamer.daemon.status;

import io.gossamer.core.events.EventFeed;
import io.gossamer.core.events.EventLog;
import io.gossamer.core.http.JsonApi;
import io.gossamer.core.http.Operation;
import io.gossamer.core.http.stream.EventClients;
import io.gossamer.core.module.NodeModule;
import io.gossamer.core.module.Registry;
import io.gossamer.core.rpc.Permission;
import io.gossamer.model.Tally;
import io.gossamer.proto.MeshGrpc;
import io.grpc.stub.ServerCalls;
import java.time.Duration;
import java.util.concurrent.Executor;

/** Streams this node's event log to gRPC and HTTP clients. */
public final class EventsModule implements NodeModule {
    private static final Duration HEARTBEAT = Duration.ofSeconds(10);

    private final EventLog log;
    private final Executor executor;
    private final int httpClientsMax;
    private final Tally tally;
    private final EventFeed feed;

    public EventsModule(EventLog log, Executor executor, int httpClientsMax, Tally tally) {
        this.log = log;
        this.executor = executor;
        this.httpClientsMax = httpClientsMax;
        this.tally = tally;
        this.feed = new EventFeed(log, tally);
    }

    @Override
    public void register(Registry registry) {
        registry.metrics().add(log.tally());
        registry.rpcs()
                .grpcOnly(
                        MeshGrpc.getEventsMethod(),
                        Permission.READ,
                        ServerCalls.asyncServerStreamingCall(
                                (request, observer) -> feed.stream(request, observer, executor)));
        registry.http().stream(
                        JsonApi.PREFIX + "/events",
                        Permission.READ,
                        new EventClients(feed, httpClientsMax, HEARTBEAT, tally))
                .serves(Operation.events(MeshGrpc.getEventsMethod()));
    }

    /** The number of clients that follow the log. */
    public int followers() {
        return feed.followers();
    }

    @Override
    public void close() {
        feed.close();
    }
}
