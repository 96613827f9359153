package io.gossamer.storage.trace.internal;

import io.gossamer.storage.trace.ByteSource;
import io.gossamer.wire.internal.ByteSink;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a segment's {@link FollowedLines}, by column. Column n lies in part n modulo {@link #BUCKETS}, so a query loads only the
 * fields that it names. One more part lists the columns of each row in their order. Not thread-safe.
 */
public final class FieldColumns {
    private static final int BUCKETS = 31;
    private static final int ORDER = BUCKETS;
    public static final int PARTS = BUCKETS + 1;

    private static final int[] NO_COLUMNS = {};

    /** Loads a part by its number from 0. A part that the segment lacks is empty. */
    public interface Parts {
        ByteBuffer load(int part) throws IOException;
    }

    private final Parts parts;
    private final int rowsMax;
    private @Nullable FieldColumn[] columns = new FieldColumn[BUCKETS];
    private int @Nullable [][] columnsByRow;

    public FieldColumns(Parts parts, int rowsMax) {
        this.parts = parts;
        this.rowsMax = rowsMax;
    }

    /** Turns what a {@link FieldWriter} wrote into the parts. */
    public static List<ByteSink> transpose(ByteBuffer byRow) throws IOException {
        List<ByteSink> parts =
                Stream.generate(() -> new ByteSink(0)).limit(PARTS).toList();
        List<FieldColumn.Builder> builders = new ArrayList<>();
        ByteSink order = parts.get(ORDER);
        int previous = 0;
        for (ByteSource in = new ByteSource(byRow); in.hasMore(); ) {
            int row = in.varint32();
            order.varint(row - previous);
            previous = row;
            transposeRow(row, in, builders, order);
        }
        for (int index = 0; index < builders.size(); index++) {
            parts.get(index % BUCKETS).tail(builders.get(index).build(), 0);
        }
        return parts;
    }

    private static void transposeRow(int row, ByteSource in, List<FieldColumn.Builder> builders, ByteSink order)
            throws IOException {
        int count = in.varint32();
        order.varint(count);
        for (int field = 0; field < count; field++) {
            int index = in.varint32();
            order.varint(index);
            if (index == builders.size()) {
                builders.add(new FieldColumn.Builder(in));
            }
            builders.get(index).add(row, in);
        }
    }

    public FieldColumn column(int index) throws IOException {
        return Objects.requireNonNull(find(index));
    }

    private @Nullable FieldColumn find(int index) throws IOException {
        if (columns[index % BUCKETS] == null) {
            ByteSource in = new ByteSource(parts.load(index % BUCKETS));
            for (int at = index % BUCKETS; in.hasMore(); at += BUCKETS) {
                columns = at < columns.length ? columns : Arrays.copyOf(columns, 2 * at);
                columns[at] = new FieldColumn(new ByteSource(FieldColumn.section(in)), rowsMax);
            }
        }
        return index < columns.length ? columns[index] : null;
    }

    public List<FieldColumn> all() throws IOException {
        List<FieldColumn> all = new ArrayList<>();
        for (FieldColumn next = find(0); next != null; next = find(all.size())) {
            all.add(next);
        }
        return all;
    }

    /** The columns of a row's fields, in their order. The result must not be changed. */
    public int[] ofRow(int row) throws IOException {
        if (columnsByRow == null) {
            columnsByRow = readOrder(new ByteSource(parts.load(ORDER)));
        }
        return row < columnsByRow.length ? columnsByRow[row] : NO_COLUMNS;
    }

    private int[][] readOrder(ByteSource in) throws IOException {
        int[][] order = new int[in.hasMore() ? rowsMax : 0][];
        Arrays.fill(order, NO_COLUMNS);
        int[] previous = NO_COLUMNS;
        byte[] encoded = {};
        for (int row = 0; in.hasMore(); ) {
            row += in.varint32();
            int start = in.position();
            // Most rows have the fields of the row before, and share its array.
            if (encoded.length > 0
                    && Arrays.equals(
                            encoded,
                            0,
                            encoded.length,
                            in.array(),
                            start,
                            start + Math.min(encoded.length, in.remaining()))) {
                in.skip(encoded.length);
            } else {
                previous = readColumns(in);
                encoded = Arrays.copyOfRange(in.array(), start, in.position());
            }
            order[row] = previous;
        }
        return order;
    }

    private static int[] readColumns(ByteSource in) throws IOException {
        int[] indexes = new int[in.varint32()];
        for (int field = 0; field < indexes.length; field++) {
            indexes[field] = in.varint32();
        }
        return indexes;
    }

    /** Completes a row's record, whose body is its line so far. */
    public LogRecord.Builder addTo(LogRecord.Builder log, int row) throws IOException {
        Supplier<String> line = log.getBody()::getStringValue;
        for (int index : ofRow(row)) {
            log.addAttributes(column(index).attribute(row, line));
        }
        return ofRow(row).length == 0 ? log : FollowedLines.swapLineAndBody(log);
    }
}
