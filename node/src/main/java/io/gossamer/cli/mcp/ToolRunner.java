package io.gossamer.cli.mcp;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.Message;
import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.ConnectionOptions;
import io.gossamer.cli.command.DurationConverter;
import io.gossamer.cli.command.ReadVerb;
import io.gossamer.cli.command.Terminal;
import io.gossamer.cli.exit.CommandException;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.text.Durations;
import io.gossamer.text.Escape;
import io.grpc.Status;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;

/**
 * Runs a tool's command in this process. Each call connects and reads its credentials again, as a command does, so a restarted daemon or
 * a replaced token needs no restart of the server. Thread-safe.
 */
final class ToolRunner {
    record Result(String text, boolean isError) {}

    private final ConnectionOptions connection;
    private final Terminal terminal;
    private final int replyLengthMax;

    ToolRunner(ConnectionOptions connection, Terminal terminal, int replyLengthMax) {
        this.connection = connection;
        this.terminal = terminal;
        this.replyLengthMax = replyLengthMax;
    }

    Result call(Tool tool, Map<String, Object> arguments) {
        try {
            return new Result(run(tool, tool.command().get(), tool.words(arguments)), false);
        } catch (CommandException failed) {
            return error(String.valueOf(failed.getMessage()), nextStep(tool, failed));
        } catch (CommandLine.ParameterException wrong) {
            return error(String.valueOf(wrong.getMessage()), "Correct the arguments and call again.");
        } catch (RuntimeException bug) {
            LoggerFactory.getLogger(ToolRunner.class).error("The tool {} failed", tool.name(), bug);
            return error(bug.toString(), "This is a bug in gossamer mcp. Use another tool, and tell the user.");
        }
    }

    private <R extends Message> String run(Tool tool, ReadVerb<R> command, List<String> words) {
        ByteArrayOutputStream warnings = new ByteArrayOutputStream();
        PrintStream err = new PrintStream(warnings, true, UTF_8);
        command.on(new Terminal(err, err, terminal.environment(), false, terminal.now()));
        List<String> all = new ArrayList<>(List.of("--timeout=" + Durations.format(connection.timeout())));
        all.addAll(words);
        parse(command, all);
        R reply;
        try (MeshClient mesh = connect()) {
            reply = command.read(mesh);
        }
        @SuppressWarnings("unchecked") // a cut reply has the type of the whole
        ReplyWriter writer = new ReplyWriter(
                tool,
                (part, page) -> command.format((R) part, page),
                terminal.now().get(),
                replyLengthMax);
        return writer.write(
                reply,
                warnings.toString(UTF_8)
                        .lines()
                        .map(line -> line.replaceFirst("^gossamer: (warning: )?", "warning: "))
                        .toList());
    }

    /** Sets the command's options. A value that looks like an option, a subcommand or an {@code @FILE} stays a value. */
    static CommandLine.ParseResult parse(ReadVerb<?> command, List<String> words) {
        return new CommandLine(command)
                .registerConverter(Duration.class, new DurationConverter())
                .setEndOfOptionsDelimiter(Tool.END_OF_OPTIONS)
                .setExpandAtFiles(false)
                .setAllowOptionsAsOptionParameters(true)
                .setAllowSubcommandsAsOptionParameters(true)
                .parseArgs(words.toArray(String[]::new));
    }

    private MeshClient connect() {
        try {
            return connection.connect(terminal);
        } catch (CommandException unusable) {
            // An unreadable token file is not a fault of the call's arguments.
            throw new CommandException(
                    ExitCode.REFUSED,
                    unusable.getMessage(),
                    Status.UNAUTHENTICATED.withCause(unusable).asRuntimeException());
        }
    }

    private static Result error(String cause, String nextStep) {
        return new Result("Error: " + Escape.truncate(Escape.line(cause), 1_000) + "\nNext step: " + nextStep, true);
    }

    private static String nextStep(Tool tool, CommandException failed) {
        Status.Code status = Status.fromThrowable(failed).getCode();
        if (status == Status.Code.UNAUTHENTICATED || status == Status.Code.PERMISSION_DENIED) {
            return "Calling again will not help. Ask the user for a valid token that may read"
                    + " (`gossamer token create NAME --role reader`) in this server's --token-file.";
        }
        if (status == Status.Code.RESOURCE_EXHAUSTED || failed.code() == ExitCode.TIMED_OUT) {
            return "Call again and ask for less. " + tool.narrowing();
        }
        return switch (failed.code()) {
            case USAGE -> "Correct the arguments and call again.";
            case NO -> "Check the name or id against a tool that lists them, or use a longer range.";
            case NO_DAEMON ->
                "This says nothing about the monitored systems. Call again in a few seconds, since the daemon may be"
                        + " restarting. If that fails too, tell the user.";
            default -> "Tell the user this error.";
        };
    }
}
