package io.gossamer.topology;

import java.time.Duration;

/**
 * The time that sources are asked about, by the local wall clock.
 *
 * @param onsetMillis when the symptoms began, as far as is known
 * @param earliestMillis when the fault may have begun. Few requests, or failures that grow slowly, show it late.
 */
public record Inquiry(long onsetMillis, long nowMillis, long earliestMillis) {
    /** A symptom is explained for this long after it was noticed. */
    public static final long AGE_MILLIS_MAX = Duration.ofMinutes(10).toMillis();

    /** The slowest detection takes half an hour, and sources must also know what was usual before that. */
    public static final long HISTORY_MILLIS = Duration.ofHours(1).toMillis();

    /** For a source whose data was already chosen by its time. */
    public static final Inquiry EVER = new Inquiry(0, Long.MAX_VALUE);

    /** A cause precedes its symptoms by about a client's timeout. */
    private static final long LEAD_MILLIS = 15_000;

    public Inquiry(long onsetMillis, long nowMillis) {
        this(onsetMillis, nowMillis, onsetMillis);
    }

    /** What came before this counts as usual. */
    public long sinceMillis() {
        return earliestMillis - LEAD_MILLIS;
    }
}
