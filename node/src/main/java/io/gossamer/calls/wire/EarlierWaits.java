package io.gossamer.calls.wire;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The host's clients that had spoken last when the observer started. A hang sends no packets, so only the kernel knows of it. These waits
 * are presumed, because the last words may have needed no answer.
 */
final class EarlierWaits {
    private final ConnectionTable table;
    private final Map<Tuple, Host.Wait> waits = new HashMap<>();

    EarlierWaits(ConnectionTable table) {
        this.table = table;
    }

    /** Keeps the youngest. */
    void load() {
        List<Host.Wait> found = new ArrayList<>(table.host.waits());
        found.sort(Comparator.comparingLong(Host.Wait::millis));
        for (Host.Wait wait : found) {
            if (waits.size() < WireLimits.EARLIER_WAITS_MAX && table.servers.isServer(wait.remote(), wait.local())) {
                waits.put(Tuple.of(wait.local(), wait.remote()), wait);
            }
        }
    }

    /** A packet of the connection has been seen. */
    void end(Tuple tuple) {
        if (!waits.isEmpty()) {
            waits.remove(tuple);
        }
    }

    void endWindow(long nowMicros) {
        waits.values().removeIf(wait -> {
            long micros = 1_000 * table.host.waitMillis(wait.local(), wait.remote());
            if (micros == 0 || micros > WireLimits.IDLE_WHILE_WAITING) {
                return true;
            }
            if (micros > 0) {
                table.servers.add(wait.remote());
                table.rows
                        .of(wait.local().address(), wait.owner(), wait.remote(), "", null, nowMicros)
                        .presumedWaits()
                        .add(micros, 1);
            }
            return false;
        });
    }
}
