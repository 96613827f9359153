package io.gossamer.traceql;

import com.google.re2j.Pattern;
import io.gossamer.text.Regexes;
import java.util.HashMap;
import java.util.Map;

/** An RE2 expression that must match a whole value. It remembers results, because spans repeat their values. Not thread-safe. */
public final class Regex {
    private static final int REMEMBERED_MAX = 512;
    private static final int REMEMBERED_LENGTH_MAX = 256;

    private final Pattern pattern;
    private final Map<String, Boolean> results = new HashMap<>();

    /** Throws {@link IllegalArgumentException} with a message for the user. */
    public Regex(String text) {
        pattern = Regexes.compile(text);
    }

    public boolean matches(String value) {
        if (value.length() > REMEMBERED_LENGTH_MAX) {
            return pattern.matches(value);
        }
        if (results.size() == REMEMBERED_MAX) {
            results.clear();
        }
        return results.computeIfAbsent(value, pattern::matches);
    }
}
