package io.gossamer.network.probe.path;

import io.gossamer.model.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * One trace that is over.
 *
 * @param sourcePort of the flow, which is one of those that the probes of the link take
 * @param startedUnixMillis by this host's clock
 * @param hops by distance, without a gap from 1 on
 * @param end why it ended there
 */
public record TracedPath(NodeId to, int sourcePort, long startedUnixMillis, List<Hop> hops, End end) {
    /** Hops are cleared only if they would seldom look so well behind the fault. */
    private static final double CHANCE_MAX = 0.05;
    /** A router that misses so much more than the last hop withholds its answers. */
    private static final double EXCESS_MAX = 0.4;

    /** How a trace ends. */
    public enum End {
        /** The target answered. */
        REACHED,
        /** Several places in a row said nothing, nor did the target. */
        SILENT,
        /** Somebody said that there is no way to the target, or none that is allowed; or the target, that nothing listens there. */
        REFUSED
    }

    public TracedPath {
        hops = List.copyOf(hops);
    }

    public boolean isReached() {
        return end == End.REACHED;
    }

    /**
     * Where this way leaves another one: the first distance at which both heard somebody and not the same one. Places that said nothing
     * are no difference, nor is what another flow passes: routers may well send it another way.
     */
    public Optional<Change> changeSince(TracedPath before) {
        if (!isOfFlow(before)) {
            return Optional.empty();
        }
        for (int i = 0; i < Math.min(hops.size(), before.hops.size()); i++) {
            Hop now = hops.get(i);
            Hop then = before.hops.get(i);
            boolean bothHeard = !now.from().isEmpty() && !then.from().isEmpty();
            if (bothHeard && now.from().stream().noneMatch(then.from()::contains)) {
                return Optional.of(
                        new Change(now.ttl(), then.from().get(0), now.from().get(0)));
            }
        }
        return Optional.empty();
    }

    /** Can the two be compared? */
    public boolean isOfFlow(TracedPath other) {
        return sourcePort == other.sourcePort;
    }

    /** At a distance somebody else stands now. */
    public record Change(int ttl, String before, String now) {}

    /**
     * Between which places packets get lost, by the rule of fbtracert (Facebook, 2016): a place is suspect only if the loss is there at
     * every later place too, the target among them. A router that is slow to tell of expired packets (RFC 1812 §4.3.2.8 has it limit
     * them) loses nothing that passes it, so that a silent place before one that answers is no fault; and what no later place shows
     * is none either.
     *
     * @return absent when nothing is lost on the way to the target
     */
    public Optional<Segment> suspect() {
        if (hops.isEmpty() || hops.get(hops.size() - 1).lost() == 0) {
            return Optional.empty();
        }
        int first = hops.size() - 1;
        while (first > 0 && showsLoss(hops.get(first - 1))) {
            first--;
        }
        double lastRatio = lossRatio(hops.get(hops.size() - 1));
        List<Hop> losing = hops.subList(first, hops.size()).stream()
                .filter(hop -> hop.answered() > 0 && lossRatio(hop) - lastRatio < EXCESS_MAX)
                .toList();
        Optional<Hop> next = losing.stream().findFirst();
        Optional<Hop> last = lastCleared(
                first,
                losing.stream().mapToDouble(TracedPath::lossRatio).average().orElse(1));
        List<Hop> between = hops.subList(
                last.map(Hop::ttl).orElse(0), next.map(hop -> hop.ttl() - 1).orElse(hops.size()));
        int silent = (int) between.stream().filter(hop -> hop.answered() == 0).count();
        return Optional.of(new Segment(last, next, silent, between.size() == silent));
    }

    /** A router's first missing answer may be its rate limit; see {@link PathTrace}. */
    private static boolean showsLoss(Hop router) {
        return router.answered() == 0 || router.lost() > 1;
    }

    private static double lossRatio(Hop hop) {
        return (double) hop.lost() / Math.max(1, hop.sent());
    }

    /** The last of the first {@code count} hops that is unlikely to lie behind a fault with this loss ratio. */
    private Optional<Hop> lastCleared(int count, double loss) {
        double chance = 1;
        for (int i = count - 1; i >= 0; i--) {
            Hop hop = hops.get(i);
            if (!showsLoss(hop)) {
                // Binomial: of losing no more than it did, which is none or one.
                chance *= StrictMath.pow(1 - loss, hop.sent())
                        + hop.lost() * (hop.sent() * loss) * StrictMath.pow(1 - loss, hop.sent() - 1);
                if (chance <= CHANCE_MAX) {
                    return Optional.of(hop);
                }
            }
        }
        return Optional.empty();
    }

    /**
     * Where the loss begins.
     *
     * @param after the last place that is cleared; absent: none is
     * @param before the first place beyond at which something still answers; absent: nothing does
     * @param silent places between them that never answered: the loss may begin at any of them
     * @param exact no router between them answered
     */
    public record Segment(Optional<Hop> after, Optional<Hop> before, int silent, boolean exact) {
        /** In words: "between 10.0.1.1 (hop 1) and 10.0.2.1 (hop 2)". */
        public String words() {
            String from = after.map(hop -> name(hop)).orElse("the source");
            return before.map(hop ->
                            "between " + from + " and " + name(hop) + (exact ? "" : ", cannot tell at which hop"))
                    .orElse(after.isPresent() ? "after " + from : "on the way out of the source");
        }

        private static String name(Hop hop) {
            return (hop.isTarget() ? "the target " : "") + hop.from().get(0) + " (hop " + hop.ttl() + ")";
        }
    }
}
