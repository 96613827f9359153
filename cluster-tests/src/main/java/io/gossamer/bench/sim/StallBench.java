package io.gossamer.bench.sim;

import io.gossamer.bench.report.Call;
import io.gossamer.bench.report.SimReport;
import io.gossamer.sim.SimSettings;
import io.gossamer.sim.trial.StallTrial;
import io.gossamer.swim.Guard;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * {@code F1 [--n N] [--seeds K] [--seed0 S] [--seconds T] [--grid full|coarse|hard] [--how STOPPED|DEAF] [--blocked C]
 * [--without GUARD[+GUARD…]|each]}: Lifeguard's stall grid, whole, in coarse steps or its hardest column, with all guards or without some;
 * {@code each}: once for each guard that there is, and for some together. Without a guard there is no bar.
 */
public final class StallBench {
    /** D1's bars: who is blocked must not keep the others from noticing who is gone. */
    private static final double P50_MAX = 3.5;

    private static final double P99_MAX = 4.0;
    private static final double CRASH_MAX = 4.5;

    private final SimReport report;
    private final int count;
    private final int seconds;
    private final List<Integer> seeds;

    private StallBench(SimReport report, int count, int seconds, List<Integer> seeds) {
        this.report = report;
        this.count = count;
        this.seconds = seconds;
        this.seeds = seeds;
    }

    /** Runs it; true when its bars are met. */
    public static boolean run(Call call) {
        int count = call.number("n", 128);
        int seeds = call.number("seeds", 1);
        int seed0 = call.number("seed0", 1);
        int seconds = call.number("seconds", 120);
        String without = call.options().getOrDefault("without", "");
        boolean isEach = without.equals("each");
        SimReport report = new SimReport("F1", isEach ? call.with("without", "") : call)
                .put("n", count)
                .put("seeds", seeds)
                .put("seed0", seed0)
                .put("virtualSeconds", seconds);
        List<StallCell> cells = StallCell.chosen(call.options(), without.isEmpty() ? "full" : "hard");
        StallBench bench = new StallBench(
                report,
                count,
                seconds,
                IntStream.range(seed0, seed0 + seeds).boxed().toList());
        if (!isEach) {
            return bench.grid(cells, call.absentGuards());
        }
        SimReport.say(
                "over %d cells, %d seeds%n%-42s %6s %8s %8s %12s %8s %8s %8s",
                cells.size(), seeds, "without", "runs", "false", "healthy", "suspicions", "p50 s", "p99 s", "crash s");
        long events = bench.sum(cells, Set.of()).events;
        for (Set<Guard> absent : absences()) {
            events += bench.sum(cells, absent).events;
        }
        return report.end(events);
    }

    /** Each alone, and together with those that stand in for it. */
    private static List<Set<Guard>> absences() {
        List<Set<Guard>> absent = new ArrayList<>();
        for (Guard guard : Guard.values()) {
            absent.add(EnumSet.of(guard));
        }
        absent.add(EnumSet.of(Guard.ISOLATION_GATE, Guard.LATENESS));
        absent.add(EnumSet.of(Guard.ISOLATION_GATE, Guard.HEARING));
        absent.add(EnumSet.of(Guard.ISOLATION_GATE, Guard.HEARING, Guard.LATENESS));
        absent.add(EnumSet.of(Guard.ISOLATION_GATE, Guard.HEARING, Guard.LATENESS, Guard.LOCAL_HEALTH));
        absent.add(EnumSet.allOf(Guard.class));
        return absent;
    }

    /** What some cells together came to. */
    private static final class Sum {
        private int cells;
        private int falseDead;
        private long falseAtHealthy;
        private long suspicions;
        private final List<Double> crashSeconds = new ArrayList<>();
        private int never;
        private long events;

        void add(StallTrial trial) {
            cells++;
            falseDead += trial.verdicts().falseDead();
            falseAtHealthy += trial.verdicts().falseDeadAtHealthy();
            suspicions += trial.verdicts().falseSuspicions();
            trial.crashSeconds().ifPresent(crashSeconds::add);
            never += trial.crashSeconds().isPresent() ? 0 : 1;
            events += trial.simulation().events();
        }

        /** Of the crashes that all knew of; 0: of none. */
        double crash(double share) {
            return crashSeconds.isEmpty() ? 0 : SimReport.quantile(SimReport.sorted(crashSeconds), share);
        }
    }

    private boolean grid(List<StallCell> cells, Set<Guard> absent) {
        Sum all = new Sum();
        SimReport.say(
                "%-8s %4s %8s %8s %6s %8s %8s %12s %8s",
                "how", "C", "D ms", "I ms", "seed", "false", "healthy", "suspicions", "crash s");
        for (StallCell cell : cells) {
            for (int seed : seeds) {
                trial(cell, seed, absent).ifPresent(trial -> {
                    all.add(trial);
                    line(cell, seed, trial);
                });
            }
        }
        double p50 = all.crash(0.5);
        double p99 = all.crash(0.99);
        double slowest = all.crash(1);
        SimReport.say("concurrent crash detection: p50 %.2f s, p99 %.2f s, longest %.2f s", p50, p99, slowest);
        report.put("cells", all.cells)
                .put("falseDead", all.falseDead)
                .put("crashMax", slowest)
                .put("p50", p50)
                .put("p99", p99)
                .put("max", slowest);
        if (absent.isEmpty()) {
            report.bar(all.falseDead == 0, all.falseDead + " verdicts about members that were never blocked");
            report.bar(p50 <= P50_MAX, "p50 of concurrent crash detection is over " + P50_MAX + " s");
            report.bar(p99 <= P99_MAX, "p99 of concurrent crash detection is over " + P99_MAX + " s");
            report.bar(slowest <= CRASH_MAX, "detecting a concurrent crash took %.2f s".formatted(slowest));
            report.bar(all.never == 0, all.never + " concurrent crashes were not detected by all nodes");
        }
        return report.end(all.events);
    }

    private Optional<StallTrial> trial(StallCell cell, int seed, Set<Guard> absent) {
        SimSettings settings = report.settings(seed, absent);
        return report.attempt(
                "%s, seed %d, without %s".formatted(cell, seed, absent), () -> cell.run(settings, count, seconds));
    }

    private static void line(StallCell cell, int seed, StallTrial trial) {
        SimReport.say(
                "%-8s %4d %8d %8d %6d %8d %8d %12d %8.2f",
                cell.how(),
                cell.blocked(),
                cell.blockedMillis(),
                cell.runningMillis(),
                seed,
                trial.verdicts().falseDead(),
                trial.verdicts().falseDeadAtHealthy(),
                trial.verdicts().falseSuspicions(),
                trial.crashSeconds().orElse(Double.NaN));
        trial.verdicts().falseOnes().stream().limit(3).forEach(System.out::println);
    }

    private Sum sum(List<StallCell> cells, Set<Guard> absent) {
        Sum sum = new Sum();
        cells.forEach(cell -> seeds.forEach(seed -> trial(cell, seed, absent).ifPresent(sum::add)));
        String name = absent.isEmpty()
                ? "none"
                : absent.size() == Guard.values().length
                        ? "all"
                        : String.join("+", absent.stream().map(Guard::name).toList());
        SimReport.say(
                "%-42s %6d %8d %8d %12d %8.2f %8.2f %8s",
                name,
                sum.cells,
                sum.falseDead,
                sum.falseAtHealthy,
                sum.suspicions,
                sum.crash(0.5),
                sum.crash(0.99),
                sum.never > 0 ? sum.never + " never" : "%.2f".formatted(sum.crash(1)));
        report.put("falseWithout_" + name, sum.falseDead).put("suspicionsWithout_" + name, sum.suspicions);
        return sum;
    }
}
