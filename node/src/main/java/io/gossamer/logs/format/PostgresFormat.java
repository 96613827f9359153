package io.gossamer.logs.format;

import io.gossamer.telemetry.attributes.LogAttributes;
import org.jspecify.annotations.Nullable;

/** PostgreSQL's text log, with any {@code log_line_prefix} that begins with the time. */
final class PostgresFormat extends HeaderFormat {
    private static final String LEVEL =
            "(?<level>DEBUG|LOG|INFO|NOTICE|WARNING|ERROR|FATAL|PANIC|DETAIL|HINT|QUERY|CONTEXT|LOCATION|STATEMENT):  ";

    PostgresFormat() {
        super(
                "postgresql",
                " \\[(?<pid>\\d++)[-\\d]*+] (?:(?<user>[^ @]*+)@(?<database>\\S*+) )?" + LEVEL,
                "(?:[^\\[]{0,100}+\\[(?<pid>\\d++))?.{0,200}?" + LEVEL);
    }

    @Override
    @Nullable
    WrittenTime time(String text) {
        WrittenTime time = text.startsWith(" ", 10) && text.contains(":  ") ? TimeParser.at(text, 0) : null;
        return time == null || time.zones().isEmpty() ? null : time;
    }

    /** DETAIL, STATEMENT and the like have no level, and belong to the message before them. */
    @Override
    public boolean continues(ParsedLine first, ParsedLine next) {
        return next.format instanceof PostgresFormat
                ? next.log.getSeverityNumberValue() == 0
                        && next.get(LogAttributes.PID).equals(first.get(LogAttributes.PID))
                : super.continues(first, next);
    }
}
