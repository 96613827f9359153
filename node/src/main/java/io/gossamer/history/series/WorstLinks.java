package io.gossamer.history.series;

import io.gossamer.proto.PeriodFigures;
import io.gossamer.proto.SeriesSums;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Keeps the ten worst of the links that it is offered, by downtime, loss and RTT. Not thread-safe. */
public final class WorstLinks {
    private static final int KEPT = 10;
    private static final Comparator<PeriodFigures> BEST_FIRST = Comparator.comparingDouble(
                    PeriodFigures::getDownSeconds)
            .thenComparingDouble(PeriodFigures::getLossRatio)
            .thenComparingDouble(PeriodFigures::getRttP50Seconds);
    private static final Comparator<SeriesSums.Link> WORST_FIRST = Comparator.comparing(
                    SeriesSums.Link::getFigures, BEST_FIRST.reversed())
            .thenComparing(SeriesSums.Link::getName);

    private final List<SeriesSums.Link> links = new ArrayList<>();

    public void offer(SeriesSums.Link link) {
        links.add(link);
        links.sort(WORST_FIRST);
        if (links.size() > KEPT) {
            links.remove(KEPT);
        }
    }

    /** Worst first. */
    public List<SeriesSums.Link> list() {
        return List.copyOf(links);
    }
}
