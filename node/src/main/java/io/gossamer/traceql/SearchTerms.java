package io.gossamer.traceql;

import io.gossamer.storage.trace.SpanView;
import io.gossamer.traceql.Expression.Binary;
import io.gossamer.traceql.Expression.Literal;
import io.gossamer.traceql.Expression.Logical;
import io.gossamer.traceql.Expression.Named;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Translates the parameters of a search into one {@link SpanCondition}. Empty, false and zero arguments require nothing. */
public final class SearchTerms {
    private final List<Expression> terms = new ArrayList<>();

    /** Names ignore case. */
    public SearchTerms names(String service, String operation, String remoteService) {
        addName(SpanView::service, service);
        addName(SpanView::operation, operation);
        addName(SpanView::remoteService, remoteService);
        return this;
    }

    private void addName(Function<SpanView, String> field, String name) {
        if (!name.isEmpty()) {
            terms.add(new Named(field, name));
        }
    }

    public SearchTerms error(boolean wanted) {
        if (wanted) {
            compare(Intrinsic.STATUS, Operator.EQUAL, Keyword.ERROR);
        }
        return this;
    }

    public SearchTerms duration(long minNanos, long maxNanos) {
        if (minNanos > 0) {
            compare(Intrinsic.DURATION, Operator.AT_LEAST, minNanos);
        }
        if (maxNanos != 0) {
            compare(Intrinsic.DURATION, Operator.AT_MOST, maxNanos);
        }
        return this;
    }

    private void compare(Intrinsic field, Operator operator, Object value) {
        terms.add(new Binary(operator, field, new Literal(value, field.type()), Type.BOOLEAN));
    }

    /** A term of the {@code attributes} parameter. An empty operator tests for presence. */
    public SearchTerms attribute(String key, String operator, String value) {
        terms.add(new Tag(key, operator, value, false));
        return this;
    }

    /** A tag of Zipkin's {@code annotationQuery}. An empty text tests for presence. */
    public SearchTerms zipkinTag(String key, String text) {
        terms.add(new Tag(key, text.isEmpty() ? "" : "=", text, true));
        return this;
    }

    /** Throws {@link IllegalArgumentException} if a value does not suit its operator. */
    public SpanCondition condition() {
        return new SpanCondition(Logical.of(true, terms));
    }
}
