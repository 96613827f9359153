package io.gossamer.bench.sim;

import io.gossamer.bench.report.Call;
import io.gossamer.bench.report.SimReport;
import io.gossamer.sim.SimSettings;
import io.gossamer.sim.Simulation;
import io.gossamer.sim.Traffic;
import io.gossamer.sim.trial.LiarTrial;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** {@code X1 [--n N] [--seeds K] [--seed0 S] [--seconds T] [--streams 0|1]}: one member with the group's key lies, in datagrams and over streams. */
public final class LiarBench {
    private static final double COST_MAX = 2;

    /** B1's bar at this size is the measure, not what a quiet mesh happens to send. */
    private static final double B1_MAX = 3_500;

    private LiarBench() {}

    /** Runs it; true when its bars are met. */
    public static boolean run(Call call) {
        int count = call.number("n", 100);
        int seeds = call.number("seeds", 2);
        int seed0 = call.number("seed0", 1);
        int seconds = call.number("seconds", 300);
        int streams = call.number("streams", 1);
        SimReport report = new SimReport(
                        "X1", call.with("invariants", "0")) // the trial has those that hold beside a liar
                .put("n", count)
                .put("seeds", seeds)
                .put("seed0", seed0)
                .put("virtualSeconds", seconds)
                .put("streams", streams);
        SimReport.say(
                "%6s %10s %10s %10s %10s %14s %16s",
                "seed", "false", "forgotten", "moved", "suspicions", "B/s per peer", "x budget");
        long events = 0;
        int falseDead = 0;
        int moved = 0;
        int forgotten = 0;
        double worst = 0;
        for (int seed = seed0; seed < seed0 + seeds; seed++) {
            String run = "seed " + seed;
            SimSettings settings = report.settings(seed);
            Optional<LiarTrial> begun = report.attempt(run, () -> new LiarTrial(settings, count, streams == 1));
            if (begun.isEmpty()) {
                continue;
            }
            LiarTrial trial = begun.get();
            double startSeconds = trial.simulation().seconds();
            long before = trial.bytesOfOthers();
            Map<Traffic.Use, Long> usesBefore = SimReport.uses(trial.others());
            report.runUntilOverdue(run, () -> trial.run(seconds * Simulation.SECOND));
            double passed = Math.max(1e-9, trial.simulation().seconds() - startSeconds);
            Map<Traffic.Use, Long> uses = SimReport.uses(trial.others());
            double rate = (trial.bytesOfOthers() - before) / passed / (count - 1);
            worst = Math.max(worst, rate);
            falseDead += trial.verdicts().falseDead();
            moved += trial.addressesMoved();
            forgotten += trial.forgotten();
            events += trial.simulation().events();
            SimReport.say(
                    "%6d %10d %10d %10d %10d %14.0f %16.2f",
                    seed,
                    trial.verdicts().falseDead(),
                    trial.forgotten(),
                    trial.addressesMoved(),
                    trial.verdicts().falseSuspicions(),
                    rate,
                    rate / B1_MAX);
            for (Map.Entry<Traffic.Use, Long> use : uses.entrySet()) {
                double each = (use.getValue() - usesBefore.get(use.getKey())) / passed / (count - 1);
                SimReport.say("%50s %14.0f", use.getKey().name().toLowerCase(Locale.ROOT), each);
            }
            trial.verdicts().falseOnes().stream().limit(3).forEach(System.out::println);
        }
        report.put("falseDead", falseDead)
                .put("forgotten", forgotten)
                .put("addressesMoved", moved)
                .put("bytesPerSecond", worst);
        report.bar(falseDead == 0, falseDead + " false verdicts about healthy nodes");
        report.bar(forgotten == 0, forgotten + " times a healthy node was removed");
        report.bar(moved == 0, moved + " addresses moved");
        report.bar(worst <= COST_MAX * B1_MAX, "%.0f B/s at others, over twice %.0f".formatted(worst, B1_MAX));
        return report.end(events);
    }
}
