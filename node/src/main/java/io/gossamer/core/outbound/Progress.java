package io.gossamer.core.outbound;

import io.gossamer.text.Escape;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** How far one exchange has come and what it saw on the way. Confined to the event loop. */
public final class Progress {
    /** The steps of an exchange. A redirect repeats them. */
    public enum Phase {
        LOOKUP("looking up the host name"),
        CONNECT("connecting"),
        PROXY("waiting for the proxy"),
        TLS("during the TLS handshake"),
        FIRST_BYTE("waiting for a response"),
        TCP_RETRY("retrying a truncated reply over TCP"),
        BODY("reading the response");

        private final String activity;
        private final String key = name().toLowerCase(Locale.ROOT);

        Phase(String activity) {
            this.activity = activity;
        }
    }

    private static final int LINES_MAX = 300;

    private final LongSupplier nanos;
    private final boolean verbose;
    private final long startNanos;
    private final Map<String, Long> phaseNanos = new TreeMap<>();
    private final List<String> transcript = new ArrayList<>();
    private Phase phase = Phase.LOOKUP;
    private long phaseStartNanos;
    private Optional<X509Certificate> firstToExpire = Optional.empty();
    private Supplier<String> failedAddresses = () -> "";

    /** A transcript is kept only if {@code verbose}. */
    public Progress(LongSupplier nanos, boolean verbose) {
        this.nanos = nanos;
        this.verbose = verbose;
        this.startNanos = nanos.getAsLong();
        this.phaseStartNanos = startNanos;
    }

    /** Adds the time since the last call to the current phase and starts the next. */
    public void enter(Phase next) {
        long now = nanos.getAsLong();
        phaseNanos.merge(phase.key, now - phaseStartNanos, Long::sum);
        phase = next;
        phaseStartNanos = now;
    }

    public Phase phase() {
        return phase;
    }

    public long elapsedNanos() {
        return nanos.getAsLong() - startNanos;
    }

    public Map<String, Long> phaseNanos() {
        return Collections.unmodifiableMap(phaseNanos);
    }

    /** Adds a line to the transcript. It must not contain credentials. */
    public void log(Supplier<String> line) {
        if (verbose && transcript.size() < LINES_MAX) {
            transcript.add(Escape.truncate(line.get(), 300));
        }
    }

    public List<String> transcript() {
        return List.copyOf(transcript);
    }

    /** The certificate that expires first, over all connections of the exchange. */
    public Optional<X509Certificate> firstToExpire() {
        return firstToExpire;
    }

    /** Takes {@link #failedAddresses} from this race. */
    public void follow(AddressRace<?> race) {
        failedAddresses = race::failures;
    }

    public String failedAddresses() {
        return failedAddresses.get();
    }

    /** The error to report if time runs out now. */
    public String timeoutMessage() {
        String failed = failedAddresses();
        return "timed out " + phase.activity + (failed.isEmpty() ? "" : " (" + failed + ")");
    }

    void saw(X509Certificate certificate) {
        Instant expiry = certificate.getNotAfter().toInstant();
        log(() -> "First certificate to expire: "
                + certificate.getSubjectX500Principal().getName() + " at " + expiry);
        if (firstToExpire.isEmpty()
                || expiry.isBefore(firstToExpire.get().getNotAfter().toInstant())) {
            firstToExpire = Optional.of(certificate);
        }
    }
}
