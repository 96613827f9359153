package io.gossamer.telemetry.spans;

import io.gossamer.proto.CallAttribution;

/** The verdicts on a call between two hosts. */
public final class CallVerdicts {
    public static final String NETWORK = "network";
    public static final String APPLICATION = "application";
    public static final String UNKNOWN = "unknown";
    /** Less network time than this is never blamed, and a smaller rise of the round trip is no fault. */
    public static final long NOTICEABLE_NANOS = 2_000_000;

    private CallVerdicts() {}

    /** Whether the link was faulty, as opposed to healthy or merely long. */
    public static boolean isFault(CallAttribution call) {
        return call.getVerdict().equals(NETWORK) && !call.getCause().equals("distance");
    }
}
