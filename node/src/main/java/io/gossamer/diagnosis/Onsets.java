package io.gossamer.diagnosis;

import com.google.protobuf.util.Timestamps;
import io.gossamer.core.time.TimeRange;
import io.gossamer.diagnosis.cause.Phrases;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.CauseSuspect;
import java.util.List;

/** An analysis sees only its range, so a fault that is there from the start may have begun at any earlier time. */
final class Onsets {
    /** An onset within this share of the range counts as its start. */
    private static final int EDGE_DIVISOR = 20;

    private Onsets() {}

    /**
     * Gives such a suspect the onset that its alert recorded, or else says that it may be earlier.
     *
     * @param alerts those that were firing in the range
     */
    static CauseSuspect correct(CauseSuspect suspect, TimeRange range, List<AlertRecord> alerts) {
        long edge = range.fromNanos() + (range.toNanos() - range.fromNanos()) / EDGE_DIVISOR;
        if (!suspect.hasOnset() || Timestamps.toNanos(suspect.getOnset()) > edge) {
            return suspect;
        }
        return alerts.stream()
                .map(AlertRecord::getCause)
                .filter(cause -> cause.hasOnset() && cause.getSubject().equals(suspect.getSubject()))
                .map(CauseSuspect::getOnset)
                .filter(onset -> Timestamps.toNanos(onset) <= edge)
                .max(Timestamps.comparator())
                .map(onset -> Phrases.withOnset(suspect, onset))
                .orElseGet(() -> Phrases.withOpenOnset(suspect));
    }
}
