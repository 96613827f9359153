package io.gossamer.cli.command;

import io.gossamer.cli.exit.CommandException;
import io.gossamer.cli.exit.ExitCode;
import java.time.Duration;

/** What an option may be, said in the words it was typed in: a daemon's refusal speaks of fields of the API. */
public final class OptionRange {
    private OptionRange() {}

    public static void check(String option, long given, long least, long most) {
        if (given < least || given > most) {
            throw new CommandException(
                    ExitCode.USAGE, option + ": must be from " + least + " to " + most + ", not " + given);
        }
    }

    /** @param given null: the option was left out */
    public static void check(String option, Duration given, String least, String most) {
        if (given != null
                && (given.compareTo(DurationConverter.parse(least)) < 0
                        || given.compareTo(DurationConverter.parse(most)) > 0)) {
            throw new CommandException(ExitCode.USAGE, option + ": must be from " + least + " to " + most);
        }
    }
}
