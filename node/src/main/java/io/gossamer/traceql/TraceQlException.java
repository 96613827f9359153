package io.gossamer.traceql;

/** A query that is malformed, exceeds a limit or uses a feature that is not supported. */
public final class TraceQlException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    private final int index;

    TraceQlException(int index, String cause) {
        super("TraceQL error at character " + (index + 1) + ": " + cause);
        this.index = index;
    }

    /** Where in the query the error is, from zero. */
    public int index() {
        return index;
    }
}
