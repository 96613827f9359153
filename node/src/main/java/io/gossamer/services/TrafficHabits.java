package io.gossamer.services;

import io.gossamer.proto.ServiceBaseline;
import java.util.stream.IntStream;

/** A service's traffic in each hour of the last week: its volume, its ordinary gaps, and its stops. Not thread-safe. */
final class TrafficHabits {
    private static final int DAYS = 7;

    /** A stop of this length is a night or a weekend, so seeing it once is enough to expect it. */
    private static final int CLOSED = WeekHistory.encode(6 * 3600);

    /** A stop up to this length, such as that of a deploy, may recur at any hour. */
    private static final int BRIEF = WeekHistory.encode(300);

    private static final double STOP_MARGIN = 1.5;

    /** Release 0.4 stored this value for an hour with a pause. */
    private static final int PAUSED = 2;

    /** Per minute. */
    private WeekHistory requests = new WeekHistory();

    /** The longest ordinary gap, in seconds. Gaps and stops belong to the hour in which they began. */
    private WeekHistory gaps = new WeekHistory();

    /** The most requests that were expected in an ordinary gap. Unlike its length, this is comparable between day and night. */
    private WeekHistory missed = new WeekHistory();

    /** The longest silence or collapse that was too large to be a gap, in seconds. */
    private WeekHistory stops = new WeekHistory();

    private long hourUnixMillis;
    private double hourRequests;
    private long hourMillis;

    void restore(ServiceBaseline.Volume stored) {
        requests = WeekHistory.of(stored.getRequests());
        gaps = WeekHistory.of(stored.getGaps());
        missed = WeekHistory.of(stored.getMissed());
        stops = WeekHistory.of(stored.getStops());
    }

    /** Turns each run of paused hours of release 0.4 into a stop. Returns for how long that release had watched, in milliseconds. */
    long migrate(ServiceBaseline.Hours stored) {
        WeekHistory old = WeekHistory.of(stored);
        long unixMillis = stored.getNewestHour() * WeekHistory.HOUR_MILLIS;
        int run = 0;
        for (int hoursAgo = 0; hoursAgo <= WeekHistory.WEEK; hoursAgo++) {
            run = old.get(unixMillis, hoursAgo) == PAUSED ? run + 1 : 0;
            if (run > 0) {
                addStop(unixMillis, unixMillis - hoursAgo * WeekHistory.HOUR_MILLIS, run * WeekHistory.HOUR_MILLIS);
            }
        }
        return old.known(unixMillis).count() * WeekHistory.HOUR_MILLIS;
    }

    ServiceBaseline.Volume.Builder stored() {
        return ServiceBaseline.Volume.newBuilder()
                .setRequests(requests.stored())
                .setGaps(gaps.stored())
                .setMissed(missed.stored())
                .setStops(stops.stored());
    }

    void addRequests(long unixMillis, long count, long millis) {
        if (WeekHistory.hour(unixMillis) != WeekHistory.hour(hourUnixMillis)) {
            if (hourMillis > 0) {
                requests.raise(hourUnixMillis, WeekHistory.encode(60_000 * hourRequests / hourMillis));
            }
            hourUnixMillis = unixMillis;
            hourRequests = 0;
            hourMillis = 0;
        }
        hourRequests += (double) count;
        hourMillis += millis;
    }

    void addGap(long unixMillis, long millis, double expected) {
        gaps.raiseEarlier(unixMillis, unixMillis - millis, WeekHistory.encode(millis / 1e3));
        missed.raiseEarlier(unixMillis, unixMillis - millis, WeekHistory.encode(expected));
    }

    void addStop(long unixMillis, long startUnixMillis, long millis) {
        stops.raiseEarlier(unixMillis, startUnixMillis, WeekHistory.encode(millis / 1e3));
    }

    /** The requests per millisecond that earlier days promise for this time; infinite if nothing is known. */
    double rate(long unixMillis) {
        int[] sorted = IntStream.rangeClosed(1, DAYS)
                .map(day -> volume(unixMillis, day))
                .filter(code -> code > 0)
                .sorted()
                .toArray();
        sorted =
                sorted.length > 0 ? sorted : requests.known(unixMillis).sorted().toArray();
        if (sorted.length == 0) {
            return Double.POSITIVE_INFINITY;
        }
        int median = sorted[(sorted.length - 1) / 2];
        int weekday = volume(unixMillis, DAYS);
        return WeekHistory.decode(weekday > 0 ? Math.min(weekday, median) : median) / 60_000;
    }

    /** Traffic that falls within an hour shows only in the next one's mean. */
    private int volume(long unixMillis, int daysAgo) {
        return Math.min(
                requests.get(unixMillis, daysAgo * WeekHistory.DAY),
                requests.get(unixMillis, daysAgo * WeekHistory.DAY - 1));
    }

    double gapMillis(long unixMillis) {
        return 1e3 * ordinary(gaps, unixMillis);
    }

    double gapMillisYesterday(long unixMillis) {
        return 1e3 * WeekHistory.decode(gaps.around(unixMillis, 1));
    }

    double missedRequests(long unixMillis) {
        return ordinary(missed, unixMillis);
    }

    /** The largest value of the last day, or one that has recurred in the week. */
    private static double ordinary(WeekHistory history, long unixMillis) {
        return WeekHistory.decode(Math.max(
                history.largest(unixMillis, 0, WeekHistory.DAY + 1),
                history.secondLargest(unixMillis, 0, WeekHistory.CODE_MAX)));
    }

    /** For how long a stop that begins at this time is expected to last. Earlier stops delay an alert, and never prevent it. */
    long stopMillis(long unixMillis) {
        int twice = IntStream.rangeClosed(1, DAYS)
                .map(day -> stops.around(unixMillis, day))
                .sorted()
                .toArray()[DAYS - 2];
        int once = Math.max(stops.around(unixMillis, 1), stops.around(unixMillis, DAYS));
        int expected = Math.max(Math.max(twice, once >= CLOSED ? once : 0), stops.secondLargest(unixMillis, 0, BRIEF));
        return (long) (STOP_MARGIN * 1e3 * WeekHistory.decode(expected));
    }
}
