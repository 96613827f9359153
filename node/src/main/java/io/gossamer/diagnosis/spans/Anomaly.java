package io.gossamer.diagnosis.spans;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * One series that got worse.
 *
 * @param all the observations of the range, in order of time
 * @param isBad selects the observations that show the change
 * @param before the usual mean, or the usual share of requests with the event
 * @param after the same in the range
 * @param surprise how unlikely the change is by chance, in standard deviations
 * @param size how large the change is, on a scale that all signals share: 0.7 for a doubled time, 2.3 for a tenfold one
 * @param event for a change of behaviour, the call or log line; otherwise empty
 */
record Anomaly(
        SeriesKey key,
        List<Observation> all,
        Predicate<Observation> isBad,
        double before,
        double after,
        double surprise,
        double size,
        Optional<Profile.Event> event) {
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

    Anomaly withSurprise(double joint) {
        return new Anomaly(key, all, isBad, before, after, joint, size, event);
    }

    Anomaly scaled(double factor) {
        return new Anomaly(key, all, isBad, before, after, surprise, size * factor, event);
    }
}
