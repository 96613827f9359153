package io.gossamer.logs.follow;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossamer.core.os.ProcFiles;
import io.gossamer.logs.format.JsonFields;
import io.gossamer.logs.format.Levels;
import io.gossamer.logs.format.LogParser;
import io.gossamer.logs.format.ParsedLine;
import io.gossamer.logs.format.ReadTime;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.telemetry.attributes.LogAttributes;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Turns the JSON lines of {@code journalctl} into records. The journal has an entry for each line of a traceback; these are joined. For one thread. */
final class JournalEntries {
    /** A message with control characters, such as colours, comes as an array with a field for each byte. */
    private static final JsonFields JSON = new JsonFields(16 << 10);

    private static final long ENTRY_NANOS = Duration.ofSeconds(1).toNanos();
    private static final long HOLD_NANOS = Duration.ofMillis(500).toNanos();
    private static final int LINES_MAX = 500;
    private static final int CHARS_MAX = 64 << 10;

    /** The lines of one record. */
    private static final class Group {
        final Map<String, String> fields;
        final List<ParsedLine> lines = new ArrayList<>();
        final String cursorBefore;
        final long timeNanos;
        int chars;
        long grownNanos;
        /** How many groups had begun when its last line came. */
        int groupsAtEnd;

        Group(Map<String, String> fields, String cursorBefore, long timeNanos) {
            this.fields = fields;
            this.cursorBefore = cursorBefore;
            this.timeNanos = timeNanos;
        }
    }

    private final String node;
    private final LogParser parser;
    private final ProgramLogs programs;
    private final List<Group> groups = new ArrayList<>();
    private final Map<String, Group> latestByStream = new HashMap<>();
    private String cursor;
    private long lastTimeNanos;
    private int sameTime;

    JournalEntries(String node, ZoneId zone, ProgramLogs programs, String cursor) {
        this.node = node;
        this.programs = programs;
        this.cursor = cursor;
        parser = LogParser.forMessages(zone);
    }

    /** Moves past an entry without making a record of it. */
    void skip(String json) {
        Map<String, String> fields = JSON.flatten(json);
        cursor = fields == null ? cursor : fields.getOrDefault("__CURSOR", cursor);
    }

    void add(String json, long nowNanos) {
        Map<String, String> fields = JSON.flatten(json);
        if (fields == null) {
            return;
        }
        if (DockerJournal.isRepeat(fields, programs.pods)) {
            skip(json);
            return;
        }
        DockerJournal.attribute(fields);
        ParsedLine line = parser.parse(takeMessage(fields));
        long time = 1000
                * ProcFiles.numberAfter(fields.getOrDefault("__REALTIME_TIMESTAMP", ""), "")
                        .orElse(0);
        String stream = fields.get("_STREAM_ID") + "/" + fields.get("_PID");
        Group group = latestByStream.get(stream);
        if (group == null
                || time - group.timeNanos > ENTRY_NANOS
                || group.lines.size() >= LINES_MAX
                || group.chars >= CHARS_MAX
                || !LogParser.continues(group.lines, line)) {
            group = new Group(fields, cursor, time);
            groups.add(group);
            // Only standard output is cut into lines.
            if (fields.containsKey("_STREAM_ID")) {
                latestByStream.put(stream, group);
            }
        }
        group.lines.add(line);
        group.chars += line.text().length();
        group.grownNanos = nowNanos;
        group.groupsAtEnd = groups.size();
        cursor = fields.getOrDefault("__CURSOR", cursor);
    }

    private static String takeMessage(Map<String, String> fields) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (String next = fields.remove("MESSAGE.0"); next != null; next = fields.remove("MESSAGE." + bytes.size())) {
            bytes.write((int) ProcFiles.numberAfter(next, "").orElse('?'));
        }
        return fields.getOrDefault("MESSAGE", bytes.toString(UTF_8));
    }

    int size() {
        return groups.size();
    }

    /**
     * Takes the records up to a point in the journal that no record spans, and before which none may still grow.
     *
     * @param nameByProgram whether the service is the program's name instead of its unit's
     */
    List<LogEntry> take(boolean mustAdvance, boolean nameByProgram, long nowNanos) {
        Set<Group> open = new HashSet<>(latestByStream.values());
        int cut = 0;
        int spanned = 0;
        for (int i = 0;
                i < groups.size()
                        && (!open.contains(groups.get(i)) || nowNanos - groups.get(i).grownNanos >= HOLD_NANOS);
                i++) {
            spanned = Math.max(spanned, groups.get(i).groupsAtEnd);
            cut = spanned == i + 1 ? spanned : cut;
        }
        List<Group> taken = groups.subList(0, cut == 0 && mustAdvance ? groups.size() : cut);
        List<LogEntry> entries =
                taken.stream().map(group -> entry(group, nameByProgram)).toList();
        latestByStream.values().removeAll(new HashSet<>(taken));
        taken.clear();
        groups.forEach(group -> group.groupsAtEnd -= entries.size());
        return entries;
    }

    private LogEntry entry(Group group, boolean nameByProgram) {
        Map<String, String> fields = group.fields;
        LogRecord.Builder log = parser.record(group.lines, new ReadTime(group.timeNanos, false));
        long priority =
                ProcFiles.numberAfter(fields.getOrDefault("PRIORITY", ""), "").orElse(-1);
        if (priority >= 0 && priority <= 7) {
            Levels.setFromSyslog(log, (int) priority);
        }
        sameTime = group.timeNanos == lastTimeNanos ? sameTime + 1 : 0;
        lastTimeNanos = group.timeNanos;
        log.setTimeUnixNano(group.timeNanos).setObservedTimeUnixNano(group.timeNanos + sameTime);
        // UNIT is the one that systemd itself writes about.
        String unit = fields.getOrDefault("UNIT", fields.getOrDefault("_SYSTEMD_UNIT", ""));
        String pid = fields.getOrDefault("_PID", "");
        put(log, "journal.message_id", fields.getOrDefault("MESSAGE_ID", ""));
        put(log, LogAttributes.PID, pid);
        put(log, "systemd.unit", unit);
        String identifier = fields.getOrDefault("SYSLOG_IDENTIFIER", fields.getOrDefault("_COMM", "journal"));
        String program = fields.containsKey("UNIT")
                ? programs.ofJournalEntry("", unit, "")
                : programs.ofJournalEntry(pid, unit, identifier);
        if (!program.isEmpty() && LogAttributes.isRequest(log.getAttributesList())) {
            programs.noteJournalRequest(program);
        }
        String service = unit.endsWith(".service") && !unit.startsWith("user@")
                ? unit.substring(0, unit.length() - ".service".length())
                : identifier;
        return new LogEntry(
                Origins.of(nameByProgram && !program.isEmpty() ? program : service, node, program), log.build());
    }

    private static void put(LogRecord.Builder log, String key, String value) {
        if (!value.isEmpty() && Attributes.find(log.getAttributesList(), key) == null) {
            log.addAttributes(Attributes.of(key, value));
        }
    }

    /** Of the last entry that was added. */
    String readCursor() {
        return cursor;
    }

    /** Of the last entry that was taken. */
    String takenCursor() {
        return groups.isEmpty() ? cursor : groups.get(0).cursorBefore;
    }
}
