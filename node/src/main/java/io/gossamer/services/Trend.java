package io.gossamer.services;

import org.jspecify.annotations.NullMarked;

/**
 * How the newest requests of a service fare. Its alert weighs a longer time.
 *
 * @param share of bad requests that the last seconds prove
 * @param healthyMillis for how long they prove that the trouble before them is over; 0 if they do not
 * @param quietMillis since the latest bad request
 * @param cleanRequests the requests in that time, if the trouble before them is no longer in the counts, as after a restart; otherwise 0
 */
@NullMarked
public record Trend(double share, long healthyMillis, long quietMillis, double cleanRequests) {
    public static final Trend UNKNOWN = new Trend(0, 0, 0, 0);

    /** If as many bad requests are missing, the trouble is over. */
    private static final double EXPECTED_BAD = 10;

    /** The same as {@code healthyMillis}, for a caller that remembers how bad it was. */
    public long healthyMillisAfter(double earlierShare) {
        return earlierShare * cleanRequests >= EXPECTED_BAD ? quietMillis : healthyMillis;
    }

    /** Of several callers of one server, the one that fares worst. */
    Trend worse(Trend other) {
        return new Trend(
                Math.max(share, other.share),
                Math.min(healthyMillis, other.healthyMillis),
                Math.min(quietMillis, other.quietMillis),
                Math.min(cleanRequests, other.cleanRequests));
    }
}
