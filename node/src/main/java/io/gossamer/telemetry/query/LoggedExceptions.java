package io.gossamer.telemetry.query;

import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.internal.LogRow;
import io.gossamer.text.StackTraces;
import io.opentelemetry.proto.common.v1.KeyValue;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Finds the exception of a log record, in its text or in a field. */
@NullMarked
public final class LoggedExceptions {
    /** As OpenTelemetry, python-json-logger, structlog, Logstash's encoder, ECS, Winston and Pino name it. */
    private static final Set<String> STACK_KEYS = Set.of(
            "exception.stacktrace",
            "exc_info",
            "exception",
            "traceback",
            "stack_trace",
            "error.stack_trace",
            "stack",
            "err.stack");

    private LoggedExceptions() {}

    /** The stack trace that a structured record keeps in a field, or an empty string. */
    public static String stackTrace(List<KeyValue> attributes) {
        return attributes.stream()
                .filter(each -> STACK_KEYS.contains(each.getKey()))
                .map(each -> Attributes.text(each.getValue()))
                .findFirst()
                .orElse("");
    }

    /** An empty string if it has none. Reading fields is slow, so it is done only for errors. */
    public static String of(LogRow row, String message) {
        String exception = StackTraces.exceptionOf(message);
        return exception.isEmpty() && row.severity() >= Templates.ERROR
                ? StackTraces.exceptionOf("-\n" + stackTrace(row.entry().log().getAttributesList()))
                : exception;
    }
}
