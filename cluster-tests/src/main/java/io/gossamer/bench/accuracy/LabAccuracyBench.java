package io.gossamer.bench.accuracy;

import io.gossamer.lab.tun.Lateness;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * {@code lab-accuracy [--rounds R] [--seconds S]}: what daemons measure in the lab against what the switch did to each of the very same
 * packets: R rounds (5), in each S seconds (20) without and S seconds with four busy loops on the daemons' processor. Needs root and two
 * processors: the switch has one for itself and never sleeps, so that it knows when a packet came.
 *
 * <p>An error is a probe's measured round trip less the two true delays of its request and its reply. One-way delays are judged by every
 * window of the links' own probes, against the medians of the true delays in it.
 *
 * <p>The host of a virtual machine may stop the switch too. Probes whose true delay is not known to {@value #UNSURE_NANOS_MAX} ns are
 * counted and not judged; too many of them make the run void.
 */
public final class LabAccuracyBench {
    private static final double P50_OFF_NANOS_MAX = 50_000;
    private static final double P50_OFF_SHARE_MAX = 0.01;
    private static final double P99_OFF_NANOS_MAX = 1_000_000;
    private static final double LATE_NANOS_MAX = 1_000_000;
    private static final long UNSURE_NANOS_MAX = 100_000;
    private static final double JUDGED_SHARE_MIN = 0.9;
    private static final int LOOPS = 4;
    private static final int WARM_SECONDS = 60;
    private static final long SETTLE_NANOS = 2_000_000_000L;

    private final AccuracyLab lab;
    private final int seconds;
    private int otherwiseStamped;
    private int lost;

    /** One link in one stretch, nanoseconds. */
    private record Measured(double judgedShare, double trueMedian, double medianOff, Sorted off, Sorted absoluteOff) {
        boolean isWithin() {
            return Math.abs(medianOff) <= Math.max(P50_OFF_NANOS_MAX, P50_OFF_SHARE_MAX * trueMedian)
                    && absoluteOff.at(0.99) <= P99_OFF_NANOS_MAX;
        }
    }

    private record Round(Map<AccuracyLab.Pair, Measured> idle, Map<AccuracyLab.Pair, Measured> busy) {}

    private LabAccuracyBench(AccuracyLab lab, int seconds) {
        this.lab = lab;
        this.seconds = seconds;
    }

    /** Runs it; true when the bars are met. */
    public static boolean run(Path launcher, int rounds, int seconds) throws Exception {
        Processors.leaveFirst();
        try (AccuracyLab lab = new AccuracyLab(launcher)) {
            lab.start();
            Thread.sleep(WARM_SECONDS * 1_000L);
            lab.lateness();
            LabAccuracyBench bench = new LabAccuracyBench(lab, seconds);
            List<Round> measured = new ArrayList<>();
            try (OneWayWatch oneWay = new OneWayWatch(lab)) {
                for (int i = 0; i < rounds; i++) {
                    measured.add(bench.round());
                }
                return bench.report(measured, oneWay.judged(), lab.lateness());
            }
        }
    }

    private Round round() throws Exception {
        Map<AccuracyLab.Pair, Measured> idle = stretch();
        try (BusyLoops loops = new BusyLoops(LOOPS, 2 * seconds + 60, Processors.second())) {
            Map<AccuracyLab.Pair, Measured> busy = stretch();
            loops.checkRun();
            return new Round(idle, busy);
        }
    }

    private Map<AccuracyLab.Pair, Measured> stretch() throws Exception {
        ExecutorService atOnce = Executors.newFixedThreadPool(AccuracyLab.PAIRS.size());
        try {
            long startNanos = System.nanoTime();
            List<Future<LiveRoundTrips>> running = new ArrayList<>();
            for (AccuracyLab.Pair pair : AccuracyLab.PAIRS) {
                running.add(atOnce.submit(() -> LiveRoundTrips.of(lab.daemon(pair.from()), pair.to(), seconds)));
            }
            Map<AccuracyLab.Pair, Measured> all = new LinkedHashMap<>();
            for (int i = 0; i < running.size(); i++) {
                LiveRoundTrips live = running.get(i).get();
                all.put(AccuracyLab.PAIRS.get(i), judge(AccuracyLab.PAIRS.get(i), live, startNanos));
            }
            return all;
        } finally {
            atOnce.shutdownNow();
        }
    }

    private Measured judge(AccuracyLab.Pair pair, LiveRoundTrips live, long startNanos) {
        otherwiseStamped += live.otherwiseStamped();
        lost += live.lost();
        Map<Integer, StampTraffic.RoundTrip> truth =
                lab.traffic().roundTrips(pair.from(), pair.to(), startNanos, System.nanoTime() + SETTLE_NANOS);
        List<Double> measured = new ArrayList<>();
        List<Long> really = new ArrayList<>();
        List<Double> off = new ArrayList<>();
        live.nanosByNumber().forEach((number, nanos) -> {
            StampTraffic.RoundTrip passed = truth.get(number);
            if (passed == null) {
                throw new IllegalStateException(
                        "probe " + number + " of " + pair + " was answered but not seen by the switch");
            }
            if (passed.unsureNanos() <= UNSURE_NANOS_MAX) {
                measured.add(nanos);
                really.add(passed.nanos());
                off.add(nanos - passed.nanos());
            }
        });
        double trueMedian = new Sorted(really).median();
        return new Measured(
                (double) off.size() / live.nanosByNumber().size(),
                trueMedian,
                new Sorted(measured).median() - trueMedian,
                new Sorted(off),
                new Sorted(off.stream().map(Math::abs).toList()));
    }

    private static double median(List<Measured> all, ToDoubleFunction<Measured> figure) {
        return Sorted.median(all.stream().mapToDouble(figure).toArray());
    }

    private boolean report(List<Round> rounds, List<OneWayWatch.Judged> oneWay, Lateness lateness) {
        System.out.printf("medians of %d rounds, µs; switch %s%n", rounds.size(), lateness);
        System.out.printf(
                "%-10s %-10s %-5s %8s %10s %9s %9s %9s %9s%n",
                "link", "each way", "", "judged", "true p50", "p50 error", "error p50", "|err| p99", "largest");
        boolean well = true;
        StringBuilder json = new StringBuilder();
        for (AccuracyLab.Pair pair : AccuracyLab.PAIRS) {
            well &= reportOne(
                    pair,
                    "idle",
                    rounds.stream().map(round -> round.idle().get(pair)).toList(),
                    json);
            well &= reportOne(
                    pair,
                    "busy",
                    rounds.stream().map(round -> round.busy().get(pair)).toList(),
                    json);
        }
        boolean within = reportOneWay(oneWay);
        boolean isKnown = Stream.of(
                        rounds.stream().map(Round::idle), rounds.stream().map(Round::busy))
                .flatMap(stretches -> stretches)
                .allMatch(stretch -> judgedShare(List.copyOf(stretch.values())) >= JUDGED_SHARE_MIN);
        boolean valid = lateness.nanos(0.99) <= LATE_NANOS_MAX && isKnown;
        if (!valid) {
            System.out.println("VOID: the switch was late, or did not record arrival times");
        }
        double load = ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
        System.out.printf(
                Locale.ROOT,
                "lost %d, without kernel timestamps %d, load average %.1f%n{\"id\":\"lab-accuracy\",\"rounds\":%d,%s\"oneWayWindows\":%d,\"oneWayWithin\":%b,\"valid\":%b,\"lateP99Seconds\":%.6f,\"loadAverage\":%.1f}%n",
                lost,
                otherwiseStamped,
                load,
                rounds.size(),
                json,
                oneWay.size(),
                within,
                valid,
                lateness.nanos(0.99) / 1e9,
                load);
        return well && within && valid && otherwiseStamped == 0;
    }

    private static boolean reportOne(AccuracyLab.Pair pair, String how, List<Measured> all, StringBuilder json) {
        double medianOff = median(all, Measured::medianOff);
        double p99 = median(all, one -> one.absoluteOff().at(0.99));
        double trueMedian = median(all, Measured::trueMedian);
        long within = all.stream().filter(Measured::isWithin).count();
        System.out.printf(
                Locale.ROOT,
                "%-10s %-10s %-5s %6.1f %% %10.1f %9.1f %9.1f %9.1f %9.1f   %d of %d rounds within the targets%n",
                pair,
                pair.words(),
                how,
                100 * judgedShare(all),
                trueMedian / 1e3,
                medianOff / 1e3,
                median(all, one -> one.off().median()) / 1e3,
                p99 / 1e3,
                all.stream().mapToDouble(one -> one.absoluteOff().at(1)).max().orElse(0) / 1e3,
                within,
                all.size());
        json.append(String.format(
                Locale.ROOT,
                "\"%s%s%s\":{\"p50OffSeconds\":%.9f,\"p99OffSeconds\":%.9f},",
                pair.from(),
                pair.to(),
                how.equals("idle") ? "Idle" : "Busy",
                medianOff / 1e9,
                p99 / 1e9));
        return Math.abs(medianOff) <= Math.max(P50_OFF_NANOS_MAX, P50_OFF_SHARE_MAX * trueMedian)
                && p99 <= P99_OFF_NANOS_MAX;
    }

    private static double judgedShare(List<Measured> all) {
        return all.stream().mapToDouble(Measured::judgedShare).average().orElse(0);
    }

    private static boolean reportOneWay(List<OneWayWatch.Judged> all) {
        for (AccuracyLab.Pair pair : AccuracyLab.PAIRS) {
            List<OneWayWatch.Judged> of =
                    all.stream().filter(one -> one.pair().equals(pair)).toList();
            if (!of.isEmpty()) {
                System.out.printf(
                        Locale.ROOT,
                        "one way %s: %d windows, %d within their bound; error p50 %.2f ms forward, %.2f ms reverse; bound p50 %.2f ms%n",
                        pair,
                        of.size(),
                        of.stream().filter(OneWayWatch.Judged::isWithin).count(),
                        new Sorted(of.stream()
                                                .map(OneWayWatch.Judged::forwardOff)
                                                .toList())
                                        .median()
                                / 1e6,
                        new Sorted(of.stream()
                                                .map(OneWayWatch.Judged::reverseOff)
                                                .toList())
                                        .median()
                                / 1e6,
                        new Sorted(of.stream().map(OneWayWatch.Judged::bound).toList()).median() / 1e6);
            }
        }
        return !all.isEmpty() && all.stream().allMatch(OneWayWatch.Judged::isWithin);
    }
}
