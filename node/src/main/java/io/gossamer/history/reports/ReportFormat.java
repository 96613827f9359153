package io.gossamer.history.reports;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.util.JsonFormat;
import com.google.protobuf.util.Timestamps;
import io.gossamer.core.time.TimeRange;
import io.gossamer.history.reports.render.HtmlReport;
import io.gossamer.history.reports.render.PdfProcess;
import io.gossamer.proto.NetworkReport;
import java.io.IOException;
import java.time.LocalDate;
import java.util.Locale;
import java.util.stream.Stream;

/** The file formats of a report. */
enum ReportFormat {
    HTML("text/html; charset=utf-8"),
    PDF("application/pdf"),
    JSON("application/json");

    final String contentType;

    ReportFormat(String contentType) {
        this.contentType = contentType;
    }

    /** An empty name means HTML. */
    static ReportFormat parse(String name) {
        return Stream.of(values())
                .filter(format -> name.isEmpty() || format.name().equalsIgnoreCase(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("format must be html, pdf or json"));
    }

    String fileName(NetworkReport report) {
        return "network-report-" + LocalDate.ofEpochDay(Timestamps.toMillis(report.getStart()) / TimeRange.DAY_MILLIS)
                + "." + name().toLowerCase(Locale.ROOT);
    }

    byte[] render(NetworkReport report, ReportsConfig config) throws IOException {
        return switch (this) {
            case HTML -> HtmlReport.render(report).getBytes(UTF_8);
            case PDF -> PdfProcess.render(report, config.fonts());
            case JSON ->
                JsonFormat.printer()
                        .alwaysPrintFieldsWithNoPresence()
                        .print(report)
                        .getBytes(UTF_8);
        };
    }
}
