package io.gossamer.history.reports;

import io.gossamer.core.time.TimeRange;
import java.time.DayOfWeek;
import java.time.LocalDate;

/** The calendar periods of scheduled reports, in UTC. Weeks start on Monday. */
public enum ReportPeriod {
    DAY,
    WEEK,
    MONTH;

    /** The most recent period that has ended. */
    TimeRange lastBefore(long nowMillis) {
        LocalDate today = LocalDate.ofEpochDay(nowMillis / TimeRange.DAY_MILLIS);
        return switch (this) {
            case DAY -> range(today.minusDays(1), today);
            case WEEK -> range(today.with(DayOfWeek.MONDAY).minusWeeks(1), today.with(DayOfWeek.MONDAY));
            case MONTH -> range(today.withDayOfMonth(1).minusMonths(1), today.withDayOfMonth(1));
        };
    }

    private static TimeRange range(LocalDate start, LocalDate end) {
        return TimeRange.checkedMillis(
                start.toEpochDay() * TimeRange.DAY_MILLIS, end.toEpochDay() * TimeRange.DAY_MILLIS);
    }
}
