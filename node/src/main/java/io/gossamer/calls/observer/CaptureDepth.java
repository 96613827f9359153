package io.gossamer.calls.observer;

import io.gossamer.calls.wire.WholePorts;
import io.gossamer.calls.wire.WireLimits;
import java.io.IOException;
import java.util.Collection;

/** Keeps the filter in step with the ports whose packets are captured whole. During a bulk transfer, only their short packets are. */
final class CaptureDepth {
    /** Below what databases send in the middle of a long result. */
    private static final int SHORT_BYTES = 8_192;

    /** Of longer packets, in one window. */
    private static final long LONG_BYTES_MAX = 8 << 20;

    private static final int SPARING_WINDOWS = 15;

    private final Collection<Integer> excludedPorts;
    private final WholePorts ports;
    private long longBytes;
    private int sparingWindows;
    private boolean spares;

    CaptureDepth(Collection<Integer> excludedPorts, WholePorts ports) {
        this.excludedPorts = excludedPorts;
        this.ports = ports;
    }

    SocketFilter filter() {
        return SocketFilter.forCalls(excludedPorts, ports.list(), spares ? SHORT_BYTES : WireLimits.WHOLE_BYTES);
    }

    /** Takes a packet of which more than the usual beginning was captured. */
    void add(int length) {
        longBytes += length > SHORT_BYTES ? length : 0;
    }

    /** @param overflowed whether the ring has had no room for packets */
    void endWindow(boolean overflowed) {
        boolean bulk = longBytes > LONG_BYTES_MAX || (overflowed && longBytes > 0);
        sparingWindows = bulk ? SPARING_WINDOWS : Math.max(0, sparingWindows - 1);
        longBytes = 0;
    }

    void update(PacketSocket socket) throws IOException {
        boolean sparing = sparingWindows > 0 || longBytes > LONG_BYTES_MAX;
        if (ports.takeChange() || sparing != spares) {
            spares = sparing;
            socket.attach(filter());
        }
    }
}
