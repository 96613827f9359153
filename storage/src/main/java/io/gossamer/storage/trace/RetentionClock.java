package io.gossamer.storage.trace;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossamer.storage.Retention;
import io.gossamer.time.Clock;
import java.io.IOException;
import java.util.function.LongSupplier;

/**
 * The time by which records age, so that a step of the wall clock deletes nothing. Trusted time is saved, advances with the monotonic
 * clock, and follows a wall clock that disagrees with it only after that has run evenly for an hour. Thread-safe.
 */
final class RetentionClock {
    private static final byte[] KEY = "trusted-time".getBytes(UTF_8);
    private static final long SAVE_MILLIS = 60_000;
    private static final long DRIFT_MILLIS_MAX = 60_000;

    /** A restart may take this long before the wall clock has to prove itself. */
    private static final long RESTART_MILLIS_MAX = 10 * 60_000;

    private final TraceDatabase database;
    private final Clock clock;
    private final Retention evenClock = new Retention(0);
    private volatile long offsetMillis;
    private long savedMillis;

    /** {@code newestMillis} is when the newest record arrived, or zero; it stands in for the saved time of an older store. */
    RetentionClock(TraceDatabase database, Clock clock, long newestMillis) throws IOException {
        this.database = database;
        this.clock = clock;
        byte[] saved = database.get(database.state, KEY);
        long last = saved == null ? newestMillis : Long.parseLong(new String(saved, UTF_8));
        long wall = clock.wallMillis();
        offsetMillis = (last == 0 || Math.abs(wall - last) <= RESTART_MILLIS_MAX ? wall : last) - monotonicMillis();
    }

    /** A clock that never steps, for callers that have only one. */
    static Clock steady(LongSupplier wallMillis) {
        return new Clock() {
            @Override
            public long monotonicNanos() {
                return wallNanos();
            }

            @Override
            public long wallNanos() {
                return wallMillis.getAsLong() * 1_000_000;
            }
        };
    }

    /** Call this every few seconds. */
    synchronized void update() throws IOException {
        long wall = clock.wallMillis();
        boolean even = evenClock
                .limitUnixMillis(clock.monotonicNanos(), clock.wallNanos())
                .isPresent();
        if (even || Math.abs(wall - trustedMillis()) <= DRIFT_MILLIS_MAX) {
            offsetMillis = wall - monotonicMillis();
        }
        if (Math.abs(trustedMillis() - savedMillis) >= SAVE_MILLIS) {
            savedMillis = trustedMillis();
            database.put(database.state, KEY, Long.toString(savedMillis).getBytes(UTF_8));
        }
    }

    /** The time against which ages are measured: the earlier of the two clocks. */
    long expiryMillis() {
        return Math.min(trustedMillis(), clock.wallMillis());
    }

    /** The time at which a record counts as received: the later of the two clocks. */
    long arrivalMillis() {
        return Math.max(trustedMillis(), clock.wallMillis());
    }

    private long trustedMillis() {
        return monotonicMillis() + offsetMillis;
    }

    private long monotonicMillis() {
        return Math.floorDiv(clock.monotonicNanos(), 1_000_000);
    }
}
