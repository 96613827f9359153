package io.gossamer.diagnosis.locate;

import io.gossamer.proto.CauseSuspect;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** How a culprit fails. Of two with the same kind of proof, the earlier is the more specific. */
public enum Mechanism {
    LOST(Proof.STATE),
    CRASHED(Proof.STATE),
    /** Its container platform does not run it, or sends it no requests. */
    HALTED(Proof.STATE),
    STOPPED(Proof.STATE),
    FROZEN(Proof.STATE),
    /** It runs, but no longer listens where it is called. */
    CLOSED(Proof.CONNECTION),
    /** Connections do not arrive, although it listens. */
    BLOCKED(Proof.CONNECTION),
    /** It calls an endpoint on which nothing has listened. */
    MISDIRECTED(Proof.CONNECTION),
    UNRESOLVED(Proof.CONNECTION),
    CERTIFICATE(Proof.CONNECTION),
    /** Something outside the mesh takes no connections. */
    UNREACHABLE(Proof.CONNECTION),
    FULL_LINK(Proof.CONNECTION),
    /** More requests than usual saturate it. */
    LOAD(Proof.LIMIT),
    LIMIT(Proof.LIMIT),
    /** A job holds nearly all of its connections, and far more than usual. */
    CROWDED(Proof.LIMIT),
    /** Its calls cross a link that loses or delays packets. */
    BAD_LINK(Proof.LIMIT),
    /** It takes the processors from the programs that serve the requests. */
    HOG(Proof.LIMIT),
    NO_ANSWER(Proof.WAIT),
    ERROR(Proof.ERROR),
    /** It fails its health check or readiness probe. */
    UNREADY(Proof.ERROR),
    RESTARTED(Proof.TIMING),
    CHANGED(Proof.TIMING),
    SATURATED(Proof.STRAIN),
    BUSY(Proof.STRAIN),
    WARNING(Proof.WARNING),
    /** It fails requests and logs no reason. */
    FAILING(Proof.SYMPTOM);

    public final Proof proof;

    Mechanism(Proof proof) {
        this.proof = proof;
    }

    /** Whether it is a fact that no trace could contradict. */
    public boolean isHard() {
        return proof.isAtLeast(Proof.CONNECTION);
    }

    public boolean isWaiting() {
        return this == NO_ANSWER || this == SATURATED || this == BUSY;
    }

    public static Optional<Mechanism> of(CauseSuspect suspect) {
        return Stream.of(values())
                .filter(each -> each.label().equals(suspect.getMechanism()))
                .findFirst();
    }

    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
