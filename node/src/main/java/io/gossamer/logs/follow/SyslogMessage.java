package io.gossamer.logs.follow;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossamer.logs.format.Levels;
import io.gossamer.logs.format.LogParser;
import io.gossamer.logs.format.ReadTime;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.telemetry.attributes.LogAttributes;
import io.gossamer.telemetry.ingest.SkewedLogs;
import io.gossamer.text.Escape;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses RFC 5424 and RFC 3164. Anything else is kept whole as the message. Pure. */
final class SyslogMessage {
    private static final Pattern PRIORITY = Pattern.compile("<(\\d{1,3})>");
    private static final Pattern MODERN =
            Pattern.compile("1 (\\S{1,40}) (\\S{1,255}) (\\S{1,48}) (\\S{1,128}) \\S{1,32} ");
    /** Its time has no year or zone, so the time of arrival is used unless it is in the modern form. */
    private static final Pattern TRADITIONAL = Pattern.compile(
            "(?:[A-Z][a-z]{2} [ \\d]\\d \\d\\d:\\d\\d:\\d\\d|(\\d{4}-\\S{15,35})) (?:([^\\s\\[]{0,254}[^\\s:\\]]) )?([^\\s:\\[]{1,48})(?:\\[(\\w{1,20})])?: ?");

    /** A tag without time and host, in the same groups. Without a process id it must look like a command, unlike the first word of a sentence. */
    private static final Pattern TAG_ONLY =
            Pattern.compile("()()([a-z][\\w./-]{0,47}|[\\w./-]{1,48}(?=\\[))(?:\\[(\\d{1,20})])?: ");

    private SyslogMessage() {}

    /** @param sender stands for the host if the message names none */
    static LogEntry parse(String message, String sender, long observedNanos, LogParser parser) {
        Matcher priority = PRIORITY.matcher(message);
        int value = priority.lookingAt() ? Integer.parseInt(priority.group(1)) : -1;
        String rest = value < 0 ? message : message.substring(priority.end());
        Matcher header = MODERN.matcher(rest);
        boolean modern = header.lookingAt();
        boolean known = modern
                || header.usePattern(TRADITIONAL).reset().lookingAt()
                || (value >= 0 && header.usePattern(TAG_ONLY).reset().lookingAt() && !Levels.isLevel(header.group(3)));
        List<KeyValue> fields = new ArrayList<>();
        int start = modern ? readStructuredData(rest, header.end(), fields) : known ? header.end() : 0;
        String text = rest.substring(start).replace("\0", "");
        ReadTime read = new ReadTime(observedNanos, true);
        LogRecord.Builder log = parser.record(
                        List.of(parser.parse(text.startsWith("\uFEFF") ? text.substring(1) : text)), read)
                .addAllAttributes(fields)
                .setObservedTimeUnixNano(observedNanos);
        if (value >= 0) {
            Levels.setFromSyslog(log, value & 7);
        }
        if (!known) {
            return entry("syslog", sender, sender, log);
        }
        long time = parser.time(given(header.group(1), ""), read);
        if (time > 0) {
            log.setTimeUnixNano(time);
        }
        if (!given(header.group(4), "").isEmpty()
                && Attributes.find(log.getAttributesList(), LogAttributes.PID) == null) {
            log.addAttributes(Attributes.of(LogAttributes.PID, header.group(4)));
        }
        return entry(given(header.group(3), "syslog"), given(header.group(2), sender), sender, log);
    }

    private static LogEntry entry(String service, String named, String sender, LogRecord.Builder log) {
        String host = named.equals("localhost") && !Origins.isThisHost(sender) ? sender : named;
        if (!Origins.isThisHost(host)) {
            log.addAttributes(Attributes.of(LogAttributes.SYSLOG_HOST, host));
        }
        SkewedLogs.markIfSkewed(log);
        return new LogEntry(Origins.of(service, host, ""), log.build());
    }

    private static String given(@Nullable String value, String otherwise) {
        return value == null || value.isEmpty() || value.equals("-") ? otherwise : value;
    }

    /** Reads {@code -} or {@code [id name="value" ...]...}, and returns where the message starts. */
    private static int readStructuredData(String text, int start, List<KeyValue> fields) {
        int at = text.startsWith("-", start) ? start + 1 : start;
        while (text.startsWith("[", at)) {
            int idEnd = at + 1;
            while (idEnd < text.length() && text.charAt(idEnd) != ' ' && text.charAt(idEnd) != ']') {
                idEnd++;
            }
            String id = Escape.truncate(text.substring(at + 1, idEnd), 32);
            at = idEnd;
            while (text.startsWith(" ", at) && text.indexOf("=\"", at) > 0) {
                int equals = text.indexOf("=\"", at);
                String name = text.substring(at + 1, equals);
                StringBuilder value = new StringBuilder();
                for (at = equals + 2; at < text.length() && text.charAt(at) != '"'; at++) {
                    boolean escaped = text.charAt(at) == '\\'
                            && at + 1 < text.length()
                            && "\"\\]".indexOf(text.charAt(at + 1)) >= 0;
                    value.append(text.charAt(escaped ? ++at : at));
                }
                at++;
                if (!id.equals("timeQuality") && fields.size() < 128) {
                    fields.add(Attributes.of(id + "." + name, value.toString()));
                }
            }
            if (!text.startsWith("]", at++)) {
                fields.clear();
                return start;
            }
        }
        return text.startsWith(" ", at) ? at + 1 : at;
    }

    /** A sender that ends its messages with a NUL, as Python does, may put line feeds inside them. */
    private static int endOfMessage(ByteBuffer in, int start) {
        int lineEnd = in.limit();
        for (int at = start; at < in.limit(); at++) {
            if (in.get(at) == 0) {
                return at;
            }
            if (in.get(at) == '\n') {
                lineEnd = Math.min(lineEnd, at);
                if (in.get(start) != '<' || (at + 1 < in.limit() && in.get(at + 1) == '<')) {
                    break;
                }
            }
        }
        return lineEnd;
    }

    /**
     * Takes the whole messages of a TCP stream out of a buffer. Each is preceded by its length or ends in a line feed or a NUL (RFC 6587).
     *
     * @param ended whether the stream is over, so that the rest is a message too
     * @return false if a message can never fit the buffer
     */
    static boolean frames(ByteBuffer in, boolean ended, Consumer<String> each) {
        while (in.hasRemaining()) {
            int start = in.position();
            int at = start;
            int count = 0;
            while (at < in.limit() && at - start < 8 && in.get(at) >= '0' && in.get(at) <= '9') {
                count = count * 10 + in.get(at++) - '0';
            }
            int end;
            if (at > start && at + 1 < in.limit() && in.get(at) == ' ' && in.get(at + 1) == '<') {
                start = at + 1;
                end = start + count;
                at = end;
            } else {
                end = endOfMessage(in, start);
                at = ended ? Math.min(in.limit(), end + 1) : end + 1;
            }
            if (at > in.limit()) {
                return at - in.position() <= in.capacity();
            }
            if (end > start) {
                each.accept(new String(in.array(), in.arrayOffset() + start, end - start, UTF_8));
            }
            in.position(at);
        }
        return true;
    }
}
