package io.gossamer.traceql;

import io.gossamer.traceql.Expression.Binary;
import io.gossamer.traceql.Expression.Literal;
import io.gossamer.traceql.Expression.Logical;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * What nodes can decide about a query from single spans.
 *
 * @param result met by every span of a result
 * @param required each is met by some span of a trace that has a result
 * @param exact whether the spans that meet {@code result} are the result, so that no trace needs assembling
 */
record Plan(Expression result, List<Expression> required, boolean exact) {
    static Plan of(Stage stage) {
        if (stage instanceof Stage.Filter filter) {
            Expression relaxed = relax(filter.condition());
            return new Plan(relaxed, List.of(relaxed), isLocal(filter.condition()));
        }
        if (stage instanceof Stage.Combine combine) {
            Plan left = of(combine.left());
            Plan right = of(combine.right());
            return combine.both()
                    ? new Plan(either(left, right), required(List.of(left, right)), false)
                    : new Plan(either(left, right), List.of(), left.exact && right.exact);
        }
        if (stage instanceof Stage.Structural structural) {
            Plan left = of(structural.left());
            Plan right = of(structural.right());
            return new Plan(
                    structural.mode() == Stage.Mode.UNION ? either(left, right) : right.result,
                    structural.mode() == Stage.Mode.NEGATED ? right.required : required(List.of(left, right)),
                    false);
        }
        if (stage instanceof Stage.Pipeline pipeline) {
            List<Plan> plans = pipeline.stages().stream().map(Plan::of).toList();
            return new Plan(
                    Logical.of(true, plans.stream().map(Plan::result).toList()),
                    required(plans),
                    plans.stream().allMatch(Plan::exact));
        }
        return new Plan(Literal.TRUE, List.of(), !(stage instanceof Stage.Having));
    }

    private static Expression either(Plan left, Plan right) {
        return Logical.of(false, List.of(left.result, right.result));
    }

    private static List<Expression> required(List<Plan> plans) {
        List<Expression> all = new ArrayList<>();
        plans.forEach(plan -> all.addAll(plan.required));
        return all;
    }

    /** A condition on one span that the given one implies. */
    private static Expression relax(Expression condition) {
        if (condition instanceof Logical logical) {
            return Logical.of(
                    logical.all(), logical.operands().stream().map(Plan::relax).toList());
        }
        if (isLocal(condition)) {
            return condition;
        }
        // Only client spans have a verdict on their call.
        boolean onCall = condition instanceof Binary test
                && Stream.of(Intrinsic.VERDICT, Intrinsic.CAUSE, Intrinsic.LINK, Intrinsic.NETWORK_TIME)
                        .anyMatch(test.left()::equals)
                && (test.right().type() != Type.NIL || test.operator() == Operator.NOT_EQUAL);
        return onCall
                ? new Binary(Operator.EQUAL, Intrinsic.KIND, new Literal(Keyword.CLIENT, Type.KIND), Type.BOOLEAN)
                : Literal.TRUE;
    }

    /** Whether the expression can be evaluated on a stored span, without its trace. */
    static boolean isLocal(Expression expression) {
        if (expression instanceof Intrinsic intrinsic) {
            return intrinsic.needs == Intrinsic.Needs.SPAN;
        }
        return isRootTest(expression) || expression.operands().stream().allMatch(Plan::isLocal);
    }

    /** Whether this compares {@code nestedSetParent} in a way that tells apart only roots (-1) from other spans. */
    private static boolean isRootTest(Expression expression) {
        return expression instanceof Binary test
                && test.left() == Intrinsic.NESTED_SET_PARENT
                && test.operator().isComparison()
                && test.right() instanceof Literal literal
                && literal.value() instanceof Long bound
                && (bound < 0
                        || (bound == 0 && (test.operator() == Operator.LESS || test.operator() == Operator.AT_LEAST)));
    }
}
