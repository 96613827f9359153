package io.gossamer.calls.protocol;

/**
 * Reads one connection of one protocol. It keeps a few numbers and no payload. It reports a failure only for a reply that is
 * unmistakable, and says nothing of what it cannot read.
 */
public interface Recogniser {
    /** In lower case, such as {@code postgresql}. */
    String protocol();

    void onRequest(Segment data, Turn turn);

    void onReply(Segment data, Turn turn);

    /** Bytes were missed in either direction, so the position in the stream is unknown. */
    void onGap();

    /** Whether it cannot see the messages, so that a turn may as well be a poll or a goodbye. */
    default boolean isOpaque() {
        return false;
    }

    /** Whether the calls that it has not {@linkplain Turn#endCall ended} are sure to be unanswered. They then move to the next turn. */
    default boolean pairsReplies() {
        return false;
    }

    /** Whether it needs more than the beginning of each packet. The packets of its server's port are then captured whole. */
    default boolean needsWholePackets() {
        return false;
    }

    /** Whether the data belongs to no turn. It is then not passed on. */
    default boolean isNoise(Segment data) {
        return false;
    }

    /** Whether a connection that closes now has failed in its handshake. */
    default boolean isInHandshake() {
        return false;
    }
}
