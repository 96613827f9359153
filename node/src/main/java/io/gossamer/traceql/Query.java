package io.gossamer.traceql;

import io.gossamer.traceql.Expression.Literal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A parsed TraceQL query. Immutable. */
public final class Query {
    public static final int LENGTH_MAX = 8_192;
    static final int DEPTH_MAX = 32;
    /** Each costs a scan on every node. */
    private static final int CONTEXT_CONDITIONS_MAX = 4;

    final Stage spans;
    final @Nullable Metric metric;
    private final String text;
    private final Plan plan;
    private final @Nullable Formula formula;
    private final OptionalInt exemplars;

    Query(String text, Stage spans, @Nullable Metric metric, @Nullable Formula formula, OptionalInt exemplars) {
        this.formula = formula;
        this.exemplars = exemplars;
        this.text = text;
        this.spans = spans;
        this.metric = metric;
        plan = Plan.of(spans);
    }

    /** Throws {@link TraceQlException}. */
    public static Query parse(String text) {
        return new QueryParser(tokens(text)).query(text);
    }

    static Expression parseField(String text) {
        Tokens tokens = tokens(text);
        Expression field = new ExpressionParser(tokens, false).parse();
        if (!field.isField() || !tokens.atEnd()) {
            throw new TraceQlException(0, "expected an attribute or an intrinsic");
        }
        return field;
    }

    static Tokens tokens(String text) {
        if (text.length() > LENGTH_MAX) {
            throw new TraceQlException(LENGTH_MAX, "the query is longer than " + LENGTH_MAX + " characters");
        }
        return new Tokens(text, DEPTH_MAX);
    }

    public boolean isSearch() {
        return metric == null && formula == null;
    }

    /** Present if the query combines metrics queries. It then selects no spans itself. */
    public Optional<Formula> formula() {
        return Optional.ofNullable(formula);
    }

    /** The number of exemplars that the query's hint asks for. */
    public OptionalInt exemplars() {
        return exemplars;
    }

    public boolean isComparison() {
        return metric instanceof Metric.Compare;
    }

    /** Whether each node can aggregate its own spans: those that meet {@link #resultCondition}. */
    public boolean isLocal() {
        return formula == null
                && plan.exact()
                && (metric == null || metric.expressions().stream().allMatch(Plan::isLocal));
    }

    /** Met by every span of a result, and perhaps by others. */
    public SpanCondition resultCondition() {
        return new SpanCondition(plan.result());
    }

    /** Further conditions, each of which some span meets in a trace that has a result. */
    public List<SpanCondition> contextConditions() {
        return plan.required().stream()
                .filter(condition -> !condition.equals(Literal.TRUE) && !condition.equals(plan.result()))
                .distinct()
                .limit(CONTEXT_CONDITIONS_MAX)
                .map(SpanCondition::new)
                .toList();
    }

    /** Whether the query asks about the network. */
    public boolean needsVerdicts() {
        List<Expression> all = new ArrayList<>(metric == null ? List.of() : metric.expressions());
        all.addAll(fields());
        return all.stream()
                .flatMap(Expression::parts)
                .anyMatch(part -> part instanceof Intrinsic intrinsic && intrinsic.needs == Intrinsic.Needs.PROBES);
    }

    /** The fields that the stages mention. */
    List<Expression> fields() {
        return expressions(spans)
                .flatMap(Expression::parts)
                .filter(Expression::isField)
                .distinct()
                .toList();
    }

    /** The conditions that a single event or link can meet. */
    List<Expression> conditionsOn(SubRecord record) {
        return expressions(spans)
                .flatMap(Expression::parts)
                .filter(part -> part.type() == Type.BOOLEAN
                        && SubRecord.ofAllFields(part) == record
                        && part.parts().noneMatch(Expression.Aggregate.class::isInstance))
                .toList();
    }

    private static Stream<Expression> expressions(Stage stage) {
        if (stage instanceof Stage.Filter filter) {
            return Stream.of(filter.condition());
        } else if (stage instanceof Stage.Having having) {
            return Stream.of(having.condition());
        } else if (stage instanceof Stage.GroupBy group) {
            return Stream.of(group.key());
        } else if (stage instanceof Stage.Select select) {
            return select.fields().stream();
        } else if (stage instanceof Stage.Combine combine) {
            return Stream.of(combine.left(), combine.right()).flatMap(Query::expressions);
        } else if (stage instanceof Stage.Structural structural) {
            return Stream.of(structural.left(), structural.right()).flatMap(Query::expressions);
        }
        return stage instanceof Stage.Pipeline pipeline
                ? pipeline.stages().stream().flatMap(Query::expressions)
                : Stream.empty();
    }

    @Override
    public String toString() {
        return text;
    }
}
