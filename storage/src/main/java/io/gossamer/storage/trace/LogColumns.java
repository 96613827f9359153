package io.gossamer.storage.trace;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.WireFormat;
import io.gossamer.storage.trace.internal.DistinctLines;
import io.gossamer.storage.trace.internal.FieldColumn;
import io.gossamer.storage.trace.internal.LineProjection;
import io.gossamer.storage.trace.internal.LineValues;
import io.gossamer.storage.trace.internal.LogText;
import io.gossamer.storage.trace.internal.Needle;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Random access to the bodies and attributes of a segment's log rows, in place. Not thread-safe. */
final class LogColumns {
    private static final int BODY_TAG = LogRecord.BODY_FIELD_NUMBER << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED;

    private static final int SEVERITY_TAG = LogRecord.SEVERITY_NUMBER_FIELD_NUMBER << 3;
    private static final int SEVERITY_TEXT_TAG =
            LogRecord.SEVERITY_TEXT_FIELD_NUMBER << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED;

    private final Segment.Source source;
    private final byte[] bytes;
    private final int rows;

    /** The bounds of each row's {@link Row#remainder}. */
    private final int[] starts;

    private final int[] ends;
    private final int[] firstReference;
    private int[] references = {};
    private final int columnStart;
    private @Nullable LogDictionary dictionary;

    /** The bounds of each row's body if that is a string, and otherwise zero. */
    private final int[] bodyStarts;

    private final int[] bodyEnds;

    /** The rows with an event name, or with a body that is not a string. */
    private final BitSet structured = new BitSet();

    /** The rows whose body is absent or empty, so that their fields are their line. */
    private final BitSet bodiless = new BitSet();

    /** @param details the source's {@link Part#DETAILS} */
    LogColumns(Segment.Source source, ByteBuffer details, int rows) throws IOException {
        this.source = source;
        this.rows = rows;
        ByteSource in = new ByteSource(details);
        bytes = in.array();
        starts = new int[rows];
        ends = new int[rows];
        bodyStarts = new int[rows];
        bodyEnds = new int[rows];
        firstReference = new int[rows + 1];
        columnStart = in.position();
        for (int row = 0, at = columnStart; row < rows; row++) {
            at = locateRow(row, at);
        }
    }

    /** Returns its end. RocksDB has checked these bytes, so they are read without a {@link ByteSource}, which takes twice as long. */
    private int locateRow(int row, int start) throws IOException {
        int count = varintAt(start);
        firstReference[row + 1] = firstReference[row] + count;
        int at = afterVarint(start);
        while (count > 0) {
            count -= ~bytes[at++] >>> 31;
        }
        starts[row] = afterVarint(at);
        ends[row] = starts[row] + varintAt(at);
        if (!locateUsualBody(row)) {
            locateBody(row);
        }
        return ends[row];
    }

    private int varintAt(int start) {
        int value = 0;
        for (int at = start, shift = 0; ; at++, shift += 7) {
            value |= (bytes[at] & 0x7f) << shift;
            if (bytes[at] >= 0) {
                return value;
            }
        }
    }

    private int afterVarint(int start) {
        int at = start;
        while (bytes[at] < 0) {
            at++;
        }
        return at + 1;
    }

    /** Most records have nothing but a severity and a text. Returns false for any other. */
    private boolean locateUsualBody(int row) {
        int at = starts[row];
        int end = ends[row];
        if (at < end && bytes[at] == SEVERITY_TAG) {
            at = afterVarint(at + 1);
        }
        if (at < end && bytes[at] == SEVERITY_TEXT_TAG && bytes[at + 1] >= 0) {
            at += 2 + bytes[at + 1];
        }
        if (at + 2 >= end || bytes[at] != BODY_TAG || bytes[at + 1] == 0) {
            return false;
        }
        int value = afterVarint(at + 1);
        if (bytes[value] != EncodedAttribute.STRING_TAG) {
            return false;
        }
        int text = afterVarint(value + 1);
        if (text == end || text + varintAt(value + 1) != end) {
            return false;
        }
        bodyStarts[row] = text;
        bodyEnds[row] = end;
        return true;
    }

    /** The dictionary entries of all rows. A search that finds nothing does not need them. */
    private int[] references() throws IOException {
        if (references.length < firstReference[rows]) {
            decodeReferences();
        }
        return references;
    }

    private void decodeReferences() throws IOException {
        references = new int[firstReference[rows]];
        ByteSource in = new ByteSource(bytes, columnStart, ends[rows - 1]);
        for (int row = 0, at = 0, nextNew = 0; row < rows; row++) {
            for (int count = in.varint32(); count > 0; count--) {
                int code = in.varint32();
                references[at++] = code == 0 ? nextNew++ : code - 1;
            }
            in.skip(ends[row] - in.position());
        }
    }

    LogDictionary dictionary() throws IOException {
        if (dictionary == null) {
            dictionary = new LogDictionary(source.load(Part.ATTRIBUTES));
        }
        return dictionary;
    }

    int fieldCount(int row) {
        return firstReference[row + 1] - firstReference[row];
    }

    int entry(int row, int field) throws IOException {
        return references()[firstReference[row] + field];
    }

    private void locateBody(int row) throws IOException {
        int bodyStart = 0;
        int bodyEnd = 0;
        for (ByteSource in = new ByteSource(bytes, starts[row], ends[row]); in.hasMore(); ) {
            int tag = in.varint32();
            if (tag == BODY_TAG) {
                int outer = in.enter();
                if (!in.hasMore() || in.varint32() != EncodedAttribute.STRING_TAG) {
                    structured.set(row);
                    return;
                }
                int length = in.varint32();
                bodyStart = in.position();
                bodyEnd = bodyStart + length;
                in.leave(outer);
            } else if (tag >>> 3 == LogRecord.EVENT_NAME_FIELD_NUMBER) {
                structured.set(row);
                return;
            } else {
                in.skipField(tag);
            }
        }
        bodyStarts[row] = bodyStart;
        bodyEnds[row] = bodyEnd;
        bodiless.set(row, bodyEnd == bodyStart);
    }

    boolean isPlain(int row) {
        return bodyEnds[row] > bodyStarts[row];
    }

    boolean hasAttributes() {
        return firstReference[rows] > 0;
    }

    String line(int row) throws IOException {
        return isPlain(row)
                ? new String(bytes, bodyStarts[row], bodyEnds[row] - bodyStarts[row], UTF_8)
                : LogText.line(record(row).build());
    }

    LineValues project(int row, LineProjection projection) throws IOException {
        return isPlain(row)
                ? LineValues.of(bytes, bodyStarts[row], bodyEnds[row], projection)
                : LineValues.of(line(row), projection);
    }

    /** Gives rows the codes that a {@link FieldColumn} of their values would have. A row that is not plain is {@link FieldColumn#IN_LINE}. */
    DistinctLines encode(char[] wanted, LineProjection projection, char[] codes) {
        DistinctLines distinct = new DistinctLines(bytes, projection, wanted.length);
        for (char row : wanted) {
            codes[row] = (char)
                    (isPlain(row)
                            ? FieldColumn.FIRST_VALUE + distinct.numberOf(bodyStarts[row], bodyEnds[row])
                            : FieldColumn.IN_LINE);
        }
        return distinct;
    }

    /** Without its ids and times. */
    LogRecord.Builder record(int row) throws IOException {
        LogRecord.Builder log = LogRecord.newBuilder().mergeFrom(bytes, starts[row], ends[row] - starts[row]);
        for (int field = 0; field < fieldCount(row); field++) {
            log.addAttributes(dictionary().parse(entry(row, field)));
        }
        return log;
    }

    /**
     * The rows that may contain a needle, from one pass over the bytes of all. Some may be spans.
     *
     * @param inAttributes whether the attributes of a row that has a body count too
     */
    BitSet find(Needle needle, boolean inAttributes) throws IOException {
        BitSet found = new BitSet(rows);
        if (needle.length() == 0) {
            found.set(0, rows);
            return found;
        }
        int end = ends[rows - 1];
        for (int row = 0, hit = needle.find(bytes, starts[0], end);
                hit < end;
                hit = needle.find(bytes, ends[row], end)) {
            while (ends[row] <= hit) {
                row++;
            }
            found.set(row);
        }
        found.or(structured);
        if (needle.spansFields()) {
            found.or(bodiless);
        }
        if (hasAttributes() && (inAttributes || (!bodiless.isEmpty() && !needle.spansFields()))) {
            BitSet entries = dictionary().find(needle);
            for (int row = 0; row < rows && !entries.isEmpty(); row++) {
                if ((inAttributes || bodiless.get(row)) && hasAny(row, entries)) {
                    found.set(row);
                }
            }
        }
        return found;
    }

    private boolean hasAny(int row, BitSet entries) throws IOException {
        for (int at = firstReference[row]; at < firstReference[row + 1]; at++) {
            if (entries.get(references()[at])) {
                return true;
            }
        }
        return false;
    }

    /** The length of {@link #line} in UTF-8. */
    int lineBytes(int row) throws IOException {
        return isPlain(row) ? bodyEnds[row] - bodyStarts[row] : line(row).getBytes(UTF_8).length;
    }

    /** Returns whether the row is plain. */
    boolean hashMessage(int row, LongConsumer words) throws IOException {
        if (!structured.get(row)) {
            LogText.hashStoredWords(bytes, bodyStarts[row], bodyEnds[row], words);
            return isPlain(row);
        }
        LogRecord log = LogRecord.parser().parseFrom(bytes, starts[row], ends[row] - starts[row]);
        hashWords(Attributes.text(log.getBody()) + " " + log.getEventName(), words);
        return false;
    }

    static void hashWords(String text, LongConsumer words) {
        byte[] encoded = text.getBytes(UTF_8);
        LogText.hashStoredWords(encoded, 0, encoded.length, words);
    }
}
