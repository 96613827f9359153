package io.gossamer.history.reports.export;

/** One column of an exported table. Every column may hold nulls. */
public record Column(String name, Type type) {
    /** The value types, passed as String, Long, Double, Boolean and Instant. */
    public enum Type {
        TEXT,
        INTEGER,
        DECIMAL,
        BOOLEAN,
        TIME
    }
}
