package io.gossamer.alerting.analysis.series;

import io.gossamer.model.DelayRise;
import io.gossamer.model.LinkDetail;
import io.gossamer.proto.Excursion;

/**
 * Tells which direction became slower. The forward delay is known only up to the offset between two clocks, but the offset cancels
 * between the windows just before and just after an onset.
 */
public final class RiseDirection {
    private static final int WINDOWS = 20;
    private static final double CLOCK_DRIFT = 100e-6;

    private final Samples forward = new Samples(WINDOWS);
    private final Samples reverse = new Samples(WINDOWS);
    private long decidedOnset;
    private DelayRise decided = DelayRise.UNKNOWN;

    public void add(long millis, LinkDetail.OneWayDelay delay) {
        double offset = delay.offsetLowNanos() / 2.0 + delay.offsetHighNanos() / 2.0;
        forward.add(millis, (delay.forwardNanos() + offset) / 1e9);
        reverse.add(millis, (delay.reverseNanos() - offset) / 1e9);
    }

    /** Decided once per excursion. */
    public DelayRise of(Excursion excursion) {
        if (excursion.getOnsetUnixMillis() != decidedOnset) {
            decidedOnset = excursion.getOnsetUnixMillis();
            decided = decide();
        }
        return decided;
    }

    private DelayRise decide() {
        for (int age = 1; age + 2 < forward.size(); age++) {
            if (forward.time(age) == decidedOnset) {
                double there = forward.value(age - 1) - forward.value(age + 2);
                double back = reverse.value(age - 1) - reverse.value(age + 2);
                double drift = CLOCK_DRIFT * (forward.time(age - 1) - forward.time(age + 2)) / 1e3;
                if (Math.abs(back) + drift < (there + back) / 3) {
                    return DelayRise.FORWARD;
                }
                return Math.abs(there) + drift < (there + back) / 3 ? DelayRise.REVERSE : DelayRise.UNKNOWN;
            }
        }
        return DelayRise.UNKNOWN;
    }
}
