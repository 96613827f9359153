package io.gossamer.bench.sim;

import io.gossamer.bench.report.Call;
import io.gossamer.bench.report.SimReport;
import io.gossamer.sim.SimSettings;
import io.gossamer.sim.Simulation;
import io.gossamer.sim.fault.FaultPlan;
import io.gossamer.sim.fault.Replay;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * {@code faults [--n N] [--seeds K] [--seed0 S] [--faults F] [--seconds T]}: random plans, each of F faults in T seconds, after which all must
 * see the same mesh. One that fails is made as small as it can be, and printed. {@code replay --plan FILE [--seed S] [--shrink 1]} runs one
 * from a file.
 */
public final class FaultsBench {
    private FaultsBench() {}

    /** True: every plan ended in one view, and no invariant broke. */
    public static boolean run(Call call) {
        int count = call.number("n", 12);
        int seeds = call.number("seeds", 100);
        int seed0 = call.number("seed0", 1);
        int faults = call.number("faults", 24);
        int seconds = call.number("seconds", 150);
        // The run brings invariants of its own, which name the plan.
        SimReport report = new SimReport("faults", call.with("invariants", "0"))
                .put("n", count)
                .put("seeds", seeds)
                .put("seed0", seed0)
                .put("faults", faults);
        long events = 0;
        int failed = 0;
        for (int seed = seed0; seed < seed0 + seeds; seed++) {
            SimSettings settings = report.settings(seed);
            FaultPlan plan = FaultPlan.random(seed, count, seconds * Simulation.SECOND, faults);
            Optional<Replay.Outcome> outcome = report.attempt("seed " + seed, () -> Replay.run(settings, plan));
            events += outcome.map(Replay.Outcome::events).orElse(0L);
            if (outcome.flatMap(Replay.Outcome::failure).isPresent()) {
                failed++;
                tellSmallest(settings, plan);
            }
        }
        report.bar(failed == 0, failed + " plans did not converge, or violated an invariant");
        return report.put("failed", failed).end(events);
    }

    /** A plan from a file. */
    public static boolean replay(Call call) throws IOException {
        String file = call.options().get("plan");
        if (file == null) {
            throw new IllegalArgumentException("--plan FILE is required; --seed S sets the seed");
        }
        FaultPlan plan = FaultPlan.parse(Files.readString(Path.of(file)));
        SimReport report = new SimReport("replay", call.with("invariants", "0"));
        SimSettings settings = report.settings(call.number("seed", 1));
        Replay.Outcome outcome = Replay.run(settings, plan);
        if (call.number("shrink", 0) == 1 && outcome.failure().isPresent()) {
            tellSmallest(settings, plan);
        } else {
            outcome.failure().ifPresent(System.out::println);
        }
        SimReport.say("digest %s", Long.toHexString(outcome.digest()));
        report.bar(outcome.failure().isEmpty(), "the plan fails");
        return report.put("seed", settings.seed())
                .put("falseDead", outcome.falseDead())
                .end(outcome.events());
    }

    private static void tellSmallest(SimSettings settings, FaultPlan plan) {
        FaultPlan smallest = Replay.smallest(settings, plan);
        SimReport.say(
                "%d of %d faults reproduce the failure:",
                smallest.faults().size(), plan.faults().size());
        Replay.run(settings, smallest).failure().ifPresent(System.out::println);
    }
}
