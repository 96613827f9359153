package io.gossamer.network.bandwidth;

import io.gossamer.control.service.ReplicationModule;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.metrics.MetricsRegistry;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.module.NodeModule;
import io.gossamer.core.module.Registry;
import io.gossamer.core.os.sockets.HostAddress;
import io.gossamer.core.os.sockets.HostNetwork;
import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.network.bandwidth.active.CapacityResult;
import io.gossamer.network.bandwidth.active.LatestResults;
import io.gossamer.network.bandwidth.passive.PassiveWatch;
import io.gossamer.network.links.LinksModule;
import io.gossamer.proto.CapacityReply;
import io.gossamer.proto.CapacityRequest;
import io.gossamer.proto.LinkStatus;
import io.gossamer.proto.LinksReply;
import io.gossamer.proto.PeerTcpSample;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** On-demand measurements of bandwidth and latency, and passive readings of the kernel's counters. */
public final class InstrumentModule implements NodeModule {
    private static final Duration PASSIVE_PERIOD = Duration.ofSeconds(10);

    private final NodeContext context;
    private final MembershipModule membership;
    private final LinksModule links;
    private final PassiveWatch passive;
    private final Instruments instruments;
    private final InstrumentService service;

    public InstrumentModule(
            NodeContext context, MembershipModule membership, ReplicationModule replication, LinksModule links) {
        this.context = context;
        this.membership = membership;
        this.links = links;
        this.passive = new PassiveWatch(context.clock(), () -> hosts(membership.view()));
        this.instruments = Instruments.of(
                context.clock(),
                context.configs(),
                membership.directory(),
                replication::raft,
                membership::view,
                membership.channels(),
                membership.orders(),
                links.meter(),
                passive,
                new LatestResults());
        this.service = new InstrumentService(instruments);
    }

    @Override
    public void register(Registry registry) {
        service.register(registry.rpcs());
        links.service().decorate(reply -> addTo(reply, context.self()));
        MetricsRegistry metrics = registry.metrics();
        metrics.add(passive.tally(), instruments.tally());
        metrics.beforeScrape(
                new HostSeries(metrics.meters().getPrometheusRegistry(), new HostNetwork(), metrics.tally())::refresh);
    }

    @Override
    public void start() {
        context.scheduler().every(PASSIVE_PERIOD, "passive measurement", () -> {
            if (context.config().bandwidth().passive()) {
                passive.look();
            }
        });
    }

    /** Measures the capacity from one member to another, which takes seconds. Does not block. */
    public CompletableFuture<CapacityReply> measureCapacity(String from, String to) {
        return CompletableFuture.completedFuture(
                        CapacityRequest.newBuilder().setFrom(from).setTo(to).build())
                .thenCompose(service::capacity);
    }

    /** The capacity from this node to a peer, if it was measured within {@code reach} of a time. */
    public Optional<CapacityResult> capacityAt(NodeId peer, long unixMillis, Duration reach) {
        long agoNanos = (context.clock().wallMillis() - unixMillis) * 1_000_000;
        return instruments.latest().capacityNear(peer, context.clock().monotonicNanos() - agoNanos, reach.toNanos());
    }

    /** TCP traffic since the last call, to each member that has an address of its own. For one reader. */
    public List<PeerTcpSample> takePeerTraffic() {
        Map<HostAddress, PassiveWatch.Segments> sent = passive.takeSegments();
        Map<HostAddress, Set<String>> names = new HashMap<>();
        for (Member member : membership.view().members()) {
            Instruments.addressOf(member)
                    .filter(address -> sent.containsKey(address) && member.state() != MemberState.LEFT)
                    .ifPresent(address -> names.computeIfAbsent(address, absent -> new HashSet<>())
                            .add(member.name()));
        }
        List<PeerTcpSample> peers = new ArrayList<>();
        sent.forEach((address, segments) -> {
            Set<String> members = names.getOrDefault(address, Set.of());
            if (members.size() == 1 && segments.sent() > 0) {
                peers.add(PeerTcpSample.newBuilder()
                        .setNode(members.iterator().next())
                        .setSegments(segments.sent())
                        .setRetransmits(segments.retransmitted())
                        .build());
            }
        });
        return peers;
    }

    private static Set<HostAddress> hosts(MembershipView members) {
        Set<HostAddress> hosts = new HashSet<>();
        members.members().stream()
                .filter(member -> !member.id().equals(members.self()))
                .forEach(member -> Instruments.addressOf(member).ifPresent(hosts::add));
        return hosts;
    }

    /** Adds to this node's own links what it knows of their bandwidth. */
    private LinksReply addTo(LinksReply reply, NodeId self) {
        // Written once: the leader of 500 tells of 32,000 links.
        String own = self.toString();
        if (reply.getLinksList().stream().noneMatch(link -> isFrom(link, own))) {
            return reply;
        }
        BandwidthWords words = new BandwidthWords(instruments);
        LinksReply.Builder more = reply.toBuilder();
        for (int i = 0; i < reply.getLinksCount(); i++) {
            if (isFrom(reply.getLinks(i), own)) {
                LinkStatus.Builder link = more.getLinksBuilder(i);
                words.of(NodeId.parse(link.getTo().getId())).ifPresent(link::setBandwidth);
            }
        }
        return more.build();
    }

    private static boolean isFrom(LinkStatus link, String node) {
        return link.getFrom().getId().equals(node);
    }

    @Override
    public void close() {
        passive.close();
    }
}
