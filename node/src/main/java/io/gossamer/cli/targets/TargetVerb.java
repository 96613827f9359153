package io.gossamer.cli.targets;

import io.gossamer.cli.command.TopLevel;
import picocli.CommandLine.Command;

/** {@code target}: lists what is probed outside the mesh, and changes it. */
@TopLevel(TopLevel.Group.MEASURE)
@Command(
        name = "target",
        aliases = "targets",
        description = {
            "Monitor web sites, ports, DNS servers and other services.",
            "Without a subcommand, list the targets. Exit code 1: at least one is failing.",
            "Example: gossamer target add https://example.org"
        },
        subcommands = {
            TargetVerb.Listing.class,
            TargetShowVerb.class,
            TargetAddVerb.class,
            TargetApplyVerb.class,
            TargetTestVerb.class,
            TargetRemoveVerb.class
        })
public final class TargetVerb extends TargetReading {
    /** {@code target ls}. */
    @Command(
            name = "ls",
            description = {
                "List the targets. Exit code 1: at least one is failing.",
                "Example: gossamer target ls --watch"
            })
    public static final class Listing extends TargetReading {}
}
