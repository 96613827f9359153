package io.gossamer.cli;

import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionStrategy;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** Runs a command with the options that precede its name, as in {@code alerts --at HOST silence}. A value after the name wins. */
final class GroupOptions implements IExecutionStrategy {
    /** Existing scripts may give these groups an option that the subcommand lacks, so that is a warning and not an error. */
    private static final Set<String> LENIENT_GROUPS = Set.of("alerts", "raft", "target");

    @Override
    public int execute(ParseResult parsed) {
        Integer helpExitCode = CommandLine.executeHelpRequest(parsed);
        if (helpExitCode != null) {
            return helpExitCode;
        }
        for (ParseResult group = parsed; group.hasSubcommand(); group = group.subcommand()) {
            for (OptionSpec option : group.matchedOptionsSet()) {
                passOn(option, group);
            }
        }
        return new CommandLine.RunLast().execute(parsed);
    }

    private static void passOn(OptionSpec given, ParseResult group) {
        ParseResult command = group.subcommand();
        CommandLine line = command.commandSpec().commandLine();
        String name = given.longestName();
        OptionSpec own = command.commandSpec().findOption(name);
        if (own == null || !own.type().equals(given.type())) {
            String problem = name + " does not apply before '" + line.getCommandName() + "'";
            if (!LENIENT_GROUPS.contains(group.commandSpec().name())) {
                throw new ParameterException(line, problem);
            }
            line.getErr().println("gossamer: " + problem + " and is ignored");
        } else if (!command.hasMatchedOption(own)) {
            own.setValue(given.getValue());
        } else if (own.isMultiValue()) {
            throw new ParameterException(line, "put every " + name + " after '" + line.getCommandName() + "'");
        }
    }
}
