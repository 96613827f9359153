package io.gossamer.bench.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.util.List;
import org.junit.jupiter.api.Test;

class FailoverBenchTest {
    @Test
    void aSlowRunCountsAndARunThatGaveUpLeavesTheLongestTimeUnknown() {
        JsonObject result = FailoverBench.summarize(List.of(
                json("{ok: true, slowSteps: 0, detectionSecondsMax: 3.2, failoverSeconds: 3.4}"),
                json("{ok: false, detectionSecondsMax: 6.5}")));

        assertThat(result).isEqualTo(json("{id: failover, runs: 2, runs_passed: 1, detection_longest_seconds: 6.5}"));
    }

    @Test
    void aDemoThatFinishedWithASlowStepDoesNotPass() {
        JsonObject result = FailoverBench.summarize(List.of(json("{ok: true, slowSteps: 1, failoverSeconds: 5.8}")));

        assertThat(result.get("runs_passed").getAsInt()).isZero();
    }

    private static JsonObject json(String text) {
        return JsonParser.parseString(text).getAsJsonObject();
    }
}
