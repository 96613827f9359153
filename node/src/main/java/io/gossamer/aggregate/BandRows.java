package io.gossamer.aggregate;

import io.gossamer.linkstate.LinkRow;
import io.gossamer.linkstate.LinkStateTable;
import io.gossamer.linkstate.RowList;
import io.gossamer.model.LinkState;
import io.gossamer.model.NodeId;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Turns the gossiped rows (T0) into what detectors look up by peer. A row is turned once a version; only its age is new each
 * time. One thread.
 */
public final class BandRows {
    private final Map<NodeId, Indexed> byOrigin = new HashMap<>();

    private record Indexed(
            long order,
            SortedMap<NodeId, LinkState> outbound,
            SortedMap<NodeId, Boolean> heard,
            SortedSet<NodeId> deaf,
            List<NodeId> down) {}

    /** {@code rows}: all that are held now; origins that are not among them are let go. */
    public SortedMap<NodeId, BandRow> of(List<LinkStateTable.Received> rows, long nowNanos) {
        TreeMap<NodeId, BandRow> bands = new TreeMap<>();
        for (int i = 0; i < rows.size(); i++) {
            RowList.Header header = rows instanceof RowList encoded ? encoded.header(i) : headerOf(rows.get(i));
            Indexed indexed = byOrigin.get(header.origin());
            if (indexed == null || indexed.order != header.order()) {
                indexed = index(rows.get(i).row());
                byOrigin.put(header.origin(), indexed);
            }
            long age = Math.max(0, nowNanos - header.receivedAtNanos());
            bands.put(
                    header.origin(),
                    new BandRow(header.origin(), age, indexed.outbound, indexed.heard, indexed.deaf, indexed.down));
        }
        if (byOrigin.size() > bands.size()) {
            byOrigin.keySet().retainAll(bands.keySet());
        }
        return bands;
    }

    private static RowList.Header headerOf(LinkStateTable.Received received) {
        return new RowList.Header(received.row().origin(), received.row().order(), received.receivedAtNanos());
    }

    private static Indexed index(LinkRow row) {
        TreeMap<NodeId, LinkState> outbound = new TreeMap<>();
        TreeMap<NodeId, Boolean> heard = new TreeMap<>();
        row.outbound().forEach(link -> outbound.put(link.to(), link.state()));
        TreeSet<NodeId> deaf = new TreeSet<>();
        for (LinkRow.Inbound link : row.inbound()) {
            heard.put(link.from(), link.heard());
            if (link.deaf()) {
                deaf.add(link.from());
            }
        }
        return new Indexed(
                row.order(),
                Collections.unmodifiableSortedMap(outbound),
                Collections.unmodifiableSortedMap(heard),
                Collections.unmodifiableSortedSet(deaf),
                BandRow.downOf(outbound));
    }
}
