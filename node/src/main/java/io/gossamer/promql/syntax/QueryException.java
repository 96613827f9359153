package io.gossamer.promql.syntax;

/** A query that cannot be answered, with a message for its author. */
public final class QueryException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** Why the query failed. */
    public enum Kind {
        /** The text or the time range is invalid. */
        INVALID,
        /** The query uses a feature of Prometheus that is not implemented. */
        UNSUPPORTED,
        /** The data does not fit the query, as in an ambiguous join. */
        EXECUTION,
        /** The query needs too much memory. */
        LIMIT,
        TIMEOUT
    }

    private final Kind kind;

    public QueryException(Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    public static QueryException execution(String message) {
        return new QueryException(Kind.EXECUTION, message);
    }

    public Kind kind() {
        return kind;
    }

    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }
}
