package io.gossamer.cli.change;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.ChangeVerb;
import io.gossamer.cli.command.TopLevel;
import io.gossamer.cli.exit.CommandException;
import io.gossamer.proto.BackupRequest;
import io.gossamer.proto.ChangeReply;
import io.gossamer.proto.HandOverSeriesReply;
import io.gossamer.proto.HandOverTracesReply;
import io.gossamer.proto.HandOverTracesRequest;
import io.gossamer.proto.IngestStatusReply;
import io.gossamer.proto.IngestStatusRequest;
import io.gossamer.proto.LeaveRequest;
import io.gossamer.proto.PromQlGrpc;
import io.gossamer.proto.SeriesUsageRequest;
import io.gossamer.proto.TraceIngestGrpc;
import io.gossamer.text.Escape;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code leave}: a node goes for good. */
@TopLevel(TopLevel.Group.ADMIN)
@Command(
        name = "leave",
        description = {
            "Permanently remove this node from the mesh and stop it. No alert is raised.",
            "A voter first hands over its vote, and refuses to leave if it cannot.",
            "For a temporary shutdown, stop the process instead.",
            "Example: gossamer leave"
        })
public final class LeaveVerb extends ChangeVerb<ChangeReply> {
    @Option(
            names = "--hand-over",
            negatable = true,
            description =
                    "First copy this node's spans, logs, pins and metrics to another node. The default, unless there is none or mirror.enabled is false.")
    Boolean handOver;

    @Override
    protected ChangeReply change(MeshClient mesh) {
        if (handOver != null ? handOver : handsOverByDefault(mesh)) {
            handOver(mesh);
        }
        return mesh.ask(stub -> stub.leave(LeaveRequest.getDefaultInstance()), Duration.ofSeconds(30));
    }

    @Override
    protected String sentence(ChangeReply reply) {
        return reply.getText();
    }

    /** Otherwise warns of what leaves with the node. */
    private boolean handsOverByDefault(MeshClient mesh) {
        IngestStatusReply stored;
        try {
            stored = mesh.call(TraceIngestGrpc.getIngestStatusMethod(), IngestStatusRequest.getDefaultInstance());
        } catch (CommandException unknown) {
            return false; // An old daemon or a broken store must not prevent leaving.
        }
        boolean hasSeries = hasSeries(mesh);
        if (stored.getSpans() + stored.getLogs() == 0 && !hasSeries) {
            return false;
        }
        if (stored.getMayHandOver()) {
            return true;
        }
        terminal()
                .err()
                .println(
                        "gossamer: warning: " + Escape.line(stored.getNode()) + " stores " + stored.getSpans()
                                + " spans and " + stored.getLogs()
                                + " log records" + (hasSeries ? ", and metrics" : "")
                                + ". Except for kept traces, the mesh loses them unless you leave with --hand-over; they remain in the data directory.");
        return false;
    }

    private void handOver(MeshClient mesh) {
        long records = 0;
        HandOverTracesRequest.Builder next = HandOverTracesRequest.newBuilder();
        do {
            HandOverTracesReply step =
                    mesh.call(TraceIngestGrpc.getHandOverTracesMethod(), next.build(), Duration.ofMinutes(1));
            records += step.getRecords();
            next.setCursor(step.getNextCursor());
        } while (!next.getCursor().isEmpty());
        terminal().err().println("Handed over " + records + " spans and log records");
        if (hasSeries(mesh)) {
            handOverSeries(mesh);
        }
    }

    private boolean hasSeries(MeshClient mesh) {
        try {
            return mesh.call(PromQlGrpc.getSeriesUsageMethod(), SeriesUsageRequest.getDefaultInstance())
                    .hasDiskBytes();
        } catch (CommandException unknown) {
            // An old daemon has none, and a broken store must not prevent leaving.
            if (Boolean.TRUE.equals(handOver)) {
                terminal().err().println("gossamer: warning: no metrics were handed over: " + unknown.getMessage());
            }
            return false;
        }
    }

    private void handOverSeries(MeshClient mesh) {
        long chunks = 0;
        BackupRequest.Builder next = BackupRequest.newBuilder();
        do {
            HandOverSeriesReply step =
                    mesh.call(PromQlGrpc.getHandOverSeriesMethod(), next.build(), Duration.ofMinutes(1));
            chunks += step.getChunks();
            next.setCursor(step.getNextCursor());
        } while (!next.getCursor().isEmpty());
        terminal().err().println("Handed over " + chunks + " chunks of metrics");
    }
}
