package io.gossamer.cluster.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.history.reports.export.Column;
import io.gossamer.history.reports.export.ExportFormat;
import io.gossamer.history.reports.export.RowWriter;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ParquetTimeTest {
    @Test
    void duckDbShowsAnExportedTimeInItsOwnZone(@TempDir Path directory) throws Exception {
        Path file = directory.resolve("times.parquet");
        Instant noon = Instant.parse("2026-07-01T12:00:00Z");
        try (OutputStream out = Files.newOutputStream(file)) {
            RowWriter writer = ExportFormat.PARQUET.open(List.of(new Column("time", Column.Type.TIME)), out);
            writer.write(Collections.singletonList(noon));
            writer.finish();
        }
        try (Connection db = DriverManager.getConnection("jdbc:duckdb:");
                Statement sql = db.createStatement()) {
            sql.execute("set autoinstall_known_extensions = false");
            sql.execute("set TimeZone = 'Europe/Berlin'");
            try (ResultSet row = sql.executeQuery(
                    "select min(time)::text, min(typeof(time)), epoch_ms(min(time)) from '" + file + "'")) {
                assertThat(row.next()).isTrue();
                assertThat(List.of(row.getString(1), row.getString(2), row.getLong(3)))
                        .isEqualTo(List.of("2026-07-01 14:00:00+02", "TIMESTAMP WITH TIME ZONE", noon.toEpochMilli()));
            }
        }
    }
}
