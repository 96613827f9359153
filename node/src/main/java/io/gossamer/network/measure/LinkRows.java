package io.gossamer.network.measure;

import io.gossamer.coordinate.Coordinate;
import io.gossamer.linkstate.BandScale;
import io.gossamer.linkstate.LinkRow;
import io.gossamer.model.LinkState;
import io.gossamer.model.LinkSummary;
import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.model.Quantiles;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * Makes this node's own gossiped row (tier T0) out of what it measured and whom it heard, and says when a new one is worth
 * its cost.
 *
 * <pre>
 * a link went or changed its state, or
 * a peer fell silent or is heard again     at once, urgent
 * a suspected peer answers nothing         at once, urgent
 * a link came, and all is well with it     after 2 s in meshes of up to 24 nodes, after 10 s above, urgent
 * all that is new is about members that
 * stopped, left or do not answer           in meshes above 24 nodes after 10 to 15 s, urgent
 * this node's coordinate moved by a tenth  every 30 s
 * anything else                            every 10 s in meshes of up to 24 nodes, every 300 s above
 * </pre>
 *
 * <p>Two urgent rows are half a second apart at least: many links that fall together then fill one row, not one each. Links that were
 * there and go on changing come to {@value #WAVERING_AT_ONCE} rows, and then to one in five seconds, in meshes above fifty in more, as they
 * stand by then: each row is signed here, and checked and passed on by everybody, so that hosts whose links waver for want of processor time
 * would take it from each other. For the same reason who joins comes to one row at each of its neighbours, and not to one as it is met, one as
 * it answers and one as it asks. And what everybody's own verdict says of a member that died need not be said by each of its neighbours once
 * more while all are busy with it; that it is deaf, which no verdict says, is told at once.
 */
public final class LinkRows {
    /** In a mesh of so many members what each says to all is no burden; above that many things are said later, or by fewer. */
    public static final int SMALL_MESH_MAX = 24;

    static final long SMALL_REFRESH_NANOS = 10_000_000_000L;
    static final long REFRESH_NANOS = 300_000_000_000L;
    static final long MOVED_REFRESH_NANOS = 30_000_000_000L;
    /** Less than this is the weather, whatever share of the mesh's extent it is. */
    static final double MOVED_SECONDS_MIN = 500e-6;

    static final double MOVED_SHARE_MIN = 0.1;
    static final long URGENT_SPACING_NANOS = 500_000_000L;
    /** Within which a newcomer is met, has answered twice, and has asked itself. */
    static final long SMALL_ARRIVAL_NANOS = 2_000_000_000L;
    /** Fifty rows are made for each newcomer of fifty, and each is checked by fifty: those of ten seconds share them. */
    static final long ARRIVAL_NANOS = 10_000_000_000L;

    /** By then it is known whether whoever fell silent is back. */
    static final long DEPARTURE_NANOS = 10_000_000_000L;

    static final long DEPARTURE_SPREAD_NANOS = 5_000_000_000L;

    static final int WAVERING_AT_ONCE = 6;
    static final long WAVERING_EACH_NANOS = 5_000_000_000L;

    /** In a mesh of more than fifty: at 3 % loss everywhere each node has such a link, and everybody takes each row, by comparisons at last. */
    static final long WAVERING_NANOS_PER_MEMBER = 100_000_000L;

    private static final long SILENCE_NANOS_MIN = 5_000_000_000L;

    /**
     * A peer whose requests still come so many periods after its last answer does not get what is sent to it: both come once a
     * period, give or take a quarter, so of a host that died the last of the one is at most 1¼ after the last of the other.
     */
    private static final double DEAF_PERIODS = 1.75;

    /**
     * A row to hand to gossip.
     *
     * @param urgent to be sent with the next gossip and not with the next exchange
     */
    public record Publication(LinkRow row, boolean urgent) {}

    private final NodeId self;
    private final long epoch;
    private final LongSupplier probePeriodNanos;
    private long version;
    private long publishedNanos;
    /** The rows about wavering links so far are as many as there may be until then. */
    private Optional<Long> waveringPaidNanos = Optional.empty();

    /** Since when nothing is new but what can wait. */
    private Optional<Long> waitingSinceNanos = Optional.empty();

    private Optional<LinkRow> published = Optional.empty();
    private States publishedStates = new States(Map.of(), Map.of());

    /** @param probePeriodNanos as it is at the time: links that cost much are probed less often */
    public LinkRows(NodeId self, long epoch, LongSupplier probePeriodNanos) {
        this.self = self;
        this.epoch = epoch;
        this.probePeriodNanos = probePeriodNanos;
    }

    /**
     * What the row is made for.
     *
     * @param size members
     * @param doubted those that are suspected or unreachable: of these alone it is said whether they are deaf, for on a link that loses a
     *     little the question would arise, and make a row, every minute
     * @param absent all that are not simply alive
     */
    public record Mesh(int size, Set<NodeId> doubted, Set<NodeId> absent) {
        public static Mesh of(MembershipView view) {
            Set<NodeId> doubted = new HashSet<>();
            Set<NodeId> absent = new HashSet<>();
            for (Member member : view.members()) {
                if (member.state() != MemberState.ALIVE) {
                    absent.add(member.id());
                    if (member.state() == MemberState.SUSPECT || member.state() == MemberState.UNREACHABLE) {
                        doubted.add(member.id());
                    }
                }
            }
            return new Mesh(view.members().size(), doubted, absent);
        }
    }

    /** The row to publish now, if one is due; call it often. */
    public Optional<Publication> next(
            long nowNanos, List<OwnLink> links, List<HeardPeer> heard, Optional<Coordinate> coordinate, Mesh mesh) {
        boolean isSmall = mesh.size() <= SMALL_MESH_MAX;
        long waited = nowNanos - publishedNanos;
        boolean isDue = published.isEmpty() || waited >= refreshNanos(coordinate, isSmall);
        List<LinkRow.Inbound> inbound = inbound(nowNanos, links, heard, mesh.doubted());
        if (!isDue && publishedStates.isStill(links, inbound)) {
            waitingSinceNanos = Optional.empty();
            return Optional.empty(); // nearly always
        }
        LinkRow row = new LinkRow(self, epoch, version + 1, outbound(links), inbound, coordinate);
        States states = states(row);
        boolean changed = published.isEmpty() || !states.equals(publishedStates);
        States told = isSmall || !changed ? states : states.withoutNewsOf(mesh.absent(), publishedStates);
        boolean departures = changed && published.isPresent() && told.equals(publishedStates);
        boolean wavers = changed && published.isPresent() && !departures && !isNews(publishedStates, told);
        boolean arrivals = published.isPresent() && !departures && told.areArrivalsAfter(publishedStates);
        boolean mayHurry = changed
                && waited >= URGENT_SPACING_NANOS
                && (!wavers || mayWaver(nowNanos, mesh.size()))
                && !isWaiting(nowNanos, departures || arrivals, waitNanos(departures, isSmall));
        if (!isDue && !mayHurry) {
            return Optional.empty();
        }
        if (wavers) {
            long paid = waveringPaidNanos.orElse(nowNanos);
            waveringPaidNanos = Optional.of((paid - nowNanos > 0 ? paid : nowNanos) + waveringEachNanos(mesh.size()));
        }
        version++;
        publishedNanos = nowNanos;
        waitingSinceNanos = Optional.empty();
        published = Optional.of(row);
        publishedStates = states;
        return Optional.of(new Publication(row, changed));
    }

    private long refreshNanos(Optional<Coordinate> coordinate, boolean isSmall) {
        return isSmall ? SMALL_REFRESH_NANOS : hasMoved(coordinate) ? MOVED_REFRESH_NANOS : REFRESH_NANOS;
    }

    /** A link came, went, or has its first state: no matter how often, everybody has to know. */
    private static boolean isNews(States before, States now) {
        return !before.outbound().keySet().equals(now.outbound().keySet())
                || !before.inbound().keySet().equals(now.inbound().keySet())
                || before.outbound().entrySet().stream()
                        .anyMatch(link -> link.getValue() == LinkState.UNKNOWN
                                && now.outbound().get(link.getKey()) != LinkState.UNKNOWN);
    }

    /** Those who lost the same neighbour do not say so at the same moment. */
    private long waitNanos(boolean departures, boolean isSmall) {
        return departures
                ? DEPARTURE_NANOS + Math.floorMod(self.low(), DEPARTURE_SPREAD_NANOS)
                : isSmall ? SMALL_ARRIVAL_NANOS : ARRIVAL_NANOS;
    }

    private boolean isWaiting(long nowNanos, boolean canWait, long waitNanos) {
        if (!canWait) {
            waitingSinceNanos = Optional.empty();
            return false;
        }
        long since = waitingSinceNanos.orElse(nowNanos);
        waitingSinceNanos = Optional.of(since);
        return nowNanos - since < waitNanos;
    }

    private boolean mayWaver(long nowNanos, int members) {
        return waveringPaidNanos
                .filter(paid -> paid - nowNanos > (WAVERING_AT_ONCE - 1) * waveringEachNanos(members))
                .isEmpty();
    }

    private static long waveringEachNanos(int members) {
        return Math.max(WAVERING_EACH_NANOS, members * WAVERING_NANOS_PER_MEMBER);
    }

    /** In a large mesh a new node's place is worth a row of its own until it has settled; else others would settle around it. */
    private boolean hasMoved(Optional<Coordinate> coordinate) {
        Optional<Coordinate> before = published.flatMap(LinkRow::coordinate);
        if (coordinate.isEmpty() || before.isEmpty()) {
            return coordinate.isPresent();
        }
        double moved = coordinate.get().movedSecondsFrom(before.get());
        return moved
                > Math.max(MOVED_SECONDS_MIN, MOVED_SHARE_MIN * coordinate.get().secondsFromOrigin());
    }

    private List<LinkRow.Outbound> outbound(List<OwnLink> links) {
        Map<NodeId, LinkRow.Outbound> before = new TreeMap<>();
        published.ifPresent(row -> row.outbound().forEach(link -> before.put(link.to(), link)));
        List<LinkRow.Outbound> outbound = new ArrayList<>();
        for (OwnLink own : links.subList(0, Math.min(links.size(), LinkRow.LINKS_MAX))) {
            Optional<LinkRow.Outbound> previous =
                    Optional.ofNullable(before.get(own.link().to()));
            Optional<Quantiles> rtt = own.lastWindow()
                    .flatMap(LinkSummary::rtt)
                    .or(() -> own.running().rtt());
            Optional<Quantiles> ipdv = own.lastWindow().flatMap(LinkSummary::ipdv);
            outbound.add(new LinkRow.Outbound(
                    own.link().to(),
                    own.state(),
                    band(BandScale.RTT, rtt.map(Quantiles::p50), previous.map(LinkRow.Outbound::rttBand)),
                    band(BandScale.LOSS, loss(own), previous.map(LinkRow.Outbound::lossBand)),
                    band(BandScale.IPDV, ipdv.map(Quantiles::p50), previous.map(LinkRow.Outbound::ipdvBand))));
        }
        return outbound;
    }

    /** Over the latest probes and not the window's ten: one lost probe is no ten per cent. */
    private static Optional<Double> loss(OwnLink own) {
        OwnLink.Running running = own.running();
        return running.recentProbes() < LinkSummary.RATIO_SAMPLES_MIN
                ? Optional.empty()
                : Optional.of((double) running.recentLost() / running.recentProbes());
    }

    private static OptionalInt band(BandScale scale, Optional<? extends Number> value, Optional<OptionalInt> previous) {
        return value.isEmpty()
                ? OptionalInt.empty()
                : OptionalInt.of(scale.band(value.get().doubleValue(), previous.orElse(OptionalInt.empty())));
    }

    private List<LinkRow.Inbound> inbound(
            long nowNanos, List<OwnLink> links, List<HeardPeer> heard, Set<NodeId> doubted) {
        List<LinkRow.Inbound> inbound = new ArrayList<>();
        long silenceNanosMax = Math.max(SILENCE_NANOS_MIN, 5 * probePeriodNanos.getAsLong());
        for (HeardPeer peer : heard) {
            peer.isHeard(nowNanos, silenceNanosMax)
                    .filter(known -> inbound.size() < LinkRow.LINKS_MAX)
                    .ifPresent(known -> inbound.add(new LinkRow.Inbound(
                            peer.peer(), known, known && doubted.contains(peer.peer()) && isDeaf(peer, links))));
        }
        return inbound;
    }

    private boolean isDeaf(HeardPeer peer, List<OwnLink> links) {
        if (peer.heardNanos().isEmpty()) {
            return false;
        }
        double deafNanosMin = DEAF_PERIODS * probePeriodNanos.getAsLong();
        for (OwnLink own : links) {
            if (own.link().to().equals(peer.peer())) {
                long answeredNanos = own.running().heardNanos().orElse(peer.expectedSinceNanos());
                return peer.heardNanos().getAsLong() - answeredNanos >= deafNanosMin;
            }
        }
        return false;
    }

    /** What is urgent about a row: who is in which state, and who is heard. */
    private record States(Map<NodeId, LinkState> outbound, Map<NodeId, LinkRow.Inbound> inbound) {
        /** Would a row made of these say the same? */
        boolean isStill(List<OwnLink> links, List<LinkRow.Inbound> peers) {
            if (links.size() != outbound.size() || peers.size() != inbound.size()) {
                return false;
            }
            for (OwnLink link : links) {
                if (link.state() != outbound.get(link.link().to())) {
                    return false;
                }
            }
            for (LinkRow.Inbound peer : peers) {
                LinkRow.Inbound was = inbound.get(peer.from());
                if (was == null || was.heard() != peer.heard() || was.deaf() != peer.deaf()) {
                    return false;
                }
            }
            return true;
        }

        /** The same, with what was said before of these members, but for what only this node can tell: that one of them is deaf. */
        States withoutNewsOf(Set<NodeId> members, States before) {
            Map<NodeId, LinkState> links = new TreeMap<>(outbound);
            Map<NodeId, LinkRow.Inbound> peers = new TreeMap<>(inbound);
            links.keySet().removeAll(members);
            peers.values().removeIf(peer -> members.contains(peer.from()) && !peer.deaf());
            for (NodeId member : members) {
                Optional.ofNullable(before.outbound.get(member)).ifPresent(state -> links.put(member, state));
                Optional.ofNullable(before.inbound.get(member)).ifPresent(peer -> peers.putIfAbsent(member, peer));
            }
            return new States(links, peers);
        }

        /** Is nothing else new than that somebody came who answers and is heard, or of whom nothing is known yet? */
        boolean areArrivalsAfter(States before) {
            for (Map.Entry<NodeId, LinkState> link : outbound.entrySet()) {
                LinkState was = before.outbound.getOrDefault(link.getKey(), LinkState.UNKNOWN);
                boolean came = was == LinkState.UNKNOWN && link.getValue() == LinkState.UP;
                if (link.getValue() != was && !came) {
                    return false;
                }
            }
            for (LinkRow.Inbound peer : inbound.values()) {
                LinkRow.Inbound was = before.inbound.get(peer.from());
                if (was == null ? !peer.heard() || peer.deaf() : !peer.equals(was)) {
                    return false;
                }
            }
            return !equals(before)
                    && outbound.keySet().containsAll(before.outbound.keySet())
                    && inbound.keySet().containsAll(before.inbound.keySet());
        }
    }

    private static States states(LinkRow row) {
        Map<NodeId, LinkState> outbound = new TreeMap<>();
        Map<NodeId, LinkRow.Inbound> inbound = new TreeMap<>();
        row.outbound().forEach(link -> outbound.put(link.to(), link.state()));
        row.inbound().forEach(peer -> inbound.put(peer.from(), peer));
        return new States(outbound, inbound);
    }
}
