package io.gossamer.alerting.analysis.file;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.Month;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads times as programs and spreadsheets write them. A time without an offset is taken as UTC. */
final class TimeCells {
    private static final Pattern NUMBER = Pattern.compile("\\d+([.,]\\d+)?([eE]\\+?\\d+)?");
    private static final Pattern COMPACT =
            Pattern.compile("((?:19|20)\\d\\d)(\\d\\d)(\\d\\d)[T_ -]?(\\d\\d)(\\d\\d)(\\d\\d)Z?");
    private static final Pattern CLOCK = Pattern.compile(
            "(?i)(?:(?<=\\d)T|(?<!\\d))(\\d{1,2}):(\\d\\d)(?::(\\d\\d)(?:[.,](\\d{1,9}))?)?\\s*(?:([ap])\\.?m\\.?)?\\s*(?:Z|UTC|GMT)?\\s*([+-]\\d\\d(?::?\\d\\d)?)?");
    private static final Pattern FILLER =
            Pattern.compile("(?i)\\b(mon|tue|wed|thu|fri|sat|sun)[a-z]*|\\b(at|utc)\\b|(?<=\\d)(st|nd|rd|th)|[年月日]");
    private static final Pattern TOKEN = Pattern.compile("\\d+|\\p{L}+");
    private static final Pattern NAMED_MONTH =
            Pattern.compile("\\b\\d{1,2}\\.?[ -](?:de )?(\\p{L}{3,})\\.?[ -](?:de )?(?:19|20)\\d\\d\\b");
    private static final Map<String, Integer> MONTHS = months();

    private TimeCells() {}

    private static Map<String, Integer> months() {
        Map<String, Integer> months = new HashMap<>();
        for (Month month : Month.values()) {
            String name = month.name().toLowerCase(Locale.ROOT);
            months.put(name, month.getValue());
            months.put(name.substring(0, 3), month.getValue());
        }
        months.put("sept", Month.SEPTEMBER.getValue());
        return months;
    }

    /** The word that stands for a date's month, if it is not English. */
    static Optional<String> foreignMonth(String line) {
        return NAMED_MONTH
                .matcher(line)
                .results()
                .map(date -> date.group(1))
                .filter(month -> !MONTHS.containsKey(month.toLowerCase(Locale.ROOT)))
                .findFirst();
    }

    static boolean isNumber(String cell) {
        return NUMBER.matcher(cell).matches() && !COMPACT.matcher(cell).matches();
    }

    static boolean isClockOnly(String cell) {
        return CLOCK.matcher(cell).matches();
    }

    static boolean isTime(String cell) {
        return millis(cell, true).isPresent() || millis(cell, false).isPresent();
    }

    /** Unix milliseconds. A number is Unix time in s, ms, µs or ns, by its size. */
    static OptionalLong millis(String cell, boolean dayFirst) {
        if (isNumber(cell)) {
            double number = Double.parseDouble(cell.replace(',', '.'));
            return number >= 1e20
                    ? OptionalLong.empty()
                    : OptionalLong.of(Math.round(
                            number < 1e11
                                    ? number * 1e3
                                    : number < 1e14 ? number : number < 1e17 ? number / 1e3 : number / 1e6));
        }
        try {
            Matcher clock = CLOCK.matcher(COMPACT.matcher(cell).replaceFirst("$1-$2-$3 $4:$5:$6"));
            boolean hasClock = clock.find();
            LocalTime time = hasClock ? time(clock) : LocalTime.MIDNIGHT;
            ZoneOffset offset = hasClock && clock.group(6) != null ? ZoneOffset.of(clock.group(6)) : ZoneOffset.UTC;
            String rest = clock.replaceFirst(" ");
            LocalDate date = hasClock && rest.isBlank() ? LocalDate.EPOCH : date(rest, dayFirst);
            return OptionalLong.of(date.atTime(time).toInstant(offset).toEpochMilli());
        } catch (DateTimeException | NumberFormatException notATime) {
            return OptionalLong.empty();
        }
    }

    private static LocalTime time(Matcher clock) {
        int hour = Integer.parseInt(clock.group(1));
        if (clock.group(5) != null) {
            hour = hour % 12 + (clock.group(5).equalsIgnoreCase("p") ? 12 : 0);
        }
        int nanos = clock.group(4) == null ? 0 : Integer.parseInt((clock.group(4) + "00000000").substring(0, 9));
        return LocalTime.of(
                hour,
                Integer.parseInt(clock.group(2)),
                clock.group(3) == null ? 0 : Integer.parseInt(clock.group(3)),
                nanos);
    }

    private static LocalDate date(String text, boolean dayFirst) {
        List<String> parts = TOKEN.matcher(FILLER.matcher(text).replaceAll(" ").toLowerCase(Locale.ROOT))
                .results()
                .map(match -> match.group())
                .toList();
        if (parts.size() == 1 && parts.get(0).length() == 8) {
            return LocalDate.parse(parts.get(0), DateTimeFormatter.BASIC_ISO_DATE);
        }
        if (parts.size() != 3) {
            throw new DateTimeException("not a date");
        }
        int[] values = parts.stream()
                .mapToInt(part -> MONTHS.containsKey(part) ? MONTHS.get(part) : Integer.parseInt(part))
                .toArray();
        if (values[0] > 9000 || values[2] > 9000) {
            throw new DateTimeException("year out of range");
        }
        if (values[0] > 999) {
            return LocalDate.of(values[0], values[1], values[2]);
        }
        int year = values[2] < 100 ? 2000 + values[2] : values[2];
        boolean monthFirst = MONTHS.containsKey(parts.get(0))
                || (!dayFirst && !MONTHS.containsKey(parts.get(1)) && !text.contains("."));
        return monthFirst ? LocalDate.of(year, values[0], values[1]) : LocalDate.of(year, values[1], values[0]);
    }
}
