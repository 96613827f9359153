package io.gossamer.alerting.dispatch;

import io.gossamer.notify.Notifier.Delivery;
import java.time.Duration;
import java.util.random.RandomGenerator;

/** How often something has failed in a row, and when it may be tried again. */
record Retry(int failures, long dueNanos) {

    static final Retry NONE = new Retry(0, 0);

    /** A message that a mute time or rate limit held for hours still gets this many attempts. */
    static final int ATTEMPTS_MIN = 20;

    /** After one more failure. The receiver's own request to wait is honoured. */
    Retry after(Delivery.Failed failed, long nowNanos, RandomGenerator random) {
        long requested = failed.after().map(Duration::toNanos).orElse(0L);
        return new Retry(
                failures + 1, nowNanos + Math.max(requested, Backoff.SHIPPED.nanosAfter(failures + 1, random)));
    }

    boolean isDue(long nowNanos) {
        return failures == 0 || nowNanos - dueNanos >= 0;
    }
}
