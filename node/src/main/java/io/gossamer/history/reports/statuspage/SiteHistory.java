package io.gossamer.history.reports.statuspage;

import com.google.protobuf.util.Timestamps;
import io.gossamer.core.time.TimeRange;
import io.gossamer.history.series.ArchiveNodes;
import io.gossamer.history.series.EndSelector;
import io.gossamer.history.series.HistorySteps;
import io.gossamer.history.series.MeshScan;
import io.gossamer.history.series.SeriesGroup;
import io.gossamer.proto.PeriodFigures;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * One target's last 90 days.
 *
 * @param days oldest first, ending with today
 */
record SiteHistory(PeriodFigures total, List<Day> days) {
    static final int DAYS = 90;

    /** The coarsest rollup. Where a zone's offset is no whole hour, an hour counts for the day in which it begins. */
    private static final long HOUR_MILLIS = 3_600_000;

    /** @param seconds the day's length, or what has passed of today */
    record Day(LocalDate date, PeriodFigures figures, double seconds) {}

    /** Reads the history of the whole mesh. Blocks. */
    static Map<String, SiteHistory> read(ArchiveNodes nodes, Collection<String> targets, ZoneId zone, long nowMillis) {
        LocalDate today = date(nowMillis, zone);
        long midnight = today.minusDays(DAYS - 1).atStartOfDay(zone).toInstant().toEpochMilli();
        TimeRange range = HistorySteps.wholeWindows(
                TimeRange.checkedMillis(Math.ceilDiv(midnight, HOUR_MILLIS) * HOUR_MILLIS, nowMillis));
        MeshScan scan = new MeshScan(
                nodes, new MeshScan.Query(range, HOUR_MILLIS, EndSelector.ALL, EndSelector.ALL, false, true));
        Map<String, SiteHistory> histories = new HashMap<>();
        for (String target : targets) {
            SeriesGroup hours = new SeriesGroup(range, HOUR_MILLIS, true);
            // A selector cannot spell every name, so it gives a prefix.
            scan.run(EndSelector.parse(target.replaceFirst("[=,].*", "*")), (from, slice) -> {
                if (slice.getTo().getName().equals(target)) {
                    hours.add(from, slice);
                }
            });
            Map<LocalDate, List<PeriodFigures>> byDate = hours.steps(true).stream()
                    .collect(Collectors.groupingBy(hour -> date(Timestamps.toMillis(hour.getStart()), zone)));
            histories.put(
                    target,
                    new SiteHistory(
                            hours.total(),
                            today.minusDays(DAYS - 1)
                                    .datesUntil(today.plusDays(1))
                                    .map(date -> day(date, byDate.getOrDefault(date, List.of()), range))
                                    .toList()));
        }
        return histories;
    }

    private static LocalDate date(long millis, ZoneId zone) {
        return LocalDate.ofInstant(Instant.ofEpochMilli(millis), zone);
    }

    private static Day day(LocalDate date, List<PeriodFigures> hours, TimeRange range) {
        double seconds = 0;
        double covered = 0;
        double available = 0;
        double down = 0;
        for (PeriodFigures hour : hours) {
            long start = Timestamps.toMillis(hour.getStart());
            double length = range.overlapMillis(start, start + HOUR_MILLIS) / 1e3;
            seconds += length;
            covered += length * hour.getCoverageRatio();
            available += hour.getUpSeconds() + hour.getDegradedSeconds();
            down += hour.getDownSeconds();
        }
        PeriodFigures.Builder figures = PeriodFigures.newBuilder();
        if (available + down > 0) {
            figures.setAvailabilityRatio(available / (available + down)).setCoverageRatio(covered / seconds);
        }
        return new Day(date, figures.build(), seconds);
    }
}
