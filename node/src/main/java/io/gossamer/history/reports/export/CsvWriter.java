package io.gossamer.history.reports.export;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossamer.text.CsvLine;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** RFC 4180 CSV. It starts with a byte order mark, without which Excel does not read UTF-8. */
final class CsvWriter implements RowWriter {
    private final Writer out;

    CsvWriter(List<Column> columns, OutputStream stream) throws IOException {
        out = new BufferedWriter(new OutputStreamWriter(stream, UTF_8));
        out.write("\uFEFF" + CsvLine.of(columns.stream().map(Column::name).toList()));
    }

    @Override
    public void write(List<@Nullable Object> row) throws IOException {
        out.write(CsvLine.of(row));
    }

    @Override
    public void finish() throws IOException {
        out.flush();
    }
}
