package io.gossamer.text;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The severities of alerts, and their order. */
@NullMarked
public final class Severities {
    public static final String CRITICAL = "critical";

    /** The least severe first. */
    public static final List<String> NAMES = List.of("info", "warning", CRITICAL);

    private Severities() {}

    /** Higher is more severe. A word that is no severity, as a user's rule may have, ranks lowest. */
    public static int rank(String severity) {
        return NAMES.indexOf(severity);
    }

    public static boolean isAtLeast(String severity, String other) {
        return rank(severity) >= rank(other);
    }

    public static String max(String one, String other) {
        return isAtLeast(one, other) ? one : other;
    }
}
