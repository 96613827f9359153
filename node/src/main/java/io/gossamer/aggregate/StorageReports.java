package io.gossamer.aggregate;

import io.gossamer.model.NodeId;
import io.gossamer.model.StorageHealth;
import io.gossamer.model.Tally;
import java.time.Duration;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What each node said last of its own data directory, as a voter hears it. Every node repeats it every ten seconds, be it well or not: who
 * stops says nothing any more, neither good nor bad. Any thread; time is an argument.
 */
public final class StorageReports {
    /** One a member. */
    public static final int REPORTS_MAX = 16_384;

    static final long KEPT_NANOS = Duration.ofSeconds(35).toNanos();

    private final TreeMap<NodeId, Report> byNode = new TreeMap<>();
    private final Tally tally;

    private record Report(StorageHealth health, long receivedNanos) {}

    public StorageReports(Tally tally) {
        this.tally = tally;
    }

    /** @param node of whose data directory it is, and who says so: the caller has checked that these are one */
    public synchronized void accept(NodeId node, StorageHealth health, long receivedNanos) {
        if (byNode.size() >= REPORTS_MAX && !byNode.containsKey(node)) {
            tally.count("storage_reports_dropped", "full");
            return;
        }
        byNode.put(node, new Report(health, receivedNanos));
    }

    /** Of every node whose word is fresh. What was not repeated for {@link #KEPT_NANOS} is forgotten. */
    public synchronized SortedMap<NodeId, StorageHealth> fresh(long nowNanos) {
        byNode.values().removeIf(report -> nowNanos - report.receivedNanos() > KEPT_NANOS);
        TreeMap<NodeId, StorageHealth> fresh = new TreeMap<>();
        byNode.forEach((node, report) -> fresh.put(node, report.health()));
        return Collections.unmodifiableSortedMap(fresh);
    }
}
