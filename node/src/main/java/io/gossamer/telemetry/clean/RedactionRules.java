package io.gossamer.telemetry.clean;

import java.util.List;
import java.util.function.UnaryOperator;

/**
 * What must not reach the disk.
 *
 * @param masked attribute keys whose values are replaced; {@code *} matches anything and case is ignored
 * @param dropped attribute keys that are removed
 * @param patterns regular expressions whose matches are replaced in all text
 */
public record RedactionRules(boolean credentials, List<String> masked, List<String> dropped, List<String> patterns) {
    public static final RedactionRules DEFAULT = new RedactionRules(true, List.of(), List.of(), List.of());

    /** Masks credentials and the configured patterns in free text. The result is for one thread. */
    public UnaryOperator<String> masker() {
        return new Redactor(this)::redact;
    }
}
