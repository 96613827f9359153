package io.gossamer.history.reports.export;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The file formats of an export. */
public enum ExportFormat {
    CSV("text/csv; charset=utf-8"),
    JSONL("application/x-ndjson"),
    PARQUET("application/vnd.apache.parquet");

    private final String contentType;

    ExportFormat(String contentType) {
        this.contentType = contentType;
    }

    /** An empty name means CSV. */
    public static ExportFormat parse(String name) {
        return Stream.of(values())
                .filter(format -> name.isEmpty() || format.extension().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("format must be csv, jsonl or parquet"));
    }

    public String extension() {
        return name().toLowerCase(Locale.ROOT);
    }

    public String contentType() {
        return contentType;
    }

    public RowWriter open(List<Column> columns, OutputStream out) throws IOException {
        return switch (this) {
            case CSV -> new CsvWriter(columns, out);
            case JSONL -> new JsonLinesWriter(columns, out);
            case PARQUET -> new ParquetWriter(columns, out);
        };
    }
}
