package io.gossamer.metrics.rules;

import io.gossamer.core.rpc.CallFailure;
import io.gossamer.promql.QueryResult;
import io.gossamer.promql.model.Labels;
import io.gossamer.promql.model.Matcher;
import io.gossamer.promql.syntax.QueryException;
import io.gossamer.promql.syntax.Steps;
import io.gossamer.promql.template.Template;
import io.gossamer.proto.NodeRef;
import io.gossamer.proto.RuleBatch;
import io.gossamer.proto.Unreached;
import io.gossamer.text.Escape;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Evaluates one group on the leader, in rounds of one call to each node.
 *
 * <p>A rule whose result is per instance or per node is evaluated by each node over its own series. The node stores what it records and
 * returns only what alerts. That is exact unless two nodes hold series of one instance, so each also names the instances that it read.
 * If two name the same, and for every other rule, the leader runs an ordinary query on the nodes that said they hold data for it.
 *
 * <p>A node that misses one round stays missing for the rest of the evaluation, so that every step reads either it or its copy.
 */
final class GroupRunner {
    /** The rule that reports a group whose rules cannot be evaluated. */
    static final String FAILING = "rule_failing";

    private static final Logger LOG = LoggerFactory.getLogger(GroupRunner.class);

    /** How often one evaluation repeats a round, to read the copies of nodes that did not answer it. */
    private static final int REPEATS_MAX = 2;

    /**
     * What all groups share.
     *
     * @param scrapeInterval the longest of any job
     * @param inherited gives the open alerts of a rule, by its id
     * @param room for how many more alerts
     */
    record Environment(
            Nodes nodes,
            Telemetry telemetry,
            Recorder recorder,
            Executor executor,
            LongSupplier nanoTime,
            Supplier<Duration> scrapeInterval,
            Function<String, Map<String, ActiveAlert>> inherited,
            IntSupplier room) {}

    final RuleGroup group;
    final List<RuleState> states;
    final RuleState failing;

    /** Set for one group, so that a node that does not answer causes one alert. */
    boolean reportsNodes;

    private final Environment environment;
    private final Duration timeout;
    private final Recorder.Owner owner;

    private boolean endedInherited;

    // Of the running evaluation.
    private final Set<String> problems = new LinkedHashSet<>();
    private final Set<String> missing = new HashSet<>();
    private int repeats;

    GroupRunner(RuleGroup group, Map<String, RuleState> before, Environment environment) {
        this.group = group;
        this.environment = environment;
        owner = new Recorder.Owner(group.name(), group.interval().toMillis());
        states = group.rules().stream()
                .map(rule -> new RuleState(group, rule, before.get(rule.id())))
                .toList();
        Rule report = new Rule(
                Rule.id(FAILING, group.name()),
                FAILING,
                false,
                new RuleQuery("0"),
                Optional.empty(),
                Collections.max(List.of(Duration.ofSeconds(30), group.interval())),
                Duration.ZERO,
                Map.of(),
                Map.of());
        failing = new RuleState(group, report, before.get(report.id()));
        timeout = Duration.ofSeconds(Math.max(10, Math.min(30, group.interval().toSeconds())));
    }

    /** Does not block. The next evaluation must not start before this one has ended. */
    CompletableFuture<?> evaluate(long time, boolean late) {
        problems.clear();
        missing.clear();
        repeats = 0;
        environment
                .nodes()
                .lastBatch(group.name())
                .ifPresent(last -> states.stream()
                        .filter(state -> state.holdings.equals(Holdings.UNKNOWN))
                        .forEach(state -> state.holdings = Holdings.inherited(state, last, time)));
        if (late) {
            problems.add("evaluations were skipped, because they take longer than the interval");
        }
        return CompletableFuture.completedFuture(0)
                .thenComposeAsync(first -> round(first, time, false), environment.executor())
                .whenComplete((done, failure) -> {
                    if (failure != null) {
                        LOG.error("Failed to evaluate rule group {}", group.name(), failure);
                        problems.add(String.valueOf(CallFailure.of(failure).getMessage()));
                    }
                    report(time);
                });
    }

    private CompletableFuture<Boolean> round(int first, long time, boolean tried) {
        if (first == states.size()) {
            return CompletableFuture.completedFuture(true);
        }
        List<RuleState> batch = batch(first);
        // A node must not record before it is known whether it has all the series that the rule needs.
        boolean moving = !tried && (!missing.isEmpty() || !environment.nodes().isSettled());
        boolean trial = batch.stream()
                .anyMatch(state -> state.rule.records() && state.isPerNode() && (state.shared == null || moving));
        RuleBatch.Builder request = RuleBatch.newBuilder()
                .setTimeMillis(time)
                .setTimeoutMillis((int) timeout.toMillis())
                .setGroup(owner.group())
                .setIntervalMillis(owner.intervalMillis())
                .addAllMissing(missing)
                .setLeader(environment.nodes().self());
        if (first == 0) {
            Stream.concat(states.stream(), Stream.of(failing)).forEach(state -> request.addRuleIds(state.rule.id()));
            Holdings.passOn(states, request);
        }
        batch.forEach(
                state -> request.addTasks(Evaluation.task(state.rule, time, state.isPerNode() && !trial, group.limit())
                        .setRecordedByLeader(state.rule.records() && !state.isPerNode())));
        return environment
                .nodes()
                .ask(request.build())
                .thenComposeAsync(
                        round -> {
                            if (noteMissing(round) && repeats++ < REPEATS_MAX) {
                                return round(first, time, false);
                            }
                            long deadline = environment.nanoTime().getAsLong() + timeout.toNanos();
                            Supplier<Duration> half = () -> Duration.ofNanos(
                                    (deadline - environment.nanoTime().getAsLong()) / 2);
                            for (int i = 0; i < batch.size(); i++) {
                                Evaluation evaluation = new Evaluation(batch.get(i).rule, time, round, i);
                                if (trial) {
                                    survey(batch.get(i), evaluation);
                                } else {
                                    finish(batch.get(i), evaluation, time, half);
                                }
                            }
                            return round(trial ? first : first + batch.size(), time, trial);
                        },
                        environment.executor());
    }

    /** Returns whether a node failed before it was known to be down, so that nobody has read its copy. */
    private boolean noteMissing(Nodes.Round round) {
        round.down().forEach(node -> missing.add(node.getId()));
        boolean unexpected = false;
        for (Unreached failed : round.failed()) {
            NodeRef node = failed.getNode();
            if (reportsNodes) {
                problems.add("node " + node.getName() + " did not answer: " + failed.getReason());
            }
            unexpected |= missing.add(node.getId());
        }
        return unexpected;
    }

    /** A batch ends before a rule that reads what the leader has yet to write. */
    private List<RuleState> batch(int first) {
        Set<String> unwritten = new HashSet<>();
        int end = first;
        for (;
                end < states.size()
                        && unwritten.stream().noneMatch(states.get(end).rule.query()::reads);
                end++) {
            RuleState state = states.get(end);
            if (!state.rule.records() || !state.isPerNode()) {
                unwritten.add(state.rule.output());
            }
        }
        return states.subList(first, end);
    }

    /** Notes who holds the rule's data and what is missing. The leader records a rule of which some results must be left out. */
    private BlindSpots survey(RuleState state, Evaluation evaluation) {
        state.holdings = state.holdings.after(evaluation.round, evaluation.results, evaluation.time);
        BlindSpots spots = new BlindSpots(
                state,
                evaluation,
                environment.telemetry(),
                environment.scrapeInterval().get());
        state.blindSpots = spots;
        state.shared = evaluation.isShared() || (state.rule.records() && spots.exist());
        return spots;
    }

    /** Why an alert that the result lacks is not over, or empty if it is. */
    private String doubt(RuleState state, Evaluation evaluation, ActiveAlert alert) {
        Optional<Labels> series = alert.match().map(match -> match.sample().labels());
        BlindSpots spots = state.blindSpots;
        boolean hidden = spots != null && series.map(spots::hide).orElse(spots.hideAll());
        Optional<Set<Long>> sources = series.filter(labels -> !hidden && evaluation.isTakenOver(labels))
                .map(evaluation::sourcesOf)
                .or(alert::sources);
        String doubt = evaluation.doubt(sources, warmUp());
        return doubt.isEmpty() && hidden ? "part of its data is missing" : doubt;
    }

    /**
     * After this leader's first complete evaluation, ends the series that an earlier leader wrote and this one did not. They are known by
     * the time of their last sample, which is one of the group's slots. Blocks.
     */
    void endInherited(long time) {
        if (endedInherited || !problems.isEmpty()) {
            return;
        }
        endedInherited = true;
        String names = states.stream()
                .filter(state -> !state.rule.records() || !state.isSplittable())
                .map(state -> state.rule.output().replaceAll("[\\\\.+*?()|\\[\\]^$]", "\\\\$0"))
                .distinct()
                .collect(Collectors.joining("|"));
        try {
            String query = "{" + new Matcher(Labels.NAME, Matcher.Type.REGEX, names) + "}[5m]";
            List<QueryResult.Series> recent = names.isEmpty()
                    ? List.of()
                    : environment
                            .nodes()
                            .query(query, Steps.instant(time), timeout, node -> true)
                            .series();
            environment
                    .recorder()
                    .endInherited(
                            recent.stream()
                                    .filter(series -> {
                                        long last = series.samples()
                                                .time(series.samples().size() - 1);
                                        long due = last + group.offset().toMillis();
                                        return last < time && group.slot(due) == due;
                                    })
                                    .map(QueryResult.Series::labels)
                                    .toList(),
                            time);
        } catch (QueryException | CallFailure failed) {
            LOG.debug("The series of an earlier leader end with the lookback", failed);
        }
    }

    private void finish(RuleState state, Evaluation evaluation, long time, Supplier<Duration> timeLeft) {
        Rule rule = state.rule;
        boolean onNodes = state.isPerNode() && (rule.records() || !evaluation.isShared());
        state.shared = evaluation.isShared();
        Set<Long> upstream =
                state.inputs.stream().flatMap(input -> input.sources.stream()).collect(Collectors.toSet());
        Collection<ActiveAlert.Match> found = List.of();
        try {
            List<QueryResult.Series> result = onNodes
                    ? evaluation.fromNodes()
                    : evaluation.fromMesh(environment.nodes(), environment.telemetry(), timeLeft.get());
            BlindSpots spots = survey(state, evaluation);
            if (spots.isBlind()) {
                (spots.withholdResults() ? evaluation.errors : evaluation.warnings)
                        .add(0, "it is blind without the data of " + Evaluation.some(spots.nodes()));
            }
            RuleShard.checkLimit(group.limit(), result.size());
            if (!rule.records()) {
                found = matches(
                        state,
                        evaluation,
                        result.stream()
                                .filter(series -> spots.allowAlert(series.labels()))
                                .toList(),
                        upstream,
                        environment.nodes().templateQueries(time, timeLeft, evaluation::answered));
            } else if (!onNodes) {
                environment.recorder().record(owner, rule.id(), result, rule.recordedLabels(), time, spots::hide);
            }
        } catch (QueryException | CallFailure | IllegalArgumentException failed) {
            evaluation.fail(String.valueOf(failed.getMessage()));
        }
        if (rule.records()) {
            state.sources = onNodes ? upstream : union(upstream, evaluation.holders());
        } else {
            try {
                update(state, found, time, alert -> doubt(state, evaluation, alert));
            } catch (QueryException notStored) {
                evaluation.errors.add(Rule.ALERTS + ": " + notStored.getMessage());
            }
        }
        if (state.withoutRoom > 0) {
            evaluation.errors.add(state.withoutRoom + " firing alerts are not sent, because too many are open");
        }
        state.error = evaluation.errors.stream().findFirst().orElse("");
        state.warning = evaluation.warnings.stream().findFirst().orElse("");
        if (!state.error.isEmpty()) {
            problems.add(rule.name() + ": " + state.error);
        }
    }

    /** A rate needs two fresh samples. */
    private Duration warmUp() {
        Duration interval = Collections.max(
                List.of(group.interval(), environment.scrapeInterval().get()));
        return Collections.min(List.of(interval.multipliedBy(3), Evaluation.WARM_UP_MAX));
    }

    private Collection<ActiveAlert.Match> matches(
            RuleState state,
            Evaluation evaluation,
            List<QueryResult.Series> result,
            Set<Long> upstream,
            Template.Context queries) {
        if (result.size() > RuleLimits.ALERTS_PER_RULE_MAX) {
            evaluation.fail("it finds more than " + RuleLimits.ALERTS_PER_RULE_MAX + " series; aggregate them");
        }
        // While nothing ends, series that come and go would add up.
        int room = result.isEmpty()
                ? 0
                : Math.min(
                        environment.room().getAsInt(),
                        2 * RuleLimits.ALERTS_PER_RULE_MAX - state.alerts().size());
        Map<Labels, ActiveAlert.Match> found = new HashMap<>();
        for (QueryResult.Series series : result.subList(0, Math.min(result.size(), RuleLimits.ALERTS_PER_RULE_MAX))) {
            Template.Sample sample =
                    new Template.Sample(series.labels(), series.samples().value(0));
            ActiveAlert.Match match = new ActiveAlert.Match(
                    sample,
                    state.rule.alertLabels(sample, queries),
                    Rule.expand(state.rule.annotations(), sample, queries),
                    union(upstream, evaluation.sourcesOf(series.labels())));
            if (!state.alerts().containsKey(match.id()) && room-- <= 0) {
                evaluation.errors.add("too many alerts are pending or firing");
            } else if (found.putIfAbsent(match.labels(), match) != null) {
                evaluation.errors.add("two series are both " + match.labels() + " with the rule's labels");
            }
        }
        return found.values();
    }

    private static Set<Long> union(Set<Long> few, Set<Long> others) {
        return few.isEmpty()
                ? others
                : Stream.concat(few.stream(), others.stream()).collect(Collectors.toSet());
    }

    private void update(
            RuleState state, Collection<ActiveAlert.Match> found, long time, Function<ActiveAlert, String> doubts) {
        Map<String, ActiveAlert> before =
                state.alerts == null ? environment.inherited().apply(state.rule.id()) : state.alerts();
        state.alerts = ActiveAlert.next(state.rule, before, found, time, doubts);
        List<QueryResult.Series> series = state.alerts().values().stream()
                .flatMap(alert -> alert.match().stream()
                        .map(match -> new QueryResult.Series(
                                match.labels().with("alertstate", alert.state()), Recorder.sample(time, 1))))
                .toList();
        environment.recorder().record(owner, state.rule.id(), series, Map.of(Labels.NAME, Rule.ALERTS), time);
    }

    private void report(long time) {
        Labels labels = Labels.of("alertname", FAILING, RuleAlerts.GROUP_LABEL, group.name());
        List<ActiveAlert.Match> found = problems.stream()
                .limit(1)
                .map(first -> new ActiveAlert.Match(
                        new Template.Sample(labels, problems.size()),
                        labels,
                        Map.of(
                                "summary",
                                "Rule group " + group.name() + " cannot be fully evaluated: " + first,
                                "description",
                                problems.stream().limit(10).map(Escape::line).collect(Collectors.joining("\n"))),
                        Set.of()))
                .toList();
        try {
            update(failing, found, time, alert -> "");
        } catch (QueryException notStored) {
            LOG.debug("The series of {} was not stored", FAILING, notStored);
        }
    }
}
