package io.gossamer.swarm;

import com.google.protobuf.ByteString;
import io.gossamer.core.rpc.PeerChannels;
import io.gossamer.core.rpc.RelayPlan;
import io.gossamer.model.Endpoint;
import io.gossamer.model.Member;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.model.Tally;
import io.gossamer.network.links.relay.SummaryBundler;
import io.gossamer.proto.ConsensusGrpc;
import io.gossamer.proto.ControlUpdate;
import io.gossamer.proto.PeerGrpc;
import io.gossamer.proto.SummaryAck;
import io.gossamer.proto.SummaryBatch;
import io.gossamer.proto.WatchControlRequest;
import io.grpc.stub.StreamObserver;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The swarm's gRPC connections to the daemon, for summaries and the replicated state. Without relays, members have one each. With
 * relays, only the relays of the daemon's own {@link RelayPlan} connect, and the hop from a member to its relay stays in this process.
 */
@NullMarked
final class SwarmUplinks implements AutoCloseable {
    private static final int DIRECT_MAX = 128;

    private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final Swarm.Settings settings;
    private final List<SwarmMember> members;
    private final Faults faults;
    private final Map<NodeId, Uplink> uplinks = new HashMap<>();
    private final RelayPlan plan;
    private final Tally tally = new Tally("swarm");
    private final AtomicLong pushed = new AtomicLong();
    private final AtomicLong acknowledged = new AtomicLong();
    private final AtomicLong failed = new AtomicLong();
    private volatile String lastFailure = "";
    private volatile boolean closed;

    private record Uplink(PeerChannels channels, SummaryBundler bundler) {}

    /** Batches. */
    record Counts(long pushed, long acknowledged, long failed, String lastFailure) {}

    SwarmUplinks(Swarm.Settings settings, List<SwarmMember> members, Faults faults) {
        this.settings = settings;
        this.members = members;
        this.faults = faults;
        List<Member> all = members.stream().map(SwarmMember::member).toList();
        this.plan = settings.relays()
                ? RelayPlan.of(
                        new MembershipView(1, settings.daemon(), settings.meshId(), all, Optional.empty(), false, 0),
                        DIRECT_MAX)
                : RelayPlan.DIRECT;
        Endpoint daemon = new Endpoint("127.0.0.1", settings.grpc().getPort());
        for (SwarmMember member : members) {
            if (plan.isDirect() || plan.relaysOf(member.id()).contains(member.id())) {
                PeerChannels channels = new PeerChannels(id -> Optional.of(daemon), loop, Runnable::run, tally);
                if (!settings.secret().isEmpty()) {
                    channels.use(new MemberTls(member.keys(), settings.cluster(), settings.secret()));
                }
                uplinks.put(member.id(), new Uplink(channels, new SummaryBundler(channels, tally)));
            }
        }
    }

    boolean isRelayed() {
        return !plan.isDirect();
    }

    int connections() {
        return uplinks.size();
    }

    /** Opens the streams of the replicated state over five seconds: the daemon allows each handshake only ten. */
    void followState() {
        long delayMillis = 0;
        for (SwarmMember member : members) {
            if (uplinks.containsKey(member.id())) {
                delayMillis += Math.max(1, 5_000 / uplinks.size());
                var unused = loop.schedule(() -> follow(member.id()), delayMillis, TimeUnit.MILLISECONDS);
            }
        }
    }

    private void follow(NodeId member) {
        Uplink uplink = uplinks.get(member);
        if (closed || uplink == null) {
            return;
        }
        uplink.channels()
                .channel(settings.daemon())
                .ifPresent(channel -> ConsensusGrpc.newStub(channel)
                        .watchControl(
                                WatchControlRequest.newBuilder()
                                        .setNodeId(ByteString.copyFrom(member.bytes()))
                                        .build(),
                                new Observer<ControlUpdate>(() -> {}, failure -> {
                                    if (!closed) {
                                        var unused = loop.schedule(() -> follow(member), 5, TimeUnit.SECONDS);
                                    }
                                })));
    }

    void push(SwarmMember member, SummaryBatch batch) {
        NodeId sender = plan.relaysOf(member.id()).stream()
                .filter(relay -> !faults.isDown(relay))
                .findFirst()
                .orElse(member.id());
        Uplink uplink = uplinks.get(sender);
        if (uplink == null || faults.isDown(member.id())) {
            return;
        }
        pushed.incrementAndGet();
        if (isRelayed()) {
            var unused = uplink.bundler().add(settings.daemon(), batch).thenAccept(ack -> {
                if (ack.getUndelivered()) {
                    fail("undelivered; failed bundles: " + failedBundles());
                } else {
                    acknowledged.incrementAndGet();
                }
            });
            return;
        }
        uplink.channels()
                .channel(settings.daemon())
                .ifPresent(channel -> PeerGrpc.newStub(channel)
                        .withDeadlineAfter(9, TimeUnit.SECONDS)
                        .pushSummaries(
                                batch,
                                new Observer<SummaryAck>(
                                        acknowledged::incrementAndGet, failure -> fail(failure.toString()))));
    }

    private List<String> failedBundles() {
        return Stream.of("timeout", "busy", "unavailable", "no_address")
                .map(reason -> reason + " " + tally.value("bundles_failed", reason))
                .toList();
    }

    private void fail(String reason) {
        failed.incrementAndGet();
        lastFailure = reason;
    }

    void disconnect(NodeId member) {
        Optional.ofNullable(uplinks.get(member))
                .ifPresent(uplink -> uplink.channels().close());
    }

    Counts counts() {
        return new Counts(pushed.get(), acknowledged.get(), failed.get(), lastFailure);
    }

    private record Observer<T>(Runnable onMessage, java.util.function.Consumer<Throwable> onFailure)
            implements StreamObserver<T> {
        @Override
        public void onNext(T message) {
            onMessage.run();
        }

        @Override
        public void onError(Throwable failure) {
            onFailure.accept(failure);
        }

        @Override
        public void onCompleted() {}
    }

    @Override
    public void close() {
        closed = true;
        uplinks.values().forEach(uplink -> uplink.channels().close());
        var unused = loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }
}
