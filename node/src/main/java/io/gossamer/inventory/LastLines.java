package io.gossamer.inventory;

import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.internal.LogSelection;
import io.gossamer.text.Escape;
import io.gossamer.text.Quotation;
import io.gossamer.text.VisitorText;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The latest log lines of each of many writers, for the pages about them. Give it only records that are already redacted. Thread-safe. */
public final class LastLines {
    /** Comes before the quoted line in a summary. */
    public static final String LEAD_IN = "; last line: ";

    private static final int WRITERS_MAX = 1_024;
    private static final int LINES_MAX = 5;
    private static final int LENGTH_MAX = 200;

    private static final Pattern FAILURE = Pattern.compile(
            "(?i)error\\b|exception\\b|\\b(fatal|panic|emerg|alert|failed|cannot|can't|could not|unable to|denied|invalid)\\b"
                    // A place in a file of settings
                    + "|\\bline \\d+ of /|^\\S*/\\S+:\\d+: ");

    /** A heading between rows of signs only announces the lines that give the reason. */
    private static final Pattern BANNER = Pattern.compile("([*=#-]{3}) .* \\1+\\s*$");

    /** A line that is an exception, as the last one of Python's tracebacks is. */
    private static final Pattern EXCEPTION = Pattern.compile("[\\w.:$]{1,120}(?:Error|Exception)(?::|$)");

    private static final Pattern BOXED_ERROR = Pattern.compile("In \\S{1,200} line \\d{1,9}:\\s++(?=\\S)");

    /** As Collision prints it: the class, an empty line, and the message. */
    private static final Pattern HEADED_ERROR =
            Pattern.compile("([\\w\\\\]{0,200}(?:Exception|Error)) *+\\n *+\\n  (\\S.*+)");

    /** Lines that are this much older than the last one are of another time. */
    private static final long TOGETHER_MILLIS = 60_000;

    private static final int QUOTATION_LENGTH_MAX = 100;

    private record Line(String text, long atMillis, Origin origin, long storedNanos) {}

    /** The least recently used first. */
    private final Map<String, Deque<Line>> lines = new LinkedHashMap<>(16, 0.75f, true);

    private final int kept;

    public LastLines() {
        this(LINES_MAX);
    }

    /** @param kept lines of each writer, which sets how far back {@link #until} reaches */
    public LastLines(int kept) {
        this.kept = kept;
    }

    /** Of a stack trace it keeps both ends, because Java puts the error first and Python last. */
    public synchronized void add(String writer, LogEntry entry) {
        String text = unboxed(Attributes.text(entry.log().getBody()).strip());
        if (text.isEmpty() || isGoFrame(text)) {
            return;
        }
        long millis = entry.log().getTimeUnixNano() / 1_000_000;
        Deque<Line> own = lines.computeIfAbsent(writer, first -> new ArrayDeque<>(LINES_MAX + 2));
        int firstEnd = text.indexOf('\n');
        String last = text.substring(text.lastIndexOf('\n') + 1);
        if (firstEnd >= 0) {
            own.add(new Line(excerpt(text.substring(0, firstEnd)), millis, entry.origin(), entry.timeNanos()));
        }
        if (!Character.isWhitespace(last.charAt(0))) {
            own.add(new Line(excerpt(last), millis, entry.origin(), entry.timeNanos()));
        }
        while (own.size() > kept) {
            own.remove();
        }
        if (lines.size() > WRITERS_MAX) {
            lines.remove(lines.keySet().iterator().next());
        }
    }

    /** Laravel's commands indent an error's message below its class, or wrap it anywhere to fit a box below its place. */
    private static String unboxed(String record) {
        if (record.indexOf('\n') < 0) {
            return record;
        }
        Matcher place = BOXED_ERROR.matcher(record);
        if (place.lookingAt()) {
            return Escape.truncate(record.substring(place.end()), 4 * LENGTH_MAX)
                    .replace("  \n  ", "")
                    .replaceAll("\\s++", " ");
        }
        Matcher headed = HEADED_ERROR.matcher(record);
        return headed.lookingAt() ? headed.group(1) + ": " + headed.group(2) : record;
    }

    /** Nearly every line is short, and is kept as it is. */
    private static String excerpt(String line) {
        return line.length() <= LENGTH_MAX
                ? line
                : Quotation.shorten(VisitorText.removeSentencesFrom(Escape.truncate(line, 4 * LENGTH_MAX)), LENGTH_MAX);
    }

    /** Only excerpts are kept, so this forgets all lines of the deletion's streams and range. */
    public synchronized void forget(LogSelection deleted) {
        lines.values().forEach(own -> own.removeIf(line -> deleted.mayContain(line.origin(), line.storedNanos())));
    }

    /** Go prints a panic's message first, and each frame after it becomes a record. */
    private static boolean isGoFrame(String text) {
        int second = text.indexOf('\n');
        return second < 0
                ? text.startsWith("goroutine ") && text.endsWith("]:")
                : text.startsWith("\t", second + 1)
                        && text.indexOf(".go:", second) > 0
                        && (text.startsWith(")", second - 1) || text.startsWith("created by "));
    }

    /** Oldest first. */
    public List<String> of(String writer) {
        return until(writer, Long.MAX_VALUE);
    }

    /** Those that were the last at a time, without any from long before the very last. */
    public synchronized List<String> until(String writer, long millis) {
        List<Line> own = lines.getOrDefault(writer, new ArrayDeque<>(0)).stream()
                .filter(line -> line.atMillis() <= millis)
                .toList();
        return own.stream()
                .skip(Math.max(0, own.size() - LINES_MAX))
                .filter(line -> own.get(own.size() - 1).atMillis() - line.atMillis() <= TOGETHER_MILLIS)
                .map(line -> VisitorText.removeSentencesFrom(Escape.line(line.text())))
                .toList();
    }

    /** All that are kept from between two times. */
    public synchronized List<String> between(String writer, long fromMillis, long toMillis) {
        return lines.getOrDefault(writer, new ArrayDeque<>(0)).stream()
                .filter(line -> line.atMillis() >= fromMillis && line.atMillis() <= toMillis)
                .map(line -> VisitorText.removeSentencesFrom(Escape.line(line.text())))
                .toList();
    }

    /** What a summary adds to quote the last of these lines. */
    public static String ending(List<String> lines) {
        return lines.isEmpty() ? "" : LEAD_IN + quote(lines.get(lines.size() - 1));
    }

    /** The lines that a summary does not already quote in full. */
    public static List<String> notQuotedIn(String summary, List<String> lines) {
        return lines.stream()
                .filter(line -> !summary.contains('"' + Quotation.withoutHeader(line) + '"'))
                .distinct()
                .toList();
    }

    private static String quote(String line) {
        return '"' + Quotation.shorten(Quotation.withoutHeader(line), QUOTATION_LENGTH_MAX) + '"';
    }

    /** The same, but of the first line that reports a failure, unless the last is an exception. A server's last one often only says that it gives up. */
    public static String endingWithError(List<String> lines) {
        String last = lines.isEmpty() ? "" : quote(lines.get(lines.size() - 1));
        return lines.stream()
                .filter(line -> FAILURE.matcher(VisitorText.removeFrom(line)).find())
                .filter(line -> !BANNER.matcher(line).find())
                .findFirst()
                .map(LastLines::quote)
                .filter(error -> !error.equals(last)
                        && !EXCEPTION
                                .matcher(last.substring(1, last.length() - 1))
                                .lookingAt())
                .map(error -> "; before its last line: " + error)
                .orElseGet(() -> ending(lines));
    }
}
