package io.gossamer.aggregate;

import com.google.protobuf.ByteString;
import io.gossamer.aggregate.link.LinkMatrix;
import io.gossamer.model.LinkId;
import io.gossamer.model.NodeId;
import io.gossamer.model.Tally;
import io.gossamer.proto.FindingRecord;
import io.gossamer.proto.SeriesReport;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** A voter's copy of the newest {@link SeriesReport} per link and target, bounded in size and age. Thread-safe. */
public final class AnalysisReports {
    /** Serialized size; the parsed form takes about five times as much. */
    public static final int BYTES_MAX = 12 << 20;

    /** With more reports than this, the evidence is rebuilt only every {@link #REBUILD_NANOS}. */
    private static final int MANY_REPORTS = 8_192;

    private static final long REBUILD_NANOS = 3_000_000_000L;

    private static final int OVERHEAD_BYTES = 50;

    private final Map<Key, Received> reports = new HashMap<>();
    private final Tally tally;
    private int bytes;
    private AnalysisEvidence built = AnalysisEvidence.NONE;
    private long builtNanos;

    private record Key(NodeId origin, ByteString to, String target) {}

    private record Received(SeriesReport report, long atNanos) {
        int size() {
            return report.getSerializedSize() + OVERHEAD_BYTES;
        }
    }

    public AnalysisReports(Tally tally) {
        this.tally = tally;
    }

    public synchronized void accept(NodeId origin, List<FindingRecord> findings, long nowNanos) {
        for (FindingRecord finding : findings) {
            SeriesReport report = finding.getReport();
            if (report.getTarget().isEmpty() && report.getTo().size() != NodeId.BYTES) {
                continue;
            }
            Key key = new Key(origin, report.getTo(), report.getTarget());
            Received before = reports.remove(key);
            bytes -= before == null ? 0 : before.size();
            // When space gets short, keep every link's verdict rather than some links' routes.
            Received received = new Received(
                    bytes > BYTES_MAX / 2 ? report.toBuilder().clearFlows().build() : report, nowNanos);
            if (bytes + received.size() > BYTES_MAX) {
                tally.count("analysis_reports_dropped", "full");
            } else {
                reports.put(key, received);
                bytes += received.size();
            }
        }
    }

    /** The reports that are still fresh. */
    public synchronized AnalysisEvidence evidence(long nowNanos) {
        if (reports.size() > MANY_REPORTS && !built.links().isEmpty() && nowNanos - builtNanos < REBUILD_NANOS) {
            return built;
        }
        reports.values().removeIf(received -> nowNanos - received.atNanos() > LinkMatrix.FRESH_NANOS);
        bytes = reports.values().stream().mapToInt(Received::size).sum();
        SortedMap<LinkId, SeriesReport> links = new TreeMap<>();
        SortedMap<String, SortedMap<NodeId, SeriesReport>> targets = new TreeMap<>();
        reports.forEach((key, received) -> {
            if (key.target().isEmpty()) {
                NodeId to = NodeId.of(key.to().toByteArray());
                if (!to.equals(key.origin())) {
                    links.put(new LinkId(key.origin(), to), received.report());
                }
            } else {
                targets.computeIfAbsent(key.target(), unseen -> new TreeMap<>()).put(key.origin(), received.report());
            }
        });
        built = new AnalysisEvidence(
                Collections.unmodifiableSortedMap(links), Collections.unmodifiableSortedMap(targets));
        builtNanos = nowNanos;
        return built;
    }
}
