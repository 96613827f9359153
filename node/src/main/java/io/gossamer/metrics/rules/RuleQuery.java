package io.gossamer.metrics.rules;

import io.gossamer.promql.model.Labels;
import io.gossamer.promql.model.Matcher;
import io.gossamer.promql.syntax.Expr;
import io.gossamer.promql.syntax.Parser;
import io.gossamer.promql.syntax.QueryException;
import io.gossamer.promql.syntax.Steps;
import io.gossamer.promql.syntax.ValueType;
import io.gossamer.proto.PromQlSelection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A rule's PromQL expression, with what it reads and whether it can be split by node. */
final class RuleQuery {
    private static final long LOOKBACK_MILLIS = Duration.ofMinutes(5).toMillis();

    /** Functions whose result depends on series with other labels, or on none. */
    private static final Set<String> GLOBAL = Set.of("absent", "absent_over_time", "info", "vector");

    private final String text;
    private final Expr root;
    private final List<String> partitions;

    private interface Visitor {
        void visit(List<Matcher> matchers, long fromMillis, long toMillis);
    }

    /** Throws {@link IllegalArgumentException}. */
    RuleQuery(String text) {
        this.text = text.strip();
        root = parse(this.text, 0);
        if (root.type() != ValueType.VECTOR && root.type() != ValueType.SCALAR) {
            throw new IllegalArgumentException("the result must be an instant vector or a scalar");
        }
        partitions = Stream.of("instance", "node")
                .filter(label -> root.type() == ValueType.VECTOR && keeps(root, label))
                .toList();
    }

    private static Expr parse(String text, long time) {
        try {
            return Parser.parse(text, Steps.instant(time));
        } catch (QueryException invalid) {
            throw new IllegalArgumentException(invalid.getMessage(), invalid);
        }
    }

    String text() {
        return text;
    }

    /** The labels for which each series of the result depends only on stored series with the same value. */
    List<String> partitions() {
        return partitions;
    }

    /** Any label by which the query aggregates throughout, or empty. */
    String groupLabel() {
        Set<String> names = new TreeSet<>();
        root.contains(node -> {
            if (node instanceof Expr.Aggregation aggregation) {
                names.addAll(aggregation.grouping().names());
            }
            return false;
        });
        return names.stream()
                .filter(label -> !Labels.isMetadata(label) && !label.equals("le") && keeps(root, label))
                .findFirst()
                .orElse("");
    }

    Expr root() {
        return root;
    }

    /** The time of the oldest sample that an evaluation may read. */
    long start(long time) {
        return selections(time).stream()
                .mapToLong(PromQlSelection::getFromMillis)
                .min()
                .orElse(time);
    }

    private static boolean keeps(Expr node, String label) {
        if (node.type() == ValueType.SCALAR || node.type() == ValueType.STRING) {
            return !node.contains(Expr.Selector.class::isInstance);
        }
        boolean kept = true;
        if (node instanceof Expr.Aggregation aggregation) {
            kept = keeps(aggregation.grouping(), label) && !isLiteral(aggregation.parameter(), label);
        } else if (node instanceof Expr.Binary binary) {
            kept = keeps(binary.matching().grouping(), label);
        } else if (node instanceof Expr.Call call) {
            // A function that sets a label has its name as the second argument.
            kept = !GLOBAL.contains(call.function())
                    && call.input().isPresent()
                    && !(call.arguments().size() > 1
                            && isLiteral(call.arguments().get(1), label));
        }
        return kept && node.children().stream().allMatch(child -> keeps(child, label));
    }

    private static boolean keeps(Expr.Grouping grouping, String label) {
        return grouping.excludes() != grouping.names().contains(label);
    }

    private static boolean isLiteral(@Nullable Expr node, String text) {
        return node instanceof Expr.StringLiteral literal && literal.value().equals(text);
    }

    /** Whether any of its selectors may match series of this name. */
    boolean reads(String metric) {
        return root.contains(node -> node instanceof Expr.Selector selector
                && selector.matchers().stream()
                        .allMatch(matcher -> !matcher.name().equals(Labels.NAME) || matcher.matches(metric)));
    }

    /** Whether it has selectors, and all are of the current value of this metric. */
    boolean readsOnly(String metric) {
        return reads(metric)
                && !root.contains(node -> node.type() == ValueType.MATRIX
                        || (node instanceof Expr.Selector selector
                                && (selector.shift().apply(1) != 1
                                        || selector.matchers().stream()
                                                .noneMatch(matcher -> matcher.name()
                                                                .equals(Labels.NAME)
                                                        && matcher.value().equals(metric)))));
    }

    /** Covers every sample that an evaluation at this time reads. */
    List<PromQlSelection> selections(long time) {
        List<PromQlSelection> selections = new ArrayList<>();
        // The parser resolves "@ start()" and "@ end()".
        visit(
                text.contains("@") ? parse(text, time) : root,
                time,
                time,
                (matchers, from, to) -> selections.add(PromQlSelection.newBuilder()
                        .setSelector(
                                matchers.stream().map(Matcher::toString).collect(Collectors.joining(",", "{", "}")))
                        .setFromMillis(from)
                        .setToMillis(to)
                        .build()));
        return selections;
    }

    private static void visit(Expr node, long from, long to, Visitor visitor) {
        if (node instanceof Expr.Selector selector) {
            visitor.visit(
                    selector.matchers(),
                    selector.shift().apply(from) - selector.range() - LOOKBACK_MILLIS,
                    selector.shift().apply(to) + (selector.edges() == Expr.Edges.SMOOTHED ? LOOKBACK_MILLIS : 0));
        } else if (node instanceof Expr.Subquery subquery) {
            visit(
                    subquery.inner(),
                    subquery.shift().apply(from) - subquery.range(),
                    subquery.shift().apply(to),
                    visitor);
        } else if (node instanceof Expr.Call call && call.function().equals("info")) {
            visit(call.arguments().get(0), from, to, visitor);
            visitor.visit(Parser.parseMatchers("{__name__=~\".+_info\"}"), 0, Steps.MILLIS_MAX);
        } else {
            node.children().forEach(child -> visit(child, from, to, visitor));
        }
    }
}
