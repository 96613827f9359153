package io.gossamer.cli.traces;

import java.util.Map;
import java.util.Stack;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/** Refuses {@code traces --at HOST import FILE}, in which the option would be ignored and the wrong daemon called. */
public final class RejectParentOptions implements IParameterPreprocessor {
    @Override
    public boolean preprocess(
            Stack<String> arguments, CommandSpec command, ArgSpec argument, Map<String, Object> info) {
        for (OptionSpec option : command.parent().options()) {
            if (!option.usageHelp() && !option.originalStringValues().isEmpty()) {
                throw new ParameterException(
                        command.commandLine(), "Put " + option.longestName() + " after '" + command.name() + "'");
            }
        }
        return false;
    }
}
