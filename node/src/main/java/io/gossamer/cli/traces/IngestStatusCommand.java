package io.gossamer.cli.traces;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.ReadVerb;
import io.gossamer.cli.output.Cell;
import io.gossamer.cli.output.Page;
import io.gossamer.cli.output.Style.Tone;
import io.gossamer.cli.output.Table;
import io.gossamer.cli.output.Units;
import io.gossamer.proto.IngestStatusReply;
import io.gossamer.proto.IngestStatusRequest;
import io.gossamer.proto.RefusedSender;
import io.gossamer.proto.ServiceStorage;
import io.gossamer.proto.TraceIngestGrpc;
import io.gossamer.text.Escape;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;

/** {@code traces status}: what one node has received and stored. */
@Command(
        name = "status",
        description = {
            "Show what this node has received, repaired, rejected and stored, by service.",
            "Example: gossamer traces status --watch"
        })
public final class IngestStatusCommand extends ReadVerb<IngestStatusReply> {
    @Override
    protected IngestStatusReply fetch(MeshClient mesh) {
        return mesh.call(TraceIngestGrpc.getIngestStatusMethod(), IngestStatusRequest.getDefaultInstance());
    }

    @Override
    protected void page(IngestStatusReply reply, Page page) {
        page.line(reply.getNode() + " stores " + Uploader.plural(reply.getSpans(), "span") + ", "
                + Uploader.plural(reply.getLogs(), "log record") + " and "
                + Uploader.plural(reply.getKeptSpans(), "kept span") + " in " + Units.bytes(reply.getDiskBytes())
                + " of " + Units.bytes(reply.getDiskBudgetBytes()));
        if (reply.hasOldestReceived()) {
            page.line("Oldest segment: " + Units.time(Units.instant(reply.getOldestReceived()), page.now()));
        }
        if (reply.hasForwardBacklog()) {
            page.line("Waiting to be forwarded: " + reply.getForwardBacklog());
        }
        if (reply.getRefusedRequestsCount() > 0) {
            page.line(Tone.WARN, "Refused requests: " + reasons(reply.getRefusedRequestsMap()));
        }
        for (RefusedSender sender : reply.getRefusedSendersList()) {
            page.line(
                    Tone.WARN,
                    "  " + sender.getSender() + ": " + sender.getRequests() + " " + sender.getReason() + ", last at "
                            + Units.time(Units.instant(sender.getLast()), page.now()) + ": " + sender.getMessage());
        }
        reply.getWarningsList().forEach(warning -> page.line(Tone.WARN, warning));
        reply.getProblemsList().forEach(problem -> page.line(Tone.BAD, problem));
        page.blank();
        if (reply.getStorageCount() > 0) {
            QueryCommand.print(page, storage(reply, page), "", "");
            page.blank();
        }
        Table table = new Table()
                .left("SERVICE", "SIGNAL")
                .right("RECEIVED", "STORED")
                .left("REJECTED", "REPAIRED");
        for (IngestStatusReply.Source source : reply.getSourcesList()) {
            table.row(
                    Cell.of(source.getService().isEmpty() ? "(none)" : Escape.truncate(source.getService(), 60)),
                    Cell.of(source.getSignal()),
                    QueryCommand.number(source.getReceived()),
                    QueryCommand.number(source.getStored()),
                    Cell.of(reasons(source.getRejectedMap()), Tone.WARN),
                    Cell.of(reasons(source.getRepairedMap())));
        }
        QueryCommand.print(
                page,
                table,
                "Nothing received since the daemon started. `gossamer connect SERVICE` prints an application's OTEL_EXPORTER_OTLP_ENDPOINT and other settings.",
                "");
    }

    private static Table storage(IngestStatusReply reply, Page page) {
        Table table = new Table().left("SERVICE", "TIER").right("ON DISK", "OLDEST", "RETENTION");
        for (ServiceStorage row : reply.getStorageList()) {
            table.row(
                    Cell.of(row.getService().isEmpty() ? "(none)" : Escape.truncate(row.getService(), 60)),
                    Cell.of(row.getKept() ? "kept" : "recent"),
                    Cell.of(Units.bytes(row.getDiskBytes())),
                    Cell.of(
                            row.hasOldestReceived()
                                    ? Units.age(Units.instant(row.getOldestReceived()), page.now())
                                    : ""),
                    Cell.of(Units.age(row.getKept() ? reply.getKeptRetentionSeconds() : reply.getRetentionSeconds())));
        }
        return table;
    }

    private static String reasons(Map<String, Long> counts) {
        return new TreeMap<>(counts)
                .entrySet().stream()
                        .map(count -> count.getValue() + " " + count.getKey())
                        .collect(Collectors.joining(", "));
    }
}
