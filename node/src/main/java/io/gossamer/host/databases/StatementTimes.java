package io.gossamer.host.databases;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ObjDoubleConsumer;

/** Counts the time that one server's sessions spend in each statement. A sample stands for the time since the one before. Thread-safe. */
final class StatementTimes {
    static final int STATEMENTS_MAX = 100;
    static final String OTHER = "(other)";

    /** A statement that was not seen for so long makes room for others. */
    private static final double IDLE_SECONDS = 600;

    private record Total(double seconds, double lastSeenSeconds) {}

    private final Map<String, Total> totals = new HashMap<>();
    private double sampledSeconds;

    synchronized void add(List<String> active, double seconds) {
        sampledSeconds += seconds;
        totals.values().removeIf(total -> sampledSeconds - total.lastSeenSeconds() > IDLE_SECONDS);
        for (String statement : active) {
            totals.merge(
                    totals.size() < STATEMENTS_MAX || totals.containsKey(statement) ? statement : OTHER,
                    new Total(seconds, sampledSeconds),
                    (before, more) -> new Total(before.seconds() + seconds, sampledSeconds));
        }
    }

    /** Visits each statement with its seconds, and returns for how long the server has been sampled. */
    synchronized double read(ObjDoubleConsumer<String> visitor) {
        totals.forEach((statement, total) -> visitor.accept(statement, total.seconds()));
        return sampledSeconds;
    }
}
