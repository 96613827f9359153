package io.gossamer.network.probe.reflector;

import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Explains in the log why a sender gets no usable reply: each reason at most once a minute, whatever the number of sources. */
final class SenderLog {
    private static final Logger LOG = LoggerFactory.getLogger(StampReflector.class);
    private static final long QUIET_NANOS = 60_000_000_000L;

    private final Map<String, Long> loggedNanos = new HashMap<>();

    void truncated(InetSocketAddress source, int bytes, long nowNanos) {
        if (isDue("truncated", nowNanos)) {
            LOG.warn(
                    "Reply to a {}-byte STAMP request from {} was cut to that size to prevent amplification, so the sender may report loss;"
                            + " pad its requests to 44 bytes or add it to probe.reflector.trusted_senders",
                    bytes,
                    source.getHostString());
        }
    }

    void dropped(InetSocketAddress source, String reason, long nowNanos) {
        if (isDue(reason, nowNanos)) {
            LOG.info(
                    "Dropped a STAMP request from {}: {}",
                    source.getHostString(),
                    switch (reason) {
                        case "from_reflector" ->
                            "source port " + source.getPort() + " is a reflector port, so replying could start a loop";
                        case "error_estimate" -> "its error estimate has a multiplier of zero (RFC 4656 section 4.1.2)";
                        case "hmac" -> "wrong HMAC; check probe.authentication.key";
                        case "session_rate" -> "the session exceeds its rate limit";
                        default -> reason.replace('_', ' ');
                    });
        }
    }

    private boolean isDue(String reason, long nowNanos) {
        Long last = loggedNanos.get(reason);
        boolean due = last == null || nowNanos - last >= QUIET_NANOS;
        if (due) {
            loggedNanos.put(reason, nowNanos);
        }
        return due;
    }
}
