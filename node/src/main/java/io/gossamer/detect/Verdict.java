package io.gossamer.detect;

/**
 * What a picture says of an alert that is open and that nobody detects now. {@link Blind} is not {@link Cleared}: the alert
 * stays as it is.
 */
public sealed interface Verdict permits Verdict.Cleared, Verdict.Blind, Verdict.Lapsed, Verdict.Unrecovered {

    /** Fresh evidence says that the trouble is over; the reason goes into the alert: returned, left, recovered … */
    record Cleared(String reason, boolean forGood, long clearForNanos) implements Verdict {
        public Cleared(String reason, boolean forGood) {
            this(reason, forGood, 0);
        }
    }

    /** The evidence shows that it has already been over for this long, which counts towards {@code keep_firing_for}. */
    static Verdict clearedFor(String reason, long nanos) {
        return new Cleared(reason, false, nanos);
    }

    record Blind() implements Verdict {}

    /**
     * No recovery was measured, and none is to be expected: the subject is no longer measured, or its trouble has become usual. That ends
     * a warning. For an alert that {@link Lapses} keeps open, it is the same as {@link Blind}.
     */
    record Lapsed(String reason) implements Verdict {}

    /** It ends at once without a recovery, because another alert reports its trouble from now on, or all that it stood for has lapsed. */
    record Unrecovered(String reason) implements Verdict {}

    static Verdict unrecovered(String reason) {
        return new Unrecovered(reason);
    }

    static Verdict lapsed(String reason) {
        return new Lapsed(reason);
    }

    static Verdict cleared(String reason) {
        return new Cleared(reason, false);
    }

    /** It cannot come back as the same trouble (the node left): there is nothing to wait for. */
    static Verdict over(String reason) {
        return new Cleared(reason, true);
    }

    static Verdict blind() {
        return new Blind();
    }
}
