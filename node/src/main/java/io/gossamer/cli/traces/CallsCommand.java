package io.gossamer.cli.traces;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.OptionRange;
import io.gossamer.cli.command.RangeOptions;
import io.gossamer.cli.command.TopLevel;
import io.gossamer.cli.output.Cell;
import io.gossamer.cli.output.Page;
import io.gossamer.cli.output.Style.Tone;
import io.gossamer.cli.output.Table;
import io.gossamer.cli.output.Width;
import io.gossamer.proto.CallPairStats;
import io.gossamer.proto.CallQueryGrpc;
import io.gossamer.proto.CallsReply;
import io.gossamer.proto.CallsRequest;
import io.gossamer.text.Escape;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code calls}: the measured calls between programs. */
@NullMarked
@TopLevel(TopLevel.Group.TRACING)
@Command(
        name = "calls",
        description = {
            "Show the calls between programs, with their failures and latency.",
            "Covers the last five minutes by default. WAITED is the time that the caller waited in each second, and WAITING counts the calls that have no answer now.",
            "Example: gossamer calls PostgreSQL --since 1h"
        })
public final class CallsCommand extends QueryCommand<CallsReply> {
    private static final int LIMIT_MAX = 1_000;
    private static final int TABLE_LIMIT = 50;

    /** The columns of numbers, and the gaps between all columns. */
    private static final int FIGURES_WIDTH = 48;

    private static final int MESSAGES_WIDTH = 30;

    private static final int NAME_WIDTH_MIN = 12;

    @Parameters(
            arity = "0..1",
            paramLabel = "PROGRAM",
            description = "Only calls from or to this program, or 'PROGRAM on NODE'.")
    String program = "";

    @Mixin
    RangeOptions range = new RangeOptions();

    @Option(names = "--hosts", description = "Keep the hosts of a program apart.")
    boolean hosts;

    @Option(
            names = "--limit",
            paramLabel = "N",
            description = "The most pairs, failing and busy ones first (default: 50 in a table, otherwise 1000).")
    @Nullable
    Integer limit;

    @Override
    protected CallsReply fetch(MeshClient mesh) {
        int most = limit != null ? limit : printsTable() ? TABLE_LIMIT : LIMIT_MAX;
        OptionRange.check("--limit", most, 1, LIMIT_MAX);
        CallsRequest.Builder request =
                CallsRequest.newBuilder().setProgram(program).setHosts(hosts).setLimit(most);
        range.apply(terminal(), request::setSince, request::setUntil);
        CallsReply reply = query(mesh, CallQueryGrpc.getCallsMethod(), request.build(), CallsReply::getCoverage);
        if (reply.getOmitted() > 0 && !printsTable()) {
            warn(omitted(reply));
        }
        return reply;
    }

    private static String omitted(CallsReply reply) {
        return reply.getOmitted() + (reply.getOmitted() == 1 ? " more pair is" : " more pairs are")
                + " not shown. Name a program, or raise --limit.";
    }

    @Override
    protected void page(CallsReply reply, Page page) {
        List<CallPairStats> pairs = reply.getPairsList();
        if (pairs.isEmpty()) {
            boolean measured = reply.getUnobservedCount() + reply.getCoverage().getMissingCount()
                    < reply.getCoverage().getAsked();
            page.line(
                    !measured
                            ? "Calls are unknown, because no node that answered has measured them in this time range."
                            : nothing("No calls were seen in this time range. "
                                    + (program.isEmpty() ? "Use" : "Check the name, or use")
                                    + " --since to look further back."));
            return;
        }
        page.table(table(pairs, Integer.MAX_VALUE, Integer.MAX_VALUE), () -> narrowTable(pairs, page.columns()));
        if (reply.getOmitted() > 0) {
            page.line(Tone.FAINT, omitted(reply));
        }
        explainMarks(pairs.stream().map(CallPairStats::getAccuracy), page);
        listMessages(pairs, page);
        if (pairs.stream().anyMatch(CallPairStats::hasCommonestError)) {
            page.blank();
        }
        for (CallPairStats pair : pairs) {
            if (pair.hasCommonestError()) {
                page.paragraph("", caller(pair) + " → " + callee(pair) + ": " + CallErrorFormatter.counts(pair));
                page.paragraph("  ", CallErrorFormatter.sentence(pair.getCommonestError()));
            }
        }
    }

    private void listMessages(List<CallPairStats> pairs, Page page) {
        List<CallPairStats> clients = pairs.stream()
                .filter(CallPairStats::hasMessagesIn)
                .sorted(Comparator.comparing(this::callee).thenComparingLong(pair -> -pair.getMessagesIn()))
                .toList();
        if (clients.isEmpty()) {
            return;
        }
        page.blank();
        int width = Math.max(NAME_WIDTH_MIN, (page.columns() - MESSAGES_WIDTH) / 2);
        page.table(messageTable(clients, Integer.MAX_VALUE), () -> messageTable(clients, width));
        if (clients.stream().anyMatch(pair -> pair.getMessagesEstimated() > 0)) {
            page.line(Tone.FAINT, "~ Estimated: some messages lay beyond the bytes that are read of each packet.");
        }
    }

    private Table messageTable(List<CallPairStats> clients, int nameWidth) {
        Table table = new Table().left("BROKER", "CLIENT").right("MESSAGES IN", "MESSAGES OUT");
        for (CallPairStats pair : clients) {
            String mark = pair.getMessagesEstimated() > 0 ? "~" : mark(pair.getAccuracy());
            table.row(
                    Cell.of(shortened(callee(pair), nameWidth)),
                    Cell.of(shortened(caller(pair), nameWidth)),
                    Cell.of((pair.getMessagesIn() > 0 ? mark : "") + pair.getMessagesIn()),
                    Cell.of((pair.getMessagesOut() > 0 ? mark : "") + pair.getMessagesOut()));
        }
        return table;
    }

    private Table narrowTable(List<CallPairStats> pairs, int columns) {
        int protocols =
                pairs.stream().mapToInt(pair -> Width.of(protocols(pair))).max().orElse(0);
        int room = Math.max(2 * NAME_WIDTH_MIN, columns - FIGURES_WIDTH - Math.max("PROTOCOL".length(), protocols));
        int callers =
                pairs.stream().mapToInt(pair -> Width.of(caller(pair))).max().orElse(0);
        int callees =
                pairs.stream().mapToInt(pair -> Width.of(callee(pair))).max().orElse(0);
        int callerWidth = Math.min(callers, Math.max(room / 2, room - callees));
        return table(pairs, callerWidth, room - callerWidth);
    }

    private Table table(List<CallPairStats> pairs, int callerWidth, int calleeWidth) {
        // Where names have to be shortened, the median makes room.
        boolean wide = callerWidth == Integer.MAX_VALUE;
        Table table = new Table().left("CALLER", "CALLEE", "PROTOCOL").right("PER SEC", "FAILED");
        (wide ? table.right("P50") : table).right("P95", "WAITED", "WAITING");
        for (CallPairStats pair : pairs) {
            List<Cell> cells = new ArrayList<>(List.of(
                    Cell.of(shortened(caller(pair), callerWidth)),
                    Cell.of(shortened(callee(pair), calleeWidth)),
                    Cell.of(protocols(pair)),
                    Cell.of(mark(pair.getAccuracy()) + rate(pair.getPerSecond())),
                    pair.getCalls() == 0 ? Cell.unknown() : errorRate(pair.getFailed(), pair.getCalls())));
            if (wide) {
                cells.add(pair.hasP50Seconds() ? delay(pair.getP50Seconds()) : Cell.unknown());
            }
            cells.add(pair.hasP95Seconds() ? delay(pair.getP95Seconds()) : Cell.unknown());
            cells.add(pair.hasWaitedPerSecond() ? delay(pair.getWaitedPerSecond()) : Cell.unknown());
            cells.add(pair.hasWaiting() ? number(pair.getWaiting()) : Cell.unknown());
            table.row(cells.toArray(Cell[]::new));
        }
        return table;
    }

    private static String protocols(CallPairStats pair) {
        return String.join(",", pair.getProtocolsList());
    }

    private String caller(CallPairStats pair) {
        return placed(pair.getCaller(), pair.getCallerNodesList());
    }

    private String callee(CallPairStats pair) {
        return placed(pair.getCallee(), pair.getCalleeNodesList());
    }

    /** A program that is unknown already has the name of its node. */
    private String placed(String name, List<String> nodes) {
        boolean adds = hosts && nodes.size() == 1 && !name.equals(nodes.get(0)) && !name.startsWith(nodes.get(0) + ":");
        return adds ? name + " on " + nodes.get(0) : name;
    }

    /** Keeps both ends, because similar names differ at either. */
    private static String shortened(String name, int width) {
        String shown = Escape.line(name);
        if (shown.length() <= width) {
            return shown;
        }
        int tail = shown.length() - width / 2;
        return Escape.truncate(shown, width - width / 2)
                + shown.substring(Character.isLowSurrogate(shown.charAt(tail)) ? tail + 1 : tail);
    }

    static String rate(double perSecond) {
        if (perSecond > 0 && perSecond < 0.005) {
            return "<0.01";
        }
        return String.format(
                Locale.ROOT,
                perSecond == 0 || perSecond >= 99.95 ? "%.0f" : perSecond >= 0.995 ? "%.1f" : "%.2f",
                perSecond);
    }

    /** What goes before a count that is not exact. */
    static String mark(String accuracy) {
        return switch (accuracy) {
            case "estimated" -> "~";
            case "incomplete" -> "≥";
            default -> "";
        };
    }

    static void explainMarks(Stream<String> accuracies, Page page) {
        Set<String> marks = accuracies.map(CallsCommand::mark).collect(Collectors.toSet());
        if (marks.contains("~")) {
            page.line(Tone.FAINT, "~ Estimated: a busy host was watched for only a part of the time.");
        }
        if (marks.contains("≥")) {
            page.line(
                    Tone.FAINT,
                    "≥ Incomplete: an observer missed packets or outcomes, or the server is on a host without one.");
        }
    }
}
