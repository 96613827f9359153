package io.gossamer.logs.push;

import io.gossamer.logs.format.Levels;
import io.gossamer.logs.format.LogParser;
import io.gossamer.logs.format.ReadTime;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.text.Escape;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.time.ZoneOffset;
import java.util.HexFormat;
import java.util.List;

/** Finds the level and the trace of lines that arrive in Loki's format. A line and its time stay as they were sent. */
public final class PushedLogs {
    private static final List<String> LEVEL_KEYS = List.of("detected_level", "level", "severity", "lvl");

    private PushedLogs() {}

    public static List<LogEntry> withLevelsAndTraces(List<LogEntry> entries) {
        LogParser parser = LogParser.forMessages(ZoneOffset.UTC);
        return entries.stream().map(entry -> complete(entry, parser)).toList();
    }

    private static LogEntry complete(LogEntry entry, LogParser parser) {
        String line = Escape.truncate(entry.log().getBody().getStringValue(), 65_536)
                .lines()
                .findFirst()
                .orElse("");
        LogRecord.Builder found =
                parser.record(List.of(parser.parse(line)), new ReadTime(Math.max(0, entry.timeNanos()), false));
        LogRecord.Builder log = entry.log().toBuilder()
                .setSeverityNumberValue(found.getSeverityNumberValue())
                .setSeverityText(found.getSeverityText())
                .setTraceId(found.getTraceId())
                .setSpanId(found.getSpanId());
        for (String key : LEVEL_KEYS) {
            if (Levels.set(log, Attributes.text(log.getAttributesList(), key))
                    || Levels.set(log, Attributes.text(entry.origin().resource().getAttributesList(), key))) {
                break;
            }
        }
        String trace = Attributes.text(log.getAttributesList(), "trace_id");
        if ((trace.length() == 32 || trace.length() == 16) && trace.chars().allMatch(HexFormat::isHexDigit)) {
            log.setTraceId(TraceId.parse(trace).bytes());
        }
        return new LogEntry(entry.origin(), log.build());
    }
}
