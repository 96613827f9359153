package io.gossamer.swim;

import io.gossamer.linkstate.LinkStateTable;
import io.gossamer.model.NodeId;
import io.gossamer.wire.record.MemberRecord;
import io.gossamer.wire.record.RowFilter;
import io.gossamer.wire.record.Update;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * News in flight. In a mesh of thousands some hundreds of rows are at any time on their way to everybody, so two members nearly
 * always differ, in rows that came in the last minute. Comparing these first, by filters of ten bits a row, costs a
 * hundredth of comparing everything.
 *
 * <p>While much is new at once, as when a partition has healed, records are on their way, too, and what is old on one side is news on the
 * other: then the filters speak of all that is held.
 */
final class RecentNews {
    private static final int RECORDS_MAX = 4096;

    /** Who has a record longer than that has told all others of it. */
    private static final long OFFERED_NANOS = 60_000_000_000L;

    private final SwimState state;
    private ArrayDeque<Received> records = new ArrayDeque<>();

    private record Received(NodeId id, long incarnation, long nanos) {}

    RecentNews(SwimState state) {
        this.state = state;
    }

    void received(MemberRecord record) {
        forgetOld();
        if (records.size() >= RECORDS_MAX) {
            records.remove();
        }
        records.add(new Received(record.id(), record.incarnation(), state.nowNanos));
    }

    private void forgetOld() {
        while (!records.isEmpty() && state.nowNanos - records.peek().nanos > OFFERED_NANOS) {
            records.remove();
        }
        if (records.isEmpty()) {
            // It never gives back its room by itself.
            records = new ArrayDeque<>();
        }
    }

    /** @param whole of all rows and records; else of the rows that came lately */
    RowFilter filter(boolean whole) {
        forgetOld();
        int salt = state.random.nextInt();
        if (!whole) {
            return RowFilter.of(salt, state.links.receivedLately(state.nowNanos), false);
        }
        List<RowFilter.Row> held = state.links.held();
        state.table.all().forEach(entry -> held.add(RowFilter.Row.of(entry.record)));
        return RowFilter.of(salt, held, true);
    }

    /** Records first, and of each the newest first, as far as a frame has room: the oldest have had the most other chances. */
    List<Update> lacking(RowFilter theirs) {
        Deltas lacking = new Deltas(state);
        if (theirs.whole() && !addRecords(theirs, lacking)) {
            return lacking.updates();
        }
        List<Update> rows = state.massReturn.isOn()
                // links come back with their members, and older rows are written anew
                ? state.links.recent(state.nowNanos, state.influx.massSinceNanos())
                : state.links.recent(state.nowNanos);
        for (int i = rows.size() - 1; i >= 0; i--) {
            Update row = rows.get(i);
            if (!theirs.mayHold(LinkStateTable.row(row)) && !lacking.add(List.of(row))) {
                break;
            }
        }
        return lacking.updates();
    }

    /** False: no room for all. */
    private boolean addRecords(RowFilter theirs, Deltas lacking) {
        List<MemberEntry> news = new ArrayList<>();
        state.entry(state.self).ifPresent(news::add);
        forgetOld();
        records.descendingIterator()
                .forEachRemaining(received -> state.entry(received.id())
                        .filter(entry -> entry.incarnation() == received.incarnation())
                        .ifPresent(news::add));
        for (MemberEntry entry : news) {
            if (!theirs.mayHold(RowFilter.Row.of(entry.record)) && !lacking.addRecord(entry)) {
                return false;
            }
        }
        return true;
    }
}
