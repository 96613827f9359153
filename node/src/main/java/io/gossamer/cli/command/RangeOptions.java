package io.gossamer.cli.command;

import com.google.protobuf.Timestamp;
import io.gossamer.cli.exit.CommandException;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.cli.output.Units;
import io.gossamer.text.Times;
import java.time.Instant;
import java.time.ZoneId;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Option;

/**
 * {@code --since} and {@code --until} of every command. Times are resolved here, so that dates mean the user's time zone. Each command
 * states its default range in its own description.
 */
@NullMarked
public final class RangeOptions {
    @Option(
            names = "--since",
            paramLabel = "TIME",
            description = "Start of the range: an age such as 15m, a time such as '2026-03-01 10:00', or all.")
    String since = "";

    @Option(names = "--until", paramLabel = "TIME", description = "End of the range (default: now).")
    String until = "";

    public boolean hasSince() {
        return !since.isEmpty();
    }

    public boolean hasUntil() {
        return !until.isEmpty();
    }

    /** The start in RFC 3339, or empty for the daemon's default. */
    public String since(Instant now) {
        return hasSince() ? resolve("--since", since, now).toString() : "";
    }

    /** The end in RFC 3339. */
    public String until(Instant now) {
        return end(now).toString();
    }

    public Instant end(Instant now) {
        return hasUntil() ? resolve("--until", until, now) : now;
    }

    /** Sets the ends that were given. An end of {@code now} stays open, so that the daemon's clock decides. */
    public void apply(Terminal terminal, Consumer<Timestamp> start, Consumer<Timestamp> end) {
        Instant now = terminal.now().get();
        if (hasSince()) {
            start.accept(timestamp("--since", since, now));
        }
        if (hasUntil() && !until.equalsIgnoreCase("now")) {
            end.accept(timestamp("--until", until, now));
        }
    }

    /** Like {@link #apply}, but {@code all} reaches back to 1970, since imported traces may be older than any retention. */
    public void applyToTelemetry(Terminal terminal, Consumer<Timestamp> start, Consumer<Timestamp> end) {
        apply(terminal, start, end);
        if (since.strip().equalsIgnoreCase("all")) {
            start.accept(Units.timestamp(Instant.ofEpochSecond(0, 1)));
        }
    }

    /** Parses the value of any option that is a time. */
    public static Timestamp timestamp(String option, String text, Instant now) {
        return Units.timestamp(resolve(option, text, now));
    }

    private static Instant resolve(String option, String text, Instant now) {
        try {
            return option.endsWith("-since")
                    ? Times.parseStart(text, now, ZoneId.systemDefault())
                    : Times.parse(text, now, ZoneId.systemDefault());
        } catch (IllegalArgumentException malformed) {
            throw new CommandException(ExitCode.USAGE, option + ": " + malformed.getMessage(), malformed);
        }
    }
}
