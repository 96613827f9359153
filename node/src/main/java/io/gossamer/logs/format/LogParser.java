package io.gossamer.logs.format;

import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.internal.FollowedLines;
import io.gossamer.topology.Product;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads the lines of one file or stream. It keeps the format that it has recognised, and tries the others only for a line that does not fit,
 * as when a server writes requests and errors to one stream. For one thread.
 */
public final class LogParser {
    public static final String AUTO = "auto";

    private static final Pattern COLOUR =
            Pattern.compile("\\e\\[[0-9;:?]{0,64}[A-Za-z]|\\e[=>78]|\\e\\(B|\\e][^\\a\\e]{0,256}\\a");
    private static final char NO_BREAK_SPACE = 0xa0;
    private static final Pattern QUOTED = Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"?");
    private static final TextFormat TEXT = new TextFormat();
    private static final LogFormat JSON = new JsonFormat();
    private static final List<LogFormat> FORMATS = List.of(
            JSON,
            new CommonLogFormat(),
            new HaproxyFormat(),
            new EnvoyFormat(),
            new UvicornFormat(),
            new ClickHouseFormat(),
            new NginxErrorFormat(),
            new ApacheErrorFormat(),
            new TraefikFormat(),
            new MysqlFormat(),
            new RedisFormat(),
            new PhpFormat(),
            new KlogFormat(),
            new JavaFormat(),
            new PythonFormat(),
            new RailsFormat(),
            new PostgresFormat(),
            new LogfmtFormat());
    /** A program's name stands for all that it writes. */
    private static final Map<String, List<String>> ALIASES = new TreeMap<>();

    static {
        for (Product product : Product.values()) {
            if (!product.formats().isEmpty()) {
                ALIASES.put(product.id(), product.formats());
            }
        }
        ALIASES.put("common", List.of("access"));
        ALIASES.put("combined", List.of("access"));
    }

    private final List<LogFormat> candidates;
    private final ZoneId zone;
    private final boolean zoneIsCertain;
    private @Nullable LogFormat recognised;

    private LogParser(List<LogFormat> candidates, ZoneId zone, boolean zoneIsCertain) {
        this.candidates = candidates.stream().map(LogFormat::forOneStream).toList();
        this.zone = zone;
        this.zoneIsCertain = zoneIsCertain;
    }

    /**
     * A parser for a file, whose lines may have a syslog prefix.
     *
     * @param format a name, or an nginx {@code log_format}
     * @throws IllegalArgumentException if it is neither
     */
    public static LogParser forFile(String format, Optional<ZoneId> zone, ZoneId hostZone) {
        List<LogFormat> formats = select(format);
        List<LogFormat> all = new ArrayList<>(formats);
        if (!formats.isEmpty()) {
            all.add(0, new SyslogFileFormat(new LogParser(formats, hostZone, false)::parse));
        }
        return new LogParser(all, zone.orElse(hostZone), zone.isPresent());
    }

    /** A parser for the messages of the journal or of syslog. */
    public static LogParser forMessages(ZoneId hostZone) {
        return new LogParser(FORMATS, hostZone, false);
    }

    private static List<LogFormat> select(String format) {
        if (format.contains("$")) {
            return List.of(new NginxTemplateFormat(format));
        }
        if (format.equals(AUTO) || format.equals("syslog")) {
            return FORMATS;
        }
        List<String> wanted = ALIASES.getOrDefault(format, List.of(format));
        List<LogFormat> found =
                FORMATS.stream().filter(each -> wanted.contains(each.name())).toList();
        if (found.isEmpty() && !format.equals(TEXT.name())) {
            Set<String> names = new TreeSet<>(ALIASES.keySet());
            names.addAll(List.of(AUTO, "syslog", TEXT.name()));
            FORMATS.forEach(each -> names.add(each.name()));
            throw new IllegalArgumentException(
                    "unknown log format; use an nginx log_format or one of " + String.join(", ", names));
        }
        return found;
    }

    /** Reads one line. A terminal's colour codes are dropped, and no-break spaces become spaces where they may stand for separators. */
    public ParsedLine parse(String raw) {
        String text = raw.indexOf(0x1b) < 0 ? raw : COLOUR.matcher(raw).replaceAll("");
        ParsedLine line = parseExactly(text);
        if (text.indexOf(NO_BREAK_SPACE) < 0) {
            return line;
        }
        ParsedLine spaced = parseExactly(text.replace(NO_BREAK_SPACE, ' '));
        return spaced.findings() > line.findings()
                        || text.charAt(0) == NO_BREAK_SPACE
                        || (!spaced.hasNoHeader()
                                && QUOTED.matcher(text).replaceAll("").indexOf(NO_BREAK_SPACE) >= 0)
                ? spaced
                : line;
    }

    private ParsedLine parseExactly(String text) {
        if (text.isEmpty() || Character.isWhitespace(text.charAt(0))) {
            return TEXT.parse(text);
        }
        try {
            return recognise(text);
        } catch (RuntimeException bug) {
            // Tests must see a parser's fault. In a daemon, one line must not hold up its file for ever.
            if (LogParser.class.desiredAssertionStatus()) {
                throw bug;
            }
            return new ParsedLine(TEXT, text);
        }
    }

    private ParsedLine recognise(String text) {
        ParsedLine line = recognised == null ? null : recognised.parse(text);
        for (int i = 0; line == null && i < candidates.size(); i++) {
            line = candidates.get(i).parse(text);
        }
        if (line == null) {
            return TEXT.parse(text);
        }
        recognised = line.format;
        return line;
    }

    /** Whether {@code next} belongs to the entry that has these lines so far. */
    public static boolean continues(List<ParsedLine> entry, ParsedLine next) {
        return (entry.get(0).format.continues(entry.get(0), next) || TraceLines.continues(entry, next))
                && !TextFormat.isIndentedEntry((next.inner == null ? next : next.inner).text);
    }

    /** Makes the record of an entry's lines, which it uses up. */
    public LogRecord.Builder record(List<ParsedLine> lines, ReadTime read) {
        ParsedLine first = lines.get(0);
        String body = first.body;
        String rest = "";
        if (lines.size() > 1) {
            rest = lines.stream()
                    .skip(1)
                    .map(line -> "\n" + (line.inner == null ? line : line.inner).text)
                    .collect(Collectors.joining());
            body += rest;
            first.format.readLastLine(first, lines.get(lines.size() - 1).text);
            ParsedLine indentedJson = first.isPlain() && candidates.contains(JSON) ? JSON.parse(body) : null;
            if (indentedJson != null) {
                return record(List.of(indentedJson), read);
            }
            if (first.log.getSeverityNumberValue() == 0
                    && !first.setLevel(lines.get(1).log.getSeverityText())
                    && (body.contains("Traceback (most recent") || body.contains("\n\tat "))) {
                first.setLevel("error");
            }
        }
        if (first.format instanceof JsonFormat) {
            first.log.addAttributes(Attributes.of(FollowedLines.LINE, (first.text + rest).stripTrailing()));
        }
        if (first.time != null) {
            first.log.setTimeUnixNano(first.time.unixNanos(zone, zoneIsCertain, read));
        }
        return first.log.setBody(AnyValue.newBuilder().setStringValue(body.stripTrailing()));
    }

    /** Unix nanoseconds of the time at the start of a text, or 0. */
    public long time(String text, ReadTime read) {
        WrittenTime time = TimeParser.at(text, 0);
        return time == null ? 0 : time.unixNanos(zone, zoneIsCertain, read);
    }

    /** OTLP's severity number of a stored body, or 0 if it has no level. Any thread. */
    public static int severity(String body) {
        return forFile(AUTO, Optional.empty(), ZoneOffset.UTC)
                .parse(body.lines().findFirst().orElse(""))
                .log
                .getSeverityNumberValue();
    }

    /** The first line of a stored body that says anything, without its time, level and process id. Any thread. */
    public static String message(String body) {
        LogParser parser = forFile(AUTO, Optional.empty(), ZoneOffset.UTC);
        return body.lines()
                .map(parser::parse)
                .map(line -> line.body.substring(line.messageStart).strip())
                .filter(message -> !message.isEmpty())
                .findFirst()
                .orElse("");
    }
}
