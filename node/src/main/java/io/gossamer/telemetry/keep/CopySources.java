package io.gossamer.telemetry.keep;

import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.TraceStore;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Remembers which node holds the other copy of the records that this node stores for others. When that node stays away, this node adopts
 * the records and copies them again. Nodes are identified by name. Thread-safe.
 */
final class CopySources {
    /** The read position of the pass that copies adopted records. */
    static final String POSITION = "adopted";

    /** Followed by the node that first received the records. The value is one of the next three. */
    private static final String PREFIX = "copy-source/";

    private static final String HELD_BY = "held by ";
    private static final String PENDING = "pending";
    private static final String COPIED = "copied";

    /** Only the origin itself takes its records back, or two nodes that adopted different parts would each rely on the other. */
    synchronized void received(TraceStore store, String origin, String sender) throws StorageException {
        String state = store.state(PREFIX).get(origin);
        if (state == null || origin.equals(sender) && !state.equals(HELD_BY + sender)) {
            store.putState(PREFIX + origin, HELD_BY + sender);
        }
    }

    /** The nodes that this one relies on for the other copy. */
    Set<String> holders(TraceStore store) throws StorageException {
        return store.state(PREFIX).values().stream()
                .filter(state -> state.startsWith(HELD_BY))
                .map(state -> state.substring(HELD_BY.length()))
                .collect(Collectors.toSet());
    }

    /** The origins whose adopted records are still to be copied. */
    Set<String> pending(TraceStore store) throws StorageException {
        return store.state(PREFIX).entrySet().stream()
                .filter(source -> source.getValue().equals(PENDING))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** Has the records of an origin copied again, whoever held them. */
    synchronized void adoptNow(TraceStore store, String origin) throws StorageException {
        Positions.save(store, POSITION, 0);
        store.putState(PREFIX + origin, PENDING);
    }

    /** Adopts the records whose other holder is lost. */
    synchronized void adoptFrom(TraceStore store, String holder) throws StorageException {
        for (Map.Entry<String, String> source : store.state(PREFIX).entrySet()) {
            if (source.getValue().equals(HELD_BY + holder)) {
                adoptNow(store, source.getKey());
            }
        }
    }

    synchronized void markCopied(TraceStore store) throws StorageException {
        replace(store, PENDING, COPIED);
    }

    /** Called when a holder of the new copies is lost. */
    synchronized void copyAgain(TraceStore store) throws StorageException {
        Positions.save(store, POSITION, 0);
        replace(store, COPIED, PENDING);
    }

    private static void replace(TraceStore store, String from, String to) throws StorageException {
        for (Map.Entry<String, String> source : store.state(PREFIX).entrySet()) {
            if (source.getValue().equals(from)) {
                store.putState(PREFIX + source.getKey(), to);
            }
        }
    }
}
