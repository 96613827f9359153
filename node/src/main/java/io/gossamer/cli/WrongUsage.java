package io.gossamer.cli;

import io.gossamer.cli.command.Terminal;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.config.value.Nearest;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * Says what is wrong with the words on the command line.
 *
 * <p>A class and not a lambda, like {@link Failed}: picocli's class files are of an age whose interfaces cannot stand in the
 * class archive once a lambda implements them, and what the archive lacks makes the JVM open some sixty jars.
 */
final class WrongUsage implements IParameterExceptionHandler {
    private final Terminal terminal;

    WrongUsage(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public int handleParseException(ParameterException wrong, String[] args) {
        CommandLine command = wrong.getCommandLine();
        terminal.err().println("gossamer: " + worded(wrong));
        terminal.err().println("Try `" + command.getCommandSpec().qualifiedName() + " --help`.");
        return ExitCode.USAGE.code();
    }

    /** Picocli counts arguments from zero and quotes its own names for them; of a verb that is none that says nothing. */
    private static String worded(ParameterException wrong) {
        CommandLine command = wrong.getCommandLine();
        List<String> unknown = command.getUnmatchedArguments();
        // Of a required option that is misspelt picocli says that it is missing.
        boolean isMisspelt = wrong instanceof UnmatchedArgumentException || wrong instanceof MissingParameterException;
        if (!isMisspelt || unknown.isEmpty()) {
            return wrong.getMessage();
        }
        String word = unknown.get(0);
        if (word.startsWith("-")) {
            String name = word.replaceFirst("=.*", "");
            return "unknown option '" + name + "'"
                    + (name.contains(" ")
                            ? "; put -- before text that starts with a dash"
                            : Nearest.hint(name, options(command)));
        }
        return command.getSubcommands().isEmpty()
                ? "unexpected argument '" + word + "'"
                : "unknown command '" + word + "'" + Nearest.hint(word, verbs(command));
    }

    /** Long names: of one letter nobody can tell which other letter was meant. */
    private static List<String> options(CommandLine command) {
        return command.getCommandSpec().options().stream()
                .filter(option -> !option.hidden())
                .map(OptionSpec::longestName)
                .toList();
    }

    private static List<String> verbs(CommandLine command) {
        return command.getSubcommands().entrySet().stream()
                .filter(verb -> !verb.getValue().getCommandSpec().usageMessage().hidden())
                .map(Map.Entry::getKey)
                .toList();
    }
}
