package io.gossamer.model;

import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/** When a certificate is due for renewal. */
@NullMarked
public final class Renewal {
    private static final long SHORT_LIFETIME_MILLIS = Duration.ofDays(30).toMillis();

    private Renewal() {}

    /** How long before its end. A short-lived one is not due before the last third of its lifetime. An unknown start counts as 1970. */
    public static long leadMillis(long usualMillis, long startMillis, long endMillis) {
        long lifetimeMillis = endMillis - startMillis;
        return lifetimeMillis > SHORT_LIFETIME_MILLIS ? usualMillis : Math.min(usualMillis, lifetimeMillis / 3);
    }
}
