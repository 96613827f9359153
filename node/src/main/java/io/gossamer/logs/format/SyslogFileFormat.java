package io.gossamer.logs.format;

import io.gossamer.telemetry.attributes.LogAttributes;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** What a syslog daemon writes: {@code TIME HOST TAG[PID]: MESSAGE}. The message has a format of its own. For one thread. */
final class SyslogFileFormat implements LogFormat {
    private final Function<String, ParsedLine> messages;

    SyslogFileFormat(Function<String, ParsedLine> messages) {
        this.messages = messages;
    }

    @Override
    public String name() {
        return "syslog";
    }

    @Override
    public @Nullable ParsedLine parse(String text) {
        Cursor in = new Cursor(text, 0);
        // HAProxy's "log stdout" keeps the priority.
        int priority = in.skip("<") ? in.number(1, 3) : -1;
        in.skip(">");
        WrittenTime time = TimeParser.at(text, in.at);
        if (time == null
                || !text.startsWith(" ", time.end())
                || (time.missing() != WrittenTime.Missing.YEAR
                        && (!text.startsWith("T", in.at + 10) || time.zones().isEmpty()))) {
            return null;
        }
        in.at = time.end() + 1;
        String first = in.word();
        String host = first.endsWith("]:") ? "" : first;
        String tag = first.endsWith("]:") ? first : in.word();
        if (first.isEmpty()
                || !Character.isLetterOrDigit(first.charAt(0))
                || host.endsWith(":")
                || Levels.isLevel(host)
                || !tag.endsWith(":")
                || Levels.isLevel(tag.substring(0, tag.length() - 1))
                // Applications write Z, and may go on with any two words and a colon. Syslog daemons write an offset.
                || (text.charAt(time.end() - 1) == 'Z' && !tag.endsWith("]:"))) {
            return null;
        }
        ParsedLine message = messages.apply(text.substring(in.at));
        ParsedLine line = new ParsedLine(this, text);
        line.inner = message;
        line.log.mergeFrom(message.log.buildPartial());
        line.time = time;
        line.messageStart = in.at + message.messageStart;
        int bracket = tag.endsWith("]:") ? tag.indexOf('[') : -1;
        line.put(LogAttributes.SYSLOG_IDENTIFIER, tag.substring(0, bracket < 0 ? tag.length() - 1 : bracket));
        if (bracket >= 0 && message.get(LogAttributes.PID).isEmpty()) {
            line.put(LogAttributes.PID, tag.substring(bracket + 1, tag.length() - 2));
        }
        line.put(LogAttributes.SYSLOG_HOST, host);
        if (priority >= 0) {
            Levels.setFromSyslog(line.log, priority & 7);
        }
        return line;
    }

    @Override
    public boolean continues(ParsedLine first, ParsedLine next) {
        if (first.inner == null || next.inner == null) {
            return LogFormat.super.continues(first, next);
        }
        return first.inner.format.continues(first.inner, next.inner)
                && first.time != null
                && next.time != null
                && !next.time.local().isAfter(first.time.local().plusSeconds(1))
                && !first.get(LogAttributes.PID).isEmpty()
                && first.get(LogAttributes.PID).equals(next.get(LogAttributes.PID))
                && first.get(LogAttributes.SYSLOG_HOST).equals(next.get(LogAttributes.SYSLOG_HOST));
    }
}
