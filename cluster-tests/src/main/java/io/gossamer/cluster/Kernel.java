package io.gossamer.cluster;

import org.jspecify.annotations.NullMarked;

/** JVM options that tell a daemon which kernel it runs on. The last one given wins. */
@NullMarked
public final class Kernel {
    /** Linux 6.8, as in Ubuntu 24.04, which does not tell how another user's process ended. */
    public static final String USUAL = "-Dos.version=6.8.0";

    /** This machine's, for tests about Linux 6.15 and newer. */
    public static final String ACTUAL = "-Dos.version=" + System.getProperty("os.version");

    private Kernel() {}
}
