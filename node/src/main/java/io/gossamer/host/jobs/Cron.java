package io.gossamer.host.jobs;

import io.gossamer.text.Escape;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A schedule in the five fields of crontab(5). Immutable. */
final class Cron {
    private static final Map<String, String> ALIASES = Map.of(
            "@hourly",
            "0 * * * *",
            "@daily",
            "0 0 * * *",
            "@midnight",
            "0 0 * * *",
            "@weekly",
            "0 0 * * 0",
            "@monthly",
            "0 0 1 * *",
            "@yearly",
            "0 0 1 1 *",
            "@annually",
            "0 0 1 1 *");
    private static final List<String> MONTHS =
            List.of("", "jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec");
    private static final List<String> DAYS = List.of("sun", "mon", "tue", "wed", "thu", "fri", "sat");
    private static final Pattern ITEM = Pattern.compile("(\\*|(\\w{1,3})(?:-(\\w{1,3}))?)(?:/([1-9]\\d?))?");
    /** The longest gap between two 29ths of February. */
    private static final int DAYS_MAX = 8 * 366;

    private final BitSet minutes;
    private final BitSet hours;
    private final BitSet days;
    private final BitSet months;
    private final BitSet weekdays;
    /** If both day fields are restricted, either may match. */
    private final boolean eitherDay;

    /** Cron makes up for a run that a clock change skips only if neither its minute nor its hour is a wildcard. */
    private final boolean fixedTime;

    /** Throws IllegalArgumentException with a sentence for the user. */
    Cron(String text) {
        String lower = text.strip().toLowerCase(Locale.ROOT);
        String[] fields = ALIASES.getOrDefault(lower, lower).split("\\s+", -1);
        if (fields.length != 5) {
            throw new IllegalArgumentException("cron needs five fields, such as '0 2 * * *'");
        }
        minutes = field(fields[0], 0, 59, List.of());
        hours = field(fields[1], 0, 23, List.of());
        days = field(fields[2], 1, 31, List.of());
        months = field(fields[3], 1, 12, MONTHS);
        weekdays = field(fields[4], 0, 7, DAYS);
        weekdays.set(7, weekdays.get(0) || weekdays.get(7));
        eitherDay = !fields[2].startsWith("*") && !fields[4].startsWith("*");
        fixedTime = !fields[0].startsWith("*") && !fields[1].startsWith("*");
    }

    private static BitSet field(String text, int min, int max, List<String> names) {
        BitSet values = new BitSet();
        for (String item : text.split(",", -1)) {
            Matcher parts = ITEM.matcher(item);
            boolean valid = parts.matches();
            int first = !valid ? -1 : parts.group(2) == null ? min : value(parts.group(2), names);
            int last = !valid
                    ? -1
                    : parts.group(3) != null
                            ? value(parts.group(3), names)
                            : parts.group(2) == null || parts.group(4) != null ? max : first;
            if (first < min || last > max || last < first) {
                throw new IllegalArgumentException("cron: '" + Escape.truncate(item, 20)
                        + "' is not a value, range or step from " + min + " to " + max);
            }
            for (int value = first;
                    value <= last;
                    value += parts.group(4) == null ? 1 : Integer.parseInt(parts.group(4))) {
                values.set(value);
            }
        }
        return values;
    }

    private static int value(String word, List<String> names) {
        return word.matches("\\d+") ? Integer.parseInt(word) : names.indexOf(word);
    }

    /** The first scheduled time after a moment. A fixed time that a clock change skips is due at the change, and a repeated one counts once. */
    long next(long afterMillis, ZoneId zone) {
        LocalDate day = Instant.ofEpochMilli(afterMillis).atZone(zone).toLocalDate();
        for (int i = 0; i < DAYS_MAX; i++, day = day.plusDays(1)) {
            boolean byDate = days.get(day.getDayOfMonth());
            boolean byWeekday = weekdays.get(day.getDayOfWeek().getValue());
            if (!months.get(day.getMonthValue()) || !(eitherDay ? byDate || byWeekday : byDate && byWeekday)) {
                continue;
            }
            for (int hour = hours.nextSetBit(0); hour >= 0; hour = hours.nextSetBit(hour + 1)) {
                for (int minute = minutes.nextSetBit(0); minute >= 0; minute = minutes.nextSetBit(minute + 1)) {
                    LocalDateTime time = day.atTime(hour, minute);
                    boolean skipped = zone.getRules().getValidOffsets(time).isEmpty();
                    long millis = (skipped
                                    ? zone.getRules().getTransition(time).getInstant()
                                    : time.atZone(zone).toInstant())
                            .toEpochMilli();
                    if (millis > afterMillis && (fixedTime || !skipped)) {
                        return millis;
                    }
                }
            }
        }
        throw new IllegalArgumentException("cron: this day never comes");
    }
}
