package io.gossamer.swarm;

import io.gossamer.model.Capability;
import io.gossamer.model.LinkId;
import io.gossamer.model.Member;
import io.gossamer.model.NodeId;
import io.gossamer.model.NodeTrait;
import io.gossamer.swim.Mix;
import io.gossamer.wire.gossip.ClusterKey;
import io.gossamer.wire.record.SignedRow;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.DatagramChannel;
import java.nio.channels.ServerSocketChannel;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Hundreds of members around one real daemon: they join by anti-entropy, stay alive by answering, renew their rows by gossip
 * and push their summaries by gRPC, each under its own key. Their links are those of a ring with {@code degree} chords, the
 * daemon being one of its nodes.
 */
public final class Swarm implements AutoCloseable {
    /** Rows of a large mesh are renewed every five minutes. */
    private static final double ROW_RENEWAL_SECONDS = 300;

    private static final int CHORD = 7;
    /** No more than the daemon has. */
    private static final int OBSERVER_RINGS = 8;

    private static final int ACCUSERS = 4;

    private static final int PORT_TRIES_MAX = 20;

    private final List<SwarmMember> members = new ArrayList<>();
    private final InetSocketAddress gossip;
    private final SwarmSockets sockets;
    private final SyncServer syncServer;
    private final SummaryFeed summaries;
    private final SwarmUplinks uplinks;
    private final Faults faults = new Faults();

    /** A closed port would tell the daemon that a lost member's host is up and only its daemon is gone. */
    private final ServerSocket silentPort = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());

    /**
     * Where the daemon is, and what the swarm is like.
     *
     * @param secret of the mesh, which turns TLS on; or empty
     * @param relays whether the members report through relays; otherwise each has its own connection
     */
    public record Settings(
            String cluster,
            NodeId daemon,
            NodeId meshId,
            InetSocketAddress gossip,
            InetSocketAddress grpc,
            int size,
            int degree,
            int zones,
            String secret,
            boolean relays) {
        /** Five zones, without TLS or relays. */
        public Settings(
                String cluster,
                NodeId daemon,
                NodeId meshId,
                InetSocketAddress gossip,
                InetSocketAddress grpc,
                int size,
                int degree) {
            this(cluster, daemon, meshId, gossip, grpc, size, degree, 5, "", false);
        }

        public Settings with(int otherDegree, int otherZones, String otherSecret, boolean withRelays) {
            return new Settings(
                    cluster, daemon, meshId, gossip, grpc, size, otherDegree, otherZones, otherSecret, withRelays);
        }
    }

    /** What went back and forth so far. */
    public record Counts(
            long pings,
            long stamps,
            long refutations,
            long rows,
            long syncs,
            long batches,
            long acknowledged,
            long refused,
            String lastRefusal) {}

    /** Opens the gRPC server of the member with this name, and returns its port. */
    public interface Servers {
        int open(String name) throws IOException;
    }

    /** Members that never answer a gRPC call. */
    public Swarm(Settings settings) throws IOException {
        this(settings, Optional.empty());
    }

    public Swarm(Settings settings, Optional<Servers> servers) throws IOException {
        gossip = settings.gossip();
        sockets = new SwarmSockets(gossip, settings.size() / ROW_RENEWAL_SECONDS, faults);
        syncServer = new SyncServer(faults);
        ClusterKey cluster = ClusterKey.of(settings.cluster(), settings.secret());
        long capabilities = Capability.all() | NodeTrait.NON_VOTER.mask();
        for (int i = 0; i < settings.size(); i++) {
            String name = "s%03d".formatted(i);
            int grpcPort = servers.isPresent() ? servers.get().open(name) : silentPort.getLocalPort();
            addMember(name, zone(i % settings.zones()), cluster, settings.meshId(), capabilities, grpcPort);
        }
        link(settings.daemon(), settings.degree());
        uplinks = new SwarmUplinks(settings, members, faults);
        summaries = new SummaryFeed(members, faults, uplinks);
    }

    /** The name of a zone, by number from 0. */
    public static String zone(int number) {
        return "eu/site-" + (char) ('a' + number);
    }

    /** TCP first: its ports are the scarcer ones. The same number may be taken for UDP, then another is tried. */
    private void addMember(String name, String zone, ClusterKey cluster, NodeId meshId, long capabilities, int grpcPort)
            throws IOException {
        for (int tries = 0; ; tries++) {
            ServerSocketChannel listening = SyncServer.bind();
            int port = ((InetSocketAddress) listening.getLocalAddress()).getPort();
            try {
                DatagramChannel socket = SwarmSockets.bind(port);
                SwarmMember member = new SwarmMember(name, zone, port, cluster, meshId, capabilities, grpcPort);
                members.add(member);
                sockets.add(member, socket);
                syncServer.add(member, listening);
                return;
            } catch (BindException taken) {
                listening.close();
                if (tries >= PORT_TRIES_MAX) {
                    throw taken;
                }
            }
        }
    }

    private void link(NodeId daemon, int degree) {
        List<NodeId> ring = new ArrayList<>(List.of(daemon));
        members.forEach(member -> ring.add(member.id()));
        for (int i = 0; i < members.size(); i++) {
            List<NodeId> measures = new ArrayList<>();
            List<NodeId> measuredBy = new ArrayList<>();
            for (int k = 0; k < degree; k++) {
                int step = 1 + k * CHORD;
                measures.add(ring.get((i + 1 + step) % ring.size()));
                measuredBy.add(ring.get(Math.floorMod(i + 1 - step, ring.size())));
            }
            members.get(i).link(measures, measuredBy);
        }
    }

    /** Joins all: records first, then rows; returns when the daemon has taken them in. */
    public void join() throws IOException {
        sockets.start();
        syncServer.start();
        Random random = new Random(3);
        // Signing takes seconds, and a stream that says nothing for some seconds is closed.
        List<SignedRow> rows =
                members.stream().map(member -> member.nextRow(random, faults)).toList();
        try (SyncStream stream = new SyncStream(members.get(0), gossip)) {
            stream.handOver(members.stream().map(SwarmMember::record).toList());
            stream.handOver(rows);
        }
    }

    public void startSummaries() {
        summaries.start();
    }

    /** Has the members that are connected to the daemon follow its replicated state. */
    public void followState() {
        uplinks.followState();
    }

    /** The members as a daemon would list them. */
    public List<Member> members() {
        return members.stream().map(SwarmMember::member).toList();
    }

    public int connections() {
        return uplinks.connections();
    }

    /** Crashes the member that joined last, and returns its name. */
    public String crashLast() {
        SwarmMember last = members.get(members.size() - 1);
        takeDown(List.of(last));
        return last.profile().name();
    }

    /** Loses this share of the packets, each way, on a link between two late members of one zone. Returns their names. */
    public List<String> loseOnLastPair(double ratio) {
        for (int to = members.size() - 1; to > 0; to--) {
            for (int from = to - 1; from >= 0; from--) {
                SwarmMember source = members.get(from);
                SwarmMember peer = members.get(to);
                if (!faults.isDown(peer.id())
                        && source.zone().equals(peer.zone())
                        && !peer.zone().equals(zone(1))
                        && source.targets().contains(peer.id())) {
                    faults.lose(new LinkId(source.id(), peer.id()), ratio);
                    return List.of(source.profile().name(), peer.profile().name());
                }
            }
        }
        throw new IllegalStateException("no link lies within a zone");
    }

    /** Lengthens every round trip between two zones. */
    public void delay(String zone, String other, long nanos) {
        faults.delay(zone, other, new Faults.Delay(nanos, System.currentTimeMillis()));
    }

    /** Silences a whole zone at once, and returns how many members that were. */
    public int loseZone(String zone) {
        List<SwarmMember> lost = members.stream()
                .filter(member -> member.zone().equals(zone) && !faults.isDown(member.id()))
                .toList();
        takeDown(lost);
        return lost.size();
    }

    /** Their observers accuse them, and those that probe them renew their rows. */
    private void takeDown(List<SwarmMember> gone) {
        gone.forEach(member -> faults.takeDown(member.id()));
        gone.forEach(member -> uplinks.disconnect(member.id()));
        Map<SwarmMember, Set<SwarmMember>> accusers = new LinkedHashMap<>();
        gone.forEach(member -> accusers.put(member, new LinkedHashSet<>()));
        for (int ring = 0; ring < OBSERVER_RINGS; ring++) {
            int number = ring;
            List<SwarmMember> ordered = new ArrayList<>(members);
            ordered.sort((a, b) -> Long.compareUnsigned(position(a.id(), number), position(b.id(), number)));
            for (int i = 0; i < ordered.size(); i++) {
                Set<SwarmMember> ofSubject = accusers.get(ordered.get((i + 1) % ordered.size()));
                if (ofSubject != null
                        && ofSubject.size() < ACCUSERS
                        && !faults.isDown(ordered.get(i).id())) {
                    ofSubject.add(ordered.get(i));
                }
            }
        }
        for (int turn = 0; turn < ACCUSERS; turn++) {
            int skipped = turn;
            accusers.forEach((subject, observers) -> observers.stream()
                    .skip(skipped)
                    .findFirst()
                    .ifPresent(observer -> sockets.report(observer, observer.accuse(subject))));
        }
        Set<NodeId> ids = gone.stream().map(SwarmMember::id).collect(Collectors.toSet());
        members.stream()
                .filter(member -> !faults.isDown(member.id()) && !Collections.disjoint(ids, member.targets()))
                .forEach(sockets::reportRow);
    }

    private static long position(NodeId member, int ring) {
        return Mix.of(member.high(), member.low(), ring);
    }

    public Counts counts() {
        SwarmSockets.Counts wire = sockets.counts();
        SwarmUplinks.Counts fed = uplinks.counts();
        return new Counts(
                wire.pings(),
                wire.stamps(),
                wire.refutations(),
                wire.rows(),
                syncServer.answered(),
                fed.pushed(),
                fed.acknowledged(),
                fed.failed(),
                fed.lastFailure());
    }

    @Override
    public void close() throws IOException {
        silentPort.close();
        summaries.close();
        uplinks.close();
        syncServer.close();
        sockets.close();
    }
}
