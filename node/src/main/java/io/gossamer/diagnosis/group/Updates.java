package io.gossamer.diagnosis.group;

import static io.gossamer.alerting.rule.CausePlan.namesHolder;

import com.google.protobuf.util.Timestamps;
import io.gossamer.diagnosis.explain.Cause;
import io.gossamer.diagnosis.explain.CauseThresholds;
import io.gossamer.diagnosis.explain.Phrases;
import io.gossamer.diagnosis.explain.rules.Mechanism;
import io.gossamer.diagnosis.explain.rules.Proof;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.topology.Entity;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Decides whether a new explanation replaces an incident's present one. An update must tell more. */
final class Updates {
    /** The effects of one fault show within this time. */
    private static final long LATER_NANOS = Duration.ofMinutes(1).toNanos();

    private Updates() {}

    /** @param lead has a known cause */
    static CauseSuspect choose(Cause cause, AlertRecord lead, Findings findings) {
        CauseSuspect found = cause.suspect();
        CauseSuspect before = lead.getCause();
        boolean same = before.getIdentity().equals(found.getIdentity());
        boolean cameBackBroken = same && cause.failsAfterRestart() && isInterruption(before);
        if (same && cause.ongoing() && isUnsent(lead) && runsAgain(found, before)) {
            return found;
        }
        // The sample moves on, so the trigger drops out of it, and then the fault's end is mistaken for another one.
        if (!cause.ongoing()
                || SymptomGroups.isStuckBehind(cause, before)
                || cause.mayFollow(before)
                || (isLaterSlowness(found, before) && !findings.hasLasted(cause))
                || (same ? hasFaded(found, before) : isVictim(found, before))
                || (isWeaker(found, before)
                        && (same ? !findings.hasLasted(cause) && !cameBackBroken : isOnPath(cause, before)))
                || !(same || findings.isConfirmed(cause) || improvesUnsent(found, lead))
                || (SymptomGroups.isSameTrouble(before, found)
                        && !before.getAttributesMap().isEmpty()
                        && found.getAttributesMap().isEmpty())) {
            return before;
        }
        long laterNanos = Timestamps.toNanos(found.getOnset()) - Timestamps.toNanos(before.getOnset());
        boolean stoppedSince = found.getMechanism().equals(Mechanism.STOPPED.label())
                && !(same && found.getMechanism().equals(before.getMechanism()));
        return laterNanos > 0
                        && !stoppedSince
                        && !isLaterFault(found, before)
                        && (same || laterNanos < SymptomGroups.CLOSE_NANOS)
                ? Phrases.withOnset(found, before.getOnset())
                : found;
    }

    /** Whether the culprit has begun to fail in another way, which has its own onset. */
    static boolean isLaterFault(CauseSuspect found, CauseSuspect before) {
        return !found.getMechanism().isEmpty()
                && !before.getMechanism().isEmpty()
                && !found.getMechanism().equals(before.getMechanism())
                && Timestamps.toNanos(found.getOnset()) - Timestamps.toNanos(before.getOnset()) > LATER_NANOS;
    }

    /** A program is slow for a while after the restart that ends its failures. */
    private static boolean isLaterSlowness(CauseSuspect found, CauseSuspect before) {
        return isLaterFault(found, before)
                && before.getSymptom().equals("errors")
                && found.getSymptom().equals("latency")
                && Mechanism.of(found).filter(Mechanism::isWaiting).isPresent();
    }

    /** Whether it only shows how a fault that already had its reason is repaired, as a restart or slow first answers do. */
    static boolean blamesRepair(Cause cause, AlertRecord lead) {
        return !cause.suspect().getMechanism().isEmpty() && cause.mayFollow(lead.getCause());
    }

    /** While a fault is repaired, its effects outlast its proof: names do not resolve yet, and callers still log errors. */
    private static boolean isWeaker(CauseSuspect found, CauseSuspect before) {
        return Mechanism.of(found)
                .flatMap(now -> Mechanism.of(before)
                        .map(then -> !proofOf(now).isAtLeast(proofOf(then))
                                || (namesHolder(before) && !namesHolder(found) && !now.isHard())))
                .orElse(false);
    }

    /** A job that holds all connections is named by little proof, but says as much as the limit does. */
    private static Proof proofOf(Mechanism mechanism) {
        return mechanism == Mechanism.CROWDED ? Proof.LIMIT : mechanism.proof;
    }

    /** Whether it blames one of the earlier cause's victims, for trouble that began with that cause. */
    private static boolean isOnPath(Cause found, CauseSuspect before) {
        Entity blamed = found.locus().entity();
        return before.getChainList().stream()
                        .anyMatch(step -> step.getTo().equals(blamed.label())
                                || step.getTo().startsWith(blamed.name() + " on "))
                && Timestamps.toNanos(found.suspect().getOnset()) - Timestamps.toNanos(before.getOnset())
                        <= CauseThresholds.TRIGGER_NANOS;
    }

    /** Better proof needs no second analysis while the first message still waits in its group. */
    private static boolean improvesUnsent(CauseSuspect found, AlertRecord lead) {
        return isUnsent(lead)
                && Mechanism.of(found)
                        .flatMap(now -> Mechanism.of(lead.getCause()).map(then -> !then.proof.isAtLeast(now.proof)))
                        .orElse(false);
    }

    /** An analysis in the middle of a restart finds the program stopped. A first message must not say so once it is seen to run. */
    private static boolean runsAgain(CauseSuspect found, CauseSuspect before) {
        return before.getMechanism().equals(Mechanism.STOPPED.label())
                && Mechanism.of(found).filter(now -> !now.isHard()).isPresent();
    }

    static boolean isUnsent(AlertRecord lead) {
        return lead.getNotificationsList().stream()
                .allMatch(message -> message.getReceiver().equals("log") || !message.hasDoneAt());
    }

    private static boolean isInterruption(CauseSuspect suspect) {
        return Mechanism.of(suspect)
                .filter(each -> each.proof == Proof.STATE || each == Mechanism.RESTARTED)
                .isPresent();
    }

    /** Replicas recover one by one, containers are left over, and a release or a holder drops out of the sample. None of that is news. */
    private static boolean hasFaded(CauseSuspect found, CauseSuspect before) {
        Optional<Mechanism> now = Mechanism.of(found);
        boolean fewerReplicas = now.isPresent()
                && now.equals(Mechanism.of(before))
                && before.getNodesCount() > found.getNodesCount()
                && before.getNodesList().containsAll(found.getNodesList());
        boolean leftOver = now.flatMap(
                        each -> Mechanism.of(before).filter(then -> WorkloadAlerts.isLeftOver(each, then)))
                .isPresent();
        boolean releaseGone = before.getKind().equals(Cause.VERSION)
                && List.of(Cause.SERVICE, Cause.INSTANCE).contains(found.getKind())
                && before.getOperation().equals(found.getOperation());
        boolean holderGone = now.equals(Mechanism.of(before)) && namesHolder(before) && !namesHolder(found);
        return fewerReplicas || leftOver || releaseGone || holderGone;
    }

    /** While the nodes that hold the deeper spans do not answer, the same failures seem to begin at one of their victims. */
    private static boolean isVictim(CauseSuspect found, CauseSuspect before) {
        return found.getKind().equals(Cause.SERVICE)
                && found.getAttributesCount() == 0
                && found.getSymptom().equals("errors")
                && before.getSymptom().equals("errors")
                && before.getAffectedServicesList().contains(found.getService())
                && Timestamps.toNanos(found.getOnset()) - Timestamps.toNanos(before.getOnset())
                        <= CauseThresholds.SLACK_NANOS;
    }
}
