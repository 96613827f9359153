package io.gossamer.logs.format;

import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the timestamps that programs write. Dates such as 01/02/2026, whose order is unknown, are not read. */
final class TimeParser {
    private static final List<String> MONTHS =
            List.of("Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec");
    private static final List<String> WEEKDAYS = List.of("Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun");
    private static final List<ZoneId> UTC = List.of(ZoneOffset.UTC);
    private static final Pattern EPOCH = Pattern.compile("[1-7]\\d{9}(?:\\.\\d{1,9}|(?:\\d{3}){0,3})");

    private final Cursor in;
    private WrittenTime.Missing missing = WrittenTime.Missing.NOTHING;
    /** A leap year stands for a missing one. */
    private int year = 2000;

    private int month = 1;
    private int day = 1;
    /** Whether a year may follow the time, as in {@code Mar  1 10:00:00 2026}. */
    private boolean yearMayFollow;

    private TimeParser(String text, int at) {
        in = new Cursor(text, at);
    }

    /** The date and time that begin at an index. */
    static @Nullable WrittenTime at(String text, int index) {
        TimeParser parser = new TimeParser(text, index);
        return parser.readDate() ? parser.readTime() : null;
    }

    /** A time without a date. */
    static @Nullable WrittenTime timeOfDay(String text) {
        TimeParser parser = new TimeParser(text, 0);
        parser.missing = WrittenTime.Missing.DATE;
        return parser.readTime();
    }

    /** As klog writes it: {@code 0301 10:00:00.000000}. */
    static @Nullable WrittenTime monthAndDayAt(String text, int index) {
        TimeParser parser = new TimeParser(text, index);
        parser.missing = WrittenTime.Missing.YEAR;
        parser.month = parser.in.number(2, 2);
        parser.day = parser.in.number(2, 2);
        return parser.in.skip(" ") ? parser.readTime() : null;
    }

    /** A field's value, which may also count seconds, or their fractions, since 1970. */
    static @Nullable WrittenTime ofField(String value) {
        WrittenTime written = at(value, 0);
        if (written != null || !EPOCH.matcher(value).matches()) {
            return written;
        }
        String digits = value.replace(".", "") + "000000000";
        return new WrittenTime(
                LocalDateTime.ofEpochSecond(
                        Long.parseLong(digits, 0, 10, 10), Integer.parseInt(digits, 10, 19, 10), ZoneOffset.UTC),
                WrittenTime.Missing.NOTHING,
                UTC,
                value.length());
    }

    private boolean readDate() {
        if (!in.atDigit() && readName(WEEKDAYS) > 0) {
            in.skip(",");
            in.skip(" ");
        }
        int start = in.at;
        int number = in.number(1, 6);
        boolean read = switch (in.at - start) {
            case 0 -> readMonthFirst();
            case 1, 2 -> {
                day = number;
                month = in.skipOneOf("/- ") ? readName(MONTHS) : -1;
                year = in.skipOneOf("/- ") ? in.number(4, 4) : -1;
                yield true;
            }
            case 4 -> {
                year = number;
                month = in.skipOneOf("-/.") ? in.number(1, 2) : -1;
                day = in.skipOneOf("-/.") ? in.number(1, 2) : -1;
                yield true;
            }
            case 6 -> { // mysqld_safe's 260301
                year = 2000 + number / 10_000;
                month = number / 100 % 100;
                day = number % 100;
                yield true;
            }
            default -> false;
        };
        return read && month > 0 && day > 0 && in.skipOneOf("Tt :_-,\t");
    }

    private boolean readMonthFirst() {
        yearMayFollow = true;
        month = readName(MONTHS);
        if (!in.skip("  ") && !in.skip(" ")) {
            return false;
        }
        day = in.number(1, 2);
        missing = WrittenTime.Missing.YEAR;
        in.skip(",");
        readMissingYear();
        return true;
    }

    private void readMissingYear() {
        int start = in.at;
        int number = missing == WrittenTime.Missing.YEAR && in.skip(" ") ? in.number(4, 5) : -1;
        if (number > 1970
                && number < 2100
                && (!in.hasMore() || " ]".indexOf(in.peek()) >= 0 || in.text.startsWith(": ", in.at))) {
            year = number;
            missing = WrittenTime.Missing.NOTHING;
        } else {
            in.at = start;
        }
    }

    private int readName(List<String> names) {
        for (int i = 0; i < names.size() && Character.isUpperCase(in.peek()); i++) {
            if (in.skip(names.get(i))) {
                return i + 1;
            }
        }
        return -1;
    }

    private @Nullable WrittenTime readTime() {
        in.skip(" ");
        int hour = in.number(1, 2);
        int minute = in.skip(":") ? in.number(2, 2) : -1;
        int second = in.skip(":") ? in.number(2, 2) : -1;
        if (hour < 0 || minute < 0 || second < 0 || year < 1971 || year > 2200) {
            return null;
        }
        int nanos = 0;
        if (in.skipOneOf(".,")) {
            for (int unit = 100_000_000; in.atDigit(); unit /= 10) {
                nanos += unit * in.number(1, 1);
            }
        }
        hour = readHalfOfDay(hour);
        try {
            List<ZoneId> zones = readZone();
            if (yearMayFollow) {
                readMissingYear();
            }
            return new WrittenTime(
                    LocalDateTime.of(year, month, day, hour, minute, second == 60 ? 59 : second, nanos),
                    missing,
                    zones,
                    in.at);
        } catch (DateTimeException notATime) {
            return null;
        }
    }

    private int readHalfOfDay(int hour) {
        int start = in.at;
        if (hour <= 12
                && in.skipOneOf(" \u202f")
                && (in.skip("AM") || in.skip("PM"))
                && !Character.isLetterOrDigit(in.peek())) {
            return hour % 12 + (in.text.charAt(start + 1) == 'P' ? 12 : 0);
        }
        in.at = start;
        return hour;
    }

    private List<ZoneId> readZone() {
        if (in.skipOneOf("Zz")) {
            return UTC;
        }
        int end = in.at;
        in.skip(" ");
        int start = in.at;
        while (Character.isLetter(in.peek()) || in.peek() == '/' || in.peek() == '_') {
            in.at++;
        }
        List<ZoneId> named = ZoneNames.meanings(in.text.substring(start, in.at));
        end = named.isEmpty() ? end : in.at;
        int sign = in.peek() == '-' ? -1 : 1;
        int hours = (in.at == start || named.equals(UTC)) && in.skipOneOf("+-") ? in.number(2, 2) : -1;
        if (hours < 0 || hours > 14) {
            in.at = end;
            return named;
        }
        in.skip(":");
        return List.of(ZoneOffset.ofHoursMinutes(sign * hours, sign * Math.max(0, in.number(2, 2))));
    }
}
