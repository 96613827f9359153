package io.gossamer.cluster.history;

import com.google.protobuf.util.Timestamps;
import io.gossamer.bench.history.GeneratedHistory;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.model.LinkId;
import io.gossamer.model.NodeId;
import io.gossamer.proto.PastIncident;
import io.gossamer.proto.SeriesEnd;
import io.gossamer.storage.archive.HistoryArchive;
import io.gossamer.storage.database.StorageException;
import java.util.ArrayList;
import java.util.List;

/**
 * Thirty days of three nodes in half-hour windows, and the ten days before them. In the thirty days:
 *
 * <ul>
 *   <li>day 5: n1 → n3 and n3 → n1 are down for 6 hours
 *   <li>days 10 and 11: nothing is measured
 *   <li>day 15: n2 measures nothing
 *   <li>day 20: n2 → n3 loses one probe in ten and takes twice as long
 *   <li>day 25: the target is down for 1 hour
 * </ul>
 */
final class KnownMonth {
    static final long HOUR = 3_600_000;
    static final long DAY = 24 * HOUR;
    static final long END = System.currentTimeMillis() / DAY * DAY - DAY;
    static final long START = END - 30 * DAY;
    static final String AWKWARD_TEXT = "=1+1, \"<script>\" Магазин 東京 Ελλάδα";
    private static final int WINDOW = 1_800_000;
    private static final NodeId TARGET = new NodeId(7, 7);

    private KnownMonth() {}

    static void write(List<DaemonProcess> nodes) throws Exception {
        List<NodeId> ids = new ArrayList<>();
        for (DaemonProcess node : nodes) {
            ids.add(GeneratedHistory.identity(node.dataDir()));
        }
        for (int from = 0; from < 3; from++) {
            try (GeneratedHistory history = new GeneratedHistory(nodes.get(from).dataDir())) {
                for (long at = START - 10 * DAY; at < END; at += WINDOW) {
                    if (!during(at, 10, 48) && !(from == 1 && during(at, 15, 24))) {
                        writeWindow(history, ids, from, at);
                    }
                }
                if (from < 2) { // n3 has no archive, like a node that is upgraded
                    writeRecords(history);
                }
            }
        }
    }

    private static void writeWindow(GeneratedHistory history, List<NodeId> ids, int from, long at)
            throws StorageException {
        for (int to = 0; to < 3; to++) {
            boolean down = from + to == 2 && during(at, 5, 6);
            boolean slow = from == 1 && to == 2 && during(at, 20, 24);
            if (to != from) {
                history.add(
                        new LinkId(ids.get(from), ids.get(to)),
                        at,
                        WINDOW,
                        down ? 10 : slow ? 1 : 0,
                        from + to == 1 ? 2 : slow ? 160 : 80);
            }
        }
        if (from == 0) {
            history.add(new LinkId(ids.get(0), TARGET), at, WINDOW, during(at, 25, 1) ? 10 : 0, 120);
        }
    }

    private static boolean during(long at, int day, int hours) {
        return at >= START + day * DAY && at < START + day * DAY + hours * HOUR;
    }

    private static void writeRecords(GeneratedHistory history) throws StorageException {
        try (HistoryArchive archive = history.openArchive()) {
            archive.catalog()
                    .put(SeriesEnd.newBuilder()
                            .setId(TARGET.toString())
                            .setName("shop")
                            .setTarget(true)
                            .build());
            incident(archive, -3, 1, "link_rtt", "n1 → n2", "RTT from n1 to n2 has risen");
            incident(archive, 5, 6, "link_down", "n1 ↔ n3", "The link between n1 and n3 is down");
            incident(archive, 20, 24, "link_loss", "n2 → n3", "10% packet loss: שלום, مرحبا, 서울");
            incident(archive, 25, 1, "target_down", "shop", AWKWARD_TEXT);
        }
    }

    private static void incident(
            HistoryArchive archive, int day, int hours, String rule, String subject, String summary)
            throws StorageException {
        long at = START + day * DAY;
        archive.incidents()
                .put(
                        at,
                        rule,
                        PastIncident.newBuilder()
                                .setId(rule)
                                .setRule(rule)
                                .setSeverity(rule.endsWith("down") ? "critical" : "warning")
                                .setSubject(subject)
                                .setSummary(summary)
                                .setSilenced(day == 20)
                                .setFiringAt(Timestamps.fromMillis(at))
                                .setResolvedAt(Timestamps.fromMillis(at + hours * HOUR))
                                .setResolveReason("recovered")
                                .build()
                                .toByteArray());
    }
}
