package io.gossamer.notify.dispatch;

import java.time.Duration;

/** At most {@code messages} in any period of length {@code per}. */
public record RateLimit(int messages, Duration per) {}
