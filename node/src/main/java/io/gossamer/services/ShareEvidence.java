package io.gossamer.services;

/**
 * The sequential test of one kind of bad request. Its evidence is the likelihood ratio of the current run against the usual share or the
 * limit, discounted by the service's dispersion. A node runs it to know when not to learn, and the leader runs it on the sum of all nodes.
 */
final class ShareEvidence {
    /** About 30 s. Moderate slowness comes and goes with warm-up and noisy neighbours. */
    private static final int SLOWNESS_STEPS = 16;

    /** About 20 s. Few or growing stalls are often an overload that is still building up, and would page again when it has. */
    private static final int BUILD_UP_STEPS = 11;

    /** A small share over many minutes must hurt this many requests. Fewer are often those of one client. */
    private static final int TRICKLE_BAD_MIN = 25;

    /** Dividing a count by this widens its interval to about four standard deviations. */
    static final double REPEATED_LOOKS = 6;

    /** Two minutes and the current slot. */
    static final int LASTING_SLOTS = 5;

    /** So many requests give a share to within a few points. */
    private static final int RECENT_REQUESTS = 100;

    /** In nats. A harmless rise of the level puts the share of slow requests near its limit for hours, where chance often passes it. */
    private static final double SLOW_OVER_LIMIT = 2 * SymptomLimits.SUSPICION;

    /** In ascending order of evidence. */
    enum Level {
        NONE,
        SUSPECTED,
        LIKELY,
        RIPE
    }

    /** The counts to be tested, newest first. */
    interface Counts {
        double[] bad(Defect defect, BadShare.Scale scale);

        /** The requests that could have had this defect. */
        double[] total(Defect defect, BadShare.Scale scale);

        /** Spans per counted request. */
        double sampled();
    }

    /**
     * What healthy times have shown.
     *
     * @param dispersion the variance of a window's bad requests, divided by their mean
     * @param burstSeconds a burst that spoils fewer seconds of traffic is ordinary
     */
    record Usual(double count, double bad, double dispersion, double burstSeconds) {
        double share() {
            return bad / Math.max(1, count);
        }
    }

    final Level level;
    final BadShare steps;
    final BadShare slots;

    /** The series that describes the trouble best. */
    final BadShare run;

    private final Defect defect;
    private final Usual usual;
    private final long stepMillis;
    private final double limit;
    private final boolean explicit;
    private final double usualShare;

    /** A share up to this is not worth an alert. */
    private final double tolerated;

    ShareEvidence(
            Defect defect, Counts counts, Usual usual, ServiceAlertConfig.Thresholds thresholds, long stepMillis) {
        this.defect = defect;
        this.usual = usual;
        this.stepMillis = stepMillis;
        limit = defect.limit(thresholds);
        explicit = defect.isExplicit(thresholds);
        usualShare = Math.max(defect.usualMin, usual.share());
        tolerated = defect.isLimitSet(thresholds)
                ? limit
                : Math.min(limit, Math.max(defect.shareMin, SymptomLimits.UNUSUAL_FACTOR * usual.share()));
        steps = series(counts, BadShare.Scale.STEPS);
        slots = series(counts, BadShare.Scale.SLOTS);
        Level recent = judge(steps);
        Level lasting = judge(slots);
        if (lasting.compareTo(recent) > 0 && !steps.refutes(slots)) {
            level = lasting;
            // Earlier trouble may complete the evidence of a new fault, but must not date it.
            run = steps.isSudden() ? steps : slots;
        } else {
            level = recent;
            run = steps;
        }
    }

    /** For how many steps the present trouble has lasted. A run of slots may include earlier bursts, and begins up to a slot too early. */
    int ageSteps() {
        return run.scale == BadShare.Scale.STEPS
                ? steps.runPeriods()
                : steps.sinceFirstBad(slots.episodePeriods() * SymptomLimits.STEPS_PER_SLOT);
    }

    /** The share that the run proves. Long trouble has a bad minute by chance now and then, so such a minute counts for less. */
    double certainShare() {
        if (run.scale == BadShare.Scale.STEPS && slots.spanSteps() > 2 * SymptomLimits.WINDOW_STEPS) {
            return Math.max(
                    Surprise.atLeast(slots.runShare(), slots.runSpans()),
                    Surprise.atLeast(run.runShare(), run.runSpans() / REPEATED_LOOKS));
        }
        return Surprise.atLeast(run.runShare(), run.runSpans());
    }

    /** The largest share that the run proves for its last two minutes, or for any longer time up to now. */
    double lastingShare() {
        double share = 0;
        for (int periods = LASTING_SLOTS; periods <= slots.runPeriods(); periods++) {
            share = Math.max(share, Surprise.atLeast(slots.share(0, periods), slots.spans(periods) / REPEATED_LOOKS));
        }
        return share;
    }

    /** The newest periods of the run, which say how it is now: two minutes, or more if there are few requests. */
    int recentPeriods() {
        int periods = LASTING_SLOTS * SymptomLimits.STEPS_PER_SLOT / run.scale.steps;
        while (periods < run.runPeriods()
                && (run.spans(periods) < RECENT_REQUESTS || run.share(0, periods) <= tolerated)) {
            periods++;
        }
        return Math.min(periods, run.runPeriods());
    }

    private BadShare series(Counts counts, BadShare.Scale scale) {
        return new BadShare(
                scale,
                counts.bad(defect, scale),
                counts.total(defect, scale),
                counts.sampled(),
                Math.min(tolerated, (usual.share() + tolerated) / 2),
                limit);
    }

    private Level judge(BadShare series) {
        double share = series.runShare();
        if (share <= tolerated) {
            return Level.NONE;
        }
        double runSteps = (double) series.runPeriods() * series.scale.steps;
        double dispersion = 1 + (usual.dispersion() - 1) * Math.min(1, runSteps / SymptomLimits.WINDOW_STEPS);
        double overLimit = Surprise.natsOver(share, series.runSpans(), limit);
        double nats = Math.max(overLimit, Surprise.natsBetween(share, series.runSpans(), usualShare, usual.count()))
                / dispersion;
        // Each ordinary bad request is a chance for a false alarm, up to one per step.
        double chancesPerStep = Math.min(1, usualShare * series.runSpans() / runSteps);
        double needed = Math.max(
                SymptomLimits.SUSPICION, Math.log(chancesPerStep * SymptomLimits.FALSE_ALARM_MILLIS / stepMillis));
        boolean clearlyOver =
                overLimit >= (defect == Defect.SLOW && !explicit ? SLOW_OVER_LIMIT : SymptomLimits.OVER_LIMIT);
        boolean onlyOverLimit = defect == Defect.SLOW || (explicit && tolerated == limit);
        boolean certain = (nats >= needed && (clearlyOver || !onlyOverLimit))
                || (explicit && clearlyOver && series.scale == BadShare.Scale.STEPS);
        if (certain
                && series.isFresh()
                && series.hasLasted(periodsNeeded(series))
                && !isOrdinaryBurst(series)
                && !isTrickle(series)) {
            return Level.RIPE;
        }
        if ((certain && series.hasEnoughBad()) || (share > limit && nats >= needed / 2)) {
            return Level.LIKELY;
        }
        return nats >= SymptomLimits.SUSPICION ? Level.SUSPECTED : Level.NONE;
    }

    /** Smaller trouble is less urgent and more often passes by itself, so each halving of the share adds two periods. */
    private int periodsNeeded(BadShare series) {
        int periods = series.scale.periodsMin + (int) (-2 * Math.log(series.runShare()) / Math.log(2));
        int stepsMin = switch (defect) {
            case FAILED -> 0;
            case SLOW -> SLOWNESS_STEPS;
            case STALLED -> series.runShare() < 0.5 || series.isGrowing() ? BUILD_UP_STEPS : 0;
        };
        return Math.max(periods, stepsMin / series.scale.steps);
    }

    private boolean isTrickle(BadShare series) {
        return !explicit
                && series.scale == BadShare.Scale.SLOTS
                && series.runShare() < 2 * limit
                && series.runShare() * series.runSpans() < TRICKLE_BAD_MIN;
    }

    private boolean isOrdinaryBurst(BadShare series) {
        return !explicit
                && !(defect == Defect.FAILED && series.runShare() >= SymptomLimits.OUTAGE_SHARE)
                && series.spanSteps() <= SymptomLimits.BURST_SLOTS_MAX * SymptomLimits.STEPS_PER_SLOT
                && series.spoiledSteps() * stepMillis / 1e3 < usual.burstSeconds();
    }
}
