package io.gossamer.metrics.scrape;

import io.gossamer.metrics.series.SampleSink;
import io.gossamer.promql.QueryResult;
import io.gossamer.promql.model.Labels;
import io.gossamer.promql.model.Samples;
import io.gossamer.storage.database.StorageException;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Finds the series of a target's earlier scrapes, so that those which vanished while it changed hands can be ended. They are the ones with a
 * sample at the time of an {@code up}. Older ones than the lookback have ended by themselves.
 */
public interface LastScrape {
    /** Runs an instant query on this node or on all. Blocks. */
    QueryResult query(String text, long millis, boolean anyNode);

    /** The series of the last scrape before a time. */
    default Set<Labels> series(Labels target, long beforeMillis, boolean anyNode) {
        OptionalLong last = times(target, beforeMillis, anyNode).max();
        return last.isEmpty() ? Set.of() : seriesAt(target, last.getAsLong(), anyNode);
    }

    /** Ends the series of this node's last scrape that the next scraper did not find. Without a copy, that one could not know of them. */
    default void endMissed(Labels target, long beforeMillis, SampleSink sink) throws StorageException {
        OptionalLong own = times(target, beforeMillis, false).max();
        OptionalLong next = own.isEmpty()
                ? own
                : times(target, beforeMillis, true)
                        .filter(time -> time > own.getAsLong())
                        .min();
        if (next.isPresent()) {
            Set<Labels> continued = seriesAt(target, next.getAsLong(), true);
            for (Labels series : seriesAt(target, own.getAsLong(), false)) {
                if (!continued.isEmpty() && !continued.contains(series)) {
                    sink.add(series, next.getAsLong(), Samples.STALE);
                }
            }
        }
    }

    private LongStream times(Labels target, long beforeMillis, boolean anyNode) {
        Labels up = target.with(Labels.NAME, "up");
        return query(up + "[5m]", beforeMillis - 1, anyNode).series().stream()
                .filter(series -> series.labels().equals(up))
                .flatMapToLong(
                        series -> IntStream.range(0, series.samples().size()).mapToLong(series.samples()::time));
    }

    private Set<Labels> seriesAt(Labels target, long millis, boolean anyNode) {
        return query(target + "[1ms]", millis, anyNode).series().stream()
                .map(QueryResult.Series::labels)
                .collect(Collectors.toSet());
    }
}
