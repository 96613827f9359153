package io.gossamer.cli.traces;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.ReadVerb;
import io.gossamer.cli.output.Page;
import io.gossamer.proto.PinnedTracesReply;
import io.gossamer.proto.PinnedTracesRequest;
import io.gossamer.proto.TraceIngestGrpc;
import io.gossamer.text.Escape;
import java.time.Duration;
import picocli.CommandLine.Command;

/** {@code traces pins}: lists the pinned traces of the whole mesh. */
@Command(
        name = "pins",
        description = {
            "List the ids of pinned traces.",
            "Example: gossamer traces export $(gossamer traces pins) --file pinned.json"
        })
public final class PinsCommand extends ReadVerb<PinnedTracesReply> {
    @Override
    protected PinnedTracesReply fetch(MeshClient mesh) {
        PinnedTracesReply reply = mesh.call(
                TraceIngestGrpc.getPinnedTracesMethod(),
                PinnedTracesRequest.getDefaultInstance(),
                atLeast(Duration.ofSeconds(30)));
        reply.getMissingMap()
                .forEach((node, reason) -> terminal()
                        .err()
                        .println("gossamer: "
                                + Escape.line("partial result: " + node + " did not answer (" + reason + ")")));
        return reply;
    }

    @Override
    protected void page(PinnedTracesReply reply, Page page) {
        reply.getTraceIdsList().forEach(page::line);
        if (reply.getTraceIdsCount() == 0) {
            terminal().err().println("No pinned traces.");
        }
    }
}
