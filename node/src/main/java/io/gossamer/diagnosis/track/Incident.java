package io.gossamer.diagnosis.track;

import io.gossamer.diagnosis.track.Outage.Role;
import io.gossamer.proto.TrackedCause;
import io.gossamer.proto.TrackedIncident;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** An incident and its members, during one step. It knows who may join it, who has to leave, and which diagnosis is the better one. */
final class Incident {
    /** What an outage without an incident should do about this one. */
    enum Answer {
        JOIN,
        /** It may have another cause, which a second analysis has yet to confirm. */
        WAIT,
        NO
    }

    final TrackedIncident.Builder state;
    final List<Member> members = new ArrayList<>();

    private final long nowNanos;

    /** It opens because another has become much worse. A culprit's alert that has paged already must not speak for it. */
    boolean replacing;

    Incident(TrackedIncident.Builder state, long nowNanos) {
        this.state = state;
        this.nowNanos = nowNanos;
    }

    void add(Member member) {
        members.add(member);
        member.episode
                .setIncident(state)
                .clearFormer()
                .setCulprit(member.analysis().culprit());
        preferAsVictim(member);
        if (isOpening() && (member.episode.hasDueNanos() || leading().anyMatch(other -> !other.isEcho()))) {
            state.setOnsetNanos(Math.min(state.getOnsetNanos(), member.episode.getOnsetNanos()));
        }
        if (isOpening() && member.episode.getCulprit()) {
            state.clearVictim();
        }
    }

    /** An incident that an echo has opened lasts as long as the outage behind it. */
    private void preferAsVictim(Member member) {
        if (member.outage.isCounted()
                && member.episode.hasDueNanos()
                && !state.getVictim().isEmpty()
                && members.stream()
                        .allMatch(other -> other == member || other.isEcho() || !other.episode.hasDueNanos())) {
            state.setVictim(member.outage.victim());
        }
    }

    void remove(Member member) {
        members.remove(member);
        member.episode.clearIncident().clearCulprit().setLeft(state.getKey());
    }

    private boolean isOpening() {
        return state.getOpenedNanos() == nowNanos;
    }

    Answer admit(Member outage) {
        if (outage.episode.getLeft().equals(state.getKey())
                || !isLiveFor(outage)
                || isLaterSite(outage)
                || hasLeftForLaterFault(outage)
                || (replacing && outage.analysis().culprit())) {
            return Answer.NO;
        }
        Optional<Diagnosis> own = outage.diagnosis();
        boolean later =
                own.filter(diagnosis -> isLaterFaultOfVictim(outage, diagnosis)).isPresent();
        if (!later && own.filter(this::explains).isPresent()) {
            return Answer.JOIN;
        }
        boolean sameVictim =
                members.stream().anyMatch(member -> member.outage.victim().equals(outage.outage.victim()));
        if (outage.outage.role() == Role.COMPONENT
                || !outage.episode.hasDueNanos()
                || hasSeenRecoveryOf(outage)
                || !(sameVictim || beganWithIt(outage))) {
            return Answer.NO;
        }
        if (later || (!outage.isEcho() && own.filter(this::isSecondFault).isPresent())) {
            return own.get().foundForNanos() < TrackLimits.CONFIRMED_NANOS ? Answer.WAIT : Answer.NO;
        }
        boolean known = own.isPresent()
                || outage.hasWaited()
                || (sameVictim && (isOpening() || outage.analysis().examined()));
        return known ? Answer.JOIN : Answer.WAIT;
    }

    /** An outage that goes on for another reason needs a page, which an incident that is older than that reason does not send. */
    private boolean hasLeftForLaterFault(Member outage) {
        return !outage.episode.getLeft().isEmpty()
                && outage.diagnosis()
                        .filter(own -> !isRecorded(own) && own.sinceNanos() > state.getOpenedNanos())
                        .isPresent();
    }

    /** Whether a victim has new trouble of its own, in which the analysis sees no part of the recorded cause. */
    private boolean isLaterFaultOfVictim(Member outage, Diagnosis own) {
        return !outage.isEcho()
                && own.current()
                && own.isVictimOf(state.getCause())
                && Math.min(own.sinceNanos(), outage.episode.getOnsetNanos()) > state.getOpenedNanos()
                && !outage.analysis().suspects().contains(state.getCause().getCulprit());
    }

    /** Trouble that begins after an incident has recovered is a new one, and an echo that is older than it is not its own. */
    private boolean isLiveFor(Member outage) {
        long onset = outage.episode.getOnsetNanos();
        if (hasSeenRecoveryOf(outage) || members.stream().anyMatch(outage::followsRecoveryOf)) {
            return members.stream()
                    .anyMatch(member -> member.isFailing()
                            && !member.isEcho()
                            && (member.episode.getCulprit() || member.outage.severity() >= outage.outage.severity()));
        }
        boolean echo = outage.isEcho() && !outage.analysis().culprit();
        long lateNanos = echo
                ? Math.min(outage.outage.timing().lookBackNanos(), TrackLimits.ECHO_LAG_NANOS)
                : TrackLimits.RECOVERY_NANOS;
        long firedNanos = outage.episode.hasDueNanos() ? outage.episode.getDueNanos() : nowNanos;
        return (!echo || state.getOnsetNanos() - firedNanos < TrackLimits.AFTERMATH_NANOS)
                && Stream.concat(leading(), members.stream().filter(Member::isAboutToFire))
                        .anyMatch(
                                member -> !member.isHealthy() || onset - member.episode.getHealthyNanos() < lateNanos);
    }

    /** Whether more than an echo of it remains. */
    boolean goesOn() {
        return leading().anyMatch(member -> !member.isHealthy());
    }

    private Stream<Member> leading() {
        return members.stream()
                .filter(member -> member.episode.hasDueNanos())
                .filter(member -> !member.isEcho() || (isAnchor(member) && !isLateEcho(member)));
    }

    private boolean isAnchor(Member member) {
        return member.episode.getCulprit() || member.outage.victim().equals(state.getVictim());
    }

    private boolean hasSeenRecoveryOf(Member outage) {
        return outage.episode.hasAfterNanos() && outage.episode.getAfterNanos() >= state.getOpenedNanos();
    }

    /** Healthy figures clear a site of a fault, whatever an analysis says later. */
    private boolean isLaterSite(Member outage) {
        List<Member> sites = members.stream()
                .filter(member -> member.outage.role() == Role.SITE)
                .toList();
        return outage.outage.role() == Role.SITE
                && !hasSeenRecoveryOf(outage)
                && sites.stream().noneMatch(site -> site.outage.victim().equals(outage.outage.victim()))
                && sites.stream()
                        .anyMatch(site -> outage.episode.getOnsetNanos() - site.episode.getOnsetNanos()
                                > TrackLimits.SITES_TOGETHER_NANOS);
    }

    /** Whether it began before the first page and shares an abnormal call with a member, so that it was only noticed late. A member that has left an incident had its first page there. */
    private boolean beganWithIt(Member outage) {
        long lateNanos =
                outage.outage.role() == Role.ECHO ? outage.outage.timing().lookBackNanos() : 0;
        return outage.episode.getOnsetNanos() - lateNanos <= state.getOpenedNanos()
                && (outage.isEcho() || !outage.hadWaitedBy(state.getOnsetNanos()))
                && members.stream()
                        .anyMatch(member -> outage.sharesCallWith(member)
                                && (member.episode.getLeft().isEmpty()
                                        || outage.isEcho()
                                        || outage.diagnosis().isEmpty()));
    }

    /** Whether this is its diagnosis, or the one that a member has now for the trouble with which it opened. */
    private boolean explains(Diagnosis diagnosis) {
        return isRecorded(diagnosis)
                || (isOpening() && state.hasCause() && diagnosis.blames(state.getCause()))
                || members.stream()
                        .filter(member -> !member.isHealthy())
                        .anyMatch(member -> member.diagnosis()
                                .filter(own -> own.isSameAs(diagnosis.cause())
                                        && (member.episode.getCulprit() || !isSecondFault(own)))
                                .isPresent());
    }

    private boolean isRecorded(Diagnosis diagnosis) {
        return state.hasCause() && diagnosis.isSameAs(state.getCause());
    }

    /** Whether the recorded cause still explains a member. */
    private boolean isConfirmed() {
        return members.stream()
                .anyMatch(member -> !member.isHealthy()
                        && !member.isEcho()
                        && member.diagnosis()
                                .filter(own -> own.current() && isRecorded(own))
                                .isPresent());
    }

    private boolean culpritStillFails() {
        return members.stream().anyMatch(member -> member.episode.getCulprit() && !member.isHealthy());
    }

    /** Whether a diagnosis stands beside the recorded one, or has followed it. Any other is another view of the same fault. */
    private boolean isSecondFault(Diagnosis diagnosis) {
        if (!diagnosis.current() || isRecorded(diagnosis)) {
            return false;
        }
        boolean later = diagnosis.sinceNanos() > state.getOpenedNanos();
        if (!state.hasCause() || (!isConfirmed() && culpritStillFails())) {
            return later && diagnosis.hard();
        }
        return isConfirmed() ? !diagnosis.isOnTrailOf(state.getCause()) : later;
    }

    /** Applies the latest measurements and diagnoses. Members that need another incident are removed. */
    void review() {
        if (members.stream().anyMatch(member -> member.isEcho() && isAnchor(member))) {
            members.forEach(this::preferAsVictim);
        }
        members.forEach(member -> member.episode.setCulprit(member.episode.getCulprit()
                || (member.analysis().culprit()
                        && member.diagnosis().filter(this::isRecorded).isPresent())));
        if (members.stream()
                .anyMatch(member -> member.isFailing() && member.episode.hasDueNanos() && !member.isEcho())) {
            state.clearBrief();
        }
        rediagnose();
        noteEndOfCause();
        members.stream().filter(this::hasOtherFault).toList().forEach(this::remove);
        releaseSurvivors();
    }

    void rediagnose() {
        members.stream()
                .filter(member -> member.isFailing() || isOpening())
                .flatMap(member -> member.diagnosis().filter(own -> isBetter(own, member)).stream())
                .max(Comparator.comparingInt(own -> own.cause().getStrength()))
                .ifPresent(better -> {
                    TrackedCause before = state.getCause();
                    if (!isRecorded(better) || (better.cause().getTriggered() && !before.getTriggered())) {
                        state.setDiagnosedNanos(nowNanos);
                    }
                    state.setCause(better.cause());
                });
    }

    /** An update must tell more: stronger proof, a deeper culprit or its trigger. Early on, a second opinion is enough. */
    private boolean isBetter(Diagnosis own, Member member) {
        boolean firstAnalysis = member.episode.getCulprit() && state.getCause().getStrength() == 0;
        if (isSecondFault(own) && !isOpening() && !firstAnalysis) {
            return false;
        }
        if (!state.hasCause()) {
            return true;
        }
        TrackedCause before = state.getCause();
        int stronger = Integer.compare(own.cause().getStrength(), before.getStrength());
        if (isRecorded(own)) {
            return own.current()
                    && (own.cause().getTriggered() == before.getTriggered()
                            ? stronger > 0
                            : own.cause().getTriggered() && stronger >= 0);
        }
        boolean unsent = nowNanos - state.getOpenedNanos() <= TrackLimits.CONFIRMED_NANOS;
        boolean early = nowNanos - state.getOpenedNanos() < TrackLimits.REPAIR_NANOS;
        return own.current()
                && (unsent || own.foundForNanos() >= TrackLimits.CONFIRMED_NANOS)
                && (own.isBehind(before)
                        || (own.cause().getTriggered() && !before.getTriggered() && stronger >= 0)
                        || (!own.isVictimOf(before) || own.hard()) && stronger > 0
                        || (stronger == 0 && early && !own.isVictimOf(before) && !isConfirmed()));
    }

    /** Whether a member has another cause than the incident, for longer than a repair or its aftermath would look like one. */
    private boolean hasOtherFault(Member member) {
        if (!member.isFailing()
                || member.episode.getCulprit()
                || member.outage.role() == Role.ECHO
                || member.diagnosis().isEmpty()) {
            return false;
        }
        Diagnosis own = member.diagnosis().get();
        // A fault that the first one has hidden shows only after the repair.
        boolean hidden =
                own.current() && state.hasCause() && !own.isOnTrailOf(state.getCause()) && !culpritStillFails();
        long lastingNanos = isConfirmed()
                ? TrackLimits.CONFIRMED_NANOS
                : own.hard() ? TrackLimits.REPAIR_NANOS : TrackLimits.AFTERMATH_NANOS;
        // A host or a program is back before what depends on it has recovered.
        boolean justRepaired = state.getVictim().isEmpty()
                && state.hasCauseEndedNanos()
                && nowNanos - state.getCauseEndedNanos() < lastingNanos;
        return (isSecondFault(own) || hidden) && own.foundForNanos() >= lastingNanos && !justRepaired;
    }

    private void noteEndOfCause() {
        if (members.stream()
                .anyMatch(member -> isAnchor(member)
                        && member.episode.hasDueNanos()
                        && !member.isHealthy()
                        && !isLateEcho(member))) {
            state.clearCauseEndedNanos();
        } else if (!state.hasCauseEndedNanos()) {
            state.setCauseEndedNanos(nowNanos);
        }
    }

    /** Once the culprit or the first victim has recovered, what still fails is decided afresh. */
    private void releaseSurvivors() {
        if (!state.hasCauseEndedNanos()) {
            return;
        }
        long ended = state.getCauseEndedNanos();
        for (Member member : List.copyOf(members)) {
            if (member.isHealthy() || nowNanos - ended < member.outage.timing().lookBackNanos()) {
                continue;
            }
            if (member.isFailing() && (member.isEcho() || !isConfirmed())) {
                members.remove(member);
                member.renew(ended, ended);
            } else if (!member.isFailing() && state.getVictim().isEmpty()) {
                // A quiet service takes minutes to prove what its culprit has shown already.
                member.episode.setHealthyNanos(ended).setEnded(true);
            }
        }
    }

    /** An echo of the first victim, such as its flood of errors, is no sign that the victim still suffers. */
    private boolean isLateEcho(Member member) {
        return member.isEcho() && member.episode.getOnsetNanos() > state.getOnsetNanos();
    }

    /** Follows each victim's share of bad requests, and returns whether one has become much worse since its last page. */
    boolean hasWorsened() {
        // Below the highest severity, it pages again by its rise.
        boolean couldRise = !state.getSeverest();
        state.setSeverest(!couldRise || members.stream().anyMatch(member -> member.outage.severest()));
        boolean paging = couldRise && state.getSeverest() && members.stream().noneMatch(this::hasPagedAsCulprit);
        boolean hasSites = members.stream().anyMatch(member -> member.outage.role() == Role.SITE);
        List<Member> victims = members.stream()
                .filter(member -> member.isFailing() && (!hasSites || member.outage.role() == Role.SITE))
                .toList();
        victims.forEach(victim -> victim.followShare(state.getOnsetNanos(), paging));
        return !couldRise && victims.stream().anyMatch(Member::isMuchWorse);
    }

    /** A culprit that has paged before it joins leaves no rise to page by. */
    private boolean hasPagedAsCulprit(Member member) {
        return member.episode.getCulprit()
                && member.outage.severest()
                && member.episode.hasDueNanos()
                && nowNanos - member.episode.getDueNanos() > TrackLimits.REPAIR_NANOS;
    }
}
