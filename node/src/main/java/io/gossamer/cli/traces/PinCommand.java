package io.gossamer.cli.traces;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.ConnectionOptions;
import io.gossamer.cli.command.Verb;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.proto.PinTraceReply;
import io.gossamer.proto.PinTraceRequest;
import io.gossamer.proto.TraceIngestGrpc;
import io.gossamer.text.Escape;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code traces pin} and {@code traces unpin}. */
public abstract class PinCommand extends Verb {
    @Mixin
    ConnectionOptions connection = new ConnectionOptions();

    @Parameters(paramLabel = "ID", description = "The trace id.")
    String id = "";

    private final boolean unpin;

    private PinCommand(boolean unpin) {
        this.unpin = unpin;
    }

    @Override
    protected ExitCode run() {
        try (MeshClient mesh = connection.connect(terminal())) {
            PinTraceReply reply = mesh.call(
                    TraceIngestGrpc.getPinTraceMethod(),
                    PinTraceRequest.newBuilder()
                            .setTraceId(id.strip())
                            .setUnpin(unpin)
                            .build(),
                    Duration.ofSeconds(30));
            terminal()
                    .out()
                    .println((unpin ? "Unpinned" : "Pinned") + " trace " + id.strip() + " on "
                            + Uploader.plural(reply.getNodes(), "node"));
            reply.getMissingMap()
                    .forEach((node, reason) -> terminal()
                            .err()
                            .println("gossamer: "
                                    + Escape.line(
                                            "not applied on " + node + " (" + reason + "); repeat the command later")));
            return reply.getMissingCount() == 0 ? ExitCode.OK : ExitCode.NO;
        }
    }

    /** {@code traces pin}. */
    @Command(
            name = "pin",
            description = {
                "Keep a trace, with a second copy, until it is unpinned.",
                "Example: gossamer traces pin 4bf92f3577b34da6a3ce929d0e0e4736"
            })
    public static final class Pin extends PinCommand {
        public Pin() {
            super(false);
        }
    }

    /** {@code traces unpin}. */
    @Command(
            name = "unpin",
            description = {
                "Let a pinned trace expire like other kept traces.",
                "Example: gossamer traces unpin 4bf92f3577b34da6a3ce929d0e0e4736"
            })
    public static final class Unpin extends PinCommand {
        public Unpin() {
            super(true);
        }
    }
}
