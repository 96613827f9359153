package io.gossamer.cli.traces;

import com.google.protobuf.Timestamp;
import io.gossamer.cli.command.Terminal;
import io.gossamer.cli.exit.CommandException;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.cli.output.Units;
import io.gossamer.text.Times;
import java.time.Instant;
import java.time.ZoneId;
import java.util.function.Consumer;
import picocli.CommandLine.Option;

/** The time range of a telemetry query. Without a start, the daemon searches the last hour. */
final class RangeOptions {
    @Option(
            names = "--since",
            paramLabel = "TIME",
            description = "Start of the range, such as 15m, '2026-03-01 10:00' or all (default: 1h before its end).")
    String since = "";

    @Option(names = "--until", paramLabel = "TIME", description = "End of the range (default: now).")
    String until = "";

    void apply(Terminal terminal, Consumer<Timestamp> start, Consumer<Timestamp> end) {
        if (!since.isEmpty()) {
            start.accept(
                    since.equals("all")
                            ? Units.timestamp(Instant.ofEpochSecond(0, 1))
                            : parse("--since", since, terminal));
        }
        if (!until.isEmpty()) {
            end.accept(parse("--until", until, terminal));
        }
    }

    private static Timestamp parse(String option, String text, Terminal terminal) {
        try {
            return Units.timestamp(Times.parse(text, terminal.now().get(), ZoneId.systemDefault()));
        } catch (IllegalArgumentException malformed) {
            throw new CommandException(ExitCode.USAGE, option + ": " + malformed.getMessage(), malformed);
        }
    }
}
