package io.gossamer.diagnosis.render;

import io.gossamer.proto.MeshSnapshot.Call;
import io.gossamer.proto.MeshSnapshot.Component;
import io.gossamer.text.ErrorMeaning;
import io.gossamer.text.Escape;
import io.gossamer.text.VisitorText;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;

/** Writes numbers, times, names and quotations. */
final class Figures {
    private static final int NAME_MAX = 64;
    private static final int QUOTATION_MAX = 180;
    private static final MathContext TWO_DIGITS = new MathContext(2);
    private static final DateTimeFormatter CLOCK =
            DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final DateTimeFormatter DAY_AND_CLOCK =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm", Locale.ROOT).withZone(ZoneOffset.UTC);

    private Figures() {}

    /** With two significant digits. */
    static String number(double value) {
        return BigDecimal.valueOf(value).round(TWO_DIGITS).stripTrailingZeros().toPlainString();
    }

    static String percent(double share) {
        return (share < 1 ? number(Math.min(99, 100 * share)) : "100") + "%";
    }

    static String duration(double seconds) {
        return seconds >= 1 ? number(seconds) + " s" : number(1e3 * seconds) + " ms";
    }

    static String count(long count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }

    /** With its day if that may differ from the day of {@code nearMillis}. */
    static String time(long unixMillis, long nearMillis) {
        boolean near = Math.abs(nearMillis - unixMillis) < 12 * 3_600_000;
        return (near ? CLOCK : DAY_AND_CLOCK).format(Instant.ofEpochMilli(unixMillis)) + " UTC";
    }

    static String name(String text) {
        return Escape.truncate(text, NAME_MAX);
    }

    /** The unknown programs of a host have its name. */
    static String name(Component component) {
        String node = component.getNode();
        boolean named = node.isEmpty()
                || component.getName().equals(node)
                || component.getName().startsWith(node + ":");
        return name(component.getName()) + (named ? "" : " on " + name(node));
    }

    static String name(Call call) {
        return (call.hasCaller() ? name(call.getCaller()) + " → " : "") + name(call.getCallee());
    }

    /** Names the first ones, and counts the rest. */
    static String list(List<String> names, int named) {
        return names.size() <= named
                ? String.join(", ", names)
                : String.join(", ", names.subList(0, named)) + " and " + (names.size() - named) + " more";
    }

    static String quote(String text) {
        return '"'
                + ErrorMeaning.shorten(
                        VisitorText.removeSentencesFrom(text).strip().replaceFirst("^\"([^\"]*)\"$", "$1"),
                        QUOTATION_MAX)
                + '"';
    }
}
