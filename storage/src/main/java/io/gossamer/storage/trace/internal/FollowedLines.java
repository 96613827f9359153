package io.gossamer.storage.trace.internal;

import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.Origin;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.logs.v1.LogRecordOrBuilder;

/**
 * The records that a node makes of its host's logs. Each has its line as it was written, and the fields that were found in it. The line is
 * the body, unless the body is only the message of a JSON object.
 */
public final class FollowedLines {
    /** The scope of such records. Those from before release 0.6 have none, and lack the line of a JSON object. */
    public static final String SCOPE = "gossamer.host";

    /** The attribute that holds the line if the body does not. */
    public static final String LINE = "gossamer.line";

    /** The scope's version if a query's parser has confirmed the fields. It must change whenever a parser's results do. */
    private static final String CONFIRMED = "1";

    private static final String FILE = "log.file.path";

    private FollowedLines() {}

    public static boolean areFrom(Origin origin) {
        return origin.scope().getName().equals(SCOPE);
    }

    /** Whether the fields of the records can stand in for parsing their lines. Never for those from before release 0.7. */
    public static boolean areConfirmed(Origin origin) {
        return areFrom(origin) && origin.scope().getVersion().equals(CONFIRMED);
    }

    /** The origin for those of its records that {@link #areConfirmed}. */
    public static Origin confirmed(Origin origin) {
        return withVersion(origin, CONFIRMED);
    }

    /** The origin that the confirmed and the other lines of one source have in common. */
    public static Origin source(Origin origin) {
        return areConfirmed(origin) ? withVersion(origin, "") : origin;
    }

    private static Origin withVersion(Origin origin, String version) {
        return new Origin(
                        origin.resource(),
                        origin.resourceSchemaUrl(),
                        origin.scope().toBuilder().setVersion(version).build(),
                        origin.scopeSchemaUrl())
                .withNode(origin.node());
    }

    /** Whether a release before 0.6 read the records from a file, and kept only the message and fields of a JSON line. */
    public static boolean lackLines(Origin origin) {
        return !areFrom(origin)
                && !Attributes.text(origin.resource().getAttributesList(), FILE).isEmpty();
    }

    /** The index of the attribute {@link #LINE}, or -1. */
    public static int indexOfLine(LogRecordOrBuilder log) {
        for (int index = log.getAttributesCount() - 1; index >= 0; index--) {
            if (log.getAttributes(index).getKey().equals(LINE)) {
                return index;
            }
        }
        return -1;
    }

    public static LogEntry withoutLine(LogEntry entry) {
        int index = indexOfLine(entry.log());
        return index < 0
                ? entry
                : new LogEntry(
                        entry.origin(),
                        entry.log().toBuilder().removeAttributes(index).build());
    }

    /** Exchanges the body and {@link #LINE}. The store does so in both directions, because it searches bodies and points into them. */
    public static LogRecord.Builder swapLineAndBody(LogRecord.Builder log) {
        int index = indexOfLine(log);
        if (index < 0) {
            return log;
        }
        AnyValue line = log.getAttributes(index).getValue();
        return log.setAttributes(index, Attributes.of(LINE, log.getBody())).setBody(line);
    }

    /** Whether {@link FieldWriter} can store a record's attributes without loss. */
    public static boolean fitsColumns(LogEntry entry) {
        LogRecord log = entry.log();
        if (!areFrom(entry.origin())
                || !log.getBody().hasStringValue()
                || !log.getEventName().isEmpty()) {
            return false;
        }
        AnyValue line = log.getBody();
        for (int index = 0; index < log.getAttributesCount(); index++) {
            KeyValue field = log.getAttributes(index);
            if (!FieldColumn.isScalar(field.getValue())) {
                return false;
            }
            line = field.getKey().equals(LINE) ? field.getValue() : line;
        }
        return !line.getStringValue().isEmpty();
    }
}
