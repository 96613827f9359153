package io.gossamer.cli.debug;

import io.gossamer.cli.command.TopLevel;
import io.gossamer.cli.command.Verb;
import io.gossamer.cli.exit.CommandException;
import io.gossamer.cli.exit.ExitCode;
import picocli.CommandLine.Command;

/** {@code debug}: what helps those who look for a fault in Gossamer itself. */
@TopLevel(TopLevel.Group.ADMIN)
@Command(
        name = "debug",
        description = {"Collect data for debugging Gossamer itself.", "Example: gossamer debug dump"},
        subcommands = DebugDumpVerb.class)
public final class DebugVerb extends Verb {
    @Override
    protected ExitCode run() {
        throw new CommandException(ExitCode.USAGE, "debug requires a subcommand: gossamer debug dump");
    }
}
