package io.gossamer.logs.logql;

import io.gossamer.core.time.TimeRange;
import io.gossamer.promql.Engine;
import io.gossamer.promql.QueryLimits;
import io.gossamer.promql.QueryResult;
import io.gossamer.promql.syntax.Aggregator;
import io.gossamer.promql.syntax.Expr;
import io.gossamer.promql.syntax.Parser;
import io.gossamer.promql.syntax.QueryException;
import io.gossamer.promql.syntax.Signature;
import io.gossamer.promql.syntax.Steps;
import io.gossamer.promql.syntax.ValueType;
import io.gossamer.proto.LogRangeRequest;
import io.gossamer.text.Escape;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A metric query. Above its range aggregations, LogQL is PromQL, so each is replaced by a metric name of the same length, and PromQL's parser
 * and evaluator do the rest. Throws {@link QueryException}.
 */
public final class LogMetricQuery {
    private static final String APPROXIMATE = "approx_";

    private final QueryText in;
    private final StringBuilder promQl;
    private final Map<Integer, RangeAggregation> byOffset = new HashMap<>();
    private final Map<String, LogRangeRequest> byName = new HashMap<>();

    public LogMetricQuery(String text) {
        in = new QueryText(text);
        promQl = new StringBuilder(text);
        while (!in.atEnd()) {
            translateToken();
        }
        Expr root = Parser.parse(promQl.toString(), Steps.instant(0));
        if (root.type() == ValueType.STRING) {
            throw in.error(0, "a query starts with a stream selector or a function");
        }
        plan(root, null, Set.of());
    }

    private void translateToken() {
        int start = in.start();
        String name = in.peekName();
        if (in.atString()) {
            in.string();
        } else if (in.at("{")) {
            throw in.error(
                    start, "a metric query needs a function around the selector, as in count_over_time({...}[5m])");
        } else if (name.isEmpty()) {
            in.moveTo(start + 1);
        } else if (in.accept(name) && in.at("(")) {
            translateCall(name, start);
        }
    }

    private void translateCall(String name, int start) {
        if (RangeFunction.named(name).isPresent()) {
            if (byOffset.size() == LogLimits.AGGREGATIONS_MAX) {
                throw in.error(start, "the query has more than " + LogLimits.AGGREGATIONS_MAX + " range aggregations");
            }
            in.moveTo(start);
            RangeAggregation aggregation = new RangeAggregation(in);
            overwrite(start, aggregation.text.length(), "_" + byOffset.size());
            byOffset.put(start, aggregation);
        } else if (name.equals(APPROXIMATE + "topk")) {
            overwrite(start, APPROXIMATE.length(), "");
        } else if (!isSupported(name.toLowerCase(Locale.ROOT))) {
            throw new QueryException(
                    QueryException.Kind.UNSUPPORTED,
                    "the function " + Escape.truncate(name, 64) + " is not supported in LogQL");
        }
    }

    /** Of a word before a parenthesis. PromQL's functions of instant vectors come for free. */
    private static boolean isSupported(String word) {
        Signature function = Signature.all().get(word);
        return function != null
                ? !function.parameters().contains(ValueType.MATRIX) && !word.equals("info")
                : word.matches("by|without|on|ignoring|group_left|group_right|bool|and|or|unless")
                        || Stream.of(Aggregator.values())
                                .anyMatch(each -> each.keyword().equals(word));
    }

    /** Keeps line breaks, so that the positions in errors stay true. */
    private void overwrite(int start, int length, String replacement) {
        for (int i = 0; i < length; i++) {
            promQl.setCharAt(
                    start + i,
                    i < replacement.length() ? replacement.charAt(i) : promQl.charAt(start + i) == '\n' ? '\n' : ' ');
        }
    }

    /** {@code named} has the labels that the operators above the node group by. */
    private void plan(Expr node, @Nullable Expr parent, Set<String> named) {
        if (node.type() == ValueType.MATRIX) {
            throw in.error(
                    node.span().start(), "subqueries are not supported, and a range belongs after a stream selector");
        }
        if (node instanceof Expr.Selector selector) {
            RangeAggregation aggregation = byOffset.get(node.span().start());
            if (aggregation == null) {
                throw in.error(
                        node.span().start(),
                        "expected a stream selector such as {service_name=\"web\"}, or a function");
            }
            if (selector.shift().at() != null
                    || selector.shift().offset() != 0
                    || selector.edges() != Expr.Edges.PLAIN) {
                throw in.error(
                        node.span().start(),
                        "offset must follow the range directly, and other modifiers are not supported");
            }
            byName.put(selector.matchers().get(0).value(), request(aggregation, parent, named));
        }
        Set<String> below = new HashSet<>(named);
        if (node instanceof Expr.Aggregation outer && !outer.grouping().excludes()) {
            below.addAll(outer.grouping().names());
        } else if (node instanceof Expr.Call call && call.function().equals("label_replace")) {
            below.add(call.string(3));
        }
        node.children().forEach(child -> plan(child, node, below));
    }

    /** Where it can, each node groups its records as the enclosing aggregation would. */
    private static LogRangeRequest request(RangeAggregation aggregation, @Nullable Expr parent, Set<String> named) {
        Expr.Grouping grouping = aggregation.grouping;
        if (aggregation.function == RangeFunction.ABSENT_OVER_TIME) {
            grouping = new Expr.Grouping(false, Set.of());
        } else if (grouping == null) {
            grouping = parent instanceof Expr.Aggregation outer && aggregation.function.commutesWith(outer.aggregator())
                    ? outer.grouping()
                    : new Expr.Grouping(true, Set.of());
        }
        LogRangeRequest.Builder request = LogRangeRequest.newBuilder().setAggregation(aggregation.text);
        if (!grouping.excludes()) {
            return request.setOnlyBy(true).addAllBy(grouping.names()).build();
        }
        if (!aggregation.unwrapped.isEmpty()) {
            request.addWithout(aggregation.unwrapped);
        }
        return request.addAllBy(named).addAllWithout(grouping.names()).build();
    }

    /** Evaluates the query. {@code gather} returns the merged tally of all nodes. */
    public QueryResult run(Steps steps, BooleanSupplier expired, Function<LogRangeRequest.Builder, RangeTally> gather) {
        if (steps.start() < 0 || Math.max(steps.end(), steps.interval()) > TimeRange.ALL.endMillis()) {
            throw new QueryException(QueryException.Kind.INVALID, "the time is out of range");
        }
        Runnable checkDeadline = () -> {
            if (expired.getAsBoolean()) {
                throw new QueryException(
                        QueryException.Kind.TIMEOUT,
                        "the query timed out; use a shorter range" + (steps.isInstant() ? "" : " or a longer step"));
            }
        };
        return Engine.query(
                promQl.toString(),
                steps,
                new QueryLimits(steps.isInstant() ? LogLimits.INSTANT_SAMPLES_MAX : LogLimits.SAMPLES_MAX, expired),
                (matchers, from, to, visitor) -> {
                    checkDeadline.run();
                    LogRangeRequest.Builder request =
                            Objects.requireNonNull(byName.get(matchers.get(0).value())).toBuilder()
                                    .setStartNanos(steps.start() * 1_000_000)
                                    .setStepNanos(steps.interval() * 1_000_000)
                                    .setSteps(steps.count());
                    gather.apply(request).finish(steps, checkDeadline, visitor);
                });
    }

    /** The query as PromQL, with a count in place of each range aggregation that more lines can only raise, and an average for the others. */
    public String outline() {
        StringBuilder text = new StringBuilder(promQl);
        new TreeMap<>(byOffset).descendingMap().forEach((start, aggregation) -> {
            boolean counts = aggregation.unwrapped.isEmpty() && aggregation.function != RangeFunction.ABSENT_OVER_TIME;
            long millis = Math.max(1, (aggregation.rangeNanos + aggregation.offsetNanos) / 1_000_000);
            text.replace(
                    start,
                    start + aggregation.text.length(),
                    (counts ? "count" : "avg") + "_over_time(lines[" + millis + "ms])");
        });
        return text.toString();
    }
}
