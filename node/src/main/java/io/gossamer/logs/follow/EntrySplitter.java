package io.gossamer.logs.follow;

import io.gossamer.logs.format.JsonFields;
import io.gossamer.logs.format.LogParser;
import io.gossamer.logs.format.ParsedLine;
import io.gossamer.logs.format.ReadTime;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;

/** Cuts the bytes of a log file into entries: it unwraps Docker's and CRI's lines, and joins the lines of a stack trace. For one thread. */
final class EntrySplitter {
    private static final int ENTRY_LINES_MAX = 500;
    private static final int ENTRY_CHARS_MAX = 64 << 10;
    private static final JsonFields DOCKER_FIELDS = new JsonFields(64);

    private final BiPredicate<List<ParsedLine>, ParsedLine> continues;
    private final LogParser parser;

    /**
     * Entries, the name of the format of each, and how many bytes they took. The rest is to be offered again.
     *
     * @param urgent the indexes of the entries that a {@link LookAhead} takes
     */
    record Split(List<LogRecord.Builder> entries, List<String> formats, BitSet urgent, int consumed) {}

    /**
     * One line of the file, which may be part of a container's line.
     *
     * @param time from a container runtime, or empty
     * @param stream of a container, or empty
     */
    private record Part(String text, String time, String stream, boolean partial) {}

    /**
     * A line as its program wrote it.
     *
     * @param start where its first part begins, or -1 if that is inside a line of another stream, where the file cannot be cut
     */
    private record Line(String text, String time, String stream, int start) {}

    /** @param firstLine a regular expression, or empty */
    EntrySplitter(String firstLine, LogParser parser) {
        this.parser = parser;
        com.google.re2j.Pattern start = com.google.re2j.Pattern.compile(firstLine);
        continues = firstLine.isEmpty()
                ? LogParser::continues
                : (entry, next) -> !start.matcher(next.text()).lookingAt();
    }

    /**
     * Splitting the consumed bytes alone, with both flags set, gives the same entries again.
     *
     * @param lastEntry also emit the last entry, although more of its lines might follow
     * @param lastLine also emit a last line that has no line feed
     */
    Split split(byte[] bytes, int length, LogEncoding encoding, ReadTime read, boolean lastEntry, boolean lastLine) {
        return split(bytes, length, encoding, read, lastEntry, lastLine, 0);
    }

    /** Also finds the urgent entries among those that begin in the first {@code skimmedBytes}. */
    Split split(
            byte[] bytes,
            int length,
            LogEncoding encoding,
            ReadTime read,
            boolean lastEntry,
            boolean lastLine,
            int skimmedBytes) {
        List<Line> lines = new ArrayList<>();
        int whole = length - length % encoding.width;
        LogEncoding ofLines = encoding.forLinesOf(bytes, length);
        int end = readLines(bytes, whole, ofLines, lastLine, lines);
        BitSet urgent = new BitSet();
        List<LogRecord.Builder> entries = new ArrayList<>();
        List<String> formats = new ArrayList<>();
        // Each line is parsed just before it is needed, while it is in the processor's cache.
        List<ParsedLine> parsed = new ArrayList<>(lines.size());
        int complete = 0;
        int consumed = 0;
        int next = 0;
        ReadTime latest = read;
        while (next < lines.size()) {
            int start = next++;
            Line first = lines.get(start);
            if (first.start() >= 0) {
                complete = entries.size();
                consumed = first.start();
            }
            if (first.text().isBlank()) {
                continue;
            }
            ParsedLine head = parseUpTo(start, lines, parsed);
            int chars = first.text().length();
            int last = Math.min(lines.size(), next - 1 + ENTRY_LINES_MAX);
            while (next < last
                    && chars < ENTRY_CHARS_MAX
                    && lines.get(next).stream().equals(first.stream())
                    && continuesAt(start, next, lines, parsed)) {
                chars += 1 + lines.get(next++).text().length();
            }
            LogRecord.Builder log = parser.record(parsed.subList(start, next), latest);
            // A look-ahead does not see the line before, so it leaves alone a line that might continue that one.
            if (first.start() >= 0
                    && first.start() < skimmedBytes
                    && UrgentLines.isUrgent(log)
                    && UrgentLines.hasMarker(bytes, first.start(), ofLines.lineEnd(bytes, first.start(), whole))
                    && !continues.test(List.of(head), head)) {
                urgent.set(entries.size());
            }
            latest = latest.after(log.getTimeUnixNano());
            long runtimeNanos = first.time().isEmpty() ? 0 : parser.time(first.time(), read);
            entries.add(runtimeNanos == 0 ? log : log.setTimeUnixNano(runtimeNanos));
            formats.add(head.formatName());
        }
        return lastEntry
                ? new Split(entries, formats, urgent, end)
                : new Split(
                        entries.subList(0, complete), formats.subList(0, complete), urgent.get(0, complete), consumed);
    }

    private boolean continuesAt(int start, int next, List<Line> lines, List<ParsedLine> parsed) {
        ParsedLine line = parseUpTo(next, lines, parsed);
        return continues.test(parsed.subList(start, next), line);
    }

    private ParsedLine parseUpTo(int index, List<Line> lines, List<ParsedLine> parsed) {
        while (parsed.size() <= index) {
            parsed.add(parser.parse(lines.get(parsed.size()).text()));
        }
        return parsed.get(index);
    }

    /** Joins the parts of each stream's lines, and returns how many bytes it read. */
    private int readLines(byte[] bytes, int length, LogEncoding encoding, boolean lastLine, List<Line> lines) {
        Map<String, Integer> unfinished = new HashMap<>();
        int start = 0;
        while (start < length) {
            int end = encoding.lineEnd(bytes, start, length);
            if (end == length && !lastLine) {
                break;
            }
            Part part = unwrap(encoding.decode(bytes, start, end));
            Integer index = unfinished.remove(part.stream());
            if (index == null) {
                lines.add(new Line(part.text(), part.time(), part.stream(), unfinished.isEmpty() ? start : -1));
            } else {
                Line begun = lines.get(index);
                lines.set(index, new Line(begun.text() + part.text(), begun.time(), begun.stream(), begun.start()));
            }
            int at = index == null ? lines.size() - 1 : index;
            if (part.partial() && lines.get(at).text().length() < ENTRY_CHARS_MAX) {
                unfinished.put(part.stream(), at);
            }
            start = Math.min(length, end + encoding.width);
        }
        return start;
    }

    private static Part unwrap(String line) {
        if (line.startsWith("{\"log\":")) {
            Map<String, String> docker = DOCKER_FIELDS.flatten(line);
            if (docker != null && docker.containsKey("stream")) {
                String text = docker.getOrDefault("log", "");
                boolean whole = text.endsWith("\n");
                return new Part(
                        whole ? text.stripTrailing() : text,
                        docker.getOrDefault("time", ""),
                        docker.getOrDefault("stream", ""),
                        !whole);
            }
        }
        // CRI: TIME stdout|stderr F|P MESSAGE
        int space = line.startsWith("T", 10) ? line.indexOf(' ') : -1;
        if (space > 0
                && (line.startsWith(" stdout ", space) || line.startsWith(" stderr ", space))
                && (line.startsWith("F", space + 8) || line.startsWith("P", space + 8))) {
            return new Part(
                    line.substring(Math.min(line.length(), space + 10)),
                    line.substring(0, space),
                    line.substring(space + 1, space + 7),
                    line.charAt(space + 8) == 'P');
        }
        return new Part(line, "", "", false);
    }
}
