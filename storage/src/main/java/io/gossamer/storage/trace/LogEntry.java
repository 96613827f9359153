package io.gossamer.storage.trace;

import io.opentelemetry.proto.logs.v1.LogRecord;
import java.util.Locale;

/** An OTLP log record with its origin. */
public record LogEntry(Origin origin, LogRecord log) implements Telemetry {
    @Override
    public TraceId traceId() {
        return TraceId.of(log.getTraceId());
    }

    /** The time of the event, or the time it was observed if that is all the sender knew. */
    public long timeNanos() {
        return log.getTimeUnixNano() != 0 ? log.getTimeUnixNano() : log.getObservedTimeUnixNano();
    }

    /** The OTLP severity number, derived from the severity text when the sender gave only that. */
    public int severity() {
        if (log.getSeverityNumberValue() != 0) {
            return log.getSeverityNumberValue();
        }
        return switch (log.getSeverityText().toLowerCase(Locale.ROOT)) {
            case "trace" -> 1;
            case "debug" -> 5;
            case "info", "information", "notice" -> 9;
            case "warn", "warning" -> 13;
            case "error", "severe" -> 17;
            case "fatal", "critical" -> 21;
            default -> 0;
        };
    }
}
