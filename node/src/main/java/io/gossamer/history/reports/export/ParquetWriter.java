package io.gossamer.history.reports.export;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import org.apache.parquet.format.ColumnChunk;
import org.apache.parquet.format.FileMetaData;
import org.apache.parquet.format.RowGroup;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.format.Util;
import org.jspecify.annotations.Nullable;

/**
 * Writes flat Parquet files. Metadata is encoded by Apache Parquet's format library; its file writer is not used because it needs
 * Hadoop. Holds one compressed row group and the footer in memory.
 */
final class ParquetWriter implements RowWriter {
    private static final byte[] MAGIC = "PAR1".getBytes(UTF_8);
    private static final int GROUP_BYTES = 1 << 20;
    /** Bounds the footer to about 10 MB of heap. */
    private static final int GROUPS_MAX = 2048;

    private final OutputStream out;
    private final List<ParquetColumn> columns;
    private final List<RowGroup> groups = new ArrayList<>();
    private long offset = MAGIC.length;
    private long groupRows;

    ParquetWriter(List<Column> columns, OutputStream out) throws IOException {
        this.out = out;
        this.columns = columns.stream().map(ParquetColumn::new).toList();
        out.write(MAGIC);
    }

    @Override
    public void write(List<@Nullable Object> row) throws IOException {
        int bytes = 0;
        for (int i = 0; i < columns.size(); i++) {
            columns.get(i).add(row.get(i));
            bytes += columns.get(i).compressedBytes();
        }
        groupRows++;
        if (bytes >= GROUP_BYTES) {
            writeGroup();
        }
    }

    private void writeGroup() throws IOException {
        if (groups.size() == GROUPS_MAX) {
            throw new IllegalArgumentException(
                    "a Parquet export is limited to 2 GiB: use a shorter range or a longer step");
        }
        List<ColumnChunk> chunks = new ArrayList<>();
        long uncompressed = 0;
        for (ParquetColumn column : columns) {
            ColumnChunk chunk = column.writeChunk(out, offset, groupRows);
            offset += chunk.getMeta_data().getTotal_compressed_size();
            uncompressed += chunk.getMeta_data().getTotal_uncompressed_size();
            chunks.add(chunk);
        }
        groups.add(new RowGroup(chunks, uncompressed, groupRows));
        groupRows = 0;
    }

    @Override
    public void finish() throws IOException {
        if (groupRows > 0) {
            writeGroup();
        }
        List<SchemaElement> schema = new ArrayList<>();
        schema.add(new SchemaElement("gossamer").setNum_children(columns.size()));
        columns.forEach(column -> schema.add(column.schema()));
        ByteArrayOutputStream footer = new ByteArrayOutputStream();
        Util.writeFileMetaData(
                new FileMetaData(
                                1,
                                schema,
                                groups.stream().mapToLong(RowGroup::getNum_rows).sum(),
                                groups)
                        .setCreated_by("gossamer"),
                footer);
        footer.writeTo(out);
        ParquetColumn.writeLittleEndian(out, footer.size(), Integer.BYTES);
        out.write(MAGIC);
        out.flush();
    }
}
