package io.gossamer.storage.trace;

import java.io.IOException;

/** A {@link SpanSummary} whose attributes and other details can be loaded. */
public interface StoredSpan extends SpanSummary {
    /** Receives spans. */
    interface Visitor {
        /** Returns whether to go on. */
        boolean visit(StoredSpan span) throws IOException;
    }

    SpanRecord span() throws IOException;
}
