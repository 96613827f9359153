package io.gossamer.inventory;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;

/** Formats the values in summaries of alerts and changes. */
public final class Phrases {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final DateTimeFormatter DAY_AND_TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private Phrases() {}

    /** "at 14:02 UTC", with the date if that was more than 12 hours ago. */
    public static String at(long unixMillis, long nowMillis) {
        return "at "
                + (Math.abs(nowMillis - unixMillis) < Duration.ofHours(12).toMillis() ? TIME : DAY_AND_TIME)
                        .format(Instant.ofEpochMilli(unixMillis));
    }

    public static String percent(double share) {
        return Math.round(share * 100) + "%";
    }

    public static String bytes(double bytes) {
        int unit = 0;
        double value = bytes;
        for (; value >= 1024 && unit < 5; unit++) {
            value /= 1024;
        }
        return String.format(
                Locale.ROOT,
                unit > 0 && value < 10 ? "%.1f %s" : "%.0f %s",
                value,
                List.of("B", "KiB", "MiB", "GiB", "TiB", "PiB").get(unit));
    }

    /** A rounded length of time, such as "12 minutes". */
    public static String duration(double seconds) {
        if (seconds < 90) {
            return count(Math.round(seconds), "second");
        }
        return seconds < 90 * 60
                ? count(Math.round(seconds / 60), "minute")
                : count(Math.round(seconds / 3600), "hour");
    }

    /** For nouns whose plural ends in s. */
    public static String count(long number, String noun) {
        return String.format(Locale.ROOT, "%,d %s%s", number, noun, number == 1 ? "" : noun.endsWith("s") ? "es" : "s");
    }
}
