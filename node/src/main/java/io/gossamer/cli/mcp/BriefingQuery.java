package io.gossamer.cli.mcp;

import io.gossamer.cli.analysis.BriefingPrinter;
import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.RangeOptions;
import io.gossamer.cli.command.ReadVerb;
import io.gossamer.cli.output.Page;
import io.gossamer.proto.BriefingReply;
import io.gossamer.proto.BriefingRequest;
import io.gossamer.proto.BriefingsGrpc;
import java.time.Duration;
import picocli.CommandLine.Mixin;

/** The briefing alone, without the suspects that {@code gossamer diagnose} puts before it. */
final class BriefingQuery extends ReadVerb<BriefingReply> {
    @Mixin
    RangeOptions range = new RangeOptions();

    @Override
    protected BriefingReply fetch(MeshClient mesh) {
        BriefingRequest.Builder request = BriefingRequest.newBuilder();
        range.apply(terminal(), request::setStart, request::setEnd);
        return mesh.call(BriefingsGrpc.getBriefingMethod(), request.build(), atLeast(Duration.ofSeconds(25)));
    }

    @Override
    protected void page(BriefingReply reply, Page page) {
        BriefingPrinter.print(reply, page);
    }
}
