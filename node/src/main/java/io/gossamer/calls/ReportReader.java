package io.gossamer.calls;

import io.gossamer.calls.observer.ReportFiles;
import io.gossamer.proto.CallReport;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Follows the observer's reports across its restarts. One thread reads, and any may ask for the state. */
final class ReportReader {
    /** Without a report for this long, the observer has stopped. */
    static final long STALE_MILLIS = 5L * ReportFiles.WINDOW_MILLIS;

    private final ReportFiles files;
    private volatile CallReport last = CallReport.getDefaultInstance();
    private volatile String failure = "";

    ReportReader(ReportFiles files) {
        this.files = files;
    }

    /** Those that are new, oldest first. */
    List<CallReport> read(long nowMillis) {
        try {
            List<CallReport> reports = last.getVersion() == 0 ? List.of() : files.after(last);
            if (reports.isEmpty() && Math.abs(nowMillis - last.getAtMillis()) > 2L * ReportFiles.WINDOW_MILLIS) {
                reports = files.latest().filter(report -> isFresh(report, nowMillis) && !report.equals(last)).stream()
                        .toList();
            }
            last = reports.isEmpty() ? last : reports.get(reports.size() - 1);
            failure = "";
            return reports;
        } catch (IOException unreadable) {
            failure = unreadable.toString();
            return List.of();
        }
    }

    private static boolean isFresh(CallReport report, long nowMillis) {
        return Math.abs(nowMillis - report.getAtMillis()) <= STALE_MILLIS;
    }

    boolean isObserving(long nowMillis) {
        return isFresh(last, nowMillis);
    }

    /** The default instance before the first. */
    CallReport last() {
        return last;
    }

    /** Why the reports could not be read the last time. */
    Optional<String> failure() {
        return Optional.of(failure).filter(text -> !text.isEmpty());
    }
}
