package io.gossamer.calls.wire;

import java.util.ArrayList;
import java.util.List;

/** The ports whose packets are captured whole, because the outcomes of their calls lie beyond the beginning. */
public final class WholePorts {
    /** PostgreSQL, MySQL and Redis are presumed to need it from their first call, until they are seen to use TLS. */
    private static final int[] PRESUMED = {5432, 3306, 6379};

    private static final long NEVER = Long.MAX_VALUE;

    private final int[] ports = new int[WireLimits.WHOLE_PORTS_MAX];
    private final long[] neededMicros = new long[WireLimits.WHOLE_PORTS_MAX];
    private int size;
    private boolean changed;

    WholePorts() {
        for (int port : PRESUMED) {
            add(port, NEVER);
        }
    }

    void add(int port, long nowMicros) {
        int at = indexOf(port);
        if (at < ports.length) {
            changed |= at == size;
            size = Math.max(size, at + 1);
            ports[at] = port;
            neededMicros[at] = nowMicros;
        }
    }

    private int indexOf(int port) {
        int at = 0;
        while (at < size && ports[at] != port) {
            at++;
        }
        return at;
    }

    void noteEncrypted(int port) {
        int at = indexOf(port);
        if (at < size && neededMicros[at] == NEVER) {
            remove(at);
        }
    }

    void endWindow(long nowMicros) {
        for (int at = size - 1; at >= 0; at--) {
            if (nowMicros - neededMicros[at] > WireLimits.WHOLE_PORT_IDLE && neededMicros[at] != NEVER) {
                remove(at);
            }
        }
    }

    private void remove(int at) {
        size--;
        ports[at] = ports[size];
        neededMicros[at] = neededMicros[size];
        changed = true;
    }

    /** Whether the list has changed since the last call. */
    public boolean takeChange() {
        boolean was = changed;
        changed = false;
        return was;
    }

    public List<Integer> list() {
        List<Integer> list = new ArrayList<>();
        for (int at = 0; at < size; at++) {
            list.add(ports[at]);
        }
        return list;
    }
}
