package io.gossamer.lab.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.gossamer.lab.script.Scenario;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class ScoreTotalsTest {
    private static final Result.Busy IDLE = new Result.Busy(0, 0);

    @Test
    void mediansCoverLossAndLatencyAndCountAMissAsTheSlowest() {
        List<Result> results = List.of(
                alerted("down", 3), alerted("loss", 10), alerted("loss", 20), missed("loss"), alerted("ramp", 50));

        assertThat(ScoreTotals.of(results, 6, 1)).isEqualTo(JsonParser.parseString("""
                {id: score, scenarios: 6, scenarios_right: 4, not_run: 1, repeated: 1, faults: 5, faults_named: 4,
                 extra_alerts: 0, duplicates: 0,
                 loss_median_seconds: 20, latency_median_seconds: 50, loss_and_latency_median_seconds: 35}"""));
    }

    @Test
    void thereIsNoMedianIfHalfOfTheFaultsRaisedNoAlert() {
        JsonObject totals = ScoreTotals.of(List.of(alerted("loss", 10), missed("loss")), 2, 0);

        assertThat(totals.keySet()).noneMatch(key -> key.contains("median"));
    }

    private static Result alerted(String kind, long seconds) {
        return result(kind, Optional.of("an alert"), OptionalLong.of(seconds * 1_000_000_000L));
    }

    private static Result missed(String kind) {
        return result(kind, Optional.empty(), OptionalLong.empty());
    }

    private static Result result(String kind, Optional<String> alert, OptionalLong afterNanos) {
        Scenario scenario = Scenario.parse(kind, "title a fault\nexpect n3 " + kind + "\nkill n3");
        Verdict.Finding finding =
                new Verdict.Finding(scenario.expected().get(0), alert, true, afterNanos, OptionalLong.of(0));
        return new Result(
                scenario, new Verdict(List.of(finding), List.of(), List.of(), List.of()), List.of(), IDLE, IDLE, 30);
    }
}
