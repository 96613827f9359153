package io.gossamer.daemon.status;

import io.gossamer.core.metrics.MetricsRegistry;
import io.gossamer.core.module.Limits;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Limits of code that knows nothing of {@link Limits}, such as the membership protocol, found by the counters that it exports. */
@NullMarked
final class CountedLimits {
    private record Counted(String counter, String reason, String limit, String dropped, String remedy) {}

    private static final List<Counted> ALL = List.of(
            new Counted(
                    "records_dropped",
                    "full",
                    "12,000 members",
                    "member records dropped",
                    "the limit is fixed: forget dead members, or split the mesh (docs/scale.md)"),
            new Counted(
                    "accusations_dropped",
                    "full",
                    "pending accusations",
                    "accusations dropped",
                    "failures are detected later; the limit is fixed"),
            new Counted(
                    "dropped",
                    "queue_full",
                    "the gossip queue",
                    "gossip tasks dropped",
                    "the limit is fixed: give the daemon more CPU time"),
            new Counted(
                    "replicas_dropped",
                    "",
                    "the queue of other nodes' history",
                    "windows not copied",
                    "their nodes still have them; the limit is fixed: check this voter's disk"),
            new Counted(
                    "writes_dropped",
                    "disk_too_slow",
                    "the history's write queue",
                    "writes dropped",
                    "the limit is fixed: check the disk of node.data_dir"),
            new Counted(
                    "windows_dropped",
                    "",
                    "the analysis queue",
                    "windows not analysed",
                    "turn off analysis.anomaly_scores, or give the daemon more CPU time"),
            new Counted(
                    "alert_series_dropped",
                    "too_many",
                    "alert series in /metrics",
                    "samples left out",
                    "the limit is fixed: `gossamer alerts` lists all"));

    private CountedLimits() {}

    static void watch(Limits limits, MetricsRegistry metrics) {
        for (Counted each : ALL) {
            limits.watch(
                    each.limit(), each.dropped(), each.remedy(), () -> metrics.total(each.counter(), each.reason()));
        }
    }
}
