package io.gossamer.lab.weeks;

import io.gossamer.config.GossamerConfig;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntToDoubleFunction;
import java.util.function.ObjIntConsumer;
import java.util.function.Predicate;

/**
 * Traffic that a pager easily gets wrong, and what it should send.
 *
 * @param right describes {@code check} for people
 */
record TrafficPattern(String name, int seconds, String right, Predicate<ServiceReplay> check, Load.Source source) {
    private static final int HOUR = 3_600;
    private static final int DAY = TrafficSeries.DAY;

    /** @param days the length of the patterns that only repeat themselves */
    static List<TrafficPattern> all(int days) {
        int length = days * DAY;
        return List.of(
                pages(
                        "pause-then-stop",
                        DAY + 2 * HOUR,
                        60,
                        rate(second -> second >= DAY + 2 * HOUR || within(second, 2 * HOUR, 30) ? 0 : 2)),
                pages(
                        "quiet-service-fails",
                        6 * HOUR,
                        120,
                        steady(0.15, (load, second) -> load.failedShare = within(second, 6 * HOUR, 960) ? 1 : 0)),
                pages("collapse", 6 * HOUR, 600, rate(second -> within(second, 6 * HOUR, HOUR) ? 0.18 : 2)),
                pages(
                        "sparse-service-returns",
                        6 * HOUR,
                        900,
                        (second, load, random) ->
                                load.requests = second % 125 == 0 && !within(second, 6 * HOUR, HOUR) ? 1 : 0),
                atMost(0, "natural-gaps", DAY, rate(TrafficPattern::burstyRate)),
                atMost(1, "steady-errors", length, steady(1, (load, second) -> load.failedShare = 0.03)),
                atMost(
                        1,
                        "new-steady-errors",
                        length,
                        steady(1, (load, second) -> load.failedShare = second > 6 * HOUR ? 0.03 : 0)),
                atMost(
                        1,
                        "long-slowdown",
                        3 * DAY,
                        steady(
                                1,
                                (load, second) -> load.medianMillis *=
                                        within(second, 6 * HOUR, 2 * DAY) ? 2.8 + 0.5 * Math.sin(second / 600.0) : 1)),
                new TrafficPattern(
                        "few-failures",
                        4 * HOUR,
                        "one warning",
                        replay -> replay.pages().stream()
                                .map(Pager.Sent::severity)
                                .toList()
                                .equals(List.of("warning")),
                        steady(1, (load, second) -> load.failedShare = within(second, 2 * HOUR, HOUR) ? 0.066 : 0)),
                // Each of the first episodes may have another cause, so only the fourth continues an incident.
                atMost(
                        3,
                        "flapping",
                        2 * HOUR,
                        steady(2, (load, second) -> load.failedShare = second > HOUR && second % 70 < 25 ? 1 : 0)),
                atMost(0, "cold-starts", length, steady(1, (load, second) -> {
                    load.version = second / (12 * HOUR);
                    load.medianMillis *= second % (12 * HOUR) < 90 ? 10 : 1;
                })),
                atMost(
                        0,
                        "long-polls",
                        length,
                        steady(
                                1,
                                (load, second) ->
                                        load.delay(0.08 - 0.06 * Math.cos(2 * Math.PI * second / DAY), 30_000))),
                atMost(0, "cache-misses", length, steady(1, (load, second) -> load.delay(0.04, 1_500))),
                atMost(0, "set-up-and-timers", 2 * HOUR, steady(1, (load, second) -> {
                    load.requests = second < 120 ? 0 : load.requests;
                    load.failedTimers = second % 600 < 120 ? 3 : 0;
                })),
                atMost(1, "closed-at-night", length + DAY, rate(second -> second % DAY < 10 * HOUR ? 1 : 0)),
                new TrafficPattern(
                        "removed",
                        length,
                        "one page, and reminders",
                        replay -> replay.pages().size() == 1 && replay.pager.sent.size() > 1,
                        rate(second -> second < 6 * HOUR ? 2 : 0)));
    }

    ServiceReplay run(GossamerConfig settings, long seed, boolean exact) {
        return new ServiceReplay(settings, seconds, Load.MEDIAN_MILLIS).run(source, new SplittableRandom(seed), exact);
    }

    private static TrafficPattern pages(String name, int onset, int withinSeconds, Load.Source source) {
        return new TrafficPattern(
                name,
                onset + 2 * HOUR,
                "one page within " + withinSeconds + " s",
                replay -> {
                    List<Pager.Sent> since = replay.pages().stream()
                            .filter(page -> page.second() > onset)
                            .toList();
                    return since.size() == 1 && since.get(0).second() <= onset + withinSeconds;
                },
                source);
    }

    private static TrafficPattern atMost(int pages, String name, int seconds, Load.Source source) {
        return new TrafficPattern(
                name,
                seconds,
                pages == 0 ? "no page" : pages == 1 ? "at most one page" : "at most " + pages + " pages",
                replay -> replay.pages().size() <= pages,
                source);
    }

    private static Load.Source rate(IntToDoubleFunction perSecond) {
        return (second, load, random) -> load.requests = Load.poisson(perSecond.applyAsDouble(second), random);
    }

    private static Load.Source steady(double perSecond, ObjIntConsumer<Load> change) {
        return (second, load, random) -> {
            load.requests = Load.poisson(perSecond, random);
            change.accept(load, second);
        };
    }

    /** Each 40 s are idle with a probability of 30%, and otherwise have a rate of their own. */
    private static double burstyRate(int second) {
        SplittableRandom period = new SplittableRandom(second / 40);
        return period.nextDouble() < 0.3 ? 0 : 2 * period.nextExponential();
    }

    private static boolean within(int second, int start, int length) {
        return second >= start && second < start + length;
    }
}
