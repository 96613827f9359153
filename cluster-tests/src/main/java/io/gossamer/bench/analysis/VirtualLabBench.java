package io.gossamer.bench.analysis;

import io.gossamer.bench.report.Call;
import io.gossamer.bench.report.SimReport;
import io.gossamer.config.ConfigException;
import io.gossamer.lab.Scenarios;
import io.gossamer.lab.script.Scenario;
import io.gossamer.lab.verdict.Verdict;
import io.gossamer.lab.virtual.VirtualLab;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** {@code virtual-lab [--seeds K] [--only REGEX] [--how METHOD,…]}: each method on the same packets of the lab's loss and delay scenarios. */
public final class VirtualLabBench {
    private VirtualLabBench() {}

    public static boolean run(Call call) throws Exception {
        SimReport report = new SimReport("virtual-lab");
        int seeds = call.number("seeds", 10);
        for (Scenarios.Source source :
                Scenarios.in(Path.of(call.options().getOrDefault("file", "cluster-tests/scenarios")))) {
            if (VirtualLab.supports(source.scenario())
                    && source.name().matches(call.options().getOrDefault("only", ".*"))) {
                for (String method : call.options()
                        .getOrDefault("how", "thresholds,statistical,neural,forest")
                        .split(",", -1)) {
                    report.put(
                            source.name() + "/" + method,
                            method.equals("forest") ? forest(source, seeds) : alerts(source, method, seeds));
                }
            }
        }
        return report.end(0);
    }

    private static int alerts(Scenarios.Source source, String method, int seeds) throws ConfigException {
        Map<String, String> settings = new TreeMap<>(
                method.equals("thresholds")
                        ? Map.of(
                                "analysis.route_survey",
                                "false",
                                "alerting.rules",
                                "{latency_change: {enabled: false}}")
                        : Map.of("analysis.localiser", method));
        settings.put("analysis.anomaly_scores", "false");
        List<Verdict> verdicts = new ArrayList<>();
        for (int seed = 1; seed <= seeds; seed++) {
            verdicts.add(new VirtualLab(source.scenario(), seed, settings).run());
        }
        int right = (int) verdicts.stream()
                .filter(verdict -> verdict.problems().isEmpty())
                .count();
        SimReport.say(
                "%-20s %-12s %2d/%d right; raised %s, resolved %s %s",
                source.name(),
                method,
                right,
                seeds,
                range(verdicts, Verdict.Finding::afterNanos),
                range(verdicts, Verdict.Finding::resolvedNanos),
                verdicts.stream()
                        .flatMap(verdict -> verdict.problems().stream())
                        .distinct()
                        .limit(3)
                        .toList());
        return right;
    }

    /** The forest names no component, so a run is right if it has an anomaly exactly when an alert is expected. It gets ten minutes to learn. */
    private static int forest(Scenarios.Source source, int seeds) throws ConfigException {
        int right = 0;
        for (int seed = 1; seed <= seeds; seed++) {
            VirtualLab lab = new VirtualLab(Scenario.parse(source.name(), source.text() + "\nage 10m"), seed, Map.of());
            lab.run();
            right += lab.changes().stream().noneMatch(change -> change.getKind().equals("anomaly"))
                            == source.scenario().expected().isEmpty()
                    ? 1
                    : 0;
        }
        SimReport.say("%-20s %-12s %2d/%d right", source.name(), "forest", right, seeds);
        return right;
    }

    private static String range(List<Verdict> verdicts, Function<Verdict.Finding, OptionalLong> nanos) {
        long[] seconds = verdicts.stream()
                .flatMap(verdict -> verdict.findings().stream())
                .flatMapToLong(finding -> nanos.apply(finding).stream())
                .map(TimeUnit.NANOSECONDS::toSeconds)
                .sorted()
                .toArray();
        return seconds.length == 0 ? "never" : seconds[0] + "-" + seconds[seconds.length - 1] + " s";
    }
}
