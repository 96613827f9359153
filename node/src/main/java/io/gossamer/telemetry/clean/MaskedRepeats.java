package io.gossamer.telemetry.clean;

import io.gossamer.storage.trace.LogEntry;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps apart the records of one request that differed only in what was masked, which the store would take for duplicates. They are numbered
 * in their observed time, which reveals nothing of a secret and is the same for a retry. Not thread-safe.
 */
@NullMarked
final class MaskedRepeats {
    private final Map<LogEntry, Map<LogRecord, Integer>> originals = new HashMap<>();

    LogEntry distinct(LogEntry masked, LogRecord original) {
        Map<LogRecord, Integer> numbers = originals.computeIfAbsent(masked, first -> new HashMap<>(2));
        int number = numbers.computeIfAbsent(original, first -> numbers.size());
        if (number == 0) {
            return masked;
        }
        long observed = masked.log().getObservedTimeUnixNano();
        return new LogEntry(
                masked.origin(),
                masked.log().toBuilder()
                        .setObservedTimeUnixNano((observed == 0 ? masked.timeNanos() : observed) + number)
                        .build());
    }
}
