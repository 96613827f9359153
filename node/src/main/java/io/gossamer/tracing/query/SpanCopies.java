package io.gossamer.tracing.query;

import io.gossamer.proto.SpanTotals.Table;
import io.gossamer.telemetry.query.QueryRun;
import io.gossamer.telemetry.spans.SpanNode;
import io.gossamer.text.Escape;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Corrects summed summaries for spans that were sent to several nodes. Every node samples the same traces, so joining the samples by id
 * shows what share of a service's stored spans are copies. A service too rare to be in the sample is not corrected.
 */
final class SpanCopies {
    /** Rows of a sample. */
    private static final class Share {
        long stored;
        long distinct;
    }

    private record Name(String service, String operation) {}

    private final Map<String, Share> requests = new HashMap<>();
    private final Map<Name, Share> operations = new HashMap<>();

    private SpanCopies() {}

    /** Reads a sample of at most about {@code spansMax} spans, unless every row of the totals comes from a single node. */
    static void discount(QueryRun run, SpanCounts counts, double spansMax, Totals totals) {
        if (totals.rows.values().stream().allMatch(tally -> tally.hosts().size() < 2)) {
            return;
        }
        SpanCopies copies = new SpanCopies();
        StatsScan.sample(
                run,
                counts.holders,
                counts.occupied(),
                counts.oneIn(spansMax),
                (range, id, tree) -> tree.spans().stream()
                        .filter(span -> range.contains(span.startNanos) && totals.covers(span))
                        .forEach(copies::add));
        Set<String> corrected = copies.apply(totals);
        if (!corrected.isEmpty()) {
            run.warn("Spans of " + Escape.truncate(String.join(", ", corrected), 500)
                    + " were sent to several nodes, so their counts are estimates. Send each span to one node.");
        }
    }

    private void add(SpanNode span) {
        add(operations.computeIfAbsent(new Name(span.service, span.operation), absent -> new Share()), span);
        if (span.isEntry()) {
            add(requests.computeIfAbsent(span.service, absent -> new Share()), span);
        }
    }

    private static void add(Share share, SpanNode span) {
        share.stored += span.copies;
        share.distinct++;
    }

    /** Returns the services whose counts changed. */
    private Set<String> apply(Totals totals) {
        // A time series is that of the one service that was asked for, and its rows do not name it.
        Share series = requests.size() == 1 ? requests.values().iterator().next() : null;
        Set<String> corrected = new TreeSet<>();
        totals.rows.forEach((key, tally) -> {
            Share share = key.table() == Table.TABLE_SERIES ? series : requests.get(key.service());
            if (key.table() == Table.TABLE_OPERATIONS) {
                share = operations.getOrDefault(new Name(key.service(), key.name()), share);
            }
            if (share != null && share.distinct < share.stored && tally.hosts().size() > 1) {
                tally.scale(share.distinct, share.stored);
                if (key.table() != Table.TABLE_SERIES) {
                    corrected.add(key.service());
                }
            }
        });
        return corrected;
    }
}
