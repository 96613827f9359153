package io.gossamer.host.programs;

import io.gossamer.core.module.Limits;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;

/** Bounds what is kept of a host's sockets, and counts how often that leaves some out. Every TCP connection is read. Thread-safe. */
@NullMarked
public final class SocketLimits {
    /** Samples are kept for an hour, and their flows are sent to the leader during an incident. */
    static final int FLOWS_MAX = 512;

    /** Bounds each table that holds sockets one by one to a few tens of megabytes. */
    static final int REMEMBERED_MAX = 250_000;

    /** Finding the owners of listeners takes quadratic time. */
    static final int LISTENERS_MAX = 4_096;

    final AtomicLong flowsCut = new AtomicLong();
    final AtomicLong rememberedCut = new AtomicLong();
    final AtomicLong listenersCut = new AtomicLong();

    /** Shows the limits that are reached in {@code gossamer status}. */
    public void register(Limits limits) {
        limits.watch(
                FLOWS_MAX + " groups of outgoing connections",
                "socket samples left out the quietest",
                "incidents see those that wait or fail first",
                flowsCut::get);
        limits.watch(
                String.format(Locale.ROOT, "%,d remembered sockets", REMEMBERED_MAX),
                "socket samples were incomplete",
                "incidents may miss waits on Unix sockets",
                rememberedCut::get);
        limits.watch(
                String.format(Locale.ROOT, "%,d listening sockets", LISTENERS_MAX),
                "scans were incomplete",
                "add targets for the servers that `gossamer programs` lacks",
                listenersCut::get);
    }
}
