package io.gossamer.metrics.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.promql.syntax.Steps;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GroupRunnerTest {
    private final FakeNodes nodes = new FakeNodes("n1", "n2", "n3");
    private RuleScheduler scheduler;

    private void load(String... rules) throws Exception {
        scheduler = nodes.scheduler("groups: [{name: g, limit: 3, rules: [" + String.join(", ", rules) + "]}]");
    }

    private GroupRunner group() {
        return scheduler.groups().get(0).runner;
    }

    /** The state, instance and doubt of each alert of the last rule. */
    private List<String> evaluate(long seconds) {
        group().evaluate(seconds * 1000, false).join();
        return last().alerts().values().stream()
                .map(alert -> String.join(
                                " ",
                                alert.state(),
                                alert.match()
                                        .map(match -> match.labels().get("instance"))
                                        .orElse("?"),
                                alert.doubt())
                        .replaceAll(" +", " ")
                        .strip())
                .sorted()
                .toList();
    }

    private RuleState last() {
        return group().states.get(group().states.size() - 1);
    }

    private void depth(String node, String instance, long seconds, double value) {
        nodes.add(node, seconds, value, "__name__", "depth", "instance", instance);
    }

    @Test
    void anAlertWaitsFiresLingersAndEndsOnItsOwnNode() throws Exception {
        load("{alert: Deep, expr: depth > 5, for: 1m, keep_firing_for: 2m}");
        depth("n2", "a", 0, 9);
        assertThat(evaluate(0)).containsExactly("pending a");
        assertThat(evaluate(59)).containsExactly("pending a");
        assertThat(evaluate(60)).containsExactly("firing a");
        depth("n2", "a", 100, 1);
        assertThat(evaluate(120)).containsExactly("firing a");
        assertThat(evaluate(239)).containsExactly("firing a");
        assertThat(evaluate(240)).isEmpty();
        assertThat(nodes.meshQueries).isEmpty();

        assertThat(nodes.values("ALERTS", 59, node -> true)).containsOnlyKeys("[ALERTS, Deep, pending, a]");
        assertThat(nodes.values("ALERTS", 60, node -> true)).containsOnlyKeys("[ALERTS, Deep, firing, a]");
        assertThat(nodes.values("ALERTS", 240, node -> true)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{alert: Deep, expr: depth > 5}",
                "{alert: Deep, expr: max(depth) > 5}",
                "{record: deepest, expr: max(depth)}, {record: twice, expr: deepest * 2}, {alert: Deep, expr: twice > 10}"
            })
    void onlyTheNodeThatHeldTheDataEndsAnAlert(String rules) throws Exception {
        load(rules);
        depth("n1", "b", 0, 1);
        depth("n2", "a", 0, 9);
        assertThat(evaluate(0)).singleElement().asString().startsWith("firing");
        nodes.down.addAll(List.of("n2", "n3"));
        assertThat(evaluate(60)).singleElement().asString().endsWith("no fresh data from n2");
        assertThat(evaluate(86_400)).hasSize(1);
        nodes.down.remove("n2");
        nodes.restarted.add("n2");
        assertThat(evaluate(86_460)).singleElement().asString().endsWith("no fresh data from n2");
        nodes.restarted.clear();
        assertThat(evaluate(86_520)).isEmpty();
    }

    @Test
    void aNodeThatWasForgottenIsNotAwaitedAndAPendingAlertDoesNotFireInSilence() throws Exception {
        load("{alert: Deep, expr: depth > 5, for: 1m}");
        depth("n2", "a", 0, 9);
        evaluate(0);
        nodes.down.add("n2");
        assertThat(evaluate(120)).containsExactly("pending a there is no fresh data from n2");
        nodes.down.clear();
        assertThat(evaluate(180)).containsExactly("firing a");
        nodes.gone.add("n2");
        assertThat(evaluate(240)).isEmpty();
    }

    @Test
    void aNewLeaderGoesOnWithTheAlertsOfTheOld() throws Exception {
        load("{alert: Deep, expr: depth > 5, for: 2m}");
        depth("n2", "a", 0, 9);
        evaluate(0);
        depth("n3", "b", 60, 9);
        evaluate(60);
        evaluate(120);
        last().alerts()
                .forEach((id, alert) -> nodes.inherited.put(
                        id,
                        new ActiveAlert(
                                Optional.empty(),
                                alert.sources(),
                                alert.activeAt(),
                                130_000,
                                alert.firing(),
                                OptionalLong.empty(),
                                "")));
        load("{alert: Deep, expr: depth > 5, for: 2m}");
        nodes.down.add("n2");
        assertThat(evaluate(130)).containsExactly("firing ? there is no fresh data from n2", "pending b");
        assertThat(evaluate(180)).contains("firing b");
    }

    @Test
    void anInstanceOnTwoNodesIsEvaluatedAsOne() throws Exception {
        load("{record: left, expr: size unless depth}", "{alert: Deep, expr: depth > size}");
        depth("n2", "a", 0, 9);
        nodes.add("n3", 0, 5, "__name__", "size", "instance", "a");
        assertThat(evaluate(0)).containsExactly("firing a");
        assertThat(last().isPerNode()).isFalse();
        assertThat(nodes.values("left", 0, node -> true)).isEmpty();

        nodes.add("n3", 600, 5, "__name__", "size", "instance", "a");
        assertThat(evaluate(600)).isEmpty();
        assertThat(last().isPerNode()).isTrue();
    }

    @Test
    void recordedSeriesStayOnTheirNodeAndLaterRulesSeeThemAtOnce() throws Exception {
        load(
                "{record: half, expr: depth / 2 > 1, labels: {unit: x}}",
                "{record: total, expr: sum(half)}",
                "{alert: Deep, expr: total == 7}");
        depth("n2", "a", 0, 8);
        depth("n3", "b", 0, 6);
        assertThat(evaluate(0)).containsExactly("firing");
        assertThat(nodes.values("half", 0, "n2"::equals)).isEqualTo(Map.of("[half, a, x]", 4.0));
        depth("n2", "a", 30, 0);
        assertThat(evaluate(60)).isEmpty();
        assertThat(nodes.values("{__name__=~'half|total'}", 60, node -> true))
                .isEqualTo(Map.of("[half, b, x]", 3.0, "[total]", 3.0));
    }

    private Set<String> current(String query, long seconds) {
        return nodes.values(query, seconds, node -> true).keySet();
    }

    @Test
    void theSeriesOfAChangedOrRemovedRuleEndWithTheNextEvaluation() throws Exception {
        load(
                "{record: copy, expr: depth, labels: {env: prd}}",
                "{record: total, expr: sum(depth)}",
                "{alert: Deep, expr: depth > 1}");
        depth("n2", "a", 0, 8);
        assertThat(evaluate(0)).containsExactly("firing a");
        assertThat(current("{__name__=~'copy|total|ALERTS'}", 1)).hasSize(3);

        load("{record: copy, expr: depth, labels: {env: prod}}", "{alert: Doubled, expr: sum(copy) > 8}");
        assertThat(evaluate(10)).isEmpty();
        assertThat(current("{__name__=~'copy|total|ALERTS'}", 10)).containsExactly("[copy, prod, a]");
    }

    @Test
    void theSeriesOfARemovedGroupEndUnlessAnotherGoesOnWithThem() throws Exception {
        load("{record: kept, expr: depth}", "{record: dropped, expr: depth}");
        depth("n2", "a", 0, 8);
        evaluate(0);
        scheduler = nodes.scheduler("groups: [{name: renamed, rules: [{record: kept, expr: depth}]}]");
        evaluate(70);
        nodes.recorders.values().forEach(recorder -> recorder.endAbandoned(Set.of("renamed"), 119_000));
        assertThat(current("{__name__=~'kept|dropped'}", 125)).hasSize(2);
        nodes.recorders.values().forEach(recorder -> recorder.endAbandoned(Set.of("renamed"), 121_000));
        assertThat(current("{__name__=~'kept|dropped'}", 125)).containsExactly("[kept, a]");
    }

    @Test
    void aRecordedSeriesEndsWhereItWasWhenItsRuleMoves() throws Exception {
        load("{record: busy, expr: depth unless on(instance) drained}");
        depth("n2", "a", 0, 1);
        depth("n2", "b", 0, 1);
        evaluate(0);
        nodes.add("n3", 5, 1, "__name__", "drained", "instance", "a");
        evaluate(10);
        evaluate(20);
        assertThat(last().isPerNode()).isFalse();
        assertThat(current("busy", 20)).containsExactly("[busy, b]");

        nodes.leader = "n3";
        load("{record: busy, expr: depth unless on(instance) drained}");
        nodes.add("n3", 25, 1, "__name__", "drained", "instance", "b");
        evaluate(30);
        assertThat(current("busy", 30)).as("after a change of leader").isEmpty();
    }

    @Test
    void aRuleThatCannotBeEvaluatedKeepsItsAlertsAndIsReported() throws Exception {
        load("{alert: Spans, traceql: '{} | rate()'}", "{alert: Deep, expr: depth > 5}");
        depth("n2", "a", 0, 9);
        evaluate(0);
        depth("n2", "a", 30, 0);
        List.of("b", "c", "d", "e").forEach(instance -> depth(instance.equals("b") ? "n1" : "n3", instance, 30, 9));
        assertThat(evaluate(60)).containsExactly("firing a the rule cannot be evaluated");
        assertThat(group().failing.alerts().values()).singleElement().satisfies(alert -> {
            assertThat(alert.firing()).isTrue();
            assertThat(alert.match().orElseThrow().annotations().get("description"))
                    .isEqualTo("Spans: no trace store\nDeep: exceeded the group's limit of 3 with 4 series");
        });
    }

    @Test
    void logsAreCountedOnEachNodeAndSummed() throws Exception {
        load("{alert: Panics, logs: {text: panic}, expr: sum by (service) (result) > 5}");
        assertThat(evaluate(0)).containsExactly("firing");
        nodes.down.add("n3");
        assertThat(evaluate(60)).containsExactly("firing there is no fresh data from n3");
    }

    @Test
    void scatteredSeriesGiveTheAlertsOfOneStore() throws Exception {
        List<String> queries = List.of(
                "a > b",
                "a unless b",
                "sum by (instance) (a) > 9",
                "a > on (job) group_left max by (job) (b)",
                "rate(a[3m]) > 0.02",
                "a > b offset 9m",
                "absent(b{job='0'} > 8)",
                "max_over_time(sum(a)[10m:1m] offset 2m) > 20",
                "topk by (instance) (1, a + b / 10)",
                "a > ignoring (instance) group_left min without (instance) (b @ 60)");
        for (int seed = 0; seed < 20; seed++) {
            Random random = new Random(seed);
            FakeNodes mesh = new FakeNodes("n1", "n2", "n3");
            for (int series = 0; series < 16; series++) {
                for (int minute = 0, last = random.nextInt(20); minute < last; minute++) {
                    int node = seed % 2 == 0 || random.nextInt(8) > 0 ? series / 4 % 3 : random.nextInt(3);
                    mesh.add(
                            "n" + (node + 1),
                            minute * 60L,
                            random.nextDouble(10),
                            "__name__",
                            series % 2 == 0 ? "a" : "b",
                            "job",
                            "" + series / 2 % 2,
                            "instance",
                            "i" + series / 4);
                }
            }
            GroupRunner runner = mesh.scheduler(queries.stream()
                            .map(query -> "{alert: A, expr: \"" + query + "\"}")
                            .collect(Collectors.joining(",", "groups: [{name: g, rules: [", "]}]")))
                    .groups()
                    .get(0)
                    .runner;
            for (long time = 0; time < 1_500_000; time += 90_000) {
                runner.evaluate(time, false).join();
                for (RuleState state : runner.states) {
                    assertThat(state.alerts().values().stream()
                                    .map(alert -> alert.match().orElseThrow().sample()))
                            .as("seed %d at %d: %s", seed, time, state.rule.describe())
                            .containsExactlyInAnyOrderElementsOf(Nodes.samples(mesh.query(
                                    state.rule.query().text(), Steps.instant(time), Duration.ZERO, node -> true)));
                }
            }
        }
    }

    @Test
    void groupsRunOncePerIntervalAndOnlyOnTheLeader() throws Exception {
        load("{alert: Always, expr: vector(1)}");
        scheduler.tick(false, 1_000_000);
        assertThat(nodes.meshQueries).isEmpty();
        for (long now = 1_000_000; now <= 1_180_000; now += 500) {
            scheduler.tick(true, now);
        }
        assertThat(nodes.meshQueries).filteredOn("vector(1)"::equals).hasSize(4);
        assertThat(last().alerts()).hasSize(1);
        scheduler.tick(false, 1_200_000);
        assertThat(last().alerts()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "sum(depth) < 10; false",
                "avg(depth) > 8; false",
                "absent(depth{instance=\"a\"}); false",
                "count(depth) == 1; false",
                "depth unless on() depth{instance=\"a\"}; false",
                "depth > scalar(avg(depth)) - 1; false",
                "depth > 8; true",
                "max(depth) > 8; true",
                "count(depth > 8) >= 1; true",
                "min(depth) < 10; true",
                "sum(count_over_time(depth[5m])) * 2 > 1; true",
                "avg_over_time(depth[5m]) > 8; true",
                "vector(1); true"
            })
    void withoutANodeOrItsCopyOnlyWhatCannotDependOnItFires(String query, boolean fires) throws Exception {
        load("{alert: A, expr: '" + query + "'}");
        depth("n1", "b", 0, 9);
        depth("n2", "a", 0, 2);
        nodes.down.add("n2");

        assertThat(evaluate(0)).hasSize(fires ? 1 : 0);
        assertThat(last().error).isEqualTo(fires ? "" : "it is blind without the data of n2");
    }

    @Test
    void aMovedTargetIsBlindUntilItsRangeIsCompleteAgain() throws Exception {
        load("{record: moves, expr: 'changes(depth[10m])'}", "{alert: Stuck, expr: 'changes(depth[10m]) == 0'}");
        depth("n2", "a", 0, 1);
        depth("n3", "a", 60, 2);
        depth("n3", "b", 60, 2);
        nodes.down.add("n2");
        nodes.takenOver.add("a");

        assertThat(evaluate(60)).containsExactly("firing b");
        assertThat(current("moves", 60)).containsExactly("[moves, b]");
        depth("n3", "a", 1_000, 2);
        nodes.absence = Duration.ofSeconds(960);
        assertThat(evaluate(1_000)).containsExactly("firing a");
        assertThat(last().isBlind()).isFalse();
    }

    @Test
    void aSumIsRecordedOnlyForTheGroupsThatTheMissingNodeHadNoPartIn() throws Exception {
        load("{record: total, expr: sum by (job) (depth)}", "{alert: Gone, expr: 'absent(total{job=\"x\"})'}");
        for (long seconds : new long[] {0, 600}) {
            nodes.add("n1", seconds, 1, "__name__", "depth", "instance", "a", "job", "x");
            nodes.add("n2", seconds, 1, "__name__", "depth", "instance", "b", "job", "x");
            nodes.add("n3", seconds, 1, "__name__", "depth", "instance", "c", "job", "y");
        }
        evaluate(0);
        nodes.down.add("n2");

        assertThat(evaluate(600)).isEmpty();
        assertThat(current("total", 600)).containsExactly("[total, y]");
        nodes.copied.add("n2");
        evaluate(660);
        assertThat(nodes.values("total", 660, node -> true)).containsEntry("[total, x]", 2.0);
    }

    @Test
    void anInstanceThatOnlyACopyHasKeepsItsStateUntilItIsTakenOver() throws Exception {
        load("{alert: Deep, expr: depth > 5, for: 1m}");
        depth("n2", "a", 0, 9);
        depth("n2", "b", 60, 9);
        evaluate(0);
        evaluate(60);
        nodes.down.add("n2");
        nodes.copied.add("n2");

        for (long seconds : new long[] {180, 900}) {
            assertThat(evaluate(seconds))
                    .containsExactly(
                            "firing a there is no fresh data from n2", "pending b there is no fresh data from n2");
        }
        nodes.takenOver.add("a");
        depth("n3", "a", 960, 1);
        assertThat(evaluate(960)).singleElement().asString().startsWith("pending b");
    }

    @Test
    void aNewLeaderEndsTheSeriesThatTheLostOneLeftBehind() throws Exception {
        load("{record: deepest, expr: max(depth) > 5}", "{alert: Deep, expr: depth > 5}");
        depth("n3", "a", 0, 9);
        group().evaluate(group().group.slot(60_000), false).join();
        depth("n3", "a", 70, 1);
        nodes.down.add("n1");
        nodes.copied.add("n1");
        nodes.leader = "n2";
        load("{record: deepest, expr: max(depth) > 5}", "{alert: Deep, expr: depth > 5}");
        assertThat(current("{__name__=~'deepest|ALERTS'}", 70)).hasSize(2);

        scheduler.tick(true, 80_000);
        nodes.down.clear();
        assertThat(current("{__name__=~'deepest|ALERTS'}", 81)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFlatPieceOfASeriesStartsNoAlertBeforeItsScraperIsDeclaredDown(boolean hasCopy) throws Exception {
        load("{alert: Stuck, expr: 'increase(depth[1d]) == 0'}");
        depth("n2", "a", 0, 0);
        depth("n3", "a", 10, 1);
        depth("n3", "a", 20, 1);
        depth("n2", "a", 30, 1);
        depth("n3", "b", 20, 1);
        depth("n3", "b", 30, 1);
        nodes.notScraped.add("a");
        nodes.silent.add("n2");
        if (hasCopy) {
            nodes.copied.add("n2");
        }

        assertThat(evaluate(35)).containsExactly("firing b");
        assertThat(last().isBlind()).isEqualTo(!hasCopy);
    }

    @Test
    void aCopyAnswersAtOnceForANodeThatFailsUnexpectedly() throws Exception {
        load("{record: twice, expr: depth * 2}", "{record: total, expr: sum(twice)}");
        depth("n2", "a", 0, 2);
        depth("n3", "b", 0, 3);
        evaluate(0);
        nodes.copied.add("n2");
        nodes.silent.add("n2");
        evaluate(10);
        nodes.down.add("n2");
        evaluate(20);

        assertThat(nodes.values("sum_over_time(total[1m])", 20, node -> true)).isEqualTo(Map.of("[]", 30.0));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aNodeThatReturnsOrFailsDuringAnEvaluationChangesNoSum(boolean returns) throws Exception {
        load("{record: total, expr: sum(depth)}", "{alert: Few, expr: count(depth) < 2}");
        depth("n2", "a", 0, 2);
        depth("n3", "b", 0, 3);
        nodes.copied.add("n2");
        nodes.down.addAll(returns ? Set.of("n2") : Set.of());
        nodes.afterRound = returns ? nodes.down::clear : () -> nodes.down.add("n2");

        assertThat(evaluate(10)).isEmpty();
        assertThat(nodes.values("total", 10, node -> true)).isEqualTo(returns ? Map.of("[total]", 5.0) : Map.of());
    }

    @ParameterizedTest
    @CsvSource({"n3, 70, 1", "n1, 70, 0", "n3, 250, 0"})
    void aNewLeaderKnowsWhichRulesTheLostOneHadNoDataFor(String holder, long electedAt, int alerts) throws Exception {
        load("{alert: Deep, expr: avg(depth) > 2}");
        depth(holder, "a", 0, 1);
        evaluate(0);
        evaluate(60);
        nodes.down.add("n1");
        nodes.leader = "n2";
        load("{alert: Deep, expr: avg(depth) > 2}");
        depth("n2", "b", 65, 9);

        assertThat(evaluate(electedAt)).hasSize(alerts);
    }

    @Test
    void tooFewLogsStartNoAlertUntilAReturningNodeHasCaughtUp() throws Exception {
        load("{alert: Quiet, logs: {text: done}, expr: sum(result) < 7}");
        nodes.down.add("n3");
        assertThat(evaluate(0)).isEmpty();
        nodes.down.clear();
        assertThat(evaluate(60)).isEmpty();
        assertThat(evaluate(120)).containsExactly("firing");
    }

    @Test
    void anAlertWithoutLabelsNamesItsQuery() throws Exception {
        load("{alert: Deep, expr: sum(depth) > 5}");
        depth("n2", "a", 0, 6);
        evaluate(0);

        assertThat(last().alerts().values())
                .map(alert -> RuleAlerts.summary(last().rule, alert.match().orElseThrow()))
                .containsExactly("Deep: the value is 6 in sum(depth) > 5");
    }

    @Test
    void aTargetIsNotAbsentBetweenALongOutageAndItsFirstScrape() throws Exception {
        load("{alert: Gone, expr: absent(up)}");
        nodes.down.add("n2");
        nodes.absence = Duration.ofMinutes(10);
        evaluate(600);
        nodes.down.clear();
        nodes.restarted.add("n2");
        assertThat(evaluate(660)).isEmpty();
        assertThat(last().error).isEmpty();
        nodes.restarted.clear();
        assertThat(evaluate(720)).containsExactly("firing");
    }
}
