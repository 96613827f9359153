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

    /** The part of a body's only pause that has not been counted. */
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
     * Whether the server itself has made the pause that this packet ends. One that was held up goes on as soon as the client makes room,
     * and so echoes a timestamp from the end of the pause.
     */
    boolean wasServers(Packet packet) {
        long pauseMicros = packet.micros - sinceMicros;
        if (hasRoom() || confirmed) {
            return true;
        } else if (pauseMicros < 2 * TICK_MICROS || timestamp == 0) {
            return false;
        }
        int echoed = packet.echoedTimestamp();
        long acknowledgedMicros = timestampMicros + TICK_MICROS * (echoed - timestamp + 1L);
        return echoed != 0 && acknowledgedMicros <= sinceMicros + pauseMicros / 2;
    }

    /** The server has ended a pause in a body, of which so much has not been counted. */
    void hold(long nowMicros, long uncountedMicros) {
        if (nowMicros - sinceMicros >= WireLimits.BODY_PAUSE) {
            heldMicros = ++pauses == 1 ? uncountedMicros : 0;
        }
    }

    /** A body that is complete after one pause has kept its client waiting. With more, it was sent at the server's pace. */
    long takeHeldMicros() {
        long micros = heldMicros;
        heldMicros = 0;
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
