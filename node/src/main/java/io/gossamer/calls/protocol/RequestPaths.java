package io.gossamer.calls.protocol;

import io.gossamer.calls.protocol.KnownPaths.Path;
import org.jspecify.annotations.Nullable;

/**
 * Finds the paths in the compressed headers that one client sends. It may spell a path out only once, and then give its place in a table.
 * A path that was added unseen gets a number: its distance from the server's name in that table, which later entries do not change.
 */
final class RequestPaths {

    private static final int PATH_BYTES_MAX = 256;

    /** The method, the scheme, the server's name and the path come first, in any order. */
    private static final int LEADING_FIELDS = 4;

    private static final int ROOT_INDEX = 4;

    /** The key of the entry that was added last, or 0 if the table is unknown. */
    private long newest;

    private boolean begun;

    /** Whether the table turns over, so that the distances change. */
    private boolean renews;

    /** Entries may have been added unseen. */
    void doubt() {
        newest = 0;
    }

    Path read(HeaderFields fields, KnownPaths known) {
        newest = newest == 0 ? known.newTable() : newest;
        Path path = null;
        int entries = 0;
        int distance = 0;
        for (int count = 0, first = fields.next(); first >= 0; count++, first = fields.next()) {
            int index = fields.index();
            boolean leading = count < LEADING_FIELDS;
            Path found = null;
            if (first < HeaderFields.INDEXED) {
                found = readLiteral(fields, index, first >= HeaderFields.ADDED, leading, known);
            } else if (leading && index >= HeaderFields.FIRST_DYNAMIC) {
                entries++;
                distance = index - distance;
                found = known.find(newest - (index - HeaderFields.FIRST_DYNAMIC));
            } else if (index == ROOT_INDEX) {
                found = Path.of("/");
            }
            path = path == null ? found : path;
        }
        begun = true;
        if (!fields.isAtEnd()) {
            doubt();
        }
        return path != null ? path : entries == 2 && !renews ? numbered(Math.abs(distance)) : Path.UNKNOWN;
    }

    private static Path numbered(int number) {
        return new Path(KnownPaths.PATH_PREFIX + "path #" + number, KnownPaths.METHOD_PREFIX + "#" + number);
    }

    private @Nullable Path readLiteral(
            HeaderFields fields, int index, boolean adds, boolean leading, KnownPaths known) {
        if (index == 0) {
            fields.text(0);
        }
        String value = fields.text(leading ? PATH_BYTES_MAX : 0);
        newest += adds ? 1 : 0;
        if (!value.startsWith("/")) {
            renews |= adds && leading && begun;
            return null;
        }
        Path path = Path.of(value);
        if (adds) {
            known.put(newest, path);
        }
        return path;
    }
}
