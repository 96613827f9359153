package io.gossamer.storage.trace.internal;

import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.TraceId;
import java.util.function.Predicate;

/** A stored log record whose parts are decoded on demand. It is valid during one visit, and throws {@link java.io.UncheckedIOException}. */
public interface LogRow {
    long timeNanos();

    long observedNanos();

    /** Rises in order of arrival. It is negative in the kept tier. */
    long position();

    int severity();

    TraceId traceId();

    long spanId();

    /** The line as it was written, or else the {@link #message}. */
    String line();

    /** What a projection takes from the {@link #line}. The result must not be changed. */
    default LineValues project(LineProjection projection) {
        return LineValues.of(line(), projection);
    }

    /** As {@link LogText#line}. */
    default String message() {
        return line();
    }

    /** Whether the line is a JSON object from which the message and the fields were taken. */
    default boolean isParsedJson() {
        return false;
    }

    /** Whether {@link #line} is stored as text, and the record has no event name. */
    boolean isPlain();

    /** The text of the attribute with this {@link #fieldLabel}, or empty. */
    String field(String label);

    /** Implements {@link #field} by trying each attribute. */
    default String searchFields(String label) {
        for (int field = 0, count = fieldCount(); field < count; field++) {
            if (fieldLabel(field).equals(label)) {
                return fieldText(field);
            }
        }
        return "";
    }

    int fieldCount();

    /** The {@link LogText#labelName} of an attribute's key. */
    String fieldLabel(int field);

    String fieldText(int field);

    boolean fieldIsString(int field);

    /** False only if the line lacks the needle. Unless that {@link Needle#isInLine}, the event name and all attributes' values lack it too. */
    boolean mayContain(Needle needle);

    LogEntry entry();

    /** Whether the line, the message, the event name or an attribute's value passes a test. */
    default boolean anyText(Predicate<String> test) {
        if (test.test(line())
                || (isParsedJson() && test.test(message()))
                || (!isPlain() && test.test(entry().log().getEventName()))) {
            return true;
        }
        for (int field = 0; field < fieldCount(); field++) {
            if (test.test(fieldText(field))) {
                return true;
            }
        }
        return false;
    }
}
