package io.gossamer.cli.traces;

import com.google.protobuf.Timestamp;
import io.gossamer.cli.output.Cell;
import io.gossamer.cli.output.Page;
import io.gossamer.cli.output.Style.Tone;
import io.gossamer.cli.output.Table;
import io.gossamer.cli.output.Units;
import io.gossamer.proto.AppLog;
import io.gossamer.proto.LogPattern;
import io.gossamer.proto.SearchLogsReply;
import io.gossamer.proto.SummarizeLogsReply;
import io.gossamer.proto.TopLogValuesReply;
import io.gossamer.telemetry.attributes.LogAttributes;
import io.gossamer.text.Escape;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Prints log records, their patterns and the values of a field. */
@NullMarked
final class LogPrinter {
    private LogPrinter() {}

    static List<AppLog> oldestFirst(SearchLogsReply reply) {
        List<AppLog> logs = new ArrayList<>(reply.getLogsList());
        Collections.reverse(logs);
        return logs;
    }

    static Table table(List<AppLog> logs, Page page, boolean withTrace) {
        Table table = new Table().left("TIME", "LEVEL", "SERVICE", "HOST", "TRACE", "MESSAGE");
        for (AppLog log : logs) {
            table.row(
                    Cell.of(time(log.getTime(), page)),
                    Cell.of(log.getSeverity(), tone(log.getSeverity())),
                    Cell.of(log.getService()),
                    Cell.of(host(log)),
                    Cell.faint(withTrace ? log.getTraceId() : ""),
                    Cell.of(log.getBody()));
        }
        return table;
    }

    /** For output that has no end, and so no column widths. */
    static String line(AppLog log, Page page) {
        return String.join(
                "  ",
                time(log.getTime(), page),
                page.paint(tone(log.getSeverity()), "%-5s".formatted(Escape.line(log.getSeverity()))),
                Escape.line(log.getService()),
                Escape.line(host(log)),
                Escape.line(log.getBody()));
    }

    static void patterns(SummarizeLogsReply reply, Page page, String ifEmpty) {
        Table table = new Table().right("RECORDS").left("FIRST", "LAST", "LEVEL", "SERVICE", "PATTERN");
        for (LogPattern pattern : reply.getPatternsList()) {
            table.row(
                    QueryCommand.number(pattern.getRecords()),
                    Cell.of(time(pattern.getFirst(), page)),
                    Cell.of(time(pattern.getLast(), page)),
                    Cell.of(pattern.getSeverity(), tone(pattern.getSeverity())),
                    Cell.of(pattern.getService()),
                    Cell.of(pattern.getText()));
        }
        QueryCommand.print(page, table, ifEmpty, "");
        if (!table.isEmpty() && reply.getOtherRecords() > 0) {
            page.line(Tone.FAINT, "Records with other patterns: " + reply.getOtherRecords());
        }
    }

    static void values(TopLogValuesReply reply, Page page, String ifEmpty) {
        Table table = new Table().right("RECORDS", "SHARE").left(reply.getLabel());
        reply.getValuesList()
                .forEach(each -> table.row(
                        QueryCommand.number(each.getRecords()),
                        Cell.of(Units.percent((double) each.getRecords() / reply.getRecordsWithField())),
                        Cell.of(each.getValue())));
        QueryCommand.print(
                page,
                table,
                reply.getRecords() == 0
                        ? ifEmpty
                        : "No matching record has the field " + reply.getLabel()
                                + ". Try service_name, node or level, or extract it with --query '| logfmt' or '| json'.",
                "");
        if (reply.getDistinctValues() > reply.getValuesCount()) {
            page.line(
                    Tone.FAINT, "Showing " + reply.getValuesCount() + " of " + reply.getDistinctValues() + " values.");
        }
    }

    private static String time(Timestamp time, Page page) {
        return Units.time(Units.instant(time), page.now());
    }

    private static String host(AppLog log) {
        return log.getAttributesOrDefault(LogAttributes.SYSLOG_HOST, log.getNode());
    }

    private static Tone tone(String severity) {
        return switch (severity) {
            case "ERROR", "FATAL" -> Tone.BAD;
            case "WARN" -> Tone.WARN;
            default -> Tone.NONE;
        };
    }
}
