package io.gossamer.cli.targets;

import io.gossamer.cli.output.Page;
import io.gossamer.proto.TargetsReply;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code target show}: what each vantage point says of one target. */
@Command(
        name = "show",
        description = {
            "Show a target's results from each node. Exit code 1: it fails from at least one.",
            "Example: gossamer target show shop"
        })
public final class TargetShowVerb extends TargetReading {
    @Parameters(paramLabel = "NAME", description = "Target name.")
    String name;

    @Override
    protected String name() {
        return name;
    }

    @Override
    protected void page(TargetsReply reply, Page page) {
        reply.getTargetsList().forEach(target -> TargetPage.one(target, page));
        TargetPage.unreached(reply, page);
    }
}
