package io.gossamer.network.links;

import io.gossamer.model.LinkState;
import io.gossamer.model.NodeId;
import io.gossamer.proto.LinkMeasures;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/** Keeps the worst few of the links that it is given, so that naming them needs no second pass over a large mesh. One thread. */
@NullMarked
final class WorstLinks {
    private static final int LINKS_MAX = 5;

    /** Links of a host that is gone come last, because the host explains them. */
    private static final Comparator<Ranked> WORST_FIRST = Comparator.comparing(Ranked::hostGone)
            .thenComparing(ranked -> ranked.link().state() != LinkState.DOWN)
            .thenComparingDouble(ranked -> -ranked.loss());

    private record Ranked(KnownLink link, boolean hostGone, double loss) {}

    private final Predicate<NodeId> isRunning;
    private final List<Ranked> worst = new ArrayList<>();

    WorstLinks(Predicate<NodeId> isRunning) {
        this.isRunning = isRunning;
    }

    void add(KnownLink link) {
        if (link.state() != LinkState.DOWN && link.state() != LinkState.DEGRADED) {
            return;
        }
        boolean hostGone = !isRunning.test(link.link().from())
                || !isRunning.test(link.link().to());
        worst.add(new Ranked(
                link, hostGone, link.measures().map(LinkMeasures::getLossRatio).orElse(0.0)));
        worst.sort(WORST_FIRST);
        if (worst.size() > LINKS_MAX) {
            worst.remove(LINKS_MAX);
        }
    }

    List<KnownLink> list() {
        return worst.stream().map(Ranked::link).toList();
    }
}
