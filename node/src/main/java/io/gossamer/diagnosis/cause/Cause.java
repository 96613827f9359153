package io.gossamer.diagnosis.cause;

import com.google.protobuf.util.Timestamps;
import io.gossamer.alerting.rule.CausePlan;
import io.gossamer.diagnosis.locate.Mechanism;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.topology.ServiceId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A suspect, with what grouping needs to know about it.
 *
 * @param service the one that the suspect names
 * @param shares by {@link Symptom#id}, the part of that symptom which it accounts for, from 0 to 1
 * @param ongoing whether the fault still shows at the end of the range
 * @param alarming whether it harms enough requests to raise a service alert by itself
 * @param loss from 0 to 1, how much of an entry service, or of one of its operations, users have lost
 * @param ports at which the guilty place is called, if calls to it go wrong
 * @param silent whether calls to it get no answer, or a late one, as they would from a lost host
 */
public record Cause(
        CauseSuspect suspect,
        ServiceId service,
        Map<String, Double> shares,
        boolean ongoing,
        boolean alarming,
        double loss,
        Set<Integer> ports,
        boolean silent,
        Locus locus) {
    public Cause(
            CauseSuspect suspect,
            ServiceId service,
            Map<String, Double> shares,
            boolean ongoing,
            boolean alarming,
            double loss,
            Set<Integer> ports,
            boolean silent) {
        this(suspect, service, shares, ongoing, alarming, loss, ports, silent, Locus.UNKNOWN);
    }

    /** Begins the key of an attribute that is a feature flag. */
    public static final String FLAG = "flag ";

    public static final String HIGH = "high";
    public static final String MEDIUM = "medium";
    public static final String LOW = "low";

    public static final String SERVICE = "service";
    public static final String INSTANCE = "instance";
    public static final String VERSION = "version";
    public static final String DEPENDENCY = "dependency";
    public static final String PROGRAM = "program";
    public static final String LOAD = "load";
    public static final String HOST = "host";
    public static final String NETWORK = "network";

    /** The kind of an incident whose cause is unclear. */
    public static final String UNKNOWN = "unknown";

    /** The signal of the evidence that a pool is exhausted while no call returns. */
    public static final String STUCK_POOL_SIGNAL = "pool";

    /** The signal of the evidence that names who holds a lock, or most connections. */
    public static final String HOLDER_SIGNAL = CausePlan.HOLDER_SIGNAL;

    /** One that is not known to hurt any request. */
    public static Cause harmless(CauseSuspect suspect, ServiceId service) {
        return new Cause(suspect, service, Map.of(), false, false, 0, Set.of(), false);
    }

    public Cause with(CauseSuspect changed) {
        return new Cause(changed, service, shares, ongoing, alarming, loss, ports, silent, locus);
    }

    public Cause withShares(Map<String, Double> changed) {
        return new Cause(suspect, service, changed, ongoing, alarming, loss, ports, silent, locus);
    }

    /** When the finding itself began. The suspect's onset may be that of an earlier symptom. */
    public long sinceMillis() {
        return Math.max(locus.seenSinceMillis(), Timestamps.toMillis(suspect.getOnset()));
    }

    public boolean isConfident() {
        return suspect.getConfidence().equals(HIGH);
    }

    /** Whether the culprit says that it has run out of something. */
    public boolean isAtLimit() {
        return Mechanism.of(suspect).equals(Optional.of(Mechanism.LIMIT));
    }

    /** Whether the culprit's process is suspended, which no shortage causes. */
    public boolean isFrozen() {
        return Mechanism.of(suspect).equals(Optional.of(Mechanism.FROZEN));
    }

    /** Whether the culprit has ended, or has stopped answering as if it had. */
    public boolean mayHaveBeenKilled() {
        return Mechanism.of(suspect)
                .map(List.of(Mechanism.STOPPED, Mechanism.CRASHED, Mechanism.RESTARTED)::contains)
                .orElse(silent || suspect.getSymptom().equals("absence"));
    }

    public double share(String symptomId) {
        return shares.getOrDefault(symptomId, 0.0);
    }
}
