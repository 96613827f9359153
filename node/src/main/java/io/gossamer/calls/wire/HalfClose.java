package io.gossamer.calls.wire;

/**
 * A client has sent its FIN before the answer was complete. It has either given up or closed only its own direction, and the two look
 * alike until it accepts the answer or resets the connection.
 */
final class HalfClose {
    /** The kernel may have closed a socket whose last packets have not been read yet. */
    private static final long LOCAL_DELAY = 3_000_000;

    final long micros;

    /** Whether the client had waited for a while, as one does that times out. */
    private final boolean late;

    private long heldMicros;

    HalfClose(long micros, boolean late) {
        this.micros = micros;
        this.late = late;
    }

    /** The kernel says that the client still has its socket. */
    void markHeld(long nowMicros) {
        heldMicros = nowMicros;
    }

    boolean wasHeld() {
        return heldMicros != 0;
    }

    boolean seemsGivenUp() {
        return late && !wasHeld();
    }

    /**
     * Whether nothing more is to be expected.
     *
     * @param pending whether the answer is still incomplete
     * @param local whether the kernel knows the client
     */
    boolean isOver(long nowMicros, long repliedMicros, boolean pending, boolean local) {
        long patience =
                !pending || seemsGivenUp() ? WireLimits.SHORT_LIFE : local ? LOCAL_DELAY : WireLimits.HALF_CLOSE;
        return nowMicros - Math.max(Math.max(micros, repliedMicros), heldMicros) >= patience;
    }
}
