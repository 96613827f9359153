package io.gossamer.diagnosis.rank;

/** What a series measures. */
enum Signal {
    /** Time in a span that its children do not account for. */
    SELF_TIME("self_time"),
    /** A client span's duration without the server's. */
    TRANSIT("transit"),
    /** The duration of a call to something that sends no spans, or whose spans are missing. */
    DEPENDENCY_TIME("dependency"),
    /** From the end of a producer's span to the start of its consumer's. */
    QUEUE_TIME("transit"),
    /** How often one request makes the same call. */
    CALL_COUNT("calls"),
    /** Errors that a span did not get from a child. */
    ERRORS("errors"),
    /** Errors of calls for which no failed server span exists. */
    CALL_ERRORS("errors"),
    /** A request makes a call that it usually does not, or the reverse. */
    CALLS("calls"),
    /** A request logs a line that it usually does not, or the reverse. */
    LOGS("logs"),
    /** The duration and outcome of whole requests: the symptom, never a cause. */
    REQUESTS("");

    /** The name in the API. */
    final String label;

    Signal(String label) {
        this.label = label;
    }

    boolean isError() {
        return this == ERRORS || this == CALL_ERRORS;
    }

    boolean isBehaviour() {
        return this == CALLS || this == LOGS;
    }

    boolean isLatency() {
        return !isError() && !isBehaviour();
    }
}
