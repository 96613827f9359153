package io.gossamer.cli.traces;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.exit.CommandException;
import io.gossamer.cli.output.Cell;
import io.gossamer.cli.output.Page;
import io.gossamer.cli.output.Style.Tone;
import io.gossamer.cli.output.Table;
import io.gossamer.proto.LinkedTrace;
import io.gossamer.proto.LinkedTracesReply;
import io.gossamer.proto.LinkedTracesRequest;
import io.gossamer.proto.TraceLinksGrpc;
import io.gossamer.proto.TraceSummary;
import io.gossamer.text.Escape;
import org.jspecify.annotations.NullMarked;

/** The linked traces under a waterfall. */
@NullMarked
final class LinkedTracesTable {
    private LinkedTracesTable() {}

    /** A failure becomes a warning, since the waterfall is still worth printing. */
    static LinkedTracesReply fetch(MeshClient mesh, String id) {
        try {
            return mesh.call(
                    TraceLinksGrpc.getLinkedTracesMethod(),
                    LinkedTracesRequest.newBuilder().setTraceId(id).build());
        } catch (CommandException failed) {
            LinkedTracesReply.Builder reply = LinkedTracesReply.newBuilder();
            reply.getCoverageBuilder().addWarnings("Linked traces could not be read: " + failed.getMessage());
            return reply.build();
        }
    }

    static void print(LinkedTracesReply reply, Page page) {
        Table table = new Table().left("LINK", "TRACE", "SERVICE", "OPERATION").right("DURATION", "ERRORS");
        for (LinkedTrace link : reply.getTracesList()) {
            TraceSummary trace = link.getSummary();
            table.row(
                    Cell.of(link.getDirection().equals("outgoing") ? "to" : "from"),
                    Cell.of(link.getTraceId()),
                    Cell.of(link.hasSummary() ? trace.getService() : "(not stored)"),
                    Cell.of(Escape.truncate(trace.getOperation(), 40)),
                    link.hasSummary() ? QueryCommand.delay(trace.getDurationSeconds()) : Cell.of(""),
                    link.hasSummary() ? QueryCommand.number(trace.getErrors()) : Cell.of(""));
        }
        if (!table.isEmpty()) {
            page.blank().table(table);
        }
        reply.getCoverage().getWarningsList().forEach(warning -> page.line(Tone.FAINT, Escape.line(warning)));
    }
}
