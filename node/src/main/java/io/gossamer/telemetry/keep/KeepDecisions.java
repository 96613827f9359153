package io.gossamer.telemetry.keep;

import io.gossamer.storage.trace.TraceId;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The traces most recently chosen for keeping, remembered so that their late records are kept too. Thread-safe. */
public final class KeepDecisions {
    private static final int REMEMBERED_MAX = 50_000;

    private final Set<TraceId> decided = new LinkedHashSet<>();
    private final Set<TraceId> toCopy = new HashSet<>();

    public synchronized void add(TraceId trace) {
        if (decided.add(trace)) {
            toCopy.add(trace);
        }
        if (decided.size() > REMEMBERED_MAX) {
            TraceId oldest = decided.iterator().next();
            decided.remove(oldest);
            toCopy.remove(oldest);
        }
    }

    synchronized boolean contains(TraceId trace) {
        return decided.contains(trace);
    }

    /** Notes that these traces have records which may not have been copied. */
    synchronized void copyAgainIfKept(Collection<TraceId> traces) {
        traces.stream().filter(decided::contains).forEach(toCopy::add);
    }

    synchronized List<TraceId> takeToCopy() {
        List<TraceId> traces = List.copyOf(toCopy);
        toCopy.clear();
        return traces;
    }
}
