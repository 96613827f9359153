package io.gossamer.storage.trace;

import com.google.protobuf.ByteString;
import io.gossamer.storage.trace.internal.FieldColumn;
import io.gossamer.storage.trace.internal.FieldColumns;
import io.gossamer.storage.trace.internal.FollowedLines;
import io.gossamer.storage.trace.internal.LineProjection;
import io.gossamer.storage.trace.internal.LineValues;
import io.gossamer.storage.trace.internal.LogCells;
import io.gossamer.storage.trace.internal.LogRow;
import io.gossamer.storage.trace.internal.LogText;
import io.gossamer.storage.trace.internal.Needle;
import io.gossamer.storage.trace.internal.ScanBuffer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The log rows of one segment, in any order. A column is loaded when a row first needs it. Not thread-safe. */
final class LogCursor implements LogRow {
    private static final String MESSAGE_LABEL = LogText.labelName(FollowedLines.LINE);

    private final SegmentRef ref;
    private final long firstPosition;
    private final ScanBuffer buffer;
    private final Map<Needle, BitSet> candidates = new HashMap<>();
    private final List<Origin> origins = new ArrayList<>();
    private final Map<String, Optional<IntFunction<String>>> common = new HashMap<>();
    private final BitSet untimed = new BitSet();
    private final Map<String, List<FieldColumn>> columnsByLabel = new HashMap<>();
    private final Supplier<String> lineOfRow = this::line;
    private final FieldColumns fields;
    private final @Nullable LogCells summary;

    /** Null for an erased row. */
    private Segment.@Nullable Shape[] shapes = {};

    /** Two per row: the time and the observed time. */
    private long[] times = {};

    /** Three per row: the halves of the trace id, and the span id. Empty if all are zero. */
    private long[] ids = {};

    private @Nullable LogColumns columns;
    private int row;

    // Of the current row, once they have been asked for.
    private @Nullable String line;
    private @Nullable List<FieldColumn> rowFields;

    LogCursor(SegmentRef snapshot, @Nullable LogCells summary, long firstPosition, ScanBuffer buffer) {
        this.buffer = buffer;
        ref = snapshot;
        this.summary = summary;
        this.firstPosition = firstPosition;
        fields = ref.source().fields();
    }

    List<Origin> origins() throws IOException {
        if (origins.isEmpty()) {
            for (ByteSource in = new ByteSource(ref.source().load(Part.ORIGINS)); in.hasMore(); ) {
                origins.add(OriginCache.read(in));
            }
        }
        return origins;
    }

    /** Must be called before a row's shape, times or ids are read. */
    void loadRows() {
        try {
            if (shapes.length == 0) {
                decodeRows();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void decodeRows() throws IOException {
        shapes = new Segment.Shape[ref.info().rows()];
        times = new long[2 * shapes.length];
        for (Segment segment = new Segment(ref.source()); segment.next(); ) {
            int index = segment.row();
            shapes[index] = segment.shape();
            times[2 * index] = segment.startNanos();
            times[2 * index + 1] = segment.observedNanos();
            if (!segment.timed()) {
                untimed.set(index);
            }
            if ((segment.traceHigh() | segment.traceLow() | segment.spanId()) != 0) {
                ids = ids.length == 0 ? new long[3 * shapes.length] : ids;
                ids[3 * index] = segment.traceHigh();
                ids[3 * index + 1] = segment.traceLow();
                ids[3 * index + 2] = segment.spanId();
            }
        }
    }

    LogCursor moveTo(int index) {
        row = index;
        line = null;
        rowFields = null;
        return this;
    }

    boolean isLog() {
        return shapes[row] != null && shape().log();
    }

    Segment.Shape shape() {
        return Objects.requireNonNull(shapes[row]);
    }

    /** The columns of followed lines that have a label. There is rarely more than one. */
    List<FieldColumn> columnsOf(String label) {
        try {
            List<FieldColumn> found = columnsByLabel.get(label);
            if (found == null) {
                found = summary == null ? fields.all() : listedColumns(summary, label);
                found.removeIf(column -> !column.label.equals(label));
                columnsByLabel.put(label, found);
            }
            return found;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<FieldColumn> listedColumns(LogCells cells, String label) throws IOException {
        List<FieldColumn> listed = new ArrayList<>();
        for (int index = cells.nextColumn(label, 0); index >= 0; index = cells.nextColumn(label, index + 1)) {
            listed.add(fields.column(index));
        }
        return listed;
    }

    /** Empty unless the row is a followed line. */
    private List<FieldColumn> rowFields() throws IOException {
        if (rowFields == null) {
            rowFields = new ArrayList<>();
            for (int index : fields.ofRow(row)) {
                if (!fields.column(index).key.equals(FollowedLines.LINE)) {
                    rowFields.add(fields.column(index));
                }
            }
        }
        return rowFields;
    }

    String textIn(FieldColumn column) {
        try {
            return column.text(row, lineOfRow);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    int lineBytes() {
        try {
            return columns().lineBytes(row);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private @Nullable FieldColumn messageColumn() {
        try {
            for (FieldColumn column : columnsOf(MESSAGE_LABEL)) {
                if (column.key.equals(FollowedLines.LINE) && column.codes()[row] != FieldColumn.ABSENT) {
                    return column;
                }
            }
            return null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public boolean isParsedJson() {
        return messageColumn() != null;
    }

    @Override
    public String message() {
        FieldColumn column = messageColumn();
        if (column == null) {
            return line();
        }
        String body = textIn(column);
        return body.isEmpty() ? LogText.line(entry().log()) : body;
    }

    LogColumns columns() {
        try {
            if (columns == null) {
                columns = new LogColumns(
                        ref.source(),
                        ref.source().load(Part.DETAILS, buffer),
                        ref.info().rows());
            }
            return columns;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    BitSet rowsWith(Needle needle) {
        try {
            BitSet rows = candidates.get(needle);
            if (rows == null) {
                rows = needle.isInLine() ? findInLines(needle) : findAnywhere(needle);
                candidates.put(needle, rows);
            }
            return rows;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private BitSet findInLines(Needle needle) throws IOException {
        return columns()
                .find(needle, columns().hasAttributes() && origins().stream().anyMatch(FollowedLines::lackLines));
    }

    private BitSet findAnywhere(Needle needle) throws IOException {
        BitSet rows = columns().find(needle, true);
        for (FieldColumn column : fields.all()) {
            column.find(needle, rows);
        }
        return rows;
    }

    @Override
    public boolean mayContain(Needle needle) {
        return rowsWith(needle).get(row);
    }

    @Override
    public long timeNanos() {
        return times[2 * row];
    }

    @Override
    public long observedNanos() {
        return times[2 * row + 1];
    }

    @Override
    public long position() {
        return firstPosition + row;
    }

    @Override
    public int severity() {
        return shape().kind();
    }

    @Override
    public TraceId traceId() {
        return ids.length == 0 ? new TraceId(0, 0) : new TraceId(ids[3 * row], ids[3 * row + 1]);
    }

    @Override
    public long spanId() {
        return ids.length == 0 ? 0 : ids[3 * row + 2];
    }

    @Override
    public String line() {
        try {
            if (line == null) {
                line = columns().line(row);
            }
            return line;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public LineValues project(LineProjection projection) {
        try {
            return columns().project(row, projection);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public boolean isPlain() {
        return columns().isPlain(row);
    }

    @Override
    public String field(String label) {
        List<FieldColumn> own = columnsOf(label);
        if (own.size() > 1) {
            return searchFields(label);
        }
        String text = own.isEmpty() ? "" : textIn(own.get(0));
        return text.isEmpty() ? attribute(label) : text;
    }

    private String attribute(String label) {
        Optional<IntFunction<String>> column = commonColumn(label);
        if (column.isPresent()) {
            String text = column.get().apply(row);
            // Several keys can have one label only if it has an underscore.
            if (!text.isEmpty() || label.indexOf('_') < 0) {
                return text;
            }
        }
        return columns().fieldCount(row) == 0 ? "" : searchFields(label);
    }

    private Optional<IntFunction<String>> commonColumn(String label) {
        try {
            Optional<IntFunction<String>> column = common.get(label);
            if (column == null) {
                column = CommonAttributes.read(ref.source().load(Part.COMMON), label);
                common.put(label, column);
            }
            return column;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public int fieldCount() {
        try {
            return columns().fieldCount(row) + rowFields().size();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public String fieldLabel(int field) {
        try {
            return rowFields().isEmpty()
                    ? columns().dictionary().label(columns().entry(row, field))
                    : rowFields().get(field).label;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public String fieldText(int field) {
        try {
            return rowFields().isEmpty()
                    ? columns().dictionary().text(columns().entry(row, field))
                    : textIn(rowFields().get(field));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public boolean fieldIsString(int field) {
        try {
            return rowFields().isEmpty()
                    ? columns().dictionary().isString(columns().entry(row, field))
                    : rowFields().get(field).isString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public LogEntry entry() {
        try {
            return new LogEntry(
                    origins().get(shape().origin()),
                    fields.addTo(columns().record(row), row)
                            .setTraceId(
                                    traceId().isZero()
                                            ? ByteString.EMPTY
                                            : traceId().bytes())
                            .setSpanId(Ids.toBytes(spanId()))
                            .setTimeUnixNano(untimed.get(row) ? 0 : timeNanos())
                            .setObservedTimeUnixNano(observedNanos())
                            .build());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
