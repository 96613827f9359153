package io.gossamer.bench.sim;

import io.gossamer.bench.report.Call;
import io.gossamer.bench.report.SimReport;
import io.gossamer.sim.SimSettings;
import io.gossamer.sim.trial.SybilTrial;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * {@code X2 [--n N] [--seeds K] [--seed0 S] [--rate M] [--crashes C]}: one member with the group's key makes up M members a second,
 * while healthy ones crash one after another.
 */
public final class SybilBench {
    private static final double ALL_KNOW_SECONDS_MAX = 4.5;

    private SybilBench() {}

    /** Runs it; true when its bars are met. */
    public static boolean run(Call call) {
        int count = call.number("n", 100);
        int seeds = call.number("seeds", 2);
        int seed0 = call.number("seed0", 1);
        int rate = call.number("rate", 1);
        SimReport report = new SimReport(
                        "X2", call.with("invariants", "0")) // the trial has those that hold beside a liar
                .put("n", count)
                .put("seeds", seeds)
                .put("seed0", seed0)
                .put("madeUpPerSecond", rate);
        SimReport.say("%6s %8s %8s %12s %12s %10s", "seed", "fake", "false", "p50 s", "longest s", "B/s each");
        long events = 0;
        int falseDead = 0;
        int missed = 0;
        double bytesPerSecond = 0;
        List<Double> all = new ArrayList<>();
        for (int seed = seed0; seed < seed0 + seeds; seed++) {
            String run = "seed " + seed;
            SimSettings settings = report.settings(seed);
            Optional<SybilTrial> begun = report.attempt(run, () -> new SybilTrial(settings, count, rate));
            if (begun.isEmpty()) {
                continue;
            }
            SybilTrial trial = begun.get();
            long before = trial.bytesOfOthers();
            double began = trial.simulation().seconds();
            report.runUntilOverdue(run, () -> trial.run(call.number("crashes", 10)));
            double passed = Math.max(1e-9, trial.simulation().seconds() - began);
            double each = (trial.bytesOfOthers() - before) / passed / (count - 1);
            List<Double> sorted = SimReport.sorted(trial.crashes().seconds());
            all.addAll(sorted);
            falseDead += trial.crashes().verdicts().falseDead();
            missed += trial.crashes().missed();
            bytesPerSecond = Math.max(bytesPerSecond, each);
            events += trial.simulation().events();
            if (sorted.isEmpty()) {
                continue;
            }
            SimReport.say(
                    "%6d %8d %8d %12.2f %12.2f %10.0f",
                    seed,
                    trial.madeUp(),
                    trial.crashes().verdicts().falseDead(),
                    SimReport.quantile(sorted, 0.5),
                    SimReport.quantile(sorted, 1),
                    each);
            trial.crashes().verdicts().falseOnes().stream().limit(3).forEach(System.out::println);
        }
        if (all.isEmpty()) {
            report.bar(false, "no crash was detected by all nodes");
            return report.end(events);
        }
        double longest = SimReport.quantile(SimReport.sorted(all), 1);
        report.put("p50", SimReport.quantile(SimReport.sorted(all), 0.5)).put("max", longest);
        report.put("falseDead", falseDead).put("neverKnown", missed).put("bytesPerSecond", bytesPerSecond);
        report.bar(falseDead == 0, falseDead + " false verdicts about healthy nodes");
        report.bar(missed == 0, missed + " crashes that some node never detected");
        report.bar(
                longest <= ALL_KNOW_SECONDS_MAX, "a crash was detected by all nodes after %.2f s".formatted(longest));
        return report.end(events);
    }
}
