package io.gossamer.services;

import org.jspecify.annotations.NullMarked;

/**
 * How the newest requests of a service fare. Its alert weighs a longer time.
 *
 * @param share of bad requests that the last seconds prove
 * @param healthyMillis for how long they prove that the trouble before them is over; 0 if they do not
 * @param quietMillis since the latest bad request
 */
@NullMarked
public record Trend(double share, long healthyMillis, long quietMillis) {
    public static final Trend UNKNOWN = new Trend(0, 0, 0);

    /** Of several callers of one server, the one that fares worst. */
    Trend worse(Trend other) {
        return new Trend(
                Math.max(share, other.share),
                Math.min(healthyMillis, other.healthyMillis),
                Math.min(quietMillis, other.quietMillis));
    }
}
