package io.gossamer.storage.archive;

import io.gossamer.model.LinkState;
import io.gossamer.model.LinkSummary;
import io.gossamer.storage.history.Rollup;
import java.util.List;

/** A raw window or a rollup of one link, with the time the link spent in each state. The rest of the time was not measured. */
public record SeriesRow(LinkSummary summary, int upMillis, int degradedMillis, int downMillis) {
    /** The row of a raw window. */
    public static SeriesRow of(LinkSummary window) {
        int length = window.window().lengthMillis();
        LinkState state = window.state();
        return new SeriesRow(
                window,
                state == LinkState.UP ? length : 0,
                state == LinkState.DEGRADED ? length : 0,
                state == LinkState.DOWN ? length : 0);
    }

    /** Merges the rows of one step. */
    static SeriesRow merge(List<SeriesRow> parts, int stepMillis) {
        Rollup rollup = new Rollup(parts.get(0).summary, stepMillis);
        parts.subList(1, parts.size()).forEach(part -> rollup.add(part.summary));
        int up = 0;
        int degraded = 0;
        int down = 0;
        for (SeriesRow part : parts) {
            up += part.upMillis;
            degraded += part.degradedMillis;
            down += part.downMillis;
        }
        return new SeriesRow(rollup.summary(), up, degraded, down);
    }

    public long startMillis() {
        return summary.window().startUnixMillis();
    }

    int measuredMillis() {
        return upMillis + degradedMillis + downMillis;
    }

    /** Whether this rollup was made from more data than another one of the same step. */
    boolean isFullerThan(SeriesRow other) {
        // The time in which a peer is dead adds downtime but no probes.
        int byProbes =
                Long.compare(summary.counts().sent(), other.summary.counts().sent());
        return byProbes == 0 ? measuredMillis() > other.measuredMillis() : byProbes > 0;
    }
}
