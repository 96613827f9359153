package io.gossamer.lab.verdict;

import com.google.gson.JsonObject;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/** The totals of a scoreboard run, as the JSON object that {@code lab score} prints last. */
@NullMarked
public final class ScoreTotals {
    private static final List<String> LATENCY_KINDS = List.of("delay", "jitter", "ramp", "congestion");

    private ScoreTotals() {}

    /**
     * Adds up the results.
     *
     * @param scenarios how many were to be run, including those that have no result
     * @param repeated how many were run again because their first run was void
     */
    public static JsonObject of(List<Result> results, int scenarios, int repeated) {
        List<Verdict> verdicts = results.stream().map(Result::verdict).toList();
        List<Verdict.Finding> findings = verdicts.stream()
                .flatMap(verdict -> verdict.findings().stream())
                .toList();
        JsonObject totals = new JsonObject();
        totals.addProperty("id", "score");
        totals.addProperty("scenarios", scenarios);
        totals.addProperty(
                "scenarios_right", results.stream().filter(Result::isRight).count());
        totals.addProperty("not_run", scenarios - results.size());
        totals.addProperty("repeated", repeated);
        totals.addProperty("faults", findings.size());
        totals.addProperty(
                "faults_named",
                findings.stream().filter(finding -> finding.told().isPresent()).count());
        totals.addProperty(
                "extra_alerts",
                verdicts.stream().mapToInt(verdict -> verdict.extra().size()).sum());
        totals.addProperty(
                "duplicates",
                verdicts.stream()
                        .mapToInt(verdict -> verdict.duplicates().size())
                        .sum());
        Predicate<String> loss = "loss"::equals;
        addMedian(totals, "loss_median_seconds", findings, loss);
        addMedian(totals, "latency_median_seconds", findings, LATENCY_KINDS::contains);
        addMedian(totals, "loss_and_latency_median_seconds", findings, loss.or(LATENCY_KINDS::contains));
        return totals;
    }

    /** A fault without an alert counts as the slowest. If half of the faults have none, there is no median. */
    private static void addMedian(
            JsonObject totals, String name, List<Verdict.Finding> findings, Predicate<String> kinds) {
        double[] seconds = findings.stream()
                .filter(finding -> kinds.test(finding.expected().kind()))
                .mapToDouble(finding -> finding.afterNanos().isPresent()
                        ? finding.afterNanos().getAsLong() / 1e9
                        : Double.POSITIVE_INFINITY)
                .sorted()
                .toArray();
        if (seconds.length > 0 && Double.isFinite(seconds[seconds.length / 2])) {
            totals.addProperty(name, (seconds[(seconds.length - 1) / 2] + seconds[seconds.length / 2]) / 2);
        }
    }
}
