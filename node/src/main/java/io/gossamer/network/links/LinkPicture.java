package io.gossamer.network.links;

import io.gossamer.aggregate.link.Cell;
import io.gossamer.aggregate.link.LinkMatrix;
import io.gossamer.aggregate.link.NewestWindow;
import io.gossamer.linkstate.LinkRow;
import io.gossamer.linkstate.LinkStateTable;
import io.gossamer.model.LinkId;
import io.gossamer.model.LinkState;
import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.network.measure.LinkRows;
import io.gossamer.network.measure.OwnLink;
import io.gossamer.proto.Tier;
import io.gossamer.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Puts together, for every link, the best that this node knows: its own first-hand (T2), others from summaries if it is sent
 * any (T1), else from bands (T0). A value that is too old, or whose measuring node is not there, is UNKNOWN: never green for
 * the dead. A link to a dead node is DOWN, although nobody probes it any more.
 */
public final class LinkPicture {
    /** Three refreshes and a half of a row, in meshes that refresh them every ten seconds, and in larger ones. */
    private static final double ROW_STALE_SMALL_SECONDS = 35;

    private static final double ROW_STALE_LARGE_SECONDS = 330;

    private final Clock clock;
    private final LinkMatrix matrix;
    private final int fullMeshMax;

    /** @param fullMeshMax up to so many nodes everybody probes everybody */
    public LinkPicture(Clock clock, LinkMatrix matrix, int fullMeshMax) {
        this.clock = clock;
        this.matrix = matrix;
        this.fullMeshMax = fullMeshMax;
    }

    /** What gossip and the own probes say, of one moment. */
    public record Heard(MembershipView view, List<OwnLink> own, List<LinkStateTable.Received> rows) {}

    /**
     * Gives every link to the consumer, ordered by link; links from or to members that left are not among them. Only one
     * node's links are in memory at a time: of 500 nodes all of them would be half of a daemon's heap.
     */
    void forEach(Heard heard, Consumer<KnownLink> consumer) {
        long now = clock.monotonicNanos();
        MembershipView view = heard.view();
        TreeMap<NodeId, LinkStateTable.Received> rows = new TreeMap<>();
        heard.rows().forEach(received -> rows.put(received.row().origin(), received));
        TreeSet<NodeId> origins = new TreeSet<>(rows.keySet());
        origins.addAll(matrix.origins());
        heard.own().forEach(link -> origins.add(link.link().from()));
        double rowStale =
                view.members().size() <= LinkRows.SMALL_MESH_MAX ? ROW_STALE_SMALL_SECONDS : ROW_STALE_LARGE_SECONDS;
        List<Member> dead = deadOfFullMesh(view);
        for (NodeId origin : origins) {
            if (isGone(view, origin)) {
                continue;
            }
            SortedMap<NodeId, KnownLink> known = new TreeMap<>();
            Optional.ofNullable(rows.get(origin)).ifPresent(row -> putBands(known, row, now, rowStale));
            matrix.forEachOf(
                    origin,
                    now,
                    (link, cell) -> ofSummary(link, cell, known.get(link.to()))
                            .ifPresent(better -> known.put(link.to(), better)));
            for (OwnLink link : heard.own()) {
                if (link.link().from().equals(origin)) {
                    known.put(link.link().to(), ofOwn(link, now));
                }
            }
            boolean isDead = dead.stream().anyMatch(member -> member.id().equals(origin));
            (isDead ? List.<Member>of() : dead)
                    .forEach(to -> known.computeIfAbsent(to.id(), id -> toNobody(new LinkId(origin, id), to, now)));
            known.forEach((to, best) -> {
                if (!isGone(view, to)) {
                    consumer.accept(withEnds(view, best, now));
                }
            });
        }
    }

    /** Those to whom everybody had a link. Whoever began to measure after their death has never heard of it. */
    private List<Member> deadOfFullMesh(MembershipView view) {
        List<Member> dead = new ArrayList<>();
        int expected = 0;
        for (Member member : view.members()) {
            boolean isDead = member.state() == MemberState.DEAD;
            if (isDead) {
                dead.add(member);
            }
            expected += isDead
                            || member.state() == MemberState.UNREACHABLE
                            || member.state().isCounted()
                    ? 1
                    : 0;
        }
        return expected <= fullMeshMax ? dead : List.of();
    }

    private static void putBands(
            SortedMap<NodeId, KnownLink> known, LinkStateTable.Received received, long now, double rowStale) {
        double age = Math.max(0, now - received.receivedAtNanos()) / 1e9;
        for (LinkRow.Outbound bands : received.row().outbound()) {
            LinkId link = new LinkId(received.row().origin(), bands.to());
            known.put(bands.to(), ofBands(link, bands, age, rowStale));
        }
    }

    private static KnownLink ofBands(LinkId link, LinkRow.Outbound bands, double age, double staleAge) {
        boolean stale = age > staleAge;
        return new KnownLink(
                link,
                stale ? LinkState.UNKNOWN : bands.state(),
                OptionalDouble.empty(),
                Tier.TIER_BAND,
                OptionalDouble.of(age),
                () -> Optional.of(LinkMeasuresWords.of(bands)),
                stale ? "no update from its node for %.0f s".formatted(age) : "");
    }

    /** The summary's figures; its state too, unless a band is newer: a state change travels faster than a window. */
    private static Optional<KnownLink> ofSummary(LinkId link, Cell cell, @Nullable KnownLink band) {
        NewestWindow latest;
        double age;
        if (cell instanceof Cell.Fresh fresh) {
            latest = fresh.latest();
            age = fresh.ageNanos() / 1e9;
        } else if (cell instanceof Cell.Stale stale && band == null) {
            return Optional.of(new KnownLink(
                    link,
                    LinkState.UNKNOWN,
                    OptionalDouble.empty(),
                    Tier.TIER_SUMMARY,
                    OptionalDouble.of(stale.ageNanos() / 1e9),
                    () -> Optional.of(LinkMeasuresWords.of(stale.latest().summary())),
                    "no summary for %.0f s".formatted(stale.ageNanos() / 1e9)));
        } else {
            return Optional.empty();
        }
        // a link's first window closes before the state is known, and would stand for the ten seconds to the next
        boolean isFirst = latest.state() == LinkState.UNKNOWN && latest.isHeard();
        boolean bandIsNewer = band != null
                && band.state() != LinkState.UNKNOWN
                && (isFirst || band.ageSeconds().orElse(Double.MAX_VALUE) < age);
        LinkState state = band != null && bandIsNewer ? band.state() : latest.state();
        return Optional.of(new KnownLink(
                link,
                state,
                state != latest.state() ? OptionalDouble.empty() : stateAge(latest, age),
                Tier.TIER_SUMMARY,
                OptionalDouble.of(age),
                () -> Optional.of(LinkMeasuresWords.of(latest.summary())),
                ""));
    }

    /** Both times are of the measuring node's wall clock, so their difference is sound but for a step in between. */
    private static OptionalDouble stateAge(NewestWindow window, double ageSeconds) {
        double inState = (window.endUnixMillis() - window.stateSinceUnixMillis()) / 1e3;
        return inState < 0 ? OptionalDouble.empty() : OptionalDouble.of(inState + ageSeconds);
    }

    private KnownLink ofOwn(OwnLink own, long now) {
        // Not since the peer was heard: that it is silent is news, too.
        OptionalDouble age = own.running().recentProbes() > 0
                ? OptionalDouble.of(Math.max(0, now - own.running().settledNanos()) / 1e9)
                : OptionalDouble.empty();
        return new KnownLink(
                own.link(),
                own.state(),
                OptionalDouble.of(Math.max(0, now - own.stateSinceNanos()) / 1e9),
                Tier.TIER_RAW,
                age,
                () -> own.lastWindow()
                        .map(matrix::completed)
                        .map(LinkMeasuresWords::of)
                        .or(() -> LinkMeasuresWords.ofRunning(own.running())),
                own.state() == LinkState.UP ? "" : own.reason());
    }

    /**
     * What a node that does not run says of its links is about the past. And nobody probes one that is not expected to answer: such a
     * link is silent for that reason, and not because a summary got lost.
     */
    static KnownLink withEnds(MembershipView view, KnownLink best, long now) {
        Optional<Member> from = view.member(best.link().from());
        if (best.tier() != Tier.TIER_RAW
                && from.isPresent()
                && !from.get().state().isCounted()) {
            return best.unknownFor(inState(from.get(), now), "its node does not report: " + state(from.get()));
        }
        if (best.tier() != Tier.TIER_RAW && view.isolatedSinceNanos().isPresent()) {
            double since = (now - view.isolatedSinceNanos().get()) / 1e9;
            return best.unknownFor(since, "this node is isolated");
        }
        Optional<Member> to = view.member(best.link().to());
        if (best.state() == LinkState.DOWN || to.isEmpty()) {
            return best;
        }
        return switch (to.get().state()) {
            case DEAD -> toNobody(best.link(), to.get(), now);
            // Some may still reach it: only where nothing is known does the verdict of the others speak.
            case UNREACHABLE -> best.state() == LinkState.UNKNOWN ? toNobody(best.link(), to.get(), now) : best;
            case STOPPED -> best.unknownFor(inState(to.get(), now), "not probed while the other end is stopped");
            default -> best;
        };
    }

    private static KnownLink toNobody(LinkId link, Member to, long now) {
        return KnownLink.toNobody(link, inState(to, now), to.name() + " is " + state(to));
    }

    private static double inState(Member member, long now) {
        return (now - member.stateSinceNanos()) / 1e9;
    }

    private static String state(Member member) {
        return member.state().name().toLowerCase(Locale.ROOT);
    }

    private static boolean isGone(MembershipView view, NodeId node) {
        return view.member(node)
                .filter(member -> member.state() != MemberState.LEFT)
                .isEmpty();
    }
}
