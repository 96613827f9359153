package io.gossamer.cli;

import io.gossamer.cli.command.Verb;
import io.gossamer.cli.exit.ExitCode;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The command of a {@link CommandNoun}. By itself it lists its subcommands. */
@NullMarked
@Command(synopsisSubcommandLabel = "COMMAND")
final class NounGroup extends Verb {
    @Spec
    @SuppressWarnings("NullAway.Init") // injected by picocli
    CommandSpec spec;

    @Override
    protected ExitCode run() {
        spec.commandLine().usage(terminal().out());
        return ExitCode.USAGE;
    }
}
