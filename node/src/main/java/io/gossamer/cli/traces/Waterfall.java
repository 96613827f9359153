package io.gossamer.cli.traces;

import io.gossamer.cli.output.Cell;
import io.gossamer.cli.output.Page;
import io.gossamer.cli.output.Style.Tone;
import io.gossamer.cli.output.Table;
import io.gossamer.cli.output.Units;
import io.gossamer.cli.output.Width;
import io.gossamer.proto.CallAttribution;
import io.gossamer.proto.GetTraceReply;
import io.gossamer.proto.TraceClock;
import io.gossamer.proto.TraceSpan;
import io.gossamer.proto.TraceSummary;
import io.gossamer.text.Escape;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Prints a trace as an indented tree with a bar for each span. */
public final class Waterfall {
    private static final int INDENT_MAX = 16;
    private static final int FINDINGS_MAX = 10;

    private Waterfall() {}

    public static void print(GetTraceReply trace, Page page, boolean details) {
        TraceSummary summary = trace.getSummary();
        page.line(Tone.HEAD, "Trace " + summary.getTraceId());
        page.line(Units.delay(summary.getDurationSeconds()) + " at "
                + Units.time(Units.instant(summary.getStart()), page.now()) + ", " + count(summary.getSpans(), "span")
                + ", " + count(summary.getServicesCount(), "service") + ", " + count(summary.getNodesCount(), "host"));
        page.blank();
        if (page.isCompact()) {
            printFigures(trace, page);
        } else {
            printSpans(trace, page);
            page.line(Tone.FAINT, "█ critical path  ░ waiting or off the path  ▒ network  ✗ error");
        }
        printFindings(trace, page);
        if (details) {
            trace.getSpansList().forEach(span -> printDetails(span, page));
        } else if (page.isCompact()) {
            trace.getSpansList().stream()
                    .filter(TraceSpan::getError)
                    .max(Comparator.comparingInt(TraceSpan::getDepth))
                    .ifPresent(span -> printDetails(span, page));
        }
        if (trace.getLogsCount() > 0) {
            page.blank().table(LogPrinter.table(trace.getLogsList(), page, false));
        }
    }

    /** The waterfall with numbers in place of bars. */
    private static void printFigures(GetTraceReply trace, Page page) {
        Table table =
                new Table().left("SPAN (✗ failed)", "HOST").right("START", "DURATION", "OWN TIME ON CRITICAL PATH");
        for (TraceSpan span : trace.getSpansList()) {
            table.row(
                    Cell.of(Escape.truncate(label(span), 200)),
                    Cell.of(span.getNode()),
                    Cell.of("+" + Units.delay(span.getOffsetSeconds())),
                    QueryCommand.delay(span.getDurationSeconds()),
                    QueryCommand.delay(span.getCriticalPathList().stream()
                            .mapToDouble(TraceSpan.Interval::getDurationSeconds)
                            .sum()));
        }
        page.table(table);
    }

    private static void printSpans(GetTraceReply trace, Page page) {
        int hosts = Math.max(
                4,
                trace.getSummary().getNodesList().stream()
                        .mapToInt(Width::of)
                        .max()
                        .orElse(0));
        int room = Math.max(40, Math.min(160, page.columns()) - hosts - 15);
        int labels = Math.min(
                room * 3 / 5,
                trace.getSpansList().stream()
                        .mapToInt(span -> Width.of(label(span)))
                        .max()
                        .orElse(0));
        Table table = new Table().left("SPAN", "HOST").right("DURATION").left("TIMELINE");
        for (TraceSpan span : trace.getSpansList()) {
            Tone tone = span.getError() ? Tone.BAD : isNetwork(span) ? Tone.WARN : Tone.NONE;
            table.row(
                    Cell.of(Escape.truncate(label(span), labels), tone),
                    Cell.of(span.getNode()),
                    QueryCommand.delay(span.getDurationSeconds()),
                    Cell.of(bar(span, trace.getSummary().getDurationSeconds(), room - labels), tone));
        }
        page.table(table);
    }

    private static String bar(TraceSpan span, double totalSeconds, int width) {
        double cell = Math.max(1e-9, totalSeconds) / width;
        int from = (int) Math.max(0, Math.min(width - 1, Math.round(span.getOffsetSeconds() / cell)));
        int to = (int) Math.max(
                from + 1, Math.min(width, Math.round((span.getOffsetSeconds() + span.getDurationSeconds()) / cell)));
        StringBuilder bar = new StringBuilder(" ".repeat(from));
        for (int i = from; i < to; i++) {
            double at = span.getOffsetSeconds() + span.getDurationSeconds() * (i - from + 0.5) / (to - from);
            boolean critical = span.getCriticalPathList().stream()
                    .anyMatch(part ->
                            at >= part.getOffsetSeconds() && at <= part.getOffsetSeconds() + part.getDurationSeconds());
            bar.append(isNetwork(span) && (critical || span.getCriticalPathCount() == 0) ? '▒' : critical ? '█' : '░');
        }
        return bar.toString();
    }

    private static void printFindings(GetTraceReply trace, Page page) {
        List<Cell> findings = new ArrayList<>();
        List<TraceSpan> notable = trace.getSpansList().stream()
                .filter(span -> span.hasCall()
                        && !List.of("server", "downstream")
                                .contains(span.getCall().getCause()))
                .toList();
        notable.stream()
                .sorted(Comparator.comparing(Waterfall::isNetwork)
                        .thenComparingDouble(TraceSpan::getDurationSeconds)
                        .reversed())
                .limit(FINDINGS_MAX)
                .forEach(span -> {
                    findings.add(Cell.of(
                            verdict(span.getCall()) + " in " + name(span), isNetwork(span) ? Tone.WARN : Tone.NONE));
                    findings.add(Cell.of("  " + span.getCall().getEvidence()));
                });
        if (notable.isEmpty() && trace.getSummary().getVerdict().equals("application")) {
            findings.add(Cell.of("Application: no cross-host call was slowed by the network."));
        } else if (notable.isEmpty() && !trace.getSummary().getVerdictText().isEmpty()) {
            findings.add(Cell.of(trace.getSummary().getVerdictText()));
        }
        trace.getSpansList().stream()
                .filter(span -> span.getCall().hasShortage() && !notable.contains(span))
                .map(span -> span.getCall().getShortage().getSummary())
                .distinct()
                .limit(FINDINGS_MAX)
                .forEach(summary -> findings.add(Cell.of("Host: " + summary, Tone.WARN)));
        trace.getSpansList().stream()
                .filter(span -> span.getError() && !span.getStatusMessage().isEmpty())
                .limit(FINDINGS_MAX)
                .forEach(span -> findings.add(Cell.of(
                        "Error in " + name(span) + ": " + Escape.truncate(span.getStatusMessage(), 200), Tone.BAD)));
        if (trace.getSummary().getMissingParents() > 0) {
            findings.add(Cell.of(
                    "Incomplete: no parent was found for "
                            + count(trace.getSummary().getMissingParents(), "span") + ".",
                    Tone.WARN));
        }
        for (TraceClock clock : trace.getClocksList()) {
            if (!clock.getMeasured()) {
                findings.add(
                        Cell.faint("No clock measurement for " + clock.getNode() + ": its times are as recorded."));
            } else if (clock.getOffsetSeconds() != 0) {
                findings.add(Cell.faint("Clock skew corrected: " + clock.getNode() + " is "
                        + Units.delay(Math.abs(clock.getOffsetSeconds()))
                        + (clock.getOffsetSeconds() > 0 ? " ahead" : " behind") + " (± "
                        + Units.delay(clock.getErrorBoundSeconds()) + ")."));
            }
        }
        if (!findings.isEmpty()) {
            page.blank();
            findings.forEach(finding -> page.line(finding.tone(), Escape.line(finding.text())));
        }
    }

    private static void printDetails(TraceSpan span, Page page) {
        page.blank()
                .line(
                        Tone.HEAD,
                        Escape.line(name(span)) + " (" + span.getKind() + " " + span.getSpanId() + ", +"
                                + Units.delay(span.getOffsetSeconds()) + ")");
        if (span.hasCall()) {
            page.line(Escape.line(
                    "  " + verdict(span.getCall()) + ". " + span.getCall().getEvidence()));
        }
        span.getAttributesMap().forEach((key, value) -> page.line(Escape.line("  " + key + " = " + value)));
        for (TraceSpan.Event event : span.getEventsList()) {
            page.line(Escape.line("  +" + Units.delay(event.getOffsetSeconds()) + " " + event.getName()));
            event.getAttributesMap()
                    .forEach((key, value) ->
                            (key + " = " + value).lines().forEach(line -> page.line("    " + Escape.line(line))));
        }
        span.getLinksList().forEach(link -> page.line("  linked trace " + link.getTraceId()));
    }

    private static String verdict(CallAttribution call) {
        return switch (call.getVerdict()) {
            case "network" -> "Network: " + fault(call) + " cost " + Units.delay(call.getNetworkSeconds());
            case "application" -> "Application: call from " + call.getFrom() + " to " + call.getTo();
            default -> "Unknown: call from " + call.getFrom() + " to " + call.getTo();
        };
    }

    /** The cause and the link, with the arrow pointing the way of the fault. */
    static String fault(CallAttribution call) {
        String link = switch (call.getDirection()) {
            case "forward" -> call.getFrom() + " → " + call.getTo();
            case "reverse" -> call.getTo() + " → " + call.getFrom();
            default -> call.getFrom() + " ↔ " + call.getTo();
        };
        return (call.getCause().equals("down") ? "outage" : call.getCause()) + " on " + link;
    }

    private static boolean isNetwork(TraceSpan span) {
        return span.getCall().getVerdict().equals("network");
    }

    private static String label(TraceSpan span) {
        return " ".repeat(Math.min(INDENT_MAX, span.getDepth()))
                + (span.getError() ? "✗ " : "")
                + Escape.line(name(span));
    }

    private static String name(TraceSpan span) {
        return (span.getService().isEmpty() ? "unknown" : span.getService()) + " " + span.getOperation();
    }

    private static String count(int number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}
