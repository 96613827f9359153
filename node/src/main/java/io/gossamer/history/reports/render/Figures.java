package io.gossamer.history.reports.render;

import com.google.protobuf.Timestamp;
import io.gossamer.proto.PastIncident;
import io.gossamer.proto.PeriodFigures;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Formats the figures of a period. Rounding never hides an outage, a loss or a gap. */
public final class Figures {
    public static final String NO_DATA = "no data";

    private Figures() {}

    public static String availability(PeriodFigures figures) {
        return figures.hasAvailabilityRatio() ? roundedDown(figures.getAvailabilityRatio(), 3) : NO_DATA;
    }

    public static String coverage(PeriodFigures figures) {
        return figures.getCoverageRatio() > 0 && figures.getCoverageRatio() < 0.001
                ? "<0.1%"
                : roundedDown(figures.getCoverageRatio(), 1);
    }

    private static String roundedDown(double ratio, int decimals) {
        return ratio >= 1
                ? "100%"
                : BigDecimal.valueOf(ratio).movePointRight(2).setScale(decimals, RoundingMode.DOWN) + "%";
    }

    public static String objective(double ratio) {
        return BigDecimal.valueOf(ratio * 100)
                        .setScale(6, RoundingMode.HALF_UP)
                        .stripTrailingZeros()
                        .toPlainString() + "%";
    }

    public static String loss(PeriodFigures figures) {
        return figures.hasLossRatio() ? percent(figures.getLossRatio()) : NO_DATA;
    }

    static String percent(double ratio) {
        if (ratio < 0.00001) {
            return ratio == 0 ? "0%" : "<0.001%";
        }
        return String.format(Locale.ROOT, "%.3f%%", ratio * 100);
    }

    public static String median(PeriodFigures figures) {
        return figures.hasRttP50Seconds() ? millis(figures.getRttP50Seconds()) : NO_DATA;
    }

    public static String p99(PeriodFigures figures) {
        return figures.hasRttP99Seconds() ? millis(figures.getRttP99Seconds()) : NO_DATA;
    }

    static String millis(double seconds) {
        return String.format(
                Locale.ROOT, seconds < 0.01 ? "%.2f ms" : seconds < 0.1 ? "%.1f ms" : "%,.0f ms", seconds * 1000);
    }

    /** The time without service in a period of this length. Of several targets, it is the mean. */
    public static String downtime(PeriodFigures figures, double periodSeconds) {
        double seconds = (1 - figures.getAvailabilityRatio()) * figures.getCoverageRatio() * periodSeconds;
        return figures.hasAvailabilityRatio() ? duration(seconds > 0 ? Math.max(1, seconds) : 0) : NO_DATA;
    }

    /** The two largest units of a duration. */
    public static String duration(double seconds) {
        long whole = Math.round(seconds);
        if (whole >= 86_400) {
            return units(whole / 86_400, "d", whole % 86_400 / 3600, "h");
        }
        if (whole >= 3600) {
            return units(whole / 3600, "h", whole % 3600 / 60, "min");
        }
        return whole >= 60 ? units(whole / 60, "min", whole % 60, "s") : whole + " s";
    }

    private static String units(long major, String majorUnit, long minor, String minorUnit) {
        return major + " " + majorUnit + (minor == 0 ? "" : " " + minor + " " + minorUnit);
    }

    /** How long an incident lasted; one that is still firing is measured up to {@code end}. */
    public static String duration(PastIncident incident, Timestamp end) {
        String length = duration((double) seconds(incident, end));
        if (!incident.hasResolvedAt()) {
            return length + ", ongoing";
        }
        return incident.getResolveReason().equals("unknown") ? "at least " + length : length;
    }

    public static long seconds(PastIncident incident, Timestamp end) {
        return Math.max(
                0,
                (incident.hasResolvedAt() ? incident.getResolvedAt() : end).getSeconds()
                        - start(incident).getSeconds());
    }

    /** Old records have no onset. */
    public static Timestamp start(PastIncident incident) {
        return incident.hasOnset() ? incident.getOnset() : incident.getFiringAt();
    }

    public static String count(long count, String noun) {
        return String.format(Locale.ROOT, "%,d %s%s", count, noun, count == 1 ? "" : "s");
    }

    static String time(Timestamp time, String pattern) {
        return DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH)
                .format(Instant.ofEpochSecond(time.getSeconds()).atOffset(ZoneOffset.UTC));
    }
}
