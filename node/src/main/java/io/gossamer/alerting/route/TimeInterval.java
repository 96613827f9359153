package io.gossamer.alerting.route;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;

/**
 * Recurring local times. An instant is inside if every non-empty list has a range that contains it.
 *
 * @param minutes of the day
 * @param weekdays Monday is 1
 * @param daysOfMonth -1 is the last day
 */
public record TimeInterval(
        List<Range> minutes,
        List<Range> weekdays,
        List<Range> daysOfMonth,
        List<Range> months,
        List<Range> years,
        ZoneId location) {
    /** Inclusive at both ends. It wraps around if {@code first} is greater, as in Friday to Monday. */
    public record Range(int first, int last) {
        boolean contains(int value) {
            return first <= last ? value >= first && value <= last : value >= first || value <= last;
        }
    }

    /** A range of times that crosses midnight belongs to the day on which it starts: Friday night includes early Saturday. */
    public boolean contains(long unixMillis) {
        ZonedDateTime time = Instant.ofEpochMilli(unixMillis).atZone(location);
        int minute = time.getHour() * 60 + time.getMinute();
        return minutes.isEmpty()
                ? allowsDate(time)
                : minutes.stream()
                        .anyMatch(range -> range.contains(minute)
                                && allowsDate(minute < range.first() ? time.minusDays(1) : time));
    }

    private boolean allowsDate(ZonedDateTime time) {
        return allows(weekdays, time.getDayOfWeek().getValue())
                && allowsDay(time.getDayOfMonth(), time.toLocalDate().lengthOfMonth())
                && allows(months, time.getMonthValue())
                && allows(years, time.getYear());
    }

    private boolean allowsDay(int day, int monthLength) {
        return daysOfMonth.isEmpty()
                || daysOfMonth.stream()
                        .anyMatch(range -> day >= fromStart(range.first(), monthLength)
                                && day <= fromStart(range.last(), monthLength));
    }

    private static int fromStart(int day, int monthLength) {
        return day < 0 ? monthLength + 1 + day : day;
    }

    private static boolean allows(List<Range> ranges, int value) {
        return ranges.isEmpty() || ranges.stream().anyMatch(range -> range.contains(value));
    }
}
