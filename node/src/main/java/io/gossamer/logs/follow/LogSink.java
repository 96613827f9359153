package io.gossamer.logs.follow;

import io.gossamer.storage.trace.LogEntry;
import java.io.IOException;
import java.util.List;

/** Where host logs go. */
public interface LogSink {
    /** Redacts and stores entries, and waits until that is done. Entries that were stored a moment ago are skipped. */
    void store(List<LogEntry> entries) throws IOException, InterruptedException;
}
