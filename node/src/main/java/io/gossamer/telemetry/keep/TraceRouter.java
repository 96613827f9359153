package io.gossamer.telemetry.keep;

import io.gossamer.proto.TraceNotice;
import io.gossamer.storage.trace.TraceId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * One node's part in spreading keep decisions and in the trace directory. In a small mesh a decision goes to every node. In a large one
 * holders report to a trace's two owners, which answer lookups and pass decisions on. It does no I/O: the caller delivers the batches.
 * Thread-safe.
 */
public final class TraceRouter {
    /** An entry younger than this may still lack holders. */
    public static final long SETTLE_MILLIS = 10_000;

    private static final int ENTRIES_MAX = 200_000;
    private static final int QUEUED_MAX = 200_000;
    private static final int QUEUED_PER_PEER_MAX = 20_000;

    private static final class Entry {
        List<String> holders = List.of();
        long changedMillis;
        boolean selected;

        /** An earlier entry of this trace may have had other holders. */
        boolean incomplete;
    }

    private final String self;
    private final Consumer<TraceId> keepLocally;
    private final Map<TraceId, Entry> directory = new LinkedHashMap<>();
    private final EvictedTraces evicted = new EvictedTraces();
    private final Map<String, List<TraceNotice>> outbox = new HashMap<>();
    private Placement placement;
    private Set<String> avoided = Set.of();
    private boolean large;
    private int queued;
    private long dropped;

    public TraceRouter(String self, Consumer<TraceId> keepLocally) {
        this.self = self;
        this.keepLocally = keepLocally;
        this.placement = new Placement(List.of(self));
    }

    public synchronized void setMembers(Placement members, boolean useDirectory) {
        placement = members;
        large = useDirectory;
        if (!large) {
            directory.clear();
        }
        take(peer -> Collections.binarySearch(members.nodes(), peer) < 0)
                .values()
                .forEach(this::retry);
    }

    /** Names the nodes through which no notice is to pass. */
    public synchronized void avoid(Set<String> nodes) {
        avoided = nodes;
    }

    public synchronized boolean usesDirectory() {
        return large;
    }

    /** The nodes to ask for a trace's holders; none in a small mesh. */
    public synchronized List<String> owners(TraceId trace) {
        return large ? placement.owners(trace) : List.of();
    }

    /** Reports that this node has records of a trace. */
    public synchronized void announce(TraceId trace, long nowMillis) {
        owners(trace)
                .forEach(owner ->
                        send(notice(TraceNotice.Kind.KIND_HELD, trace, owner).setHolder(self), nowMillis));
    }

    /** Asks every holder of a trace, present or future, to keep it. */
    public synchronized void select(TraceId trace, long nowMillis) {
        keepLocally.accept(trace);
        for (String node : large ? owners(trace) : placement.nodes()) {
            send(notice(large ? TraceNotice.Kind.KIND_SELECTED : TraceNotice.Kind.KIND_KEEP, trace, node), nowMillis);
        }
    }

    public synchronized void receive(TraceNotice notice, long nowMillis) {
        TraceId trace = new TraceId(notice.getTraceHigh(), notice.getTraceLow());
        if (!notice.getTo().equals(self)) {
            enqueue(notice.getTo(), notice);
            return;
        }
        switch (notice.getKind()) {
            case KIND_KEEP -> keepLocally.accept(trace);
            case KIND_HELD -> {
                Entry entry = entry(trace);
                entry.changedMillis = nowMillis;
                if (!entry.holders.contains(notice.getHolder())) {
                    entry.holders = List.copyOf(Stream.concat(
                                    entry.holders.stream(),
                                    Stream.of(notice.getHolder().intern()))
                            .sorted()
                            .toList());
                }
                if (entry.selected) {
                    send(notice(TraceNotice.Kind.KIND_KEEP, trace, notice.getHolder()), nowMillis);
                }
            }
            case KIND_SELECTED -> {
                Entry entry = entry(trace);
                if (!entry.selected) {
                    entry.selected = true;
                    entry.holders.forEach(holder -> send(notice(TraceNotice.Kind.KIND_KEEP, trace, holder), nowMillis));
                }
            }
            default -> {}
        }
    }

    /** This owner's answer to a lookup: the sorted holders, or nothing if it cannot tell. */
    public synchronized List<String> holders(TraceId trace, long nowMillis) {
        Entry entry = directory.get(trace);
        return entry == null || entry.incomplete || nowMillis - entry.changedMillis < SETTLE_MILLIS
                ? List.of()
                : entry.holders;
    }

    /** The holders if both owners name the same ones. Otherwise one has missed something, and the lookup must ask all nodes. */
    public static Optional<List<String>> agreed(List<List<String>> answers) {
        return answers.size() == 2
                        && !answers.get(0).isEmpty()
                        && answers.get(0).equals(answers.get(1))
                ? Optional.of(answers.get(0))
                : Optional.empty();
    }

    /** Removes and returns the batches of the peers that are ready for one. */
    public synchronized Map<String, List<TraceNotice>> take(Predicate<String> ready) {
        Map<String, List<TraceNotice>> batches = new HashMap<>(outbox);
        batches.keySet().removeIf(ready.negate());
        outbox.keySet().removeAll(batches.keySet());
        batches.values().forEach(batch -> queued -= batch.size());
        return batches;
    }

    /** Queues an undelivered batch again, by a route that is not avoided. */
    public synchronized void retry(List<TraceNotice> batch) {
        for (TraceNotice notice : batch) {
            if (Collections.binarySearch(placement.nodes(), notice.getTo()) >= 0) {
                enqueue(nextHop(notice.getTo()), notice);
            }
        }
    }

    /** The number of notices lost to full queues. */
    public synchronized long dropped() {
        return dropped;
    }

    private Entry entry(TraceId trace) {
        Entry entry = directory.computeIfAbsent(trace, key -> {
            Entry added = new Entry();
            added.incomplete = evicted.mayContain(trace);
            return added;
        });
        if (directory.size() > ENTRIES_MAX) {
            TraceId oldest = directory.keySet().iterator().next();
            directory.remove(oldest);
            evicted.add(oldest);
        }
        return entry;
    }

    private void send(TraceNotice.Builder notice, long nowMillis) {
        if (notice.getTo().equals(self)) {
            receive(notice.build(), nowMillis);
        } else {
            enqueue(nextHop(notice.getTo()), notice.build());
        }
    }

    private String nextHop(String to) {
        return large ? placement.nextHop(self, to, avoided) : to;
    }

    /** When the outbox is full, short queues still grow: unreachable peers must not block notices to the others. */
    private void enqueue(String peer, TraceNotice notice) {
        List<TraceNotice> batch = outbox.computeIfAbsent(peer, key -> new ArrayList<>());
        if (batch.size() >= QUEUED_PER_PEER_MAX
                || queued >= QUEUED_MAX
                        && batch.size() >= QUEUED_MAX / placement.nodes().size()) {
            dropped++;
        } else {
            batch.add(notice);
            queued++;
        }
    }

    private static TraceNotice.Builder notice(TraceNotice.Kind kind, TraceId trace, String to) {
        return TraceNotice.newBuilder()
                .setKind(kind)
                .setTraceHigh(trace.high())
                .setTraceLow(trace.low())
                .setTo(to);
    }
}
