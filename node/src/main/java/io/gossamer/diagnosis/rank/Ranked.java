package io.gossamer.diagnosis.rank;

import io.gossamer.proto.CauseSuspect;
import java.util.Map;

/**
 * A suspect, with the part of each service's trouble that it accounts for.
 *
 * @param slowShares by service, of its slow requests, from 0 to 1
 * @param errorShares the same of its failed requests
 * @param ongoing whether the fault still shows at the end of the range
 * @param alarming whether it harms enough requests to raise a service alert by itself
 */
public record Ranked(
        CauseSuspect suspect,
        Map<String, Double> slowShares,
        Map<String, Double> errorShares,
        boolean ongoing,
        boolean alarming) {
    /** A suspect that accounts for less of a service's trouble is not said to affect it. */
    public static final double SHARE_MIN = 0.25;

    public static final String HIGH = "high";
    public static final String MEDIUM = "medium";
    public static final String LOW = "low";

    public static final String HOST = "host";
    public static final String NETWORK = "network";

    public Ranked with(CauseSuspect changed) {
        return new Ranked(changed, slowShares, errorShares, ongoing, alarming);
    }

    public boolean isConfident() {
        return suspect.getConfidence().equals(HIGH);
    }
}
