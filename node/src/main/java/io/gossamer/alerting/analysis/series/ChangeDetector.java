package io.gossamer.alerting.analysis.series;

import java.util.List;
import java.util.Optional;

/**
 * Finds level shifts online. It compares the newest 4, 8 and 14 samples with those before them in the current segment: the medians must
 * differ by a multiple of the series' own noise, and the two distributions must be apart. Large shifts are thus found after four samples,
 * small ones after fourteen, and spikes never.
 */
public final class ChangeDetector {
    private static final List<Scale> SCALES = List.of(
            new Scale(4, 0.08, 8, 0, 0.6), new Scale(8, 0.03, 5, 0.1, 0.4), new Scale(14, 0.006, 2.5, 0.15, 0.35));
    private static final int REFERENCE_MIN = 3;
    private static final int REFERENCE_MAX = 24;
    private static final double REFERENCE_TAIL = 0.2;
    private static final double SPREAD_MULTIPLE = 3.5;
    private static final int NOISE_MEMORY = 100;

    private final Tuning tuning;
    private final double floor;
    private final Samples samples = new Samples(40);
    private int segment;
    private int differences;
    private double noise;

    /**
     * One test.
     *
     * @param share the least shift relative to the lower level
     * @param noises the least shift in units of noise
     * @param tail the share of new samples that may stay behind
     * @param gap the least distance between the distributions, relative to the shift
     */
    private record Scale(int length, double share, double noises, double tail, double gap) {}

    /** Factors on the least relative shift and on the noise multiple. */
    public record Tuning(double share, double noises) {
        public static final Tuning RTT = new Tuning(1, 1);
        /** Jitter estimates vary far more than medians do. */
        static final Tuning JITTER = new Tuning(40, 1);
    }

    /** A shift whose first sample is {@code age} samples before the newest. */
    public record Shift(int age, double before, double after) {}

    /** Shifts smaller than {@code floor} are ignored. */
    public ChangeDetector(Tuning tuning, double floor) {
        this.tuning = tuning;
        this.floor = floor;
    }

    /** The mean difference between successive samples, with outliers clipped. */
    double noise() {
        return noise;
    }

    public Optional<Shift> add(double value) {
        if (samples.size() > 0) {
            differences = Math.min(differences + 1, NOISE_MEMORY);
            noise += (Math.min(Math.abs(value - samples.value(0)), 4 * noise + Math.max(0.002 * value, floor / 2))
                            - noise)
                    / differences;
        }
        samples.add(0, value);
        segment = Math.min(segment + 1, samples.size());
        for (Scale scale : SCALES) {
            Optional<Shift> shift = test(scale);
            if (shift.isPresent()) {
                segment = shift.get().age() + 1;
                return shift;
            }
        }
        return Optional.empty();
    }

    private Optional<Shift> test(Scale scale) {
        int reference = Math.min(segment - scale.length(), REFERENCE_MAX);
        if (reference < REFERENCE_MIN) {
            return Optional.empty();
        }
        double[] newer = samples.sorted(0, scale.length());
        double[] older = samples.sorted(scale.length(), reference);
        double after = Samples.quantile(newer, 0.5);
        double before = Samples.quantile(older, 0.5);
        double size = Math.abs(after - before);
        double gap = after > before
                ? Samples.quantile(newer, scale.tail()) - Samples.quantile(older, 1 - REFERENCE_TAIL)
                : Samples.quantile(older, REFERENCE_TAIL) - Samples.quantile(newer, 1 - scale.tail());
        if (size <= floor
                || size < tuning.share() * scale.share() * Math.min(before, after)
                || size < tuning.noises() * scale.noises() * noise
                || size < SPREAD_MULTIPLE * Math.min(spread(newer), spread(older))
                || gap < scale.gap() * size) {
            return Optional.empty();
        }
        int age = onset(before, after, scale.length() + reference - 1);
        return age + 1 < scale.length() ? Optional.empty() : Optional.of(new Shift(age, before, after));
    }

    /** The age at which a clipped cumulative sum peaks. Delay noise is one-sided, so the boundary lies nearer the lower level. */
    private int onset(double before, double after, int count) {
        double boundary = Math.min(before, after) + 0.35 * Math.abs(after - before);
        double sum = 0;
        double peak = Double.NEGATIVE_INFINITY;
        int onset = 0;
        for (int age = 0; age < count; age++) {
            sum += Math.max(-1, Math.min(1, 4 * (samples.value(age) - boundary) / (after - before)));
            if (sum > peak) {
                peak = sum;
                onset = age;
            }
        }
        return onset;
    }

    private static double spread(double[] sorted) {
        return Samples.quantile(sorted, 0.75) - Samples.quantile(sorted, 0.25);
    }
}
