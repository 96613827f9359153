package io.gossamer.cli.traces;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.TopLevel;
import io.gossamer.cli.output.Csv;
import io.gossamer.cli.output.Page;
import io.gossamer.proto.GetTraceReply;
import io.gossamer.proto.GetTraceRequest;
import io.gossamer.proto.LinkedTracesReply;
import io.gossamer.proto.TraceQueryGrpc;
import io.gossamer.proto.TraceSpan;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code trace}: one trace as a waterfall. */
@TopLevel(TopLevel.Group.TRACING)
@Command(
        name = "trace",
        description = {
            "Show one trace as a waterfall, and whether the network slowed it.",
            "Example: gossamer trace 4bf92f3577b34da6a3ce929d0e0e4736 --details"
        })
public final class TraceCommand extends QueryCommand<GetTraceReply> {
    @Parameters(index = "0", paramLabel = "ID", description = "A trace id or a W3C traceparent.")
    String id = "";

    @Option(names = "--details", description = "Also print every span's attributes, events and verdict.")
    boolean details;

    @Option(names = "--raw-times", description = "Do not correct clock skew between hosts.")
    boolean rawTimes;

    private LinkedTracesReply linked = LinkedTracesReply.getDefaultInstance();

    @Override
    protected GetTraceReply fetch(MeshClient mesh) {
        GetTraceReply reply = query(
                mesh,
                TraceQueryGrpc.getGetTraceMethod(),
                GetTraceRequest.newBuilder()
                        .setTraceId(id)
                        .setRawTimes(rawTimes)
                        .build(),
                GetTraceReply::getCoverage);
        if (printsTable()) {
            linked = LinkedTracesTable.fetch(mesh, id);
        }
        return reply;
    }

    @Override
    protected Csv csv(GetTraceReply reply) {
        return Csv.of(TraceSpan.getDescriptor(), reply.getSpansList());
    }

    @Override
    protected void page(GetTraceReply reply, Page page) {
        Waterfall.print(reply, page, details);
        LinkedTracesTable.print(linked, page);
    }
}
