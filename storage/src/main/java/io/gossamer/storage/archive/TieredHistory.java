package io.gossamer.storage.archive;

import io.gossamer.model.LinkId;
import io.gossamer.model.LinkSummary;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.history.LinkHistoryReader;
import io.gossamer.storage.history.RocksLinkHistory;
import io.gossamer.storage.history.Rollup;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Link history at three resolutions: raw windows, minutes and hours. Reads use the coarsest rows that fit the request.
 *
 * <p>Rollups are always computed from the raw rows of a whole hour, and a stored watermark advances afterwards. A crash therefore
 * repeats work but never counts a row twice, and backfill is the normal procedure starting from zero. A row that arrives for a time
 * before the watermark moves the watermark back first.
 *
 * <p>Any thread may read and append. One thread at a time rolls up.
 */
public final class TieredHistory implements LinkHistoryReader {
    public static final int WINDOW_MILLIS = 10_000;
    public static final int MINUTE_MILLIS = 60_000;
    public static final int HOUR_MILLIS = 3_600_000;

    final SeriesTable raw;
    final SeriesTable minutes;
    final SeriesTable hours;
    final RocksLinkHistory windows;
    private final Table metadata;
    private final String watermarkKey;

    // Guarded by this.
    private long oldestAppendedMillis = Long.MAX_VALUE;
    /** A rewind that could not be stored yet. */
    private volatile long pendingRewindMillis = Long.MAX_VALUE;

    TieredHistory(RocksLinkHistory windows, Table raw, Table minutes, Table hours, Table metadata) {
        this.windows = windows;
        this.raw = new SeriesTable(raw, WINDOW_MILLIS);
        this.minutes = new SeriesTable(minutes, MINUTE_MILLIS);
        this.hours = new SeriesTable(hours, HOUR_MILLIS);
        this.metadata = metadata;
        this.watermarkKey = "watermark." + raw.name();
    }

    /** Every raw row before this time is part of the rollups. */
    public long watermarkMillis() throws StorageException {
        return Math.min(pendingRewindMillis, metadata.getLong(watermarkKey).orElse(0));
    }

    /** Stores raw windows, even while the archive database is failing. */
    public synchronized void append(List<LinkSummary> summaries) throws StorageException {
        long oldest = Long.MAX_VALUE;
        for (LinkSummary summary : summaries) {
            oldest = Math.min(oldest, floor(summary.window().startUnixMillis(), HOUR_MILLIS));
        }
        oldestAppendedMillis = Math.min(oldestAppendedMillis, oldest);
        try {
            if (oldest < watermarkMillis()) {
                metadata.putLong(watermarkKey, oldest);
            }
        } catch (StorageException e) {
            pendingRewindMillis = Math.min(pendingRewindMillis, oldest);
        }
        windows.append(summaries);
    }

    /** Rolls up the next hour that ends at or before the given time. Returns false if there was none. */
    public boolean rollUpNextHour(long settledMillis) throws StorageException {
        long limit = floor(settledMillis, HOUR_MILLIS);
        long watermark;
        synchronized (this) {
            watermark = watermarkMillis();
            oldestAppendedMillis = Long.MAX_VALUE;
        }
        if (watermark >= limit) {
            return false;
        }
        long hour = Math.max(watermark, raw.table().nextBucketMillis(watermark));
        if (hour < limit) {
            for (LinkId link : raw.links(hour, hour + HOUR_MILLIS)) {
                rollUp(link, hour);
            }
        }
        synchronized (this) {
            metadata.putLong(watermarkKey, Math.min(oldestAppendedMillis, hour < limit ? hour + HOUR_MILLIS : limit));
            pendingRewindMillis = Long.MAX_VALUE;
        }
        return true;
    }

    private void rollUp(LinkId link, long hour) throws StorageException {
        List<SeriesRow> rows = new ArrayList<>();
        raw.scan(link, hour, hour + HOUR_MILLIS, rows::add);
        if (rows.isEmpty()) {
            return;
        }
        SeriesRow whole;
        try {
            whole = SeriesRow.merge(rows, HOUR_MILLIS);
        } catch (ArithmeticException e) {
            // Absurd counts from one peer must not block the rollups of all others.
            metadata.store().tally().count("rows_skipped");
            return;
        }
        if (hours.hasFuller(whole)) {
            return;
        }
        Map<Long, List<SeriesRow>> byMinute = rows.stream()
                .collect(Collectors.groupingBy(
                        row -> row.startMillis() / MINUTE_MILLIS, TreeMap::new, Collectors.toList()));
        metadata.store().write((handle, batch) -> {
            for (List<SeriesRow> minute : byMinute.values()) {
                minutes.put(handle, batch, SeriesRow.merge(minute, MINUTE_MILLIS));
            }
            hours.put(handle, batch, whole);
        });
    }

    /**
     * Visits rows that together cover [from, to) once, oldest first, until the visitor returns false. No row crosses a multiple of
     * {@code stepMillis} or an end of the range, unless finer rows have expired: then a row counts where it starts.
     */
    public void scan(LinkId link, long from, long to, long stepMillis, Predicate<SeriesRow> visitor)
            throws StorageException {
        long start = Math.max(0, from);
        if (start >= to) {
            return;
        }
        Extent extent = extent();
        NavigableSet<Long> cuts =
                new TreeSet<>(List.of(to, extent.rawFrom, extent.minutesFrom, extent.hoursFrom, extent.rolledUntil));
        for (int unit : new int[] {MINUTE_MILLIS, HOUR_MILLIS}) {
            cuts.add(floor(start + unit - 1, unit));
            cuts.add(floor(to, unit));
        }
        for (long end : cuts.subSet(start, false, to, true)) {
            if (!choose(extent, start, end, stepMillis).scan(link, start, end, visitor)) {
                return;
            }
            start = end;
        }
    }

    /** Which times each resolution covers. */
    private record Extent(long rawFrom, long minutesFrom, long hoursFrom, long rolledUntil) {}

    private Extent extent() throws StorageException {
        long rawFrom = raw.table().oldestMillis();
        try {
            return new Extent(
                    rawFrom,
                    minutes.table().oldestMillis(),
                    hours.table().oldestMillis(),
                    Math.max(rawFrom, watermarkMillis()));
        } catch (StorageException e) {
            // Raw rows stay readable without the archive, whose failure is reported by its maintenance.
            return new Extent(0, Long.MAX_VALUE, Long.MAX_VALUE, 0);
        }
    }

    private SeriesTable choose(Extent extent, long start, long end, long stepMillis) {
        if (start >= extent.rolledUntil) {
            return raw;
        }
        if (start >= extent.hoursFrom && aligned(HOUR_MILLIS, start, end, stepMillis)) {
            return hours;
        }
        if (start >= extent.minutesFrom && (start < extent.rawFrom || aligned(MINUTE_MILLIS, start, end, stepMillis))) {
            return minutes;
        }
        return start >= extent.rawFrom ? raw : hours;
    }

    private static boolean aligned(int unit, long start, long end, long step) {
        return start % unit == 0 && end % unit == 0 && step % unit == 0;
    }

    private static long floor(long millis, int unit) {
        return Math.floorDiv(millis, unit) * unit;
    }

    /** The finest resolution at which all stored rows of a link in [from, to) can be read. */
    public int resolutionMillis(LinkId link, long from, long to) throws StorageException {
        int[] resolution = {WINDOW_MILLIS};
        scan(link, floor(from, HOUR_MILLIS), to, WINDOW_MILLIS, row -> {
            int length = row.summary().window().lengthMillis();
            resolution[0] = length == MINUTE_MILLIS || length == HOUR_MILLIS ? length : WINDOW_MILLIS;
            return false;
        });
        return resolution[0];
    }

    @Override
    public List<LinkSummary> read(LinkId link, long fromUnixMillis, long toUnixMillis, int limit)
            throws StorageException {
        return windows.read(link, fromUnixMillis, toUnixMillis, limit);
    }

    @Override
    public List<LinkSummary> readSteps(LinkId link, long fromUnixMillis, long toUnixMillis, int stepMillis, int limit)
            throws StorageException {
        LinkHistoryReader.check(fromUnixMillis, toUnixMillis, limit);
        StepCollector steps = new StepCollector(stepMillis, limit);
        scan(link, fromUnixMillis, toUnixMillis, stepMillis, steps::add);
        steps.closeStep();
        return steps.closed;
    }

    /** Merges consecutive rows into steps. */
    private static final class StepCollector {
        private final List<LinkSummary> closed = new ArrayList<>();
        private final int stepMillis;
        private final int limit;
        private @Nullable Rollup open;

        StepCollector(int stepMillis, int limit) {
            this.stepMillis = stepMillis;
            this.limit = limit;
        }

        boolean add(SeriesRow row) {
            if (open != null && open.covers(row.summary())) {
                open.add(row.summary());
                return true;
            }
            closeStep();
            open = closed.size() < limit ? new Rollup(row.summary(), stepMillis) : null;
            return open != null;
        }

        void closeStep() {
            if (open != null) {
                closed.add(open.summary());
            }
        }
    }

    @Override
    public List<LinkId> links() throws StorageException {
        return List.copyOf(links(0, Long.MAX_VALUE));
    }

    /** Every link with rows in [from, to), and possibly some with rows only near that range. */
    public SortedSet<LinkId> links(long from, long to) throws StorageException {
        SortedSet<LinkId> links = hours.links(from, to);
        links.addAll(windows.links());
        return links;
    }
}
