package io.gossamer.host.jobs;

import io.gossamer.config.GossamerConfig;
import io.gossamer.inventory.HostRule;
import io.gossamer.proto.JobRecord.Success;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * How long a job's successful runs took, and which length is unusual. Pure.
 *
 * @param runs how many earlier runs it takes to know what is usual
 */
@NullMarked
record JobDurations(double factor, long longerMillis, long shorterMillis, int runs) {
    private static final int LATEST = 8;

    /** The extremes of this period and the one before are kept, so that a weekly or monthly full backup stays usual. */
    private static final long PERIOD_MILLIS = Duration.ofDays(32).toMillis();

    /** A run that nothing can be compared with is too long after this. */
    private static final long FIRST_MILLIS_MAX = Duration.ofDays(1).toMillis();

    static JobDurations of(GossamerConfig config) {
        HostRule rule = HostRule.JOB_UNUSUAL;
        return new JobDurations(
                rule.parameter(config, "factor"),
                Math.round(1000 * rule.parameter(config, "longer_seconds")),
                Math.round(1000 * rule.parameter(config, "shorter_seconds")),
                (int) rule.parameter(config, "runs_min"));
    }

    /** The latest runs and the extremes of the others, oldest first. */
    static List<Success> merge(List<Success> a, List<Success> b, long removedMillis) {
        // A voter that has missed a start knows a longer run than there was.
        Map<Long, Success> byTime = new TreeMap<>();
        Stream.concat(a.stream(), b.stream())
                .filter(run -> run.getAtMillis() > removedMillis)
                .forEach(run -> byTime.merge(run.getAtMillis(), run, (x, y) -> x.getMillis() <= y.getMillis() ? x : y));
        List<Success> all = List.copyOf(byTime.values());
        if (all.size() <= LATEST) {
            return all;
        }
        Comparator<Success> length =
                Comparator.comparingLong(Success::getMillis).thenComparingLong(Success::getAtMillis);
        Stream<Success> extremes = all.subList(0, all.size() - LATEST).stream()
                .filter(run -> period(run) >= period(all.getLast()) - 1)
                .collect(Collectors.groupingBy(JobDurations::period))
                .values()
                .stream()
                .flatMap(runs -> Stream.concat(runs.stream().min(length).stream(), runs.stream().max(length).stream()));
        return Stream.concat(extremes.distinct(), latest(all).stream())
                .sorted(Comparator.comparingLong(Success::getAtMillis))
                .toList();
    }

    private static long period(Success run) {
        return run.getAtMillis() / PERIOD_MILLIS;
    }

    static List<Success> latest(List<Success> runs) {
        return runs.subList(Math.max(0, runs.size() - LATEST), runs.size());
    }

    /** The median of the latest runs. */
    static OptionalLong usual(List<Success> runs) {
        List<Success> latest = latest(runs);
        return latest.stream()
                .mapToLong(Success::getMillis)
                .sorted()
                .skip(latest.size() / 2)
                .findFirst();
    }

    boolean isTooLong(long millis, List<Success> earlier) {
        return earlier.size() >= runs && isFarLonger(millis, earlier);
    }

    private boolean isFarLonger(long millis, List<Success> earlier) {
        long longest = earlier.stream().mapToLong(Success::getMillis).max().orElse(0);
        return millis > factor * longest && millis - longest >= longerMillis;
    }

    boolean isTooShort(long millis, List<Success> earlier) {
        long shortest = earlier.stream().mapToLong(Success::getMillis).min().orElse(0);
        return earlier.size() >= runs && factor * millis < shortest && shortest - millis >= shorterMillis;
    }

    /**
     * Whether a run that has not ended after this time seems to hang.
     *
     * @param overruns whether it has made its timer miss a run, which makes up for too few earlier ones
     */
    boolean hangs(long millis, boolean overruns, List<Success> earlier) {
        return ((overruns || earlier.size() >= runs) && isFarLonger(millis, earlier))
                || (millis > FIRST_MILLIS_MAX && earlier.stream().allMatch(run -> millis > factor * run.getMillis()));
    }
}
