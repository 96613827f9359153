package io.gossamer.diagnosis;

import io.gossamer.control.ControlView;
import io.gossamer.core.time.TimeRange;
import io.gossamer.diagnosis.incident.SymptomAlerts;
import io.gossamer.diagnosis.sample.Period;
import io.gossamer.diagnosis.sample.Sampler;
import io.gossamer.diagnosis.spans.Baseline;
import io.gossamer.diagnosis.spans.SlowThresholds;
import io.gossamer.services.ServiceAlertConfig;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * Chooses the default baseline: the latest time before a range that has spans and no service alert. In a large mesh some service is always
 * in trouble, so if that time is short, old or lacks the services in question, only their own alerts are avoided.
 */
final class Baselines {
    static final long LOOKBACK_NANOS = Duration.ofDays(7).toNanos();

    private static final long LENGTH_NANOS = Duration.ofMinutes(30).toNanos();
    private static final long CHRONIC_NANOS = Duration.ofHours(1).toNanos();

    private static final long LENGTH_NANOS_MIN = Duration.ofMinutes(2).toNanos();

    /** A period, and what was usual in it. */
    record Choice(Period period, Baseline baseline) {}

    private Baselines() {}

    /** @param services names of those that are to be explained */
    static Choice choose(
            long startNanos,
            Sampler sampler,
            ControlView view,
            ServiceAlertConfig config,
            SlowThresholds slow,
            Set<String> services) {
        Period withSpans = sampler.timeWithSpans(new TimeRange(Math.max(0, startNanos - LOOKBACK_NANOS), startNanos));
        Period own = before(
                startNanos,
                withSpans,
                SymptomAlerts.troubledTimes(
                        view, config.interval(), name -> services.stream().anyMatch(name::equalsIgnoreCase)));
        Period calm = before(startNanos, withSpans, SymptomAlerts.troubledTimes(view, config.interval(), name -> true));
        if (!calm.equals(own) && isComparable(calm, own)) {
            Baseline baseline = draw(sampler, calm, slow);
            if (services.stream().allMatch(baseline::knows)) {
                return new Choice(calm, baseline);
            }
        }
        return new Choice(own, draw(sampler, own, slow));
    }

    private static boolean isComparable(Period calm, Period own) {
        return calm.nanos() >= LENGTH_NANOS_MIN
                && (own.isEmpty() || own.extent().toNanos() - calm.extent().toNanos() < CHRONIC_NANOS);
    }

    static Baseline draw(Sampler sampler, Period period, SlowThresholds slow) {
        return new Baseline(sampler.draw(period, Sampler.Size.BASELINE, Long.MAX_VALUE), slow);
    }

    /** If alerts cover all the time with spans, those that began over an hour earlier count as the normal state. */
    static Period before(long startNanos, Period withSpans, List<TimeRange> troubled) {
        Period earlier = withSpans.without(new TimeRange(startNanos, Long.MAX_VALUE));
        Period healthy = without(earlier, troubled);
        if (healthy.nanos() < LENGTH_NANOS_MIN) {
            healthy = without(
                    earlier,
                    troubled.stream()
                            .filter(range -> startNanos - range.fromNanos() < CHRONIC_NANOS)
                            .toList());
        }
        return healthy.last(LENGTH_NANOS);
    }

    private static Period without(Period period, List<TimeRange> gaps) {
        Period rest = period;
        for (TimeRange gap : gaps) {
            rest = rest.without(gap);
        }
        return rest;
    }
}
