package io.gossamer.alerting.config;

import io.gossamer.alerting.route.TimeInterval;
import io.gossamer.alerting.route.TimeInterval.Range;
import io.gossamer.config.ConfigKey;
import io.gossamer.config.ConfigValues;
import io.gossamer.config.value.Plurals;
import io.gossamer.config.value.Scalars;
import io.gossamer.config.value.ValueType;
import io.gossamer.config.value.ValueType.WrongValueException;
import java.time.DayOfWeek;
import java.time.Month;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToIntFunction;

/** Reads named time intervals in Alertmanager's format. */
final class TimeIntervalSchema {
    private static final ValueType<String> TIME =
            Scalars.text("a time from 00:00 to 24:00", "([01]?\\d|2[0-3]):[0-5]\\d|24:00");
    private static final ConfigKey<String> START = ConfigKey.field("start_time", TIME);
    private static final ConfigKey<String> END = ConfigKey.field("end_time", TIME);
    private static final ConfigKey<List<ConfigValues>> TIMES =
            ConfigKey.field("times", Plurals.list(ConfigValues.mapping(START, END)), "[]");
    private static final ConfigKey<List<Range>> WEEKDAYS =
            ranges("weekdays", "monday:friday", text -> named(text, DayOfWeek.values()), true);
    private static final ConfigKey<List<Range>> DAYS =
            ranges("days_of_month", "1:5 or -1", text -> number(text, -31, 31), false);
    private static final ConfigKey<List<Range>> MONTHS =
            ranges("months", "may:august", text -> named(text, Month.values()), true);
    private static final ConfigKey<List<Range>> YEARS =
            ranges("years", "2030:2032", text -> number(text, 1970, 9999), false);
    private static final ConfigKey<ZoneId> LOCATION = ConfigKey.field("location", Scalars.timeZone(), "UTC");
    private static final ConfigKey<String> NAME = ConfigKey.field("name", Scalars.line());
    private static final ConfigKey<List<ConfigValues>> INTERVALS = ConfigKey.field(
            "time_intervals", Plurals.list(ConfigValues.mapping(TIMES, WEEKDAYS, DAYS, MONTHS, YEARS, LOCATION)));

    static final ValueType<List<ConfigValues>> TYPE = Plurals.list(ConfigValues.mapping(NAME, INTERVALS));

    private TimeIntervalSchema() {}

    static Map<String, List<TimeInterval>> bind(List<ConfigValues> entries) throws WrongValueException {
        Map<String, List<TimeInterval>> byName = new TreeMap<>();
        for (ConfigValues entry : entries) {
            List<TimeInterval> intervals = new ArrayList<>();
            for (ConfigValues each : entry.get(INTERVALS)) {
                intervals.add(new TimeInterval(
                        minutes(each.get(TIMES)),
                        each.get(WEEKDAYS),
                        each.get(DAYS),
                        each.get(MONTHS),
                        each.get(YEARS),
                        each.get(LOCATION)));
            }
            if (byName.put(entry.get(NAME), intervals) != null) {
                throw entry.error(NAME, "'" + entry.get(NAME) + "' is used twice");
            }
        }
        return byName;
    }

    private static List<Range> minutes(List<ConfigValues> times) throws WrongValueException {
        List<Range> ranges = new ArrayList<>();
        for (ConfigValues time : times) {
            if (minute(time.get(START)) == minute(time.get(END))) {
                throw time.error(END, "equals start_time; a whole day is 00:00 to 24:00");
            }
            ranges.add(new Range(minute(time.get(START)), minute(time.get(END)) - 1));
        }
        return ranges;
    }

    private static int minute(String time) {
        String[] parts = time.split(":", 2);
        return Integer.parseInt(parts[0]) * 60 + Integer.parseInt(parts[1]);
    }

    private static ConfigKey<List<Range>> ranges(
            String name, String example, ToIntFunction<String> parse, boolean wraps) {
        ValueType<Range> range = Scalars.of(
                "a value or a range such as " + example,
                text -> {
                    String[] ends = text.split("\\s*:\\s*", 2);
                    int first = parse.applyAsInt(ends[0]);
                    int last = parse.applyAsInt(ends[ends.length - 1]);
                    if (!wraps && (first * last > 0 ? first > last : first < 0)) {
                        throw new IllegalArgumentException("'" + text + "' ends before it starts");
                    }
                    return new Range(first, last);
                },
                value -> Scalars.quote(value.first() + ":" + value.last()));
        return ConfigKey.field(name, Plurals.list(range), "[]");
    }

    private static int named(String text, Enum<?>[] names) {
        for (int i = 0; i < names.length; i++) {
            if (text.length() >= 3 && names[i].name().startsWith(text.toUpperCase(Locale.ROOT))) {
                return i + 1;
            }
        }
        return number(text, 1, names.length);
    }

    private static int number(String text, int min, int max) {
        int value = text.matches("-?\\d{1,4}") ? Integer.parseInt(text) : 0;
        if (value == 0 || value < min || value > max) {
            throw new IllegalArgumentException("'" + text + "' is not valid here");
        }
        return value;
    }
}
