package io.gossamer.diagnosis.track;

import io.gossamer.diagnosis.track.Outage.Health;
import io.gossamer.proto.Episode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** An outage and its episode, during one step. */
final class Member {
    final Outage outage;
    final Episode.Builder episode;

    private final long nowNanos;
    private final long nowUnixMillis;
    private Outage.Analysis analysis;

    /** Continues, ends or begins the outage's episode by its latest measurement. */
    Member(Outage outage, long nowNanos, long nowUnixMillis) {
        this.outage = outage;
        this.nowNanos = nowNanos;
        this.nowUnixMillis = nowUnixMillis;
        analysis = outage.analysis();
        Outage.Measurement measured = outage.measured();
        episode = outage.last()
                .map(Episode::toBuilder)
                .orElseGet(() -> Episode.newBuilder().setOnsetNanos(measured.sinceNanos()));
        if (measured.health() == Health.HEALTHY) {
            if (!episode.hasHealthyNanos()) {
                episode.setHealthyNanos(measured.sinceNanos());
            }
            episode.setEnded(episode.getEnded()
                    || measured.healthyForNanos() >= outage.timing().recoveryNanos());
        } else if (measured.health() == Health.FAILING && (episode.getEnded() || wasHealthyLongEnough())) {
            relapse(measured.sinceNanos());
        } else if (!episode.getEnded()) {
            episode.clearHealthyNanos();
        }
        episode.setExpected(analysis.expected() || (episode.getExpected() && !isFailing()));
        if (!outage.firing() || episode.getExpected()) {
            episode.clearDueNanos();
        } else if (!episode.hasDueNanos()) {
            episode.setDueNanos(nowNanos);
        }
    }

    /** Good counts arrive less often than bad ones, so the end of an episode may not have been reported before the next begins. */
    private boolean wasHealthyLongEnough() {
        return episode.hasHealthyNanos()
                && nowNanos - episode.getHealthyNanos() - TrackLimits.NOTICED_NANOS
                        >= outage.timing().recoveryNanos();
    }

    /** New trouble takes some seconds to prove, so its onset may show that the gap was too short after all. */
    private void relapse(long onsetNanos) {
        long gapNanos = onsetNanos - episode.getHealthyNanos();
        if (gapNanos > 0 && gapNanos < outage.timing().recoveryNanos()) {
            episode.clearHealthyNanos().clearEnded();
        } else {
            renew(episode.getHealthyNanos(), gapNanos > 0 ? onsetNanos : nowNanos);
        }
    }

    /** Begins another episode, which needs an analysis and an incident of its own. */
    void renew(long afterNanos, long onsetNanos) {
        Episode last = episode.build();
        episode.clear()
                .setOnsetNanos(onsetNanos)
                .setAfterNanos(afterNanos)
                .setNoticedUnixMillis(nowUnixMillis)
                .addAllEarlierNanos(series(last.getEarlierNanosList(), last.getOnsetNanos(), last.hasDueNanos()))
                .addAllEarlierBriefNanos(series(
                        last.getEarlierBriefNanosList(),
                        last.getOnsetNanos(),
                        last.hasDueNanos()
                                && (!last.hasIncident() || last.getIncident().getBrief())));
        if (last.hasHealthyNanos()
                && last.hasIncident()
                && !last.getIncident().getBrief()
                && episode.getEarlierNanosCount() >= TrackLimits.FLAPPING_EPISODES
                && onsetNanos - afterNanos < TrackLimits.AFTERMATH_NANOS) {
            episode.setFormer(last.getIncident());
        }
        analysis = Outage.Analysis.NONE;
    }

    /** The latest onsets that still count as a series with the present one. */
    private List<Long> series(List<Long> earlier, long lastNanos, boolean lastCounts) {
        List<Long> recent = Stream.concat(earlier.stream(), lastCounts ? Stream.of(lastNanos) : Stream.empty())
                .filter(nanos -> episode.getOnsetNanos() - nanos < TrackLimits.SERIES_NANOS)
                .toList();
        return recent.subList(Math.max(0, recent.size() - TrackLimits.FLAPPING_EPISODES), recent.size());
    }

    /** Whether a further episode that follows as quickly as this one did would continue its incident. */
    boolean mayFlap() {
        return episode.getEarlierNanosCount() >= TrackLimits.FLAPPING_EPISODES - 1
                && episode.getOnsetNanos() - episode.getAfterNanos() < TrackLimits.AFTERMATH_NANOS;
    }

    /** Whether it flaps, and has the diagnosis that it had last time, or again none. */
    boolean continuesFormer() {
        return episode.hasFormer()
                && diagnosis()
                        .map(own -> own.isSameAs(episode.getFormer().getCause()))
                        .orElse(!episode.getFormer().hasCause());
    }

    /** Records the share of bad requests while the outage builds up, and when a page tells of its rise. */
    void followShare(long incidentOnsetNanos, boolean paging) {
        double share = outage.measured().share();
        if (episode.getShare() == 0) {
            if (share > 0) {
                // Either onset may reach back to an earlier fault, so the later one counts.
                long steadyNanos = Math.max(episode.getOnsetNanos(), incidentOnsetNanos) + TrackLimits.STEADY_NANOS;
                episode.setShare(share).setShareNanos(Math.min(nowNanos, steadyNanos));
            }
        } else if (share - episode.getShare() >= TrackLimits.RISING_SHARE && (paging || episode.hasShareNanos())) {
            episode.setShare(share).setShareNanos(nowNanos);
        } else if (episode.hasShareNanos() && nowNanos - episode.getShareNanos() >= TrackLimits.STEADY_NANOS) {
            episode.setShare(Math.max(episode.getShare(), share)).clearShareNanos();
        }
        followEasing(share);
    }

    /** Trouble that has been much milder for a while can become much worse again. It counts once, so that swings stop paging. */
    private void followEasing(double share) {
        double fall = episode.getShare() - share;
        // The first figure may be that of a burst.
        boolean settling = nowNanos - episode.getOnsetNanos() < TrackLimits.SETTLED_NANOS;
        if (episode.getEased()
                || share == 0
                || fall < (settling ? TrackLimits.RISING_SHARE : TrackLimits.WORSE_SHARE)) {
            episode.clearMilderNanos();
        } else if (!episode.hasMilderNanos()) {
            episode.setMilderNanos(nowNanos);
        } else if (nowNanos - episode.getMilderNanos() >= TrackLimits.STEADY_NANOS) {
            episode.setShare(share).setEased(fall >= TrackLimits.WORSE_SHARE).clearMilderNanos();
        }
    }

    boolean isMuchWorse() {
        return outage.measured().share() - episode.getShare() >= TrackLimits.WORSE_SHARE;
    }

    Outage.Analysis analysis() {
        return analysis;
    }

    Optional<Diagnosis> diagnosis() {
        return analysis.diagnosis();
    }

    boolean isFailing() {
        return outage.measured().health() == Health.FAILING && !isHealthy();
    }

    boolean isHealthy() {
        return episode.hasHealthyNanos();
    }

    /** Whether it has been healthy for long enough to say that its trouble is over. */
    boolean isOver() {
        return outage.measured().health() == Health.HEALTHY
                && (episode.getEnded() || outage.measured().healthyForNanos() >= TrackLimits.RECOVERY_NANOS);
    }

    /** Whether it is the first stumble after a repair, of which the resolution says enough. */
    boolean isAftermath() {
        return episode.hasAfterNanos()
                && episode.getEarlierBriefNanosCount() == 0
                && episode.getOnsetNanos() - episode.getAfterNanos() < TrackLimits.AFTERMATH_NANOS;
    }

    /** Whether it is a probe that began to fail after the requests to its victim had recovered. */
    boolean followsRecoveryOf(Member other) {
        return outage.role() == Outage.Role.PROBE
                && other.outage.victim().equals(outage.victim())
                && other.outage.isCounted()
                && other.episode.getEnded()
                && other.episode.getHealthyNanos() < episode.getOnsetNanos();
    }

    /** Whether it is only an effect, which neither keeps an incident alive nor says that its cause goes on. */
    boolean isEcho() {
        return (outage.role() == Outage.Role.ECHO || outage.role() == Outage.Role.COMPONENT) && !episode.getCulprit();
    }

    boolean isAboutToFire() {
        return outage.isCounted() && isFailing() && !episode.hasDueNanos();
    }

    boolean hasWaited() {
        return hadWaitedBy(nowNanos);
    }

    boolean hadWaitedBy(long nanos) {
        return episode.hasDueNanos()
                && nanos - episode.getDueNanos() >= outage.timing().waitNanos();
    }

    /** Whether its requests reach the other's victim or the reverse, or an analysis suspects one component of both. */
    boolean sharesCallWith(Member other) {
        return outage.calls().contains(other.outage.victim())
                || other.outage.calls().contains(outage.victim())
                || analysis.suspects().stream().anyMatch(other.analysis.suspects()::contains);
    }
}
