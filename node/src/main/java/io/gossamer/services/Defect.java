package io.gossamer.services;

/** A way in which a request is bad. Stored baselines depend on the order. */
enum Defect {
    FAILED(0.0025, 0.001),
    SLOW(1, 0.01),

    /** Slow enough for any user to notice. Such a request also counts as slow. */
    STALLED(0.02, 0.001);

    /** Under its limit, a smaller share is not worth waking someone, however unusual it is. */
    final double shareMin;

    /** No service is trusted to be better than this, since a spotless past does not make a few bad requests an incident. */
    final double usualMin;

    Defect(double shareMin, double usualMin) {
        this.shareMin = shareMin;
        this.usualMin = usualMin;
    }

    double limit(ServiceAlertConfig.Thresholds thresholds) {
        return this == FAILED ? thresholds.errorRatio() : thresholds.slowRatio();
    }

    boolean isLimitSet(ServiceAlertConfig.Thresholds thresholds) {
        return this == FAILED ? thresholds.errorRatioSet() : thresholds.slowRatioSet();
    }

    /** Whether the user has said what is too much, so that nothing learned may excuse it. */
    boolean isExplicit(ServiceAlertConfig.Thresholds thresholds) {
        return isLimitSet(thresholds)
                || (this != FAILED && !thresholds.latency().isZero());
    }
}
