package io.gossamer.diagnosis.spans;

/** What a series measures. */
enum Signal {
    /** The duration of whole requests. */
    REQUESTS(""),
    /** Time in a span that its children do not account for. */
    SELF_TIME("self_time"),
    /** A client span's duration without the server's. */
    TRANSIT("transit"),
    /** The whole duration of a call. */
    CALL_TIME("dependency"),
    /** From the end of a producer's span to the start of its consumer's. */
    QUEUE_TIME("transit"),
    /** A request makes a call that it usually does not, or the reverse. */
    CALLS("calls"),
    /** A request logs a line that it usually does not, or the reverse. */
    LOGS("logs");

    /** The name in the API. */
    final String label;

    Signal(String label) {
        this.label = label;
    }

    boolean isBehaviour() {
        return this == CALLS || this == LOGS;
    }
}
