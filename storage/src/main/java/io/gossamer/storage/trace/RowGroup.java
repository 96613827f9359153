package io.gossamer.storage.trace;

import io.gossamer.storage.trace.internal.FieldColumn;
import io.gossamer.storage.trace.internal.LineProjection;
import io.gossamer.storage.trace.internal.LineValues;
import io.gossamer.storage.trace.internal.LogCells;
import io.gossamer.storage.trace.internal.LogRow;
import io.gossamer.storage.trace.internal.LogScan;
import io.gossamer.storage.trace.internal.Needle;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Rows of one cell that agree in some respects. It reads as its first row, and notes whatever is read in which the others may differ. */
final class RowGroup implements LogRow, LogScan.Group {
    /** Each division runs the pipeline again and recurses, so a query with more filters than this is faster row by row. */
    private static final int DIVISIONS_MAX = 16;

    private final LogCells cell;
    private final LogCursor cursor;
    private final int lines;
    private final Supplier<char[]> members;
    private char[] rows = {};
    private int first;

    /** What the rows agree in, besides their cell. */
    final @Nullable Agreement agreement;

    /** The first other aspect that was read, unless {@link #readSingleRow} was set before. */
    @Nullable
    Object difference;

    /** Whether something was read by which the rows cannot be divided, such as the time. Never for a group of one row. */
    boolean readSingleRow;

    /**
     * A list of aspects. An aspect is the label of a field, a {@link Needle} or a {@link LineProjection}.
     *
     * @param values those of a projection
     */
    record Agreement(
            Object aspect,
            @Nullable LineValues values,
            @Nullable Agreement earlier) {}

    /** The first row is -1 if it is not known without the members. */
    RowGroup(
            LogCells cell,
            LogCursor cursor,
            @Nullable Agreement agreement,
            int lines,
            int first,
            Supplier<char[]> members) {
        this.cell = cell;
        this.cursor = cursor;
        this.agreement = agreement;
        this.lines = lines;
        this.first = first;
        this.members = members;
    }

    /** Notes a read. Returns null unless the rows are known to agree. */
    @SuppressWarnings("ReferenceEquality") // identity is meant
    private @Nullable Agreement read(Object aspect) {
        int divisions = 0;
        for (Agreement each = agreement; each != null; each = each.earlier(), divisions++) {
            if (each.aspect() == aspect || (aspect instanceof String label && label.equals(each.aspect()))) {
                return each;
            }
        }
        if (difference == null && !readSingleRow && lines > 1) {
            readSingleRow = divisions == DIVISIONS_MAX;
            difference = readSingleRow ? null : aspect;
        }
        return null;
    }

    char[] rows() {
        if (rows.length == 0) {
            rows = members.get();
        }
        return rows;
    }

    private LogCursor atFirst() {
        first = first < 0 ? rows()[0] : first;
        return cursor.moveTo(first);
    }

    private LogCursor single() {
        readSingleRow = lines > 1;
        return atFirst();
    }

    private LogCursor decoded() {
        cursor.loadRows();
        return single();
    }

    @Override
    public long bytes() {
        if (lines == cell.lines) {
            return cell.bytes;
        }
        long bytes = 0;
        for (char row : rows()) {
            bytes += cursor.moveTo(row).lineBytes();
        }
        return bytes;
    }

    @Override
    public String field(String label) {
        if (!cell.mayHave(label)) {
            return "";
        }
        read(label);
        FieldColumn column = columnOf(label);
        return column == null ? atFirst().field(label) : atFirst().textIn(column);
    }

    /** The one column that has a field for all these rows, if there is one. */
    @Nullable
    FieldColumn columnOf(String label) {
        List<FieldColumn> columns = (cell.flags & LogCells.ATTRIBUTES) == 0 ? cursor.columnsOf(label) : List.of();
        return columns.size() == 1 ? columns.get(0) : null;
    }

    @Override
    public int lines() {
        return lines;
    }

    @Override
    public int severity() {
        return cell.severity;
    }

    @Override
    public boolean isParsedJson() {
        return (cell.flags & LogCells.MESSAGE) != 0;
    }

    @Override
    public long timeNanos() {
        return decoded().timeNanos();
    }

    @Override
    public long observedNanos() {
        return decoded().observedNanos();
    }

    @Override
    public TraceId traceId() {
        return decoded().traceId();
    }

    @Override
    public long spanId() {
        return decoded().spanId();
    }

    @Override
    public String message() {
        return decoded().message();
    }

    @Override
    public LogEntry entry() {
        return decoded().entry();
    }

    @Override
    public long position() {
        return single().position();
    }

    @Override
    public String line() {
        return single().line();
    }

    @Override
    public LineValues project(LineProjection projection) {
        Agreement known = read(projection);
        LineValues values = known == null ? null : known.values();
        return values == null ? atFirst().project(projection) : values;
    }

    /** Only plain rows are grouped by a projection. */
    @Override
    public boolean isPlain() {
        for (Agreement each = agreement; each != null; each = each.earlier()) {
            if (each.values() != null) {
                return true;
            }
        }
        return single().isPlain();
    }

    @Override
    public int fieldCount() {
        return single().fieldCount();
    }

    @Override
    public String fieldLabel(int field) {
        return single().fieldLabel(field);
    }

    @Override
    public String fieldText(int field) {
        return single().fieldText(field);
    }

    @Override
    public boolean fieldIsString(int field) {
        return single().fieldIsString(field);
    }

    @Override
    public boolean mayContain(Needle needle) {
        if (cursor.rowsWith(needle).isEmpty()) {
            return false;
        }
        read(needle);
        return atFirst().mayContain(needle);
    }
}
