package io.gossamer.control;

import io.gossamer.proto.NoteRecord;
import io.gossamer.proto.StateMoment;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The notes that people have added to alerts, oldest first. They are kept apart from the alerts, whose size is limited, and go when
 * their alert does. Deterministic.
 */
@NullMarked
public final class NoteTable {
    /** Characters. */
    public static final int TEXT_MAX = 2_000;

    public static final int PER_ALERT_MAX = 100;

    /** Of all notes, which every node holds in memory. */
    public static final int BYTES_MAX = 2 << 20;

    private NoteTable() {}

    /** Returns the notes unchanged if this one is repeated or exceeds a limit. */
    static List<NoteRecord> add(List<NoteRecord> notes, NoteRecord note, StateMoment now) {
        List<NoteRecord> siblings = of(notes, note.getAlertId());
        long bytes = notes.stream().mapToLong(NoteRecord::getSerializedSize).sum();
        boolean refused = note.getSerializedSize() > 4 * TEXT_MAX + ControlLimits.WORD_BYTES_MAX
                || bytes + note.getSerializedSize() > BYTES_MAX
                || siblings.size() >= PER_ALERT_MAX
                || siblings.stream().anyMatch(other -> other.getId().equals(note.getId()));
        return refused
                ? notes
                : Stream.concat(
                                notes.stream(),
                                Stream.of(note.toBuilder().setAt(now).build()))
                        .toList();
    }

    static List<NoteRecord> retain(List<NoteRecord> notes, Predicate<String> alertExists) {
        Predicate<NoteRecord> kept = note -> alertExists.test(note.getAlertId());
        return notes.stream().allMatch(kept)
                ? notes
                : notes.stream().filter(kept).toList();
    }

    public static List<NoteRecord> of(List<NoteRecord> notes, String alertId) {
        return notes.stream().filter(note -> note.getAlertId().equals(alertId)).toList();
    }
}
