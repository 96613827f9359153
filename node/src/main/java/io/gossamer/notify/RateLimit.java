package io.gossamer.notify;

import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/** At most {@code messages} in any period of length {@code per}. */
@NullMarked
public record RateLimit(int messages, Duration per) {}
