package io.gossamer.diagnosis.rank;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * One series that got worse.
 *
 * @param all the observations of the range, in order of time
 * @param isBad selects the observations that show the change
 * @param before the usual mean, or the usual share of bad observations
 * @param after the same in the range
 * @param surprise how unlikely the change is by chance, in standard deviations
 * @param size how large the change is, on a scale that all signals share: 0.7 for a doubled time, 2.3 for a tenfold one
 * @param event for a change of behaviour, the call or log line; otherwise empty
 * @param vanished whether that event became rarer
 */
record Anomaly(
        SeriesKey key,
        List<Observation> all,
        Predicate<Observation> isBad,
        double before,
        double after,
        double surprise,
        double size,
        Optional<Profile.Event> event,
        boolean vanished) {
    /** With hundreds of series, smaller changes occur by chance in every query. */
    static final double SURPRISE_MIN = 3;

    Signal signal() {
        return key.signal();
    }

    List<Observation> bad() {
        return all.stream().filter(isBad).toList();
    }

    /** The size, discounted while chance is a fair explanation. */
    double score() {
        double excess = Math.max(0, surprise - 2);
        return size * excess / (excess + 3);
    }

    /** The time that one observation added to its request. */
    double addedMillis(Observation observation) {
        if (signal().isLatency()) {
            return observation.value() <= before ? 0 : observation.millis() * (1 - before / observation.value());
        }
        return signal().isError() ? observation.millis() : 0;
    }

    double meanAddedMillis() {
        return bad().stream().mapToDouble(this::addedMillis).average().orElse(0);
    }

    /** Whether the latest sixth of the observations is at least half as bad as all of them. */
    boolean isOngoing() {
        List<Observation> latest = all.subList(all.size() * 5 / 6, all.size());
        return Series.share(latest, isBad) >= Series.share(all, isBad) / 2;
    }

    Anomaly withSurprise(double joint) {
        return new Anomaly(key, all, isBad, before, after, joint, size, event, vanished);
    }

    Anomaly scaled(double factor) {
        return new Anomaly(key, all, isBad, before, after, surprise, size * factor, event, vanished);
    }
}
