package io.gossamer.bench.life;

import java.util.List;

/** The medians of a run's last two quarters. The first half is left out, because idle series and removed containers stay for an hour. */
record Plateau(double third, double last) {
    /** Takes at least four evenly spaced samples. */
    static Plateau of(List<Double> samples) {
        int end = samples.size();
        int quarter = end / 4;
        return new Plateau(
                median(samples.subList(end - 2 * quarter, end - quarter)), median(samples.subList(end - quarter, end)));
    }

    double growth() {
        return last - third;
    }

    private static double median(List<Double> samples) {
        return samples.stream().sorted().toList().get(samples.size() / 2);
    }
}
