package io.gossamer.calls.query;

import java.time.Duration;

/** The limits and durations of what is kept of calls, and of the queries about them. */
final class CallLimits {
    /** The pairs of a node that have their own series, which are about 30 each. */
    static final int PAIRS_MAX = 500;

    /** Of those, the pairs with an outside server. A crawler thus leaves room for the mesh's own servers. */
    static final int OUTSIDE_PAIRS_MAX = 200;

    /** A pair without a call or a connection for this long loses its series and its place. */
    static final long IDLE_MILLIS = 15 * 60_000;

    /** Without a window for this long, the observer has stopped. */
    static final long STALE_MILLIS = 10_000;

    /** Memory holds steps of ten seconds for a little more than the default range of {@code calls}. */
    static final long FINE_STEP_MILLIS = 10_000;

    static final long FINE_KEPT_MILLIS = 6 * 60_000;

    /** It also holds minutes for a little more than the default range of {@code services}. */
    static final long STEP_MILLIS = 60_000;

    static final long KEPT_MILLIS = 62 * 60_000;

    /** The different errors of a pair that are told apart while they are added up, and in a step that has ended. */
    static final int ERRORS_MAX = 16;

    static final int KEPT_ERRORS_MAX = 3;

    /** Of an edge of the service map. */
    static final int SHOWN_ERRORS_MAX = 8;

    static final int PROTOCOLS_MAX = 4;
    static final int NAME_LENGTH_MAX = 128;
    static final int TEXT_LENGTH_MAX = 200;

    /** The rows that a query holds on one node. Over a long range, pairs come and go. */
    static final int ROWS_MAX = 10_000;

    /** The pairs of a reply, which then fits the limit on JSON. */
    static final int LISTED_MAX = 1_000;

    /** For a node to read its series. */
    static final Duration READ_TIMEOUT = Duration.ofSeconds(15);

    private CallLimits() {}
}
