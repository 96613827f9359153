package io.gossamer.bench.analysis;

import io.gossamer.bench.report.Call;
import io.gossamer.bench.report.SimReport;
import io.gossamer.detect.locate.Localiser;
import java.util.SplittableRandom;

/** {@code localisation [--trials N] [--seed S]}: the localisers on topologies that were excluded from training. */
public final class LocalisationBench {
    private LocalisationBench() {}

    public static boolean run(Call call) {
        SimReport report = new SimReport("localisation");
        Localiser statistical = Localiser.named("statistical");
        Localiser neural = Localiser.named("neural");
        Score allStatistical = Score.ZERO;
        Score allNeural = Score.ZERO;
        for (SimulatedFaults.Type type : SimulatedFaults.Type.values()) {
            SplittableRandom random = new SplittableRandom(call.number("seed", 1000));

            Score byStatistics = Score.ZERO;
            Score byNetwork = Score.ZERO;
            for (int trial = call.number("trials", 100); trial > 0; trial--) {
                SimulatedFaults faults = SimulatedFaults.heldOut(type, random);

                byStatistics = byStatistics.plus(faults.score(statistical));
                byNetwork = byNetwork.plus(faults.score(neural));
            }
            SimReport.say("%-8s statistical %s; neural %s", type, byStatistics, byNetwork);
            double target = switch (type) {
                case SHARED -> 0.97;
                case ECMP -> 0.92;
                default -> 0;
            };
            report.bar(byStatistics.f1() >= target, type + " F1 is below " + target);
            allStatistical = allStatistical.plus(byStatistics);
            allNeural = allNeural.plus(byNetwork);
        }
        double cut = 1 - (1 - allNeural.f1()) / (1 - allStatistical.f1());
        report.put("statistical_f1", allStatistical.f1())
                .put("neural_f1", allNeural.f1())
                .put("error_cut", cut)
                .bar(cut >= 0.25, "the network cuts the error by less than a quarter");
        return report.end(0);
    }
}
