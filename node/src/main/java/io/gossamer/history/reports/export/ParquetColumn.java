package io.gossamer.history.reports.export;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.CodedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Instant;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.apache.parquet.format.ColumnChunk;
import org.apache.parquet.format.ColumnMetaData;
import org.apache.parquet.format.CompressionCodec;
import org.apache.parquet.format.ConvertedType;
import org.apache.parquet.format.DataPageHeader;
import org.apache.parquet.format.Encoding;
import org.apache.parquet.format.FieldRepetitionType;
import org.apache.parquet.format.LogicalType;
import org.apache.parquet.format.MicroSeconds;
import org.apache.parquet.format.PageHeader;
import org.apache.parquet.format.PageType;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.format.TimeUnit;
import org.apache.parquet.format.TimestampType;
import org.apache.parquet.format.Type;
import org.apache.parquet.format.Util;
import org.jspecify.annotations.Nullable;

/** One optional Parquet column: version 1 data pages with plain values and bit-packed definition levels, compressed with gzip. */
final class ParquetColumn {
    private static final int PAGE_BYTES = 30_000;
    private static final int PAGE_ROWS = 20_000;
    private static final List<Encoding> ENCODINGS = List.of(Encoding.PLAIN, Encoding.RLE);

    private final Column column;
    private final ByteArrayOutputStream values = new ByteArrayOutputStream();
    private final ByteArrayOutputStream pages = new ByteArrayOutputStream();
    private final BitSet defined = new BitSet();
    private final BitSet flags = new BitSet();
    private int flagCount;
    private int pageRows;
    private long uncompressedBytes;

    ParquetColumn(Column column) {
        this.column = column;
    }

    SchemaElement schema() {
        SchemaElement element = new SchemaElement(column.name()).setRepetition_type(FieldRepetitionType.OPTIONAL);
        return switch (column.type()) {
            case TEXT -> element.setType(Type.BYTE_ARRAY).setConverted_type(ConvertedType.UTF8);
            case INTEGER -> element.setType(Type.INT64);
            case DECIMAL -> element.setType(Type.DOUBLE);
            case BOOLEAN -> element.setType(Type.BOOLEAN);
            case TIME ->
                element.setType(Type.INT64)
                        .setConverted_type(ConvertedType.TIMESTAMP_MICROS)
                        .setLogicalType(
                                LogicalType.TIMESTAMP(new TimestampType(true, TimeUnit.MICROS(new MicroSeconds()))));
        };
    }

    void add(@Nullable Object value) throws IOException {
        if (value != null) {
            defined.set(pageRows);
            switch (column.type()) {
                case TEXT -> {
                    byte[] text = ((String) value).getBytes(UTF_8);
                    writeLittleEndian(values, text.length, Integer.BYTES);
                    values.writeBytes(text);
                }
                case INTEGER -> writeLittleEndian(values, (Long) value, Long.BYTES);
                case DECIMAL -> writeLittleEndian(values, Double.doubleToLongBits((Double) value), Long.BYTES);
                case BOOLEAN -> flags.set(flagCount++, (Boolean) value);
                case TIME -> {
                    Instant time = (Instant) value;
                    writeLittleEndian(values, time.getEpochSecond() * 1_000_000 + time.getNano() / 1000, Long.BYTES);
                }
            }
        }
        if (++pageRows == PAGE_ROWS || values.size() >= PAGE_BYTES) {
            closePage();
        }
    }

    private void closePage() throws IOException {
        byte[] levels = packed(defined, pageRows);
        int runHeader = levels.length << 1 | 1; // one bit-packed run of this many groups of eight
        ByteArrayOutputStream page = new ByteArrayOutputStream();
        CodedOutputStream coded = CodedOutputStream.newInstance(page);
        coded.writeFixed32NoTag(CodedOutputStream.computeUInt32SizeNoTag(runHeader) + levels.length);
        coded.writeUInt32NoTag(runHeader);
        coded.flush();
        page.writeBytes(levels);
        page.writeBytes(packed(flags, flagCount));
        values.writeTo(page);

        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (OutputStream zip = new GZIPOutputStream(compressed)) {
            page.writeTo(zip);
        }
        int before = pages.size();
        Util.writePageHeader(
                new PageHeader(PageType.DATA_PAGE, page.size(), compressed.size())
                        .setData_page_header(new DataPageHeader(pageRows, Encoding.PLAIN, Encoding.RLE, Encoding.RLE)),
                pages);
        uncompressedBytes += pages.size() - before + page.size();
        compressed.writeTo(pages);
        values.reset();
        defined.clear();
        flags.clear();
        flagCount = 0;
        pageRows = 0;
    }

    private static byte[] packed(BitSet bits, int count) {
        return Arrays.copyOf(bits.toByteArray(), (count + 7) / 8);
    }

    int compressedBytes() {
        return pages.size();
    }

    /** Writes the buffered rows, which start at {@code offset} in the file, and returns their footer entry. */
    ColumnChunk writeChunk(OutputStream out, long offset, long rows) throws IOException {
        if (pageRows > 0) {
            closePage();
        }
        ColumnMetaData metadata = new ColumnMetaData(
                schema().getType(),
                ENCODINGS,
                List.of(column.name()),
                CompressionCodec.GZIP,
                rows,
                uncompressedBytes,
                pages.size(),
                offset);
        pages.writeTo(out);
        pages.reset();
        uncompressedBytes = 0;
        return new ColumnChunk(0).setMeta_data(metadata);
    }

    static void writeLittleEndian(OutputStream out, long value, int bytes) throws IOException {
        out.write(
                ByteBuffer.allocate(Long.BYTES)
                        .order(ByteOrder.LITTLE_ENDIAN)
                        .putLong(value)
                        .array(),
                0,
                bytes);
    }
}
