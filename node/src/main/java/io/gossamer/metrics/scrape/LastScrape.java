package io.gossamer.metrics.scrape;

import io.gossamer.metrics.model.Labels;
import io.gossamer.metrics.promql.QueryResult;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/** Finds the series of a target's last scrape by another node or process, so that those which have vanished since can be ended. */
public interface LastScrape {
    /** Blocks. */
    Set<Labels> series(Labels target, long beforeMillis, boolean anyNode);

    /** They are the ones with a sample at the time of the target's last {@code up}. Older ones than the lookback have ended by themselves. */
    static Set<Labels> find(Labels target, long beforeMillis, BiFunction<String, Long, QueryResult> query) {
        Labels up = target.with(Labels.NAME, "up");
        return query.apply(up + "[5m]", beforeMillis - 1).series().stream()
                .filter(series -> series.labels().equals(up))
                .flatMap(series ->
                        query
                                .apply(
                                        target + "[1ms]",
                                        series.samples().time(series.samples().size() - 1))
                                .series()
                                .stream())
                .map(QueryResult.Series::labels)
                .collect(Collectors.toSet());
    }
}
