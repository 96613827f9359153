package io.gossamer.metrics.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Timestamps;
import io.gossamer.promql.model.Labels;
import io.gossamer.promql.model.MemorySource;
import io.gossamer.promql.model.Samples;
import io.gossamer.proto.ServiceObjective;
import io.gossamer.proto.TestRulesReply;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Replays four days of a service's counters, of which the last has a fault from its first minute on. */
class ObjectiveTest {
    private static final long MINUTE = 60_000;
    private static final long FAULT = 3 * 1440 * MINUTE;
    private static final long END = FAULT + 1440 * MINUTE;

    private final FakeNodes nodes = new FakeNodes("n1");
    private RulesConfig config;

    private List<String> alerts(String objective, double perMinute, double badShare, int faultMinutes)
            throws Exception {
        Samples all = new Samples();
        Samples bad = new Samples();
        Samples good = new Samples();
        for (long time = 0; time <= END; time += MINUTE) {
            double failed = perMinute * badShare * Math.max(0, Math.min(faultMinutes, (time - FAULT) / MINUTE));
            all.add(time, perMinute * time / MINUTE);
            bad.add(time, failed);
            good.add(time, perMinute * time / MINUTE - failed);
        }
        Map.of(
                        "requests_total",
                        all,
                        "errors_total",
                        bad,
                        "duration_seconds_count",
                        all,
                        "duration_seconds_bucket",
                        good)
                .forEach((name, samples) -> nodes.series
                        .get("n1")
                        .add(
                                Labels.of(
                                        "__name__",
                                        "gossamer_service_" + name,
                                        "service",
                                        "shop",
                                        "le",
                                        name.endsWith("bucket") ? "1.0" : ""),
                                samples));
        config = RulesConfigTest.read("metrics: {objectives: [{service: shop, " + objective + "}]}");
        TestRulesReply reply =
                new RuleTester(nodes, nodes, () -> 0, FAULT - 60 * MINUTE, END).run(config.groups, List.of());
        assertThat(reply.getErrorsList()).isEmpty();
        return reply.getFiringsList().stream()
                .map(firing -> firing.getLabelsOrThrow("severity") + " " + minute(firing.getFiredAt()) + "-"
                        + (firing.hasResolvedAt() ? minute(firing.getResolvedAt()) : ""))
                .toList();
    }

    private static long minute(Timestamp time) {
        return (Timestamps.toMillis(time) - FAULT) / MINUTE;
    }

    @Test
    void anOutagePagesOnceAlthoughItExceedsEveryWindow() throws Exception {
        assertThat(alerts("target: 99.9%", 600, 1, 20)).containsExactly("critical 1-49");
        ServiceObjective budget = Budgets.of(config.objectives.get(0), nodes, 30 * 1440 * MINUTE, END);
        assertThat(budget.getBudgetLeftRatio()).isCloseTo(1 - 20 / 5.76, within(0.01));
        assertThat(budget.getResult()).isEqualTo("missed");
        assertThat(budget.getDescription()).isEqualTo("99.9% of requests succeed");
    }

    @Test
    void slowRequestsSpendALatencyObjective() throws Exception {
        assertThat(alerts("target: 99%, latency: 1s", 600, 0.5, 20)).containsExactly("critical 17-23");
    }

    @Test
    void aTrickleIsOneWarning() throws Exception {
        assertThat(alerts("target: 99.9%", 600, 0.005, 1440)).containsExactly("warning 925-");
    }

    @ParameterizedTest
    @CsvSource({"9, 0", "10, 1"})
    void theBadRequestsOfANewServiceAreCountedExactly(int bad, int alerts) throws Exception {
        for (int step = 0; step < 3; step++) {
            nodes.add(
                    "n1",
                    15L * step,
                    step == 0 ? 0 : 100,
                    "__name__",
                    "gossamer_service_requests_total",
                    "service",
                    "shop");
            nodes.add(
                    "n1",
                    15L * step,
                    step == 0 ? 0 : bad,
                    "__name__",
                    "gossamer_service_errors_total",
                    "service",
                    "shop");
        }
        config = RulesConfigTest.read("metrics: {objectives: [{service: shop, target: 99.9%}]}");
        assertThat(nodes.values(config.groups.get(0).rules().get(0).query().text(), 44, node -> true))
                .hasSize(alerts);
    }

    @Test
    void aBriefFaultOrAFewRequestsAlertNobody() throws Exception {
        assertThat(alerts("target: 99.9%", 600, 0.1, 5)).isEmpty();
        assertThat(Budgets.of(config.objectives.get(0), nodes, END, END).getResult())
                .isEqualTo("met");
        nodes.series.put("n1", new MemorySource());
        assertThat(Budgets.of(config.objectives.get(0), nodes, END, END).getResult())
                .isEqualTo("no data");
        assertThat(alerts("target: 99.9%", 0.2, 1, 30)).isEmpty();
    }

    /** The burn rate is 5, and would be 50 without n2. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void losingTheNodeWithTheGoodRequestsPagesNobody(boolean hasCopy) throws Exception {
        FakeNodes mesh = new FakeNodes("n1", "n2");
        for (int minute = 0; minute <= 90; minute++) {
            int busy = Math.min(minute, 60);
            mesh.add(
                    "n1",
                    60L * minute,
                    100.0 * busy,
                    "__name__",
                    "gossamer_service_requests_total",
                    "service",
                    "shop",
                    "node",
                    "n1");
            mesh.add(
                    "n1",
                    60L * minute,
                    5.0 * busy,
                    "__name__",
                    "gossamer_service_errors_total",
                    "service",
                    "shop",
                    "node",
                    "n1");
            mesh.add(
                    "n2",
                    60L * busy,
                    900.0 * busy,
                    "__name__",
                    "gossamer_service_requests_total",
                    "service",
                    "shop",
                    "node",
                    "n2");
        }
        GroupRunner fast = mesh.scheduler("metrics: {objectives: [{service: shop, target: 99.9%}]}")
                .groups()
                .get(0)
                .runner;
        mesh.copied.addAll(hasCopy ? List.of("n2") : List.of());
        mesh.silent.add("n2");
        for (int minute = 60; minute <= 90; minute++) {
            fast.evaluate(minute * MINUTE, false).join();
            assertThat(fast.states.get(0).alerts()).as("minute %d", minute).isEmpty();
            assertThat(fast.states.get(0).isBlind()).isEqualTo(!hasCopy);
            mesh.down.add("n2");
        }
    }
}
