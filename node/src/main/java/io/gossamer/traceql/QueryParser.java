package io.gossamer.traceql;

import com.google.common.primitives.Ints;
import io.gossamer.text.Escape;
import io.gossamer.traceql.Expression.Literal;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Parses whole queries.
 *
 * <pre>
 * query      = ( pipeline [ "|" metric ] | formula ) [ "with" "(" name "=" value { "," name "=" value } ")" ]
 * pipeline   = stage { "|" stage }
 * stage      = combined | comparison of aggregates | "by" "(" expression ")" | "select" "(" fields ")" | "coalesce" "(" ")"
 * combined   = structural { ("&amp;&amp;" | "||") structural }
 * structural = spanset { [ "!" | "&amp;" ] ("&gt;" | "&gt;&gt;" | "&lt;" | "&lt;&lt;" | "~") spanset }
 * spanset    = "{" [ expression ] "}" | "(" pipeline ")"
 * metric     = "compare" "(" arguments ")" | function "(" arguments ")" [ "by" "(" fields ")" ] { cut }
 * cut        = "|" ("topk" | "bottomk") "(" count ")" | comparison operator, number
 * </pre>
 */
final class QueryParser {
    /** Filters and other stages; this also bounds how deep they nest. */
    private static final int STAGES_MAX = 64;

    private static final int GROUP_FIELDS_MAX = 8;
    private static final int SELECT_FIELDS_MAX = 64;
    private static final int QUANTILES_MAX = 16;
    private static final int TOP_VALUES_MAX = 100;
    /** Besides {@code exemplars}, they ask for speed or for the newest traces, and change nothing here. */
    private static final List<String> HINTS =
            List.of("most_recent", "sample", "span_sample", "trace_sample", "exemplars");

    private final Tokens tokens;
    private final ExpressionParser expressions;
    private @Nullable Metric metric;
    private int stages;
    private OptionalInt exemplars = OptionalInt.empty();
    private final SortedMap<Integer, Located> located = new TreeMap<>();

    /** An expression, and where its text ends. */
    record Located(Expression expression, int end) {}

    QueryParser(Tokens tokens) {
        this.tokens = tokens;
        expressions = new ExpressionParser(tokens, false);
    }

    Query query(String text) {
        return tokens.either(() -> end(text, pipeline(true), null), () -> {
            metric = null;
            Formula formula = new FormulaParser(tokens, this).formula();
            return end(text, new Stage.Filter(Literal.TRUE), formula);
        });
    }

    private Query end(String text, Stage spans, @Nullable Formula formula) {
        if (tokens.takeWord("with")) {
            var unused = arguments(HINTS.size(), this::hint);
        }
        if (!tokens.atEnd()) {
            throw tokens.unexpected(metric == null ? "an operator, '|' or the end" : "the end");
        }
        return new Query(text, spans, metric, formula, exemplars);
    }

    /** One metrics query of a formula, inside its parentheses. */
    Query operand() {
        int start = tokens.position();
        metric = null;
        stages = 0;
        Stage spans = pipeline(true);
        Metric parsed = metric;
        metric = null;
        if (!(parsed instanceof Metric.Series)) {
            throw tokens.unexpected("a metrics function such as | rate(), and not compare()");
        }
        return new Query(tokens.since(start), spans, parsed, null, OptionalInt.empty());
    }

    /** The outermost expressions that were parsed, by where they start. */
    SortedMap<Integer, Located> located() {
        return located;
    }

    private Expression locate(Supplier<Expression> parser) {
        int start = tokens.position();
        Expression expression = parser.get();
        located.put(start, new Located(expression, tokens.position()));
        return expression;
    }

    private Stage pipeline(boolean outermost) {
        List<Stage> all = new ArrayList<>(List.of(stage()));
        while (metric == null && tokens.take("|")) {
            if (function(tokens.word()) == null && !tokens.word().equals("compare")) {
                all.add(stage());
            } else if (outermost) {
                metric = tokens.takeWord("compare") ? compare() : series();
            } else {
                throw tokens.error("a metrics function must end the query");
            }
        }
        return all.size() == 1 ? all.get(0) : new Stage.Pipeline(all);
    }

    private Stage stage() {
        if (tokens.opensWith("{")) {
            return combined();
        }
        countStage();
        if (tokens.takeWord("by")) {
            return new Stage.GroupBy(
                    arguments(1, () -> locate(expressions::parse)).get(0));
        }
        if (tokens.takeWord("select")) {
            return new Stage.Select(arguments(SELECT_FIELDS_MAX, this::field));
        }
        if (tokens.takeWord("coalesce")) {
            tokens.expect("(");
            tokens.expect(")");
            return new Stage.Coalesce();
        }
        if (!ExpressionParser.isAggregate(tokens.word()) && !tokens.atNumber() && !tokens.at("(") && !tokens.at("-")) {
            throw tokens.unexpected(
                    stages == 1
                            ? "a filter such as { status = error }"
                            : "a filter, an aggregate such as count(), by(), select() or a metrics function such as rate()");
        }
        Expression condition = locate(new ExpressionParser(tokens, true)::comparison);
        if (condition.type() != Type.BOOLEAN) {
            throw tokens.unexpected("a comparison such as > 2");
        }
        return new Stage.Having(condition);
    }

    private void countStage() {
        if (++stages > STAGES_MAX) {
            throw tokens.error("the query has more than " + STAGES_MAX + " filters and stages");
        }
    }

    private Stage combined() {
        Stage left = structural();
        while (tokens.at("&&") || tokens.at("||")) {
            boolean both = tokens.at("&&");
            tokens.expect(both ? "&&" : "||");
            left = new Stage.Combine(both, left, structural());
        }
        return left;
    }

    private Stage structural() {
        Stage left = spanset();
        for (Stage longer = related(left); longer != null; longer = related(left)) {
            left = longer;
        }
        return left;
    }

    private @Nullable Stage related(Stage left) {
        for (Stage.Mode mode : Stage.Mode.values()) {
            for (Stage.Relation relation : Stage.Relation.values()) {
                if (tokens.take(mode.prefix + relation.symbol)) {
                    return new Stage.Structural(relation, mode, left, spanset());
                }
            }
        }
        return null;
    }

    private Stage spanset() {
        if (!tokens.take("(")) {
            return new Stage.Filter(filter());
        }
        Stage inner = tokens.nested(() -> pipeline(false));
        tokens.expect(")");
        return inner;
    }

    private Expression filter() {
        countStage();
        tokens.expect("{");
        Expression condition = tokens.at("}") ? Literal.TRUE : locate(() -> expressions.parse(Type.BOOLEAN));
        if (!tokens.take("}")) {
            throw tokens.unexpected("an operator such as = or &&, or '}'");
        }
        return condition;
    }

    private Expression field() {
        int start = tokens.position();
        Expression field = expressions.parse();
        if (!field.isField()) {
            throw new TraceQlException(start, "expected an attribute or an intrinsic");
        }
        return field;
    }

    private static Metric.@Nullable Function function(String name) {
        for (Metric.Function function : Metric.Function.values()) {
            if (function.toString().equals(name)) {
                return function;
            }
        }
        return null;
    }

    private Metric series() {
        Metric.Function function = Objects.requireNonNull(function(tokens.word()));
        tokens.expect(function.toString());
        tokens.expect("(");
        boolean counting = function == Metric.Function.RATE || function == Metric.Function.COUNT_OVER_TIME;
        Expression value = counting ? Intrinsic.DURATION : locate(() -> expressions.parse(Type.NUMBER));
        List<Double> quantiles = new ArrayList<>();
        while (function == Metric.Function.QUANTILE_OVER_TIME && (quantiles.isEmpty() || tokens.at(","))) {
            if (quantiles.size() == QUANTILES_MAX) {
                throw tokens.error("at most " + QUANTILES_MAX + " quantiles are allowed");
            }
            if (!tokens.take(",")) {
                throw tokens.unexpected("a comma and a quantile such as 0.99");
            }
            quantiles.add(number("a quantile from 0 to 1", 0, 1).doubleValue());
        }
        tokens.expect(")");
        List<Expression> by = tokens.takeWord("by") ? arguments(GROUP_FIELDS_MAX, this::field) : List.of();
        return new Metric.Series(function, value, quantiles.stream().distinct().toList(), by, cuts());
    }

    List<Metric.Cut> cuts() {
        List<Metric.Cut> cuts = new ArrayList<>();
        while (true) {
            int start = tokens.position();
            Operator operator = expressions.operator(List.of(Operator.values()));
            if (operator != null) {
                if (!operator.isComparison() || operator.isRegex()) {
                    throw new TraceQlException(
                            start, "series take + - * and /, with each query in parentheses: ({} | rate()) * 2");
                }
                int sign = tokens.take("-") ? -1 : 1;
                Literal limit = tokens.number();
                double value = limit.value() instanceof Number number ? sign * number.doubleValue() : 0;
                cuts.add(new Metric.Threshold(operator, limit.type() == Type.DURATION ? value / 1e9 : value));
            } else if (tokens.take("|")) {
                boolean top = tokens.takeWord("topk");
                if (!top && !tokens.takeWord("bottomk")) {
                    throw tokens.unexpected("topk() or bottomk()");
                }
                cuts.add(new Metric.Rank(
                        top, arguments(1, () -> count(SeriesResult.SERIES_MAX)).get(0)));
            } else {
                return cuts;
            }
            countStage();
        }
    }

    private Metric compare() {
        tokens.expect("(");
        Expression selection = filter();
        int top = tokens.take(",") ? count(TOP_VALUES_MAX) : 10;
        long from = 0;
        long to = 0;
        if (tokens.take(",")) {
            from = number("a start in Unix nanoseconds", 0, 9e18).longValue();
            tokens.expect(",");
            to = number("an end in Unix nanoseconds that is not before the start", (double) from, 9e18)
                    .longValue();
        }
        tokens.expect(")");
        return new Metric.Compare(selection, top, from, to == 0 ? Long.MAX_VALUE : to);
    }

    private int count(int most) {
        int start = tokens.position();
        String wanted = "a whole number from 1 to " + most;
        if (number(wanted, 1, most) instanceof Long whole) {
            return whole.intValue();
        }
        throw new TraceQlException(start, "expected " + wanted);
    }

    private Number number(String wanted, double least, double most) {
        int start = tokens.position();
        if (tokens.atNumber()
                && tokens.number().value() instanceof Number number
                && number.doubleValue() >= least
                && number.doubleValue() <= most) {
            return number;
        }
        throw new TraceQlException(start, "expected " + wanted);
    }

    private Expression hint() {
        String name = tokens.word();
        if (!HINTS.contains(name)) {
            throw name.isEmpty()
                    ? tokens.unexpected("a hint")
                    : tokens.error("the hint '" + Escape.truncate(name, 40) + "' is not supported");
        }
        tokens.expect(name);
        tokens.expect("=");
        int start = tokens.position();
        Expression value = expressions.parse();
        if (name.equals("exemplars") && !value.equals(Literal.TRUE)) {
            Object given = value instanceof Literal literal ? literal.value() : null;
            if (given instanceof Long count && count >= 0) {
                exemplars = OptionalInt.of(Ints.saturatedCast(count));
            } else if (given instanceof Boolean) {
                exemplars = OptionalInt.of(0);
            } else {
                throw new TraceQlException(start, "expected true, false or a number of exemplars");
            }
        }
        return value;
    }

    private <T> List<T> arguments(int most, Supplier<T> argument) {
        tokens.expect("(");
        List<T> all = new ArrayList<>(List.of(argument.get()));
        while (tokens.at(",")) {
            if (all.size() == most) {
                throw tokens.error("at most " + most + " can be given here");
            }
            tokens.expect(",");
            all.add(argument.get());
        }
        tokens.expect(")");
        return all;
    }
}
