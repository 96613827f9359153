package io.gossamer.diagnosis.explain;

import io.gossamer.proto.CauseSuspect;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** How a culprit fails. The weights order rival explanations: a state that is seen outweighs a wait, and a wait outweighs words. */
enum Mechanism {
    LOST(105),
    CRASHED(100),
    STOPPED(100),
    FROZEN(100),
    /** It runs, but no longer listens where it is called. */
    CLOSED(95),
    /** Connections do not arrive, although it listens. */
    BLOCKED(90),
    /** It calls an endpoint on which nothing has listened. */
    MISDIRECTED(90),
    UNRESOLVED(90),
    CERTIFICATE(90),
    /** Something outside the mesh takes no connections. */
    UNREACHABLE(85),
    FULL_LINK(85),
    /** More requests than usual saturate it. */
    LOAD(80),
    RESTARTED(75),
    LIMIT(70),
    /** Its calls cross a link that loses or delays packets. */
    BAD_LINK(69),
    /** It takes the processors from the programs that serve the requests. */
    HOG(69),
    NO_ANSWER(65),
    /** A job holds nearly all of its connections, and far more than usual. */
    CROWDED(61),
    ERROR(60),
    CHANGED(46),
    /** The remaining ones are as often effects as causes, so they convince only if a caller is seen to wait. */
    SATURATED(40),
    BUSY(40),
    WARNING(30),
    /** It fails requests and logs no reason. */
    FAILING(25);

    final int weight;

    Mechanism(int weight) {
        this.weight = weight;
    }

    /** Whether it is a fact that no trace could contradict. */
    boolean isHard() {
        return weight >= FULL_LINK.weight;
    }

    boolean isWaiting() {
        return this == NO_ANSWER || this == SATURATED || this == BUSY;
    }

    /** Whether it can be a mere effect of the other. A full link also drops packets. */
    boolean mayFollow(Mechanism earlier) {
        return this == BLOCKED
                ? (earlier == FULL_LINK || earlier == BAD_LINK)
                : !isHard() && this != ERROR && this != LIMIT && this != BAD_LINK && this != HOG;
    }

    static Optional<Mechanism> of(CauseSuspect suspect) {
        return Stream.of(values())
                .filter(each -> each.label().equals(suspect.getMechanism()))
                .findFirst();
    }

    String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
