package io.gossamer.calls;

import io.gossamer.proto.CallReport;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/** Says whether this host's calls are measured, and what to do if they are not. Thread-safe. */
final class CallsStatus {
    /** A restart of the helper is over sooner. */
    private static final long GRACE_NANOS = Duration.ofSeconds(30).toNanos();

    private static final long ESTIMATE_NANOS = Duration.ofMinutes(1).toNanos();
    private static final String CAPABILITY = "CAP_NET_RAW";

    private final Installation installation;
    private final CallsConfig config;
    private boolean observing;
    private OptionalLong missingSinceNanos = OptionalLong.empty();
    private String failure = "";
    private float sampledShare = 1;
    private long sampledNanos;
    private boolean backedOff;

    CallsStatus(Installation installation, CallsConfig config) {
        this.installation = installation;
        this.config = config;
    }

    synchronized void add(CallReport report, long nowNanos) {
        observing = true;
        missingSinceNanos = OptionalLong.empty();
        if (report.getWatchedShare() < 1) {
            sampledShare = report.getWatchedShare();
            sampledNanos = nowNanos;
            backedOff = report.getBackedOff();
        }
    }

    /** Call it regularly while there is no fresh report. */
    synchronized void addSilence(boolean turnedOn, Optional<String> reason, long nowNanos) {
        observing = false;
        failure = reason.orElse("");
        missingSinceNanos = turnedOn ? OptionalLong.of(missingSinceNanos.orElse(nowNanos)) : OptionalLong.empty();
    }

    synchronized boolean isOff() {
        return !observing && missingSinceNanos.isEmpty();
    }

    /** The line of {@code status}. */
    synchronized String line(long nowNanos) {
        if (isOff()) {
            return "not measured; to measure them from this host's packets, " + installation.turnOn;
        }
        if (!observing) {
            return problem(nowNanos).isPresent()
                    ? "not measured: no reports from the helper"
                    : "not measured yet: waiting for the helper";
        }
        String reason = backedOff
                ? "this host is short of CPU"
                : "the traffic exceeds calls.budget (" + config.budget() + " packets a second)";
        return sampledShare < 1 && nowNanos - sampledNanos < ESTIMATE_NANOS
                ? "estimated from " + Math.max(1, (int) (100 * sampledShare)) + "% of the time, because " + reason
                : "measured from this host's packets";
    }

    /** The one step that would get this host's calls measured, or an empty string if they are. */
    synchronized String fix() {
        return observing ? "" : isOff() ? "To measure calls, " + installation.turnOn + "." : repair();
    }

    /** Present while a helper that is turned on stays silent. Waiting does not help one that lacks its capability. */
    synchronized Optional<String> problem(long nowNanos) {
        if (missingSinceNanos.isEmpty()
                || (nowNanos - missingSinceNanos.getAsLong() < GRACE_NANOS && !failure.contains(CAPABILITY))) {
            return Optional.empty();
        }
        return Optional.of("Calls are not measured, because "
                + (failure.isEmpty() ? "their helper does not report" : failure) + ". " + repair());
    }

    private String repair() {
        if (!config.observe()) {
            return installation.repair;
        }
        if (installation != Installation.BY_HAND) {
            return "This daemon cannot start the helper itself. Remove calls.observe, and " + installation.turnOn + ".";
        }
        return failure.contains(CAPABILITY)
                ? "Start the agent as root or with that capability, or set calls.observe to false."
                : "See the log, or set calls.observe to false.";
    }
}
