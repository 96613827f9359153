package io.gossamer.model;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Decides which releases share a mesh: each one with its predecessor, and with no older one. */
@NullMarked
public final class Releases {
    private static final Pattern VERSION = Pattern.compile("(\\d{1,6})\\.(\\d{1,6})\\b");

    private Releases() {}

    /** False if a version has no number, or if the major versions differ. */
    public static boolean isTooOld(String version, String own) {
        Matcher theirs = VERSION.matcher(version);
        Matcher ours = VERSION.matcher(own);
        return theirs.lookingAt()
                && ours.lookingAt()
                && theirs.group(1).equals(ours.group(1))
                && Integer.parseInt(theirs.group(2)) < Integer.parseInt(ours.group(2)) - 1;
    }

    /** What to say after the names of nodes that are {@linkplain #isTooOld too old}. */
    public static String waysOut(String own) {
        Matcher ours = VERSION.matcher(own);
        String previous =
                ours.lookingAt() ? ours.group(1) + "." + (Integer.parseInt(ours.group(2)) - 1) : "the previous release";
        return "cannot share a mesh with " + own + ": upgrade every node to " + previous
                + " first, or stop the whole mesh and start it on " + own;
    }
}
