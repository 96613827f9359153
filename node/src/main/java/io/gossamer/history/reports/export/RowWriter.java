package io.gossamer.history.reports.export;

import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes a table row by row in bounded memory. Does not close its stream. */
public interface RowWriter {
    /** Writes one value per column; null is unknown. */
    void write(List<@Nullable Object> row) throws IOException;

    /** Completes the file. Not called after a failure. */
    void finish() throws IOException;
}
