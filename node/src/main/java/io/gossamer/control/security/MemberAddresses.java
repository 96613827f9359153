package io.gossamer.control.security;

import io.gossamer.model.Member;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.model.RaftView;
import io.gossamer.text.Subnet;
import io.gossamer.time.Clock;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * The source addresses of members, for connections that carry no proof of identity. Besides its advertised address a member may use the
 * one that its gossip or its signed calls come from, which differ behind NAT and on hosts with several addresses. Thread-safe.
 */
final class MemberAddresses {
    private static final int OBSERVED_MAX = 12_000;
    private static final long KNOWN_REFRESH_NANOS = Duration.ofSeconds(10).toNanos();
    private static final long UNKNOWN_REFRESH_NANOS = Duration.ofMillis(500).toNanos();

    private final Map<Long, String> gossipSources = new ConcurrentHashMap<>();
    private final Map<Long, String> callSources = new ConcurrentHashMap<>();
    private final Set<InetAddress> all = new HashSet<>();

    private volatile List<RaftView.Voter> voters = List.of();
    private long builtNanos;
    private long builtVersion = -1;
    private final Supplier<MembershipView> views;
    private final Supplier<List<Subnet>> configured;
    private final Clock clock;

    MemberAddresses(Supplier<MembershipView> views, Supplier<List<Subnet>> configured, Clock clock) {
        this.views = views;
        this.configured = configured;
        this.clock = clock;
    }

    void onGossip(long senderHash, String host) {
        observe(gossipSources, senderHash, host);
    }

    void onSignedCall(NodeId member, InetAddress source) {
        observe(callSources, member.high(), source.getHostAddress());
    }

    /** Voters are known from the Raft log before gossip has found them. */
    void setVoters(List<RaftView.Voter> current) {
        voters = current;
    }

    private static void observe(Map<Long, String> sources, long sender, String host) {
        if (sources.size() >= OBSERVED_MAX) {
            sources.clear();
        }
        sources.put(sender, host);
    }

    synchronized boolean isMember(InetAddress source) {
        MembershipView view = views.get();
        long age = clock.monotonicNanos() - builtNanos;
        if (all.contains(canonical(source))
                ? age > KNOWN_REFRESH_NANOS
                : (age > UNKNOWN_REFRESH_NANOS || view.version() != builtVersion)) {
            rebuild(view);
        }
        return all.contains(canonical(source))
                || (!all.isEmpty() && configured.get().stream().anyMatch(range -> range.contains(source)));
    }

    private void rebuild(MembershipView view) {
        all.clear();

        for (Member member : view.members()) {

            add(member.profile().host());
            add(gossipSources.getOrDefault(member.id().high(), ""));
            add(callSources.getOrDefault(member.id().high(), ""));
        }
        voters.forEach(voter -> add(voter.address().replaceFirst(":\\d+$", "")));

        builtNanos = clock.monotonicNanos();
        builtVersion = view.version();
    }

    private void add(String host) {
        Optional.ofNullable(NetUtil.createInetAddressFromIpAddressString(host))
                .map(MemberAddresses::canonical)
                .ifPresent(all::add);
    }

    private static InetAddress canonical(InetAddress address) {
        return address.isLoopbackAddress() ? InetAddress.getLoopbackAddress() : address;
    }
}
