package io.gossamer.calls.protocol;

/** Where the next message of one side begins. It is lost when a header lies beyond the captured bytes, and found at the next burst. */
final class Position {
    static final int UNKNOWN = -1;

    /** The headers of a packet are longer, so that many bytes can be put before its data. */
    static final int HELD_MAX = 40;

    private static final byte[] NONE = {};

    /** A message that outlasts this many turns of the other side is taken to be a misread length. */
    private static final int INTERRUPTIONS_MAX = 8;

    /** Counted from the start of the next segment. */
    private int next = UNKNOWN;

    private int interruptions;
    private byte[] held = NONE;
    private int heldBytes;

    /** The offset of the first message in this segment. It may be beyond its end, or unknown. */
    int start(Segment data) {
        if (heldBytes > 0 && !data.prepend(held, heldBytes)) {
            next = UNKNOWN;
        }
        heldBytes = 0;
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

    /** Like {@link #stop}, for a header that goes on in the next segment. {@link #start} then puts its beginning before that. */
    void hold(int at, Segment data) {
        stop(at, data);
        int rest = data.length() - at;
        if (at >= 0 && rest > 0 && rest <= HELD_MAX && data.isWhole()) {
            held = held.length == 0 ? new byte[HELD_MAX] : held;
            for (heldBytes = 0; heldBytes < rest; heldBytes++) {
                held[heldBytes] = (byte) data.u8(at + heldBytes);
            }
            next = 0;
        }
    }

    /** Whether a message is known to go on in the next segment. */
    boolean isInMessage() {
        return next > 0 || heldBytes > 0;
    }

    boolean isKnown() {
        return next != UNKNOWN;
    }

    void lose() {
        heldBytes = 0;
        next = UNKNOWN;
    }
}
