package io.gossamer.history.reports.export;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.stream.JsonWriter;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One JSON object per line. */
final class JsonLinesWriter implements RowWriter {
    private final List<Column> columns;
    private final Writer out;

    JsonLinesWriter(List<Column> columns, OutputStream stream) {
        this.columns = columns;
        this.out = new BufferedWriter(new OutputStreamWriter(stream, UTF_8));
    }

    @Override
    public void write(List<@Nullable Object> row) throws IOException {
        JsonWriter json = new JsonWriter(out).beginObject();
        for (int i = 0; i < columns.size(); i++) {
            json.name(columns.get(i).name());
            Object value = row.get(i);
            if (value == null) {
                json.nullValue();
            } else if (value instanceof Number number) {
                json.value(number);
            } else if (value instanceof Boolean flag) {
                json.value(flag);
            } else {
                json.value(value.toString());
            }
        }
        json.endObject();
        out.write('\n');
    }

    @Override
    public void finish() throws IOException {
        out.flush();
    }
}
