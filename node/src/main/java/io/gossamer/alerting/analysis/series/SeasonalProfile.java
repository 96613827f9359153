package io.gossamer.alerting.analysis.series;

import io.gossamer.proto.SavedBaseline;
import java.util.Arrays;
import java.util.OptionalDouble;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/** Three weeks of hourly levels, from which the usual level for an hour of the week or day is derived. Hours are UTC. */
final class SeasonalProfile {
    private static final long HOUR_MILLIS = 3_600_000;
    private static final int DAY = 24;
    private static final int WEEK = 7 * DAY;

    /** Newest first. */
    private final float[] hourly = new float[3 * WEEK + 1];

    private long newestHour;
    private int samplesInHour;

    SeasonalProfile() {
        Arrays.fill(hourly, Float.NaN);
    }

    void add(long millis, double level) {
        long hours = Math.floorDiv(millis, HOUR_MILLIS) - newestHour;
        if (hours < 0 && hours > -DAY) {
            return;
        }
        if (hours != 0) {
            // A clock that was set far back makes the profile meaningless.
            int shift = hours < 0 ? hourly.length : (int) Math.min(hours, hourly.length);
            System.arraycopy(hourly, 0, hourly, shift, hourly.length - shift);
            Arrays.fill(hourly, 0, shift, Float.NaN);
            newestHour += hours;
            samplesInHour = 0;
        }
        samplesInHour++;
        hourly[0] = (float) (samplesInHour == 1 ? level : hourly[0] + (level - hourly[0]) / samplesInHour);
    }

    /** The usual level at a time: by weekday after two weeks, by time of day after three days. */
    OptionalDouble expected(long millis) {
        OptionalDouble weekly = typical(millis, WEEK, 3, 2, this::at);
        return weekly.isPresent() ? weekly : typical(millis, DAY, 7, 3, this::at);
    }

    /** By how much the level usually changes between two times; 0 if unknown. */
    double change(long fromMillis, long toMillis) {
        int hours = (int) (Math.floorDiv(toMillis, HOUR_MILLIS) - Math.floorDiv(fromMillis, HOUR_MILLIS));
        IntToDoubleFunction step = age -> at(age - hours) - at(age);
        return typical(fromMillis, WEEK, 3, 3, step)
                .orElseGet(() -> typical(fromMillis, DAY, 7, 3, step).orElse(0));
    }

    /** By how much the level around this time usually exceeds the lowest of the day before it; 0 if unknown. */
    double usualRise(long millis) {
        IntToDoubleFunction rise = age -> at(age)
                - IntStream.range(age, age + DAY)
                        .mapToDouble(this::at)
                        .filter(Double::isFinite)
                        .min()
                        .orElse(Double.NaN);
        double most = 0;
        for (long near : new long[] {millis - HOUR_MILLIS / 2, millis + HOUR_MILLIS / 2}) {
            most = Math.max(
                    most,
                    Math.max(
                            typical(near, WEEK, 3, 2, rise).orElse(0),
                            typical(near, DAY, 7, 3, rise).orElse(0)));
        }
        return most;
    }

    /** The lower median over earlier periods, so that one incident does not become usual. */
    private OptionalDouble typical(long millis, int period, int periods, int needed, IntToDoubleFunction byAge) {
        int age = (int) (newestHour - Math.floorDiv(millis, HOUR_MILLIS));
        double[] seen = IntStream.rangeClosed(1, periods)
                .map(back -> age + back * period)
                .mapToDouble(byAge)
                .filter(Double::isFinite)
                .sorted()
                .toArray();
        return seen.length < needed ? OptionalDouble.empty() : OptionalDouble.of(seen[(seen.length - 1) / 2]);
    }

    private double at(int age) {
        return age < 0 || age >= hourly.length ? Double.NaN : hourly[age];
    }

    void save(SavedBaseline.Builder saved) {
        saved.setNewestHour(newestHour);
        int length = hourly.length;
        while (length > 0 && Float.isNaN(hourly[length - 1])) {
            length--;
        }
        for (int age = 0; age < length; age++) {
            saved.addHourlySeconds(hourly[age]);
        }
    }

    void restore(SavedBaseline saved) {
        newestHour = saved.getNewestHour();
        for (int age = 0; age < Math.min(hourly.length, saved.getHourlySecondsCount()); age++) {
            hourly[age] = saved.getHourlySeconds(age);
        }
    }
}
