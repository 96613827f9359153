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
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/** {@code virtual-lab [--seeds K] [--only REGEX] [--how METHOD,…]}: each method on the same packets of the lab's loss and delay scenarios. */
public final class VirtualLabBench {
    private VirtualLabBench() {}

    /** The seconds to each expected alert, by kind of fault. A miss counts as infinitely late. */
    private record Times(List<Double> loss, List<Double> latency) {
        Times() {
            this(new ArrayList<>(), new ArrayList<>());
        }

        void add(Verdict.Finding finding) {
            (finding.expected().kind().equals("loss") ? loss : latency)
                    .add(
                            finding.afterNanos().isPresent()
                                    ? finding.afterNanos().getAsLong() / 1e9
                                    : Double.POSITIVE_INFINITY);
        }

        List<Double> all() {
            return Stream.concat(loss.stream(), latency.stream()).toList();
        }
    }

    public static boolean run(Call call) throws Exception {
        SimReport report = new SimReport("virtual-lab");
        int seeds = call.number("seeds", 10);
        Map<String, Times> times = new TreeMap<>();
        for (Scenarios.Source source :
                Scenarios.in(Path.of(call.options().getOrDefault("file", "cluster-tests/scenarios")))) {
            if (VirtualLab.supports(source.scenario())
                    && source.name().matches(call.options().getOrDefault("only", ".*"))) {
                for (String method : call.options()
                        .getOrDefault("how", "thresholds,statistical,neural,forest")
                        .split(",", -1)) {
                    report.put(
                            source.name() + "/" + method,
                            method.equals("forest")
                                    ? forest(source, seeds)
                                    : alerts(
                                            source,
                                            method,
                                            seeds,
                                            times.computeIfAbsent(method, unseen -> new Times())));
                }
            }
        }
        times.forEach((method, each) -> SimReport.say(
                "%s: median time to alert %s s for loss, %s s for latency, %s s for both",
                method, median(each.loss()), median(each.latency()), median(each.all())));
        return report.end(0);
    }

    private static int alerts(Scenarios.Source source, String method, int seeds, Times times) throws ConfigException {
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
        List<Double> stated = new ArrayList<>();
        long extraProbes = 0;
        for (int seed = 1; seed <= seeds; seed++) {
            VirtualLab lab = new VirtualLab(source.scenario(), seed, settings);
            verdicts.add(lab.run());
            lab.statedLossShares().forEach(share -> stated.add(100 * share));
            extraProbes += lab.extraProbes();
        }
        Times own = new Times();
        verdicts.stream().flatMap(verdict -> verdict.findings().stream()).forEach(finding -> {
            own.add(finding);
            times.add(finding);
        });
        int right = (int) verdicts.stream()
                .filter(verdict -> verdict.problems().isEmpty())
                .count();
        SimReport.say(
                "%-20s %-12s %2d/%d right; raised %s (median %s), resolved %s; stated %s%% of the loss; %d extra probes %s",
                source.name(),
                method,
                right,
                seeds,
                range(verdicts, Verdict.Finding::afterNanos),
                median(own.all()),
                range(verdicts, Verdict.Finding::resolvedNanos),
                median(stated),
                extraProbes / seeds,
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

    private static String median(List<Double> values) {
        return values.isEmpty()
                ? "-"
                : String.format(Locale.ROOT, "%.0f", SimReport.sorted(values).get(values.size() / 2));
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
