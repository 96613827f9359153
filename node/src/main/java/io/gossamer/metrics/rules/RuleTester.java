package io.gossamer.metrics.rules;

import com.google.protobuf.util.Timestamps;
import io.gossamer.config.value.Nearest;
import io.gossamer.control.ControlLimits;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.promql.QueryLimits;
import io.gossamer.promql.QueryResult;
import io.gossamer.promql.syntax.QueryException;
import io.gossamer.promql.syntax.Steps;
import io.gossamer.promql.template.Template;
import io.gossamer.proto.RuleBatch;
import io.gossamer.proto.TestRulesReply;
import io.gossamer.text.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/** Replays alerting rules over stored data. One test, on one thread. */
final class RuleTester {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int FIRINGS_MAX = 1_000;

    /** Each evaluation of spans or logs is a query of its own. */
    private static final int TELEMETRY_STEPS_MAX = 300;

    private final Nodes nodes;
    private final Telemetry telemetry;
    private final LongSupplier nanoTime;
    private final long deadline;
    private final long start;
    private final long end;
    private final List<TestRulesReply.Firing.Builder> firings = new ArrayList<>();
    private final Set<String> warnings = new LinkedHashSet<>();

    RuleTester(Nodes nodes, Telemetry telemetry, LongSupplier nanoTime, long start, long end) {
        this.nodes = nodes;
        this.telemetry = telemetry;
        this.nanoTime = nanoTime;
        this.start = start;
        this.end = end;
        deadline = nanoTime.getAsLong() + TIMEOUT.toNanos();
    }

    /** Blocks. {@code names} select rules or groups. */
    TestRulesReply run(List<RuleGroup> groups, List<String> names) {
        List<Rule> all =
                groups.stream().flatMap(group -> group.rules().stream()).toList();
        Set<String> known = new TreeSet<>();
        groups.forEach(group -> known.add(group.name()));
        all.stream().filter(rule -> !rule.records()).forEach(rule -> known.add(rule.name()));
        for (String name : names) {
            if (!known.contains(name)) {
                throw CallFailure.invalid(
                        "there is no alerting rule or group '" + name + "'" + Nearest.hint(name, known), "");
            }
        }
        TestRulesReply.Builder reply = TestRulesReply.newBuilder();
        for (RuleGroup group : groups) {
            for (Rule rule : group.rules()) {
                if (!rule.records()
                        && (names.isEmpty() || names.contains(rule.name()) || names.contains(group.name()))) {
                    all.stream()
                            .filter(input -> input.records() && rule.query().reads(input.name()))
                            .forEach(input -> warnings.add(
                                    input.name() + " exists only for the time in which its rule was applied"));
                    try {
                        test(group, rule);
                        reply.setRules(reply.getRules() + 1);
                    } catch (QueryException | CallFailure | IllegalArgumentException failed) {
                        reply.addErrors(rule.name() + ": " + failed.getMessage());
                    }
                }
            }
        }
        firings.sort(Comparator.comparing(TestRulesReply.Firing.Builder::getFiredAt, Timestamps.comparator()));
        firings.forEach(reply::addFirings);
        return reply.addAllWarnings(warnings).build();
    }

    private Duration timeLeft() {
        long nanos = deadline - nanoTime.getAsLong();
        if (nanos <= 0) {
            throw QueryException.execution("the test ran out of time; name fewer rules or shorten the range");
        }
        return Duration.ofNanos(nanos);
    }

    private void test(RuleGroup group, Rule rule) {
        long interval = group.interval().toMillis();
        int stepsMax = rule.telemetry().isPresent() ? TELEMETRY_STEPS_MAX : QueryLimits.STEPS_MAX;
        long step = ((end - start) / interval / stepsMax + 1) * interval;
        if (step > interval) {
            warnings.add("rules of " + group.name() + " were evaluated only every "
                    + Durations.format(Duration.ofMillis(step)) + "; shorten the range to see all");
        }
        Steps steps = new Steps(end - (end - start) / step * step, end, step);
        Map<Long, List<Template.Sample>> results =
                rule.telemetry().isPresent() ? eachStep(rule, steps) : range(rule, steps);
        Map<String, ActiveAlert> alerts = Map.of();
        Map<String, TestRulesReply.Firing.Builder> open = new HashMap<>();
        for (long time = steps.start(); time <= end; time += step) {
            Template.Context queries = nodes.templateQueries(time, this::timeLeft, node -> true);
            List<ActiveAlert.Match> found = results.getOrDefault(time, List.of()).stream()
                    .map(sample -> new ActiveAlert.Match(sample, rule.alertLabels(sample, queries), Map.of(), Set.of()))
                    .toList();
            RuleShard.checkLimit(group.limit(), found.size());
            alerts = ActiveAlert.next(rule, alerts, found, time, alert -> "");
            for (String id : List.copyOf(open.keySet())) {
                if (!alerts.containsKey(id)) {
                    Objects.requireNonNull(open.remove(id)).setResolvedAt(Timestamps.fromMillis(time));
                }
            }
            for (Map.Entry<String, ActiveAlert> alert : alerts.entrySet()) {
                if (!alert.getValue().firing() || open.containsKey(alert.getKey())) {
                    continue;
                }
                if (firings.size() == FIRINGS_MAX) {
                    warnings.add("only " + FIRINGS_MAX + " alerts are listed");
                } else {
                    firings.add(firing(rule, alert.getValue().match().orElseThrow(), time, queries));
                    open.put(alert.getKey(), firings.get(firings.size() - 1));
                }
            }
        }
    }

    private static TestRulesReply.Firing.Builder firing(
            Rule rule, ActiveAlert.Match match, long time, Template.Context queries) {
        Map<String, String> annotations = Rule.expand(rule.annotations(), match.sample(), queries);
        String summary =
                RuleAlerts.summary(rule, new ActiveAlert.Match(match.sample(), match.labels(), annotations, Set.of()));
        return TestRulesReply.Firing.newBuilder()
                .setRule(rule.name())
                .putAllLabels(match.labels().with("alertname", "").toMap())
                .setFiredAt(Timestamps.fromMillis(time))
                .setValue(match.sample().value())
                .setSummary(ControlLimits.shortened(summary));
    }

    private Map<Long, List<Template.Sample>> range(Rule rule, Steps steps) {
        QueryResult result = nodes.query(rule.query().text(), steps, timeLeft(), node -> true);
        result.unreached()
                .forEach((node, reason) -> warnings.add("the series of node " + node + " are missing: " + reason));
        warnings.addAll(result.warnings());
        return byTime(result.series());
    }

    private Map<Long, List<Template.Sample>> eachStep(Rule rule, Steps steps) {
        List<QueryResult.Series> all = new ArrayList<>();
        for (long time = steps.start(); time <= end; time += steps.interval()) {
            RuleBatch batch = RuleBatch.newBuilder()
                    .setTimeMillis(time)
                    .setTimeoutMillis((int) timeLeft().toMillis())
                    .addTasks(Evaluation.task(rule, time, false, 0))
                    .build();
            Evaluation evaluation = new Evaluation(rule, time, nodes.ask(batch).join(), 0);
            all.addAll(evaluation.fromMesh(nodes, telemetry, timeLeft()));
            warnings.addAll(evaluation.warnings);
            evaluation.errors.forEach(error -> warnings.add(rule.name() + ": " + error));
        }
        return byTime(all);
    }

    private static Map<Long, List<Template.Sample>> byTime(List<QueryResult.Series> all) {
        Map<Long, List<Template.Sample>> byTime = new HashMap<>();
        for (QueryResult.Series series : all) {
            for (int i = 0; i < series.samples().size(); i++) {
                byTime.computeIfAbsent(series.samples().time(i), time -> new ArrayList<>())
                        .add(new Template.Sample(
                                series.labels(), series.samples().value(i)));
            }
        }
        return byTime;
    }
}
