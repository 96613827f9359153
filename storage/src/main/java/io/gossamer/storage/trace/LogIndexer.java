package io.gossamer.storage.trace;

import io.gossamer.storage.trace.internal.FieldColumn;
import io.gossamer.storage.trace.internal.FieldColumns;
import io.gossamer.storage.trace.internal.FollowedLines;
import io.gossamer.storage.trace.internal.LogCells;
import io.gossamer.wire.internal.ByteSink;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;

/** Builds the parts by which queries avoid reading a segment's logs: the word filter, the summary and the columns of fields. For one use. */
final class LogIndexer {
    private final Segment.Source source;
    private final LogColumns columns;
    private final List<FieldColumn> fields;
    private final List<FieldColumn> messages;
    private final LogCells.Builder cells = new LogCells.Builder();
    private final LongIntMap distinctWords;
    private final LongConsumer words;

    // The dictionary entries whose values, and whose keys, a search can see.
    private final BitSet values = new BitSet();
    private final BitSet keys = new BitSet();

    LogIndexer(Segment.Source source, int rows) throws IOException {
        this.source = source;
        columns = new LogColumns(source, source.load(Part.DETAILS), rows);
        fields = source.fields().all();
        messages = fields.stream()
                .filter(field -> field.key.equals(FollowedLines.LINE))
                .toList();
        distinctWords = new LongIntMap(4 * rows);
        words = word -> distinctWords.put(word, 0);
    }

    void addParts(Map<Integer, byte[]> parts) throws IOException {
        for (Segment segment = new Segment(source); segment.next(); ) {
            if (segment.isLog()) {
                addRow(segment);
            }
        }
        Set<String> attributeLabels = addAttributes();
        for (FieldColumn field : fields) {
            LogColumns.hashWords(field.key, words);
            field.values().forEach(value -> LogColumns.hashWords(value, words));
        }
        parts.put(Part.WORDS, TermFilter.build(distinctWords.keys()));
        ByteSink rows = new ByteSink();
        parts.put(
                Part.CELLS,
                cells.build(
                        originHashes(),
                        fields.stream().map(field -> field.label).toList(),
                        attributeLabels,
                        rows));
        parts.put(Part.CELL_ROWS, rows.toArray());
        for (int part = Part.FIELDS; part < Part.FIELDS + FieldColumns.PARTS; part++) {
            ByteSource in = new ByteSource(source.load(part));
            if (in.hasMore()) {
                parts.put(part, in.copy(in.remaining()));
            }
        }
    }

    private void addRow(Segment segment) throws IOException {
        int row = segment.row();
        boolean showsKeys = !columns.hashMessage(row, words);
        for (int field = 0; field < columns.fieldCount(row); field++) {
            values.set(columns.entry(row, field));
            if (showsKeys) {
                keys.set(columns.entry(row, field));
            }
        }
        int flags = columns.fieldCount(row) > 0 ? LogCells.ATTRIBUTES : 0;
        for (FieldColumn message : messages) {
            flags |= message.codes()[row] == FieldColumn.ABSENT ? 0 : LogCells.MESSAGE;
        }
        cells.add(
                row,
                segment.shape().origin(),
                segment.shape().kind(),
                flags,
                segment.startNanos(),
                columns.lineBytes(row));
    }

    /** Returns their labels. */
    private Set<String> addAttributes() throws IOException {
        Set<String> labels = new HashSet<>();
        for (int entry = values.nextSetBit(0); entry >= 0; entry = values.nextSetBit(entry + 1)) {
            labels.add(columns.dictionary().label(entry));
            columns.dictionary().hashValue(entry, words);
            if (keys.get(entry)) {
                columns.dictionary().hashKey(entry, words);
            }
        }
        return labels;
    }

    private List<Long> originHashes() throws IOException {
        List<Long> hashes = new ArrayList<>();
        for (ByteSource in = new ByteSource(source.load(Part.ORIGINS)); in.hasMore(); ) {
            int start = in.position();
            in.skip(in.varint32());
            in.skip(in.varint32());
            hashes.add(Hashes.of(in.array(), start, in.position() - start));
        }
        return hashes;
    }
}
