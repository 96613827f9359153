package io.gossamer.cli.alerts;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.ChangeVerb;
import io.gossamer.cli.command.DurationConverter;
import io.gossamer.cli.command.OptionRange;
import io.gossamer.cli.command.TopLevel;
import io.gossamer.cli.exit.CommandException;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.proto.ChangeReply;
import io.gossamer.proto.MaintenanceRequest;
import io.gossamer.proto.MeshGrpc;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code maintenance}. */
@NullMarked
@TopLevel(TopLevel.Group.ALERTING)
@Command(
        name = "maintenance",
        description = {
            "Mute a host and the outages that it explains, or the whole mesh.",
            "What still fails at the end pages.",
            "Example: gossamer maintenance db1 --for 10m"
        })
public final class MaintenanceCommand extends ChangeVerb<ChangeReply> {
    @Parameters(arity = "0..1", paramLabel = "NODE", description = "Node name or id prefix (default: the whole mesh).")
    @Nullable
    String node;

    @Option(
            names = "--for",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "How long from now, such as 10m or 2h.")
    @Nullable
    Duration time;

    @Option(names = "--end", description = "End the maintenance now.")
    boolean end;

    @Option(
            names = {"-m", "--comment"},
            paramLabel = "TEXT",
            description = "The reason for the maintenance.")
    String comment = "";

    @Option(names = "--by", paramLabel = "NAME", description = "Author (default: $USER).")
    @Nullable
    String by;

    @Override
    protected ChangeReply change(MeshClient mesh) {
        if (end == (time != null)) {
            throw new CommandException(
                    ExitCode.USAGE, "maintenance requires either --for TIME, such as --for 10m, or --end");
        }
        // A script's unset variable must not mute every host.
        if (node != null && node.isBlank()) {
            throw new CommandException(ExitCode.USAGE, "the node's name is empty; leave it out to mute the whole mesh");
        }
        OptionRange.check("--for", time, "1s", "366d");
        return mesh.call(
                MeshGrpc.getMaintenanceMethod(),
                MaintenanceRequest.newBuilder()
                        .setNode(node == null ? "" : node)
                        .setForSeconds(time == null ? 0 : time.toMillis() / 1e3)
                        .setBy(author(by))
                        .setComment(comment)
                        .build());
    }

    @Override
    protected String sentence(ChangeReply reply) {
        return reply.getText();
    }
}
