package io.gossamer.tracing.blame;

import io.gossamer.proto.CallAttribution;
import io.gossamer.proto.HostFinding;
import io.gossamer.telemetry.spans.CallVerdicts;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Judges one call over one link. The network is blamed only when two independent observations agree: the call spent much of its time
 * outside the server span, and the link showed delay or loss that accounts for it. It is cleared only when neither could.
 */
public final class Attribution {

    /** The network must account for this share of a call, or a link for this share of a request. */
    static final double SHARE_MIN = 0.25;
    /** Less is never blamed on a healthy link's length, or on a host. */
    static final long SLOW_NANOS = 5_000_000;

    /** The TCP handshake, the TLS handshake and the request itself. */
    private static final int ROUND_TRIPS_MAX = 3;
    /** What a call without a server span might hide, such as a query that fetches its rows in batches. */
    private static final int HIDDEN_ROUND_TRIPS_MAX = 10;
    /** Just under Linux's minimum retransmission timeout of 200 ms. */
    private static final long RETRANSMIT_NANOS = 190_000_000;
    /** Ten segments, which TCP sends before it waits for an acknowledgement. */
    private static final long INITIAL_WINDOW_BYTES = 14_600;
    /** At 10 Mbit/s. Probes do not measure capacity, so a link may be this slow. */
    private static final long SLOW_LINK_NANOS_PER_BYTE = 800;

    private static final int LOST_PROBES_MIN = 2;
    private static final List<String> CONNECTION_SHORTAGES = List.of("listen_queue", "conntrack");

    private final RemoteCall call;
    private final RemoteCall.Details details;
    private final LinkConditions link;
    private final long transit;
    /** The part of the transit time that whole round trips account for. */
    private final long flight;
    /** A successful call whose callee sends no spans: its transit time includes the callee's work. */
    private final boolean opaque;

    private Attribution(RemoteCall call, ProbeHistory history) {
        this.call = call;
        details = call.details();
        link = new LinkConditions(call, history);
        transit = call.transitNanos();
        opaque = !call.served() && !details.unanswered();
        long rtt = link.rttNanos;
        // TCP doubles its window with each round trip.
        int forPayload = 64 - Long.numberOfLeadingZeros(details.payloadBytes() / INITIAL_WINDOW_BYTES);
        int most = (opaque || rtt < SLOW_NANOS ? 1 : ROUND_TRIPS_MAX) + forPayload;
        flight = rtt <= 0 ? 0 : Math.min(transit, rtt * Math.max(1, Math.min(most, (transit + rtt / 4) / rtt)));
    }

    public static CallAttribution judge(RemoteCall call, ProbeHistory history) {
        return new Attribution(call, history).judge().build();
    }

    /** Blames a call's round trips, because together with those of other calls they slowed the request. */
    static CallAttribution blameRoundTrips(RemoteCall call, ProbeHistory history) {
        return new Attribution(call, history).inFlight().build();
    }

    /** Restates an application verdict when the server was mostly waiting for calls that the network slowed. */
    static CallAttribution withDownstream(CallAttribution call, CallAttribution downstream) {
        if (!call.getCause().equals("server") || downstream.getNetworkSeconds() < call.getServerSeconds() / 2) {
            return call;
        }
        return call.toBuilder()
                .setCause("downstream")
                .clearShortage()
                .setEvidence("The server was waiting for its own call from " + downstream.getFrom() + " to "
                        + downstream.getTo() + ", which the network slowed.")
                .build();
    }

    private CallAttribution.Builder judge() {
        if (timedOutInFlight()) {
            return timedOut();
        }
        long share = (long) (SHARE_MIN * call.clientNanos());
        long significant = Math.max(link.isDelayed() ? CallVerdicts.NOTICEABLE_NANOS : SLOW_NANOS, share);
        if (isLimitedByCapacity()) {
            return onNarrowLink();
        }
        if (call.served() && transit < significant) {
            return inServer();
        }
        boolean stalled = transit - flight >= RETRANSMIT_NANOS;
        Optional<HostFinding> refusing =
                link.shortage(true).filter(each -> CONNECTION_SHORTAGES.contains(each.getKind()));
        if (stalled && refusing.isPresent() && link.lost < LOST_PROBES_MIN) {
            return onHost(refusing.get());
        }
        Optional<CallAttribution.Builder> loss = loss(stalled);
        if (loss.isPresent()) {
            return loss.get();
        }
        // A call that was quicker than a round trip came before or after the delay that the window shows.
        boolean crossed = transit >= link.rttNanos * 3 / 4 || (!call.served() && !opaque);
        if (flight >= significant && crossed && (flight >= transit / 2 || link.isDelayed())) {
            return inFlight();
        }
        if (!opaque && transit >= significant && link.wasCongestedFor(transit)) {
            return verdict(
                    CallVerdicts.NETWORK,
                    "congestion",
                    transit,
                    "Round trips repeatedly rose to as much as " + time(link.peakNanos)
                            + " around the call; they are normally " + time(link.baselineNanos) + ".");
        }
        Optional<CallAttribution.Builder> doubt = unmeasured().or(() -> doubt(stalled));
        // The server's larger share does not clear a link that may have added half as much again.
        if (call.serverNanos() >= (doubt.isPresent() ? 2 * transit : transit)) {
            return inServer();
        }
        return doubt.orElseGet(() -> opaque ? inCallee() : outsideServer());
    }

    /** How long the payload takes on the link. Only if its capacity was measured. */
    private long sendingNanos() {
        return (long) (details.payloadBytes() * 8e9 / link.capacityBitsPerSecond);
    }

    /** A call that was much quicker than the capacity allows had a compressed payload, or met another capacity. */
    private boolean isLimitedByCapacity() {
        if (link.capacityBitsPerSecond == 0 || link.capacityAtLeast || details.payloadBytes() <= INITIAL_WINDOW_BYTES) {
            return false;
        }
        long sending = sendingNanos();
        return sending >= Math.max(SLOW_NANOS, SHARE_MIN * call.clientNanos())
                && sending >= (transit - flight) / 2
                && sending <= 2 * call.clientNanos();
    }

    /** A server that streams its reply waits for the link inside its own span. */
    private CallAttribution.Builder onNarrowLink() {
        long network = Math.min(call.clientNanos(), sendingNanos() + Math.max(0, link.rttNanos));
        long server = Math.min(call.clientNanos() - transit, call.clientNanos() - network);
        String evidence = String.format(
                Locale.ROOT,
                "Moving %,d bytes takes %s at the link's measured capacity of %.1f Mbit/s; the call took %s.",
                details.payloadBytes(),
                time(sendingNanos()),
                link.capacityBitsPerSecond / 1e6,
                time(call.clientNanos()));
        return verdict(CallVerdicts.NETWORK, "capacity", network, evidence)
                .setDirection(payloadDirection())
                .setServerSeconds(server / 1e9)
                .setOtherSeconds((call.clientNanos() - network - server) / 1e9);
    }

    private String payloadDirection() {
        return details.upload() ? "forward" : "reverse";
    }

    /** The client gave up before a reply could arrive, and on a normal link it would have had one. */
    private boolean timedOutInFlight() {
        long waited = call.clientNanos() + call.clientNanos() / 10;
        if (!details.unanswered() || link.down || call.clientNanos() < SLOW_NANOS) {
            return false;
        }
        return link.rttNanos > waited
                || (link.isDelayed()
                        && call.served()
                        && call.serverNanos() + link.baselineNanos < call.clientNanos()
                        && call.serverNanos() + link.rttNanos > waited);
    }

    private CallAttribution.Builder timedOut() {
        long network = Math.min(call.clientNanos(), link.rttNanos);
        CallAttribution.Builder result = inFlight();
        return result.setEvidence("The client gave up after " + time(call.clientNanos())
                        + ", before a reply could arrive. " + result.getEvidence())
                .setNetworkSeconds(network / 1e9)
                .setServerSeconds((call.clientNanos() - network) / 1e9)
                .setOtherSeconds(0)
                .setFailedInTransit(true);
    }

    private Optional<CallAttribution.Builder> loss(boolean stalled) {
        boolean timeoutShaped = stalled && resemblesRetransmission(transit - flight);
        boolean affected = opaque ? timeoutShaped : stalled || (!call.served() && link.down);
        boolean byProbes = affected && link.lost >= LOST_PROBES_MIN;
        // TCP also retransmits needlessly, so its count must be borne out by a lost probe or by the length of the
        // stall. Without a server span, that length may be the callee's work.
        boolean byTcp = affected
                && (link.lost > 0
                        ? link.retransmits > 0
                        : timeoutShaped
                                && !opaque
                                && link.retransmitsOften()
                                && link.limit().isEmpty());
        if (!byProbes && !byTcp) {
            return Optional.empty();
        }
        String loss = link.lost + " of " + link.sent + " probes were lost"
                + (link.retransmits > 0 ? " and TCP retransmitted " + count(link.retransmits, "segment") : "")
                + " within 30 s of the call";
        if (link.hostImpaired && !byTcp) {
            return Optional.of(verdict(
                    CallVerdicts.UNKNOWN, "inconclusive", flight, loss + ", but one of the hosts was overloaded."));
        }
        String effect = call.served()
                ? ", which stalled for " + time(transit) + " outside the server."
                : opaque
                        ? ", which took " + time(transit) + ", as after a retransmission."
                        : ", which failed without a server span.";
        return Optional.of(verdict(CallVerdicts.NETWORK, link.down ? "down" : "loss", transit, loss + effect)
                .setDirection(link.lossDirection()));
    }

    private String outside() {
        return call.served()
                ? time(transit) + " passed outside the server span"
                : "The call " + (opaque ? "took " : "failed after ") + time(transit) + " without a server span";
    }

    private String measured() {
        return "the round trip was " + time(link.rttNanos) + " and " + link.lost + " of " + link.sent
                + " probes were lost";
    }

    private Optional<CallAttribution.Builder> unmeasured() {
        if (link.rttNanos >= 0 && (link.current || call.clientNanos() < SLOW_NANOS)) {
            return Optional.empty();
        }
        String why = link.rttNanos < 0
                ? ", and no usable probes between " + call.from() + " and " + call.to() + " cover that time."
                : "; the link's measurements for that time are not in yet.";
        return Optional.of(verdict(CallVerdicts.UNKNOWN, "unmeasured", flight, outside() + why));
    }

    /** A reason why the link cannot be cleared, although it cannot be blamed either. */
    private Optional<CallAttribution.Builder> doubt(boolean stalled) {
        if (!call.served() && !opaque) {
            return inconclusive(outside() + ", although " + measured() + ".");
        }
        if (transit < SLOW_NANOS) {
            return Optional.empty();
        }
        if (link.lost >= LOST_PROBES_MIN || (stalled && (link.lost > 0 || link.retransmitsOften()))) {
            return inconclusive(outside() + ". Loss may have added to that: " + measured()
                    + (link.retransmits > 0 ? "; TCP retransmitted " + count(link.retransmits, "segment") + "." : "."));
        }
        if (link.isDelayed() && (!opaque || HIDDEN_ROUND_TRIPS_MAX * link.rttNanos >= transit / 2)) {
            return inconclusive(outside() + ". The round trip was " + time(link.rttNanos) + " instead of "
                    + time(link.baselineNanos) + ", which explains that only if the call needed many.");
        }
        if (link.peakNanos - link.rttNanos >= Math.max(SLOW_NANOS, transit / 2)) {
            return inconclusive(outside() + ", and a probe at about that time took " + time(link.peakNanos) + ".");
        }
        if (details.payloadBytes() * SLOW_LINK_NANOS_PER_BYTE >= transit / 2
                && details.payloadBytes() > INITIAL_WINDOW_BYTES) {
            if (link.capacityBitsPerSecond > 0) {
                return inconclusive(String.format(
                        Locale.ROOT,
                        "%s to move %,d bytes. The link's capacity of %s%.1f Mbit/s does not explain that, but other traffic may.",
                        outside(),
                        details.payloadBytes(),
                        link.capacityAtLeast ? "at least " : "",
                        link.capacityBitsPerSecond / 1e6));
            }
            return Optional.of(verdict(
                            CallVerdicts.UNKNOWN,
                            "capacity",
                            flight,
                            String.format(
                                    Locale.ROOT,
                                    "%s to move %,d bytes, or %.1f Mbit/s. The link's capacity was not measured at that time; see `gossamer capacity`.",
                                    outside(),
                                    details.payloadBytes(),
                                    details.payloadBytes() * 8e3 / transit))
                    .setDirection(payloadDirection()));
        }
        if (link.limit().isPresent() || opaque) {
            return Optional.empty();
        }
        if (stalled && resemblesRetransmission(transit - flight)) {
            return inconclusive(outside() + ", as after a retransmission, but " + measured() + ".");
        }
        return details.via().isEmpty()
                ? Optional.empty()
                : Optional.of(verdict(
                        CallVerdicts.UNKNOWN,
                        "proxy",
                        flight,
                        outside() + ". Between " + call.from() + " and " + call.to() + ", " + measured()
                                + ", but the call went through " + details.via()
                                + ", which sends no spans: a proxy, or the path to it, may have held it."));
    }

    private Optional<CallAttribution.Builder> inconclusive(String evidence) {
        return Optional.of(
                withShortage(verdict(CallVerdicts.UNKNOWN, "inconclusive", flight, evidence), link.shortage(true)));
    }

    /** One to three data timeouts of 200 ms, or a SYN timeout of 1 s. */
    private static boolean resemblesRetransmission(long nanos) {
        long millis = nanos / 1_000_000;
        return millis < 250
                || (millis >= 400 && millis < 680 && millis % 200 < 70)
                || (millis >= 1000 && millis < 1080);
    }

    private CallAttribution.Builder inServer() {
        String evidence = call.serverNanos() > call.clientNanos() && details.unanswered()
                ? "The client gave up after " + time(call.clientNanos()) + "; the server took "
                        + time(call.serverNanos()) + "."
                : "The server took " + time(call.clientNanos() - transit) + " of the call's " + time(call.clientNanos())
                        + ".";
        return withShortage(verdict(CallVerdicts.APPLICATION, "server", flight, evidence), link.shortage(false));
    }

    private CallAttribution.Builder inCallee() {
        String evidence =
                outside() + ", but " + measured() + ". The time was spent in the callee or the client library.";
        return withShortage(verdict(CallVerdicts.APPLICATION, "server", flight, evidence), link.shortage(false));
    }

    private CallAttribution.Builder outsideServer() {
        return link.shortage(true)
                .map(this::onHost)
                .orElseGet(
                        () -> verdict(
                                CallVerdicts.APPLICATION,
                                "host",
                                flight,
                                outside() + ", but " + measured()
                                        + ". Neither host reported a shortage; check connection pools, queues, pauses and proxies without spans."));
    }

    private CallAttribution.Builder onHost(HostFinding shortage) {
        String evidence = outside() + (link.rttNanos < 0 ? "." : ", but " + measured() + ".");
        return withShortage(verdict(CallVerdicts.APPLICATION, "host", flight, evidence), Optional.of(shortage));
    }

    private CallAttribution.Builder withShortage(CallAttribution.Builder result, Optional<HostFinding> shortage) {
        if (call.clientNanos() >= SLOW_NANOS) {
            shortage.ifPresent(
                    each -> result.setShortage(each).setEvidence(result.getEvidence() + " " + each.getSummary()));
        }
        return result;
    }

    private CallAttribution.Builder inFlight() {
        String rtt = "Probes measured a round trip of " + time(link.rttNanos);
        if (link.baselineNanos < 0) {
            return verdict(CallVerdicts.NETWORK, "distance", flight, rtt + "; the link has no baseline yet.");
        }
        if (!link.isDelayed()) {
            return verdict(CallVerdicts.NETWORK, "distance", flight, rtt + ", which is normal for this link.");
        }
        return verdict(
                        CallVerdicts.NETWORK,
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
                .setServerSeconds((call.clientNanos() - transit) / 1e9)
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

    static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    /** A duration for a sentence, such as "1.25 ms". */
    public static String time(long nanos) {
        return nanos >= 1_000_000_000
                ? BigDecimal.valueOf(nanos, 9).setScale(2, RoundingMode.HALF_UP) + " s"
                : BigDecimal.valueOf(nanos, 6).setScale(nanos < 10_000_000 ? 2 : 0, RoundingMode.HALF_UP) + " ms";
    }
}
