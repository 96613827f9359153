package io.gossamer.logs.query;

import com.google.protobuf.util.Timestamps;
import io.gossamer.logs.logql.LogLine;
import io.gossamer.proto.AppLog;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.internal.FirstLogs;
import io.gossamer.storage.trace.internal.FollowedLines;
import io.gossamer.storage.trace.internal.LogText;
import io.gossamer.text.Escape;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.util.HexFormat;
import java.util.Locale;

/** Turns stored records into those of the API. */
public final class LogMapper {
    /** Of the fields that stand for a missing message. */
    private static final int FIELDS_CHARS_MAX = 2_000;

    private LogMapper() {}

    public static AppLog describe(LogEntry entry) {
        LogRecord log = FollowedLines.withoutLine(entry).log();
        String line = LogText.line(log);
        return AppLog.newBuilder()
                .setTime(Timestamps.fromNanos(entry.timeNanos()))
                .setService(entry.service())
                .setNode(entry.origin().node())
                .setSeverity(severity(log))
                .setSeverityNumber(log.getSeverityNumberValue())
                .setBody(Attributes.text(log.getBody()).isEmpty() ? Escape.truncate(line, FIELDS_CHARS_MAX) : line)
                .setLine(Attributes.text(entry.log().getAttributesList(), FollowedLines.LINE))
                .setTraceId(log.getTraceId().isEmpty() ? "" : entry.traceId().toString())
                .setSpanId(HexFormat.of().formatHex(log.getSpanId().toByteArray()))
                .putAllAttributes(Attributes.toMap(log.getAttributesList()))
                .putAllResource(Attributes.toMap(entry.origin().resource().getAttributesList()))
                .build();
    }

    /** With what a pipeline has made of it. */
    static AppLog describe(LogEntry entry, LogLine line, String holder, boolean withLabels) {
        AppLog.Builder log = describe(entry).toBuilder()
                .setId(new LogId(FirstLogs.Rank.of(line.row()), LogId.hashOf(entry.origin()), holder).toString())
                .putAllExtracted(line.extractedLabels().toMap());
        if (line.isRewritten()) {
            log.setBody(line.text()).clearLine();
        }
        if (withLabels) {
            log.putAllStream(line.streamLabels().toMap())
                    .putAllMetadata(line.metadataLabels().toMap());
        }
        return log.build();
    }

    static String severity(LogRecord log) {
        int number = log.getSeverityNumberValue();
        return number >= 1 && number <= 24
                ? LogLine.LEVELS.get((number - 1) / 4).toUpperCase(Locale.ROOT)
                : log.getSeverityText();
    }

    /** Tiny attributes take far more heap than their encoded size. */
    static long size(AppLog log) {
        return Math.max(
                log.getSerializedSize(),
                32L
                        * (log.getAttributesCount()
                                + log.getResourceCount()
                                + log.getExtractedCount()
                                + log.getStreamCount()
                                + log.getMetadataCount()));
    }

    /** The text that LogQL sees. */
    public static String line(AppLog log) {
        return log.getLine().isEmpty() ? log.getBody() : log.getLine();
    }
}
