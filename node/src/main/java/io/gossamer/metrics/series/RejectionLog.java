package io.gossamer.metrics.series;

import io.gossamer.promql.model.Formats;
import io.gossamer.storage.series.Rejection;
import io.gossamer.storage.series.SeriesLimits;
import io.gossamer.text.Escape;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** The samples that were not stored lately, by job and reason. Thread-safe. */
final class RejectionLog {
    private static final long SHOWN_NANOS = Duration.ofMinutes(10).toNanos();

    /** A sender could make up any number of jobs. */
    private static final int SHOWN_MAX = 10;

    private record Entry(long count, long lastNanos) {}

    private final Map<Rejection, Entry> recent = new LinkedHashMap<>();
    private final AtomicLong total = new AtomicLong();

    synchronized void add(Rejection rejection, int count, long nowNanos) {
        total.addAndGet(count);
        expire(nowNanos);
        Entry known = recent.get(rejection);
        if (known != null || recent.size() < (isLimit(rejection) ? 2 : 1) * SHOWN_MAX) {
            recent.put(rejection, new Entry(count + (known == null ? 0 : known.count), nowNanos));
        }
    }

    private void expire(long nowNanos) {
        recent.values().removeIf(entry -> nowNanos - entry.lastNanos > SHOWN_NANOS);
    }

    private static boolean isLimit(Rejection rejection) {
        return rejection.reason() == Rejection.Reason.SOURCE_LIMIT
                || rejection.reason() == Rejection.Reason.SERIES_LIMIT;
    }

    /** The recent refusal of new series that has cost the most samples. */
    synchronized Optional<Rejection> worstLimit(long nowNanos) {
        expire(nowNanos);
        return recent.entrySet().stream()
                .filter(entry -> isLimit(entry.getKey()))
                .max(Comparator.comparingLong(entry -> entry.getValue().count))
                .map(Map.Entry::getKey);
    }

    long total() {
        return total.get();
    }

    synchronized List<String> problems(SeriesLimits limits, long nowNanos) {
        expire(nowNanos);
        return recent.entrySet().stream()
                .map(entry -> describe(entry.getKey(), entry.getValue().count, limits))
                .toList();
    }

    static String describe(Rejection rejection, long count, SeriesLimits limits) {
        String cause = switch (rejection.reason()) {
            case TOO_OLD -> "they are older than metrics.retention; check the sender's clock";
            case TOO_NEW ->
                "they are over " + SeriesLimits.FUTURE_MAX.toMinutes()
                        + " minutes in the future; check the sender's clock";
            case INVALID_LABELS ->
                "a series needs 1 to " + SeriesLimits.LABELS_MAX + " named labels, of at most "
                        + SeriesLimits.LABEL_CHARACTERS_MAX + " characters in all";
            case TOO_LARGE ->
                "a histogram may take at most " + SeriesLimits.PAYLOAD_BYTES_MAX + " bytes; use fewer buckets";
            case INVALID_HISTOGRAM -> "a histogram has a negative count or impossible buckets";
            case SOURCE_LIMIT ->
                "the job has reached the limit of " + limits.sourceSeriesMax()
                        + " series; remove a label with many values, or raise metrics.series_per_job_max";
            case SERIES_LIMIT ->
                "this node has reached the limit of " + limits.seriesMax() + " series; raise metrics.series_max";
        };
        String job = rejection.source().isEmpty()
                ? "without a job"
                : "of job " + Formats.quote(Escape.truncate(rejection.source(), 100));
        return String.format(
                Locale.ROOT, "Dropped %,d metric %s %s: %s", count, count == 1 ? "sample" : "samples", job, cause);
    }
}
