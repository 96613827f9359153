package io.gossamer.metrics.rules;

import io.gossamer.promql.model.Labels;
import io.gossamer.promql.syntax.Expr;
import io.gossamer.proto.NodeRef;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Which series of one evaluation's result the data of missing nodes could change. Immutable once it is built. */
final class BlindSpots {
    /** One stage of TraceQL that more spans can only raise. */
    private static final Pattern COUNTS_SPANS = Pattern.compile(
            "(?s)\\s*\\{[^{}]*}\\s*\\|\\s*(rate|count_over_time)\\s*\\(\\s*\\)\\s*(by\\s*\\([^()]*\\)\\s*)?");

    /** By then, another node has scraped the targets of a lost one. */
    private static final long TAKEOVER_MILLIS = 90_000;

    /** A node that returns needs a moment for the logs and spans that waited for it. */
    private static final long CATCH_UP_MILLIS_MAX = 30_000;

    /** A first scrape is due within half an interval, and may take this much longer to be planned and answered. */
    private static final long FIRST_SCRAPE_MILLIS = 15_000;

    private final Rule rule;
    private final String scope;

    /** The nodes for which no copy answers, and whose data the rule may need. */
    private final Set<String> nodes = new TreeSet<>();

    /** Hashes of the scope's values that depend on those nodes, unless all do. */
    private final Set<Long> values = new HashSet<>();

    /** Those of the nodes that are back, so that their gap closes by itself. */
    private final Set<String> catchingUp = new HashSet<>();

    private boolean everywhere;
    private boolean inherited;

    /** Values whose data is no longer updated, because it comes from a copy or an earlier scraper. */
    private final Set<Long> frozen = new HashSet<>();

    private final Set<Long> live = new HashSet<>();
    private Certainty selected = Certainty.EXACT;

    BlindSpots(RuleState state, Evaluation evaluation, Telemetry telemetry, Duration scrapeInterval) {
        rule = state.rule;
        scope = rule.scope();
        List<NodeRef> returned = rule.telemetry().isPresent()
                ? justReturned(state, evaluation)
                : withoutUp(state, evaluation, scrapeInterval);
        returned.forEach(node -> catchingUp.add(node.getName()));
        if (evaluation.unanswered().findAny().isPresent()
                || !state.holdings.silentAt().isEmpty()
                || evaluation.results.values().stream().anyMatch(result -> result.getOnlyCopiedCount() > 0)) {
            evaluation.results.values().forEach(result -> {
                Set<Long> copied = Set.copyOf(result.getOnlyCopiedList());
                result.getPartitionsList().forEach(value -> (copied.contains(value) ? frozen : live).add(value));
            });
            frozen.removeAll(live);
            if (rule.telemetry().isPresent()) {
                addTelemetryGaps(rule.telemetry().get(), state.holdings, evaluation, telemetry);
                returned.forEach(this::addTelemetryGap);
            } else if (rule.query().root().contains(Expr.Selector.class::isInstance)) {
                addSeriesGaps(state.holdings, evaluation);
                everywhere |= !returned.isEmpty();
                nodes.addAll(catchingUp);
            }
            // An input of another group may not have been evaluated since its nodes returned.
            state.inputs.stream()
                    .filter(input -> !input.equals(state))
                    .flatMap(input -> Optional.ofNullable(input.blindSpots).stream())
                    .filter(input -> !input.catchingUp.isEmpty()
                            || evaluation.unanswered().findAny().isPresent())
                    .forEach(this::inherit);
        }
    }

    private static List<NodeRef> justReturned(RuleState state, Evaluation evaluation) {
        long interval = state.group.interval().toMillis();
        long since = evaluation.time - interval - Math.min(2 * interval, CATCH_UP_MILLIS_MAX);
        return state.holdings.silentAt().entrySet().stream()
                .filter(silent ->
                        silent.getValue() >= since && evaluation.round.replies().containsKey(silent.getKey()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The zeros of a lost node's {@code up} vanish when it returns. After a long absence, nothing replaces them until it has scraped. */
    private static List<NodeRef> withoutUp(RuleState state, Evaluation evaluation, Duration scrapeInterval) {
        if (state.holdings.longAwayAt().isEmpty() || !state.rule.query().reads("up")) {
            return List.of();
        }
        return evaluation.round.replies().entrySet().stream()
                .filter(reply ->
                        state.holdings.longAwayAt().containsKey(reply.getKey().getName())
                                && reply.getValue().getUpMillis() < scrapeInterval.toMillis() / 2 + FIRST_SCRAPE_MILLIS)
                .map(Map.Entry::getKey)
                .toList();
    }

    private void addSeriesGaps(Holdings holdings, Evaluation evaluation) {
        long start = rule.query().start(evaluation.time);
        for (NodeRef node : evaluation
                .unanswered()
                .filter(each -> !evaluation.isCopied(each, start))
                .toList()) {
            Optional<List<Long>> held =
                    holdings.of(node).filter(known -> !known.isEmpty() || !evaluation.results.containsKey(node));
            if (rule.partition().isEmpty()) {
                everywhere |= held.isEmpty();
                add(node, held.orElse(List.of(0L)));
            } else if (!evaluation.wasMissingAt(node, start)) {
                // An instance that has moved to another node is complete once the rule reads no further back than that.
                add(node, held.orElseGet(evaluation::likelyShared));
                if (!evaluation.wasMissingAt(node, evaluation.time - TAKEOVER_MILLIS)) {
                    Set<Long> unattended = evaluation.unattended();
                    held.map(Set::copyOf).ifPresent(unattended::retainAll);
                    frozen.addAll(unattended);
                    live.removeAll(unattended);
                    add(node, List.copyOf(unattended));
                }
            }
        }
    }

    /** Copies do not answer for spans and logs here. A missing node receives none, so the gap ends with the rule's window. */
    private void addTelemetryGaps(
            Rule.TelemetryQuery source, Holdings holdings, Evaluation evaluation, Telemetry telemetry) {
        long start = evaluation.time - source.window().toMillis();
        if (!source.logQl().isEmpty()) {
            RuleQuery outline = new RuleQuery(telemetry.promQlLike(source.logQl()));
            selected = Certainty.of(outline.root(), Certainty.NONE, false);
            start = outline.start(evaluation.time);
        } else if (!source.countsLogs()) {
            selected = COUNTS_SPANS.matcher(source.traceQl()).matches() ? Certainty.AT_LEAST : Certainty.NONE;
        }
        for (NodeRef node : evaluation.unanswered().toList()) {
            boolean hadNone = source.countsLogs()
                    && !evaluation.results.containsKey(node)
                    && holdings.of(node).filter(List::isEmpty).isPresent();
            if (!hadNone && !evaluation.wasMissingAt(node, start)) {
                addTelemetryGap(node);
            }
        }
    }

    private void addTelemetryGap(NodeRef node) {
        everywhere |= scope.isEmpty();
        add(node, List.of(Labels.fingerprint(node.getName())));
    }

    private void add(NodeRef node, List<Long> affected) {
        values.addAll(affected);
        if (!affected.isEmpty()) {
            nodes.add(node.getName());
        }
    }

    /** What an input could not record is missing here too, or is out of date. */
    private void inherit(BlindSpots input) {
        boolean sameScope = scope.equals(input.scope);
        if (sameScope) {
            frozen.addAll(input.frozen);
        }
        if (input.isBlind()) {
            inherited = true;
            everywhere |= input.everywhere || !sameScope;
            values.addAll(input.values);
            nodes.addAll(input.nodes);
            catchingUp.addAll(input.catchingUp);
        }
    }

    /** A rule that reads only current values loses nothing but the series of the missing nodes themselves. */
    boolean isBlind() {
        return !nodes.isEmpty() && (!isExact() || (rule.records() && !live.containsAll(values)));
    }

    private boolean isExact() {
        return !inherited
                && Certainty.of(rule.query().root(), selected, rule.telemetry().isPresent()) == Certainty.EXACT;
    }

    /** Whether a result must be looked at before it is recorded. */
    boolean exist() {
        return isBlind() || !frozen.isEmpty();
    }

    /** Whether being blind is worth an alert. It is not for a rule that still fires, or whose gap ends with its window. */
    boolean withholdResults() {
        return rule.telemetry().isEmpty()
                && !catchingUp.containsAll(nodes)
                && (rule.records()
                        || inherited
                        || !Certainty.provesPresence(rule.query().root(), selected, false));
    }

    List<String> nodes() {
        return List.copyOf(nodes);
    }

    /** Whether the missing data could change this series, or is why the result lacks it. */
    boolean hide(Labels series) {
        long value = value(series);
        return frozen.contains(value)
                || ((everywhere || values.contains(value)) && !(live.contains(value) && isExact()));
    }

    /** Whether an alert may start from this series of the result. */
    boolean allowAlert(Labels series) {
        return !hide(series)
                || (!inherited
                        && !frozen.contains(value(series))
                        && Certainty.provesPresence(
                                rule.query().root(), selected, rule.telemetry().isPresent()));
    }

    /** Whether any missing node could change a series whose labels are not known. */
    boolean hideAll() {
        return everywhere && !isExact();
    }

    private long value(Labels series) {
        return Labels.fingerprint(series.get(scope));
    }
}
