package io.gossamer.calls.wire;

import io.gossamer.calls.protocol.Turn.Rest;

/**
 * Tells whether a pause within one connection's reply is a wait. It is none if the server is held up by a client that does not read, or
 * if it sends a stream or a download at its own pace.
 */
final class ReplyPauses {
    /** Clients count their TCP timestamps in milliseconds. */
    private static final long TICK_MICROS = 1_000;

    private final Connection connection;

    // Of the latest request.
    private int timestamp;
    private long timestampMicros;
    private long roomBytes = WireLimits.BUFFERED_BYTES;

    // Of the present reply.
    private long bytes;
    private int pauses;

    /** The latest pauses, if a timer may have ended them. A server that is held up fills the last of the window after 200 ms or more. */
    private long doubtedMicros;

    /** The part of a body's pause that has not been counted. */
    private long heldMicros;

    // Of the present pause.
    private long sinceMicros;

    /** Whether the kernel has had none of the reply left, and whether a further window has passed without a packet since. */
    private boolean drained;

    private boolean confirmed;

    ReplyPauses(Connection connection) {
        this.connection = connection;
    }

    void onRequest(Packet packet) {
        timestamp = packet.timestamp();
        timestampMicros = packet.micros;
        // A server does not fill the end of a window with a small packet.
        roomBytes = Math.max(WireLimits.BUFFERED_BYTES, connection.receiveWindow(packet) / 2);
    }

    /** @param begins whether it is the first of its reply */
    void onReply(Packet packet, boolean begins) {
        if (begins) {
            bytes = 0;
            pauses = 0;
            heldMicros = 0;
            doubtedMicros = 0;
        }
        bytes += packet.length;
        sinceMicros = packet.micros;
        drained = false;
        confirmed = false;
    }

    /** From when on the client may have waited for the rest. */
    long sinceMicros() {
        return sinceMicros;
    }

    /** Whether the client's window has had room for all of the reply so far, so that it cannot have held the server up. */
    boolean hasRoom() {
        return bytes < roomBytes;
    }

    /**
     * The packet ends a pause. Returns the time that is now known to have been waited.
     *
     * @param uncountedMicros the part of the pause that no window has counted yet
     */
    long end(Packet packet, Rest rest, long uncountedMicros) {
        long pauseMicros = packet.micros - sinceMicros;
        boolean certain = hasRoom() || confirmed;
        long waited = doubtedMicros;
        doubtedMicros = 0;
        if (certain || pauseMicros >= 2 * TICK_MICROS) {
            if (!certain && wasHeldUp(packet, pauseMicros)) {
                return 0;
            }
            pauses += pauseMicros >= WireLimits.BODY_PAUSE ? 1 : 0;
            waited += uncountedMicros;
            if (!certain && pauseMicros >= WireLimits.PAUSE && waited < WireLimits.SHORT_LIFE) {
                doubtedMicros = waited;
                return 0;
            }
        }
        if (rest == Rest.RESULT) {
            return waited;
        }
        heldMicros = waited >= WireLimits.BODY_PAUSE ? waited : heldMicros;
        return 0;
    }

    /** A server that was held up goes on as soon as the client makes room, and so echoes a timestamp from the end of the pause. */
    private boolean wasHeldUp(Packet packet, long pauseMicros) {
        int echoed = packet.echoedTimestamp();
        long acknowledgedMicros = timestampMicros + TICK_MICROS * (echoed - timestamp + 1L);
        return timestamp == 0 || echoed == 0 || acknowledgedMicros > sinceMicros + pauseMicros / 2;
    }

    /** Returns what is yet to be counted of a complete reply. A body with several pauses was sent at the server's pace. */
    long complete(Rest last) {
        long micros = last == Rest.RESULT || pauses == 1 ? heldMicros + doubtedMicros : 0;
        heldMicros = 0;
        doubtedMicros = 0;
        return micros;
    }

    /** Asks the kernel about a pause that goes on, if the packets cannot tell whose it is. */
    void endWindow(Rest rest, long nowMicros) {
        confirmed = drained;
        if (rest != Rest.OPEN_BODY && !hasRoom() && !drained && nowMicros - sinceMicros >= WireLimits.PAUSE) {
            drained = connection.isDrained();
        }
    }

    /** Whether the rest of the reply is overdue. */
    boolean isStalled(Rest rest, long nowMicros) {
        long micros = nowMicros - sinceMicros;
        boolean barelyBegun = pauses == 0 && bytes < WireLimits.BUFFERED_BYTES;
        boolean servers = hasRoom() || confirmed;
        return micros >= WireLimits.SHORT_LIFE
                && switch (rest) {
                    case NONE -> false;
                    case RESULT -> servers;
                    case SIZED_BODY -> barelyBegun || (servers && micros >= WireLimits.DOWNLOAD_STALL);
                    case OPEN_BODY -> barelyBegun;
                };
    }
}
