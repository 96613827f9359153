package io.gossamer.logs.format;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Ruby's Logger as Rails uses it, and the lines that Rails writes when its formatter adds no header. */
final class RailsFormat extends HeaderFormat {
    private static final String REQUEST_ID = "request.id";
    private static final String TAG = "(?:\\[(?<request>[0-9a-f-]{32,36})] ?)?";
    private static final Pattern BARE = Pattern.compile(
            TAG
                    + "(?=Started [A-Z]++ \"|Processing by \\S++ as |Completed \\d{3} [A-Z]|(?<exception>[A-Z]\\w{0,80}(?:::[\\w:]++|Error|Exception) \\())");

    RailsFormat() {
        super("rails", " ?#(?<pid>\\d++)] ++(?<level>[A-Z]++) -- (?<logger>[^ ]*): ?" + TAG);
    }

    @Override
    @Nullable
    WrittenTime time(String text) {
        return text.startsWith(", [", 1) ? TimeParser.at(text, 4) : null;
    }

    @Override
    void refine(ParsedLine line, Matcher header) {
        line.put(REQUEST_ID, header.group("request"));
    }

    @Override
    public @Nullable ParsedLine parse(String text) {
        Matcher bare = BARE.matcher(text);
        if (!bare.lookingAt()) {
            return super.parse(text);
        }
        ParsedLine line = new ParsedLine(this, text);
        line.messageStart = bare.end();
        line.setLevel(bare.group("exception") == null ? "INFO" : "FATAL");
        refine(line, bare);
        return line;
    }

    @Override
    public boolean continues(ParsedLine first, ParsedLine next) {
        if (first.log.getSeverityNumberValue() < Levels.ERROR) {
            return super.continues(first, next);
        }
        if (!(next.format instanceof RailsFormat) || next.log.getSeverityNumberValue() < Levels.ERROR) {
            return next.hasNoHeader();
        }
        // An exception begins with an empty message. Rails 5 gives each further part a header of its own.
        return next.time == null
                ? first.time != null
                : first.text.substring(first.messageStart).isBlank()
                        && !first.get(REQUEST_ID).isEmpty()
                        && first.get(REQUEST_ID).equals(next.get(REQUEST_ID));
    }
}
