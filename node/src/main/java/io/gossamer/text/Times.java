package io.gossamer.text;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The grammar for points in time: ISO 8601 dates and times, Unix times, and durations relative to now. Text that is invalid or has
 * two readings raises {@link IllegalArgumentException} with a message for the user.
 */
public final class Times {
    /** A short list of accepted forms, for help and errors. */
    public static final String EXAMPLES = "2h, 2026-03-01, '2026-03-01 10:00' or 2026-03-01T10:00:00+01:00";

    private static final Pattern DATE_TIME = Pattern.compile("(?<date>\\d{4}[-/]\\d\\d[-/]\\d\\d|\\d{8})"
            + "(?:(?:[Tt]|\\h+)(?<time>\\d?\\d:\\d\\d(?::\\d\\d(?:[.,]\\d{1,9})?)?|\\d{6}|\\d{4})\\h*(?<zone>\\S*))?");
    private static final Pattern RELATIVE = Pattern.compile("(?:(?:now\\h*)?([-+])\\h*)?([\\d.P].*?)(\\h+ago)?");

    private Times() {}

    /** Parses a time; a plain duration means that long ago. {@code zone} applies to text without an offset. */
    public static Instant parse(String text, Instant now, ZoneId zone) {
        return read(text.strip(), now, zone);
    }

    /** Parses the start of a range, which may also be {@code all}: ten years ago, the longest retention of any store. */
    public static Instant parseStart(String text, Instant now, ZoneId zone) {
        return text.strip().equalsIgnoreCase("all") ? now.minus(Duration.ofDays(3650)) : parse(text, now, zone);
    }

    private static Instant read(String text, Instant now, ZoneId zone) {
        LocalDate today = LocalDate.ofInstant(now, zone);
        int day = List.of("yesterday", "today", "tomorrow").indexOf(text.toLowerCase(Locale.ROOT));
        if (day >= 0) {
            return today.plusDays(day - 1L).atStartOfDay(zone).toInstant();
        }
        if (text.equalsIgnoreCase("now")) {
            return now;
        }
        rejectAmbiguous(text);
        if (text.matches("(@\\d{1,11}|\\d{10})(\\.\\d{1,9})?")) {
            BigDecimal seconds = new BigDecimal(text.replace("@", ""));
            return Instant.ofEpochSecond(
                    seconds.longValue(),
                    seconds.remainder(BigDecimal.ONE).movePointRight(9).longValue());
        }
        if (text.matches("@?\\d{13}")) {
            return Instant.ofEpochMilli(Long.parseLong(text.replace("@", "")));
        }
        Matcher dateTime = DATE_TIME.matcher(text.matches("\\d?\\d:\\d\\d(:\\d\\d)?") ? today + " " + text : text);
        if (!text.matches("\\d+") && dateTime.matches()) {
            try {
                return absolute(dateTime, zone);
            } catch (DateTimeException wrong) {
                throw invalid(text, "is not a valid date, time of day or time zone");
            }
        }
        Matcher relative = RELATIVE.matcher(text);
        if (!relative.matches() || relative.group(2).matches(".*[-:/].*")) {
            throw invalid(text, "is not a time such as " + EXAMPLES);
        }
        boolean forward = relative.group(3) == null && "+".equals(relative.group(1));
        return now.plus(Durations.parseOrSeconds(relative.group(2)).multipliedBy(forward ? 1 : -1));
    }

    private static void rejectAmbiguous(String text) {
        if (text.matches("[-+][\\d.]+")) {
            throw invalid(text, "is ambiguous: add a unit, as in " + text + "m");
        }
        if (text.matches("(19|20)\\d\\d(0[1-9]|1[0-2])(0[1-9]|[12]\\d|3[01])")) {
            String date = text.substring(0, 4) + "-" + text.substring(4, 6) + "-" + text.substring(6);
            throw invalid(
                    text, "is ambiguous: write " + date + " for the date, or " + text + "s for a number of seconds");
        }
        if (text.matches("\\d?\\d[-/.]\\d?\\d[-/.]\\d{2,4}( .*)?")) {
            throw invalid(text, "is ambiguous: day and month could be in either order; write YYYY-MM-DD");
        }
    }

    private static Instant absolute(Matcher parts, ZoneId defaultZone) {
        LocalDate date = LocalDate.parse(parts.group("date").replaceAll("[-/]", ""), DateTimeFormatter.BASIC_ISO_DATE);
        String time = parts.group("time");
        if (time == null) {
            return date.atStartOfDay(defaultZone).toInstant();
        }
        String extended = time.contains(":")
                ? time.replaceFirst("^\\d:", "0$0").replace(',', '.')
                : time.replaceAll("\\d\\d(?=\\d)", "$0:");
        // The instant parser also knows 24:00:00 and leap seconds.
        LocalDateTime local = extended.length() == 5
                ? date.atTime(LocalTime.parse(extended))
                : LocalDateTime.ofInstant(Instant.parse(date + "T" + extended + "Z"), ZoneOffset.UTC);
        ZoneId zone = zone(parts, defaultZone);
        List<ZoneOffset> offsets = zone.getRules().getValidOffsets(local);
        if (offsets.isEmpty()) {
            throw invalid(parts.group(), "does not exist in " + zone + " because the clocks go forward; add an offset");
        }
        if (offsets.size() > 1) {
            throw invalid(
                    parts.group(),
                    "is ambiguous: it occurs twice in " + zone + "; add " + offsets.get(0) + " or " + offsets.get(1));
        }
        return local.toInstant(offsets.get(0));
    }

    private static ZoneId zone(Matcher parts, ZoneId defaultZone) {
        String name = parts.group("zone");
        if (name.matches("(?i)z|utc|gmt")) {
            return ZoneOffset.UTC;
        }
        if (name.matches("[A-Z]{3,4}")) {
            throw invalid(
                    parts.group(),
                    "is ambiguous: write an offset such as +01:00 or a region such as Europe/Berlin instead of "
                            + name);
        }
        return name.isEmpty() ? defaultZone : ZoneId.of(name);
    }

    private static IllegalArgumentException invalid(String text, String problem) {
        return new IllegalArgumentException("'" + Escape.truncate(text, 64) + "' " + problem);
    }
}
