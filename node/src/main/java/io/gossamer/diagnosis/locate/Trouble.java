package io.gossamer.diagnosis.locate;

/** How a victim suffers, and since when. Other victims of the same analysis may have begun earlier. */
public record Trouble(Kind kind, long onsetMillis) {
    public enum Kind {
        ERRORS,
        LATENCY,
        /** Its work has stopped. */
        ABSENCE
    }
}
