package io.gossamer.calls.protocol;

/** Where the next message of one side begins. It is lost when a header lies beyond the captured bytes, and found at the next burst. */
final class Position {
    static final int UNKNOWN = -1;

    /** A message that outlasts this many turns of the other side is taken to be a misread length. */
    private static final int INTERRUPTIONS_MAX = 8;

    /** Counted from the start of the next segment. */
    private int next = UNKNOWN;

    private int interruptions;

    /** The offset of the first message in this segment. It may be beyond its end, or unknown. */
    int start(Segment data) {
        interruptions = next < data.length() ? 0 : interruptions + (data.isFirst() ? 1 : 0);
        if (data.isFirst() && (next == UNKNOWN || interruptions > INTERRUPTIONS_MAX)) {
            next = 0;
        }
        return next;
    }

    /** @param at the offset of the first message that was not read */
    void stop(int at, Segment data) {
        next = at >= data.length() ? at - data.length() : UNKNOWN;
    }

    boolean isKnown() {
        return next != UNKNOWN;
    }

    void lose() {
        next = UNKNOWN;
    }
}
