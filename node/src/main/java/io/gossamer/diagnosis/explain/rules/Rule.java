package io.gossamer.diagnosis.explain.rules;

import java.util.Locale;

/** One reason that a person on call would accept. Rules have no state. */
public interface Rule {
    /** The reason as a sentence. */
    String statement();

    /** Such as {@code waits-for}. */
    default String name() {
        return getClass().getSimpleName().replaceAll("(?<=.)(?=[A-Z])", "-").toLowerCase(Locale.ROOT);
    }
}
