package io.gossamer.diagnosis.track;

import io.gossamer.proto.Episode;
import java.util.Optional;
import java.util.Set;

/**
 * What one open alert says at one evaluation. Times are state time.
 *
 * @param id the alert's
 * @param victim the same for every alert about one component
 * @param last the alert's episode, or that of the alert before it
 * @param severity a rank; higher is more severe
 * @param severest whether its severity cannot rise any more
 * @param calls the victims of the other outages that its requests reach
 */
public record Outage(
        String id,
        String victim,
        Role role,
        Optional<Episode> last,
        boolean firing,
        int severity,
        boolean severest,
        Measurement measured,
        Analysis analysis,
        Set<String> calls,
        Timing timing) {

    public enum Role {
        /** The counted requests of users. */
        SITE,
        /** Any other counted requests or calls. */
        SERVICE,
        /** A probe. Without a diagnosis, it says enough by itself. */
        PROBE,
        /** It follows from a fault late, and outlasts the repair: a flood of errors or a user's rule. */
        ECHO,
        /** The state of a host, a link or a program. Only a diagnosis ties it to anything else. */
        COMPONENT
    }

    public enum Health {
        FAILING,
        HEALTHY,
        UNKNOWN
    }

    /**
     * @param sinceNanos the onset of the present trouble, or of the health
     * @param healthyForNanos for how long health has been measured
     * @param share of the newest requests that are bad; 0 if they are not counted
     */
    public record Measurement(Health health, long sinceNanos, long healthyForNanos, double share) {}

    /**
     * @param examined whether an analysis has seen this episode fire
     * @param culprit whether the alert reports the diagnosed fault itself
     * @param suspects the culprits of all its explanations, however unsure
     * @param expected whether it is the gap of a deploy, or the aftermath of another alert
     */
    public record Analysis(
            boolean examined, Optional<Diagnosis> diagnosis, boolean culprit, Set<String> suspects, boolean expected) {
        public static final Analysis NONE = new Analysis(false, Optional.empty(), false, Set.of(), false);
    }

    /**
     * @param waitNanos how long it waits for a diagnosis
     * @param recoveryNanos how long health must last to end an episode
     * @param lookBackNanos for how long the alert may still report a fault that has been repaired
     */
    public record Timing(long waitNanos, long recoveryNanos, long lookBackNanos) {}

    boolean isCounted() {
        return role == Role.SITE || role == Role.SERVICE;
    }
}
