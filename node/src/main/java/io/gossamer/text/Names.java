package io.gossamer.text;

import java.util.Collection;
import java.util.stream.Collectors;

/** Lists names in a sentence. */
public final class Names {
    private static final int SHOWN_MAX = 5;

    private Names() {}

    /** The first few names, and how many more there are. */
    public static String firstFew(Collection<String> all) {
        return all.stream().limit(SHOWN_MAX).collect(Collectors.joining(", "))
                + (all.size() > SHOWN_MAX ? " and " + (all.size() - SHOWN_MAX) + " more" : "");
    }
}
