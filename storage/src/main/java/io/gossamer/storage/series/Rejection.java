package io.gossamer.storage.series;

/** Why samples of one source were not stored. The source is their {@code job} label. */
public record Rejection(Reason reason, String source) {
    /** The limits of {@link SeriesLimits}. */
    public enum Reason {
        TOO_OLD,
        TOO_NEW,
        INVALID_LABELS,
        TOO_LARGE,
        /** Found by the caller, since the store does not read payloads. */
        INVALID_HISTOGRAM,
        SOURCE_LIMIT,
        SERIES_LIMIT
    }
}
