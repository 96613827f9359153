package io.gossamer.tracing.blame;

import io.gossamer.proto.CallAttribution;
import java.util.Locale;

/**
 * Judges one cross-host call. The network is blamed only when two independent observations agree: the call spent much of its time
 * outside the server span, and probes on that link measured delay or loss that accounts for it.
 */
public final class Attribution {
    public static final String NETWORK = "network";
    public static final String APPLICATION = "application";
    public static final String UNKNOWN = "unknown";
    /** Less network time than this is never blamed. */
    public static final long NOTICEABLE_NANOS = 5_000_000;

    /** The network must account for this share of a call. */
    private static final double SHARE_MIN = 0.25;
    /** The TCP handshake, the TLS handshake and the request itself. */
    private static final int ROUND_TRIPS_MAX = 3;
    /** Just under Linux's minimum retransmission timeout of 200 ms. */
    private static final long RETRANSMIT_NANOS = 190_000_000;

    private static final int LOST_PROBES_MIN = 2;

    private final RemoteCall call;
    private final LinkConditions link;
    private final long transit;
    /** The part of the transit time that whole round trips account for. */
    private final long flight;

    private Attribution(RemoteCall call, ProbeHistory history) {
        this.call = call;
        link = new LinkConditions(call, history);
        transit = call.transitNanos();
        long rtt = link.rttNanos;
        long roundTrips =
                rtt < NOTICEABLE_NANOS ? 1 : Math.max(1, Math.min(ROUND_TRIPS_MAX, (transit + rtt / 4) / rtt));
        flight = Math.max(0, Math.min(transit, roundTrips * rtt));
    }

    public static CallAttribution judge(RemoteCall call, ProbeHistory history) {
        return new Attribution(call, history).judge().build();
    }

    /** Whether the link was faulty, as opposed to healthy or merely long. */
    public static boolean isFault(CallAttribution call) {
        return call.getVerdict().equals(NETWORK) && !call.getCause().equals("distance");
    }

    /** Restates an application verdict when the server was mostly waiting for a call that the network slowed. */
    public static CallAttribution withDownstream(CallAttribution call, CallAttribution downstream) {
        if (!call.getCause().equals("server") || downstream.getNetworkSeconds() < call.getServerSeconds() / 2) {
            return call;
        }
        return call.toBuilder()
                .setCause("downstream")
                .setEvidence("The server was waiting for its own call from " + downstream.getFrom() + " to "
                        + downstream.getTo() + ", which the network slowed.")
                .build();
    }

    private CallAttribution.Builder judge() {
        long significant = Math.max(NOTICEABLE_NANOS, (long) (SHARE_MIN * call.clientNanos()));
        if (call.served() && transit < significant) {
            return inServer();
        }
        boolean stalled = transit - flight >= RETRANSMIT_NANOS;
        if (link.lost >= LOST_PROBES_MIN && (call.served() ? stalled : stalled || link.down)) {
            String loss = link.lost + " of " + link.sent + " probes were lost within 30 s of the call";
            if (link.hostImpaired) {
                return verdict(UNKNOWN, "inconclusive", flight, loss + ", but one of the hosts was overloaded.");
            }
            String effect = call.served()
                    ? ", which stalled for " + time(transit) + " outside the server."
                    : ", which failed without a server span.";
            return verdict(NETWORK, link.down ? "down" : "loss", transit, loss + effect)
                    .setDirection(link.lossDirection());
        }
        if (flight >= significant && flight >= transit / 2 && (transit >= link.rttNanos / 2 || !call.served())) {
            return inFlight();
        }
        if (call.serverNanos() >= transit) {
            return inServer();
        }
        String outside = time(transit) + " passed outside the server span";
        if (link.rttNanos < 0 || !link.current) {
            return verdict(
                    UNKNOWN,
                    "unmeasured",
                    flight,
                    outside
                            + (link.rttNanos < 0
                                    ? ", and the link has no usable measurements for that time."
                                    : "; the link's measurements for that time are not in yet."));
        }
        String measured = "the round trip was " + time(link.rttNanos) + " and " + link.lost + " of " + link.sent
                + " probes were lost";
        if (!call.served()) {
            return verdict(
                    UNKNOWN,
                    "inconclusive",
                    flight,
                    "The call failed without a server span, although " + measured + ".");
        }
        if (stalled && (link.lost > 0 || resemblesRetransmission(transit - flight))) {
            return verdict(
                    UNKNOWN, "inconclusive", flight, outside + ", as after a retransmission, but " + measured + ".");
        }
        return verdict(
                APPLICATION,
                "host",
                flight,
                outside + ", but " + measured + ". Check CPU, queues, connection pools and payload size.");
    }

    /** Probes cannot rule out rare loss, so a stall of one data (200 ms) or SYN (1 s) timeout is left open. */
    private static boolean resemblesRetransmission(long nanos) {
        long millis = nanos / 1_000_000;
        return millis < 230 || (millis >= 1000 && millis < 1060);
    }

    private CallAttribution.Builder inServer() {
        return verdict(
                APPLICATION,
                "server",
                flight,
                "The server took " + time(call.serverNanos()) + " of the call's " + time(call.clientNanos()) + ".");
    }

    private CallAttribution.Builder inFlight() {
        String rtt = "Probes measured a round trip of " + time(link.rttNanos);
        if (link.baselineNanos < 0) {
            return verdict(NETWORK, "distance", flight, rtt + "; the link has no baseline yet.");
        }
        if (link.rttNanos - link.baselineNanos < Math.max(NOTICEABLE_NANOS, link.baselineNanos / 2)) {
            return verdict(NETWORK, "distance", flight, rtt + ", which is normal for this link.");
        }
        return verdict(
                        NETWORK,
                        "delay",
                        flight,
                        rtt + " at the time of the call; it is normally " + time(link.baselineNanos) + ".")
                .setDirection(link.delayDirection());
    }

    private CallAttribution.Builder verdict(String verdict, String cause, long networkNanos, String evidence) {
        CallAttribution.Builder result = CallAttribution.newBuilder()
                .setVerdict(verdict)
                .setCause(cause)
                .setFrom(call.from())
                .setTo(call.to())
                .setServerSeconds(call.serverNanos() / 1e9)
                .setNetworkSeconds(networkNanos / 1e9)
                .setOtherSeconds((transit - networkNanos) / 1e9)
                .setEvidence(evidence)
                .setProbesSent(link.sent)
                .setProbesLost(link.lost);
        if (link.rttNanos >= 0) {
            result.setRttSeconds(link.rttNanos / 1e9);
        }
        if (link.baselineNanos >= 0) {
            result.setBaselineRttSeconds(link.baselineNanos / 1e9);
        }
        return result;
    }

    /** A duration for a sentence, such as "1.25 ms". */
    public static String time(long nanos) {
        return nanos >= 1_000_000_000
                ? String.format(Locale.ROOT, "%.2f s", nanos / 1e9)
                : String.format(Locale.ROOT, nanos < 10_000_000 ? "%.2f ms" : "%.0f ms", nanos / 1e6);
    }
}
