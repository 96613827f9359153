package io.gossamer.traceql;

import java.util.List;

/** A step of a query that turns the span sets of one trace into others. */
sealed interface Stage {
    /** {@code { condition }} */
    record Filter(Expression condition) implements Stage {}

    /** {@code left && right}, or {@code left || right} if not {@code both}. */
    record Combine(boolean both, Stage left, Stage right) implements Stage {}

    /** The spans of {@code right} that have the relation to a span of {@code left}. */
    record Structural(Relation relation, Mode mode, Stage left, Stage right) implements Stage {}

    record Pipeline(List<Stage> stages) implements Stage {}

    /** Keeps the sets that meet a comparison of aggregates. */
    record Having(Expression condition) implements Stage {}

    record GroupBy(Expression key) implements Stage {}

    record Coalesce() implements Stage {}

    record Select(List<Expression> fields) implements Stage {}

    /** What the right side is to the left. Longer symbols come first. */
    enum Relation {
        DESCENDANT(">>"),
        ANCESTOR("<<"),
        CHILD(">"),
        PARENT("<"),
        SIBLING("~");

        final String symbol;

        Relation(String symbol) {
            this.symbol = symbol;
        }

        Relation inverse() {
            return switch (this) {
                case DESCENDANT -> ANCESTOR;
                case ANCESTOR -> DESCENDANT;
                case CHILD -> PARENT;
                case PARENT -> CHILD;
                case SIBLING -> SIBLING;
            };
        }
    }

    enum Mode {
        PLAIN(""),
        /** The spans of the right side that lack the relation. */
        NEGATED("!"),
        /** The related spans of both sides. */
        UNION("&");

        final String prefix;

        Mode(String prefix) {
            this.prefix = prefix;
        }
    }
}
