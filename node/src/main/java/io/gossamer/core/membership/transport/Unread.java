package io.gossamer.core.membership.transport;

import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * What was taken from the socket and not looked at yet. As a rule that is a slot's worth. A host that is starved of processor time
 * reads late, and what waited longest is worth least: who asked has asked again, and news comes more than once. Answering all of it in
 * order would make each later answer late as well, for ever: the askers repeat themselves, and the socket stays full. So of what piled up
 * over more than a second only the latest is kept.
 *
 * <p>The kernel does not say here when a datagram came; they are taken to have come evenly since the socket was last empty. Not thread-safe.
 */
final class Unread {
    /** One period of the membership's probes: by then another call is on its way. */
    static final long FRESH_NANOS = 1_000_000_000L;

    /** More at once than that are a flood, and not a late reader's pile. */
    static final long LATE_NANOS = FRESH_NANOS / 4;

    /** Half of what a socket's buffer has room for. */
    static final int DATAGRAMS_MAX = 512;

    /** An answer may be among so few, however late. */
    static final int KEPT_MIN = 32;

    /** As it came. */
    static final class Datagram {
        final InetSocketAddress source;
        final byte[] bytes;

        Datagram(InetSocketAddress source, byte[] bytes) {
            this.source = source;
            this.bytes = bytes;
        }
    }

    private final Deque<Datagram> datagrams = new ArrayDeque<>();
    private long emptiedNanos;

    void add(InetSocketAddress source, byte[] bytes) {
        datagrams.add(new Datagram(source, bytes));
    }

    boolean isFull() {
        return datagrams.size() >= DATAGRAMS_MAX;
    }

    int size() {
        return datagrams.size();
    }

    /** Returns how many were dropped. */
    int dropStale(long nowNanos) {
        long waitedNanos = nowNanos - emptiedNanos;
        if (waitedNanos <= FRESH_NANOS) {
            return 0;
        }
        int kept = (int) Math.max(KEPT_MIN, datagrams.size() * (double) FRESH_NANOS / waitedNanos);
        int dropped = 0;
        while (datagrams.size() > kept) {
            datagrams.remove();
            dropped++;
        }
        return dropped;
    }

    /** Did they have time to pile up? */
    boolean wereLate(long nowNanos) {
        return nowNanos - emptiedNanos > LATE_NANOS;
    }

    /** The socket was empty then: all that comes later is younger. */
    void emptied(long nowNanos) {
        emptiedNanos = nowNanos;
    }

    /** The one that waited longest; null when there is none. */
    Datagram poll() {
        return datagrams.poll();
    }
}
