package io.gossamer.cli.raft;

import io.gossamer.cli.command.TopLevel;
import picocli.CommandLine.Command;

/** {@code raft}: who leads, who votes, and the two ways to mend a group. */
@TopLevel(TopLevel.Group.ADMIN)
@Command(
        name = "raft",
        description = {
            "Show, create or recover the Raft group. Defaults to `raft show`. Exit code 1: no quorum.",
            "Example: gossamer raft"
        },
        subcommands = {RaftVerb.Show.class, RaftBootstrapVerb.class, RaftRecoverVerb.class})
public final class RaftVerb extends RaftReading {
    /** {@code raft show}: the group under its own name. */
    @Command(
            name = "show",
            description = {"Show leader, term, voters and log.", "Example: gossamer raft show -o json"})
    public static final class Show extends RaftReading {}
}
