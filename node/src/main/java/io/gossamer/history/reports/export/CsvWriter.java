package io.gossamer.history.reports.export;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossamer.text.Escape;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.math.BigDecimal;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** RFC 4180 CSV. It starts with a byte order mark, without which Excel does not read UTF-8. */
final class CsvWriter implements RowWriter {
    private final Writer out;

    CsvWriter(List<Column> columns, OutputStream stream) throws IOException {
        out = new BufferedWriter(new OutputStreamWriter(stream, UTF_8));
        out.write(columns.stream().map(Column::name).collect(Collectors.joining(",", "\uFEFF", "\r\n")));
    }

    @Override
    public void write(List<@Nullable Object> row) throws IOException {
        String separator = "";
        for (Object value : row) {
            out.write(separator);
            separator = ",";
            if (value instanceof String text) {
                out.write(Escape.csv(text));
            } else if (value instanceof Double number) {
                out.write(BigDecimal.valueOf(number).toPlainString());
            } else if (value != null) {
                out.write(value.toString());
            }
        }
        out.write("\r\n");
    }

    @Override
    public void finish() throws IOException {
        out.flush();
    }
}
