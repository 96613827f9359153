package io.gossamer.metrics.copy;

import io.gossamer.mirror.Feed;
import io.gossamer.mirror.SnapshotFeed;
import io.gossamer.promql.model.Labels;
import io.gossamer.promql.model.Matcher;
import io.gossamer.promql.model.Samples;
import io.gossamer.promql.model.SeriesSource;
import io.gossamer.proto.LocalTargets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * The series {@code up} of the targets that only a lost node could scrape, at zero. It is not stored, because a node that was merely cut
 * off returns with the true samples.
 *
 * @param ended whether the node is gone for good, so that the series end instead
 */
public record LostTargets(List<LocalTargets.Target> targets, long sinceMillis, long nowMillis, boolean ended)
        implements SeriesSource {
    static final String FEED = "targets";

    /** Within the lookback, whatever the scrape interval. */
    private static final long STEP_MILLIS_MAX = 60_000;

    public static Feed feed(Supplier<Optional<LocalTargets>> own) {
        return new SnapshotFeed(FEED, Duration.ofSeconds(5), own::get);
    }

    @Override
    public void select(List<Matcher> matchers, long fromMillis, long toMillis, BiConsumer<Labels, Samples> visitor) {
        for (LocalTargets.Target target : targets) {
            Labels labels = Labels.of(target.getLabelsList().toArray(String[]::new));
            if (!Matcher.allMatch(matchers, labels)) {
                continue;
            }
            long step = Math.max(1_000, Math.min(STEP_MILLIS_MAX, target.getIntervalMillis()));
            long skipped = Math.max(1, (Math.max(fromMillis, sinceMillis) - sinceMillis + step - 1) / step);
            long last = ended ? Math.min(nowMillis, sinceMillis + step) : nowMillis;
            Samples samples = new Samples();
            for (long time = sinceMillis + skipped * step; time <= Math.min(toMillis, last); time += step) {
                samples.add(time, ended ? Samples.STALE : 0);
            }
            if (samples.size() > 0) {
                visitor.accept(labels, samples);
            }
        }
    }
}
