package io.gossamer.calls.observer;

import io.gossamer.proto.CallReport;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The directory through which the observer passes its reports on. It holds the last few, so that a daemon that is late misses none. */
public record ReportFiles(Path directory) {
    /** New fields do not change it. */
    public static final int VERSION = 1;

    public static final int WINDOW_MILLIS = 2_000;

    private static final int KEPT = 8;
    private static final int BYTES_MAX = 16 << 20;

    public void write(CallReport report) throws IOException {
        Path partial = directory.resolve("report.partial");
        try (OutputStream output = Files.newOutputStream(partial)) {
            report.writeTo(output);
        }
        Files.move(partial, file(report.getSequence()), StandardCopyOption.ATOMIC_MOVE);
    }

    private Path file(long sequence) {
        return directory.resolve("report-" + Long.remainderUnsigned(sequence, KEPT));
    }

    /** The reports that follow this one, oldest first. */
    public List<CallReport> after(CallReport last) throws IOException {
        List<CallReport> reports = new ArrayList<>();
        for (long sequence = last.getSequence() + 1; reports.size() < KEPT; sequence++) {
            Optional<CallReport> next = read(sequence);
            if (next.isEmpty()
                    || next.get().getStartedMillis() != last.getStartedMillis()
                    || next.get().getSequence() != sequence) {
                break;
            }
            reports.add(next.get());
        }
        return reports;
    }

    /** The one that was written last, by any run of the observer. */
    public Optional<CallReport> latest() throws IOException {
        Optional<CallReport> latest = Optional.empty();
        for (int slot = 0; slot < KEPT; slot++) {
            Optional<CallReport> report = read(slot);
            if (report.isPresent()
                    && (latest.isEmpty()
                            || report.get().getAtMillis() > latest.get().getAtMillis())) {
                latest = report;
            }
        }
        return latest;
    }

    /** An earlier run's reports could seem newer after the clock has been set back. */
    void clear() throws IOException {
        for (int slot = 0; slot < KEPT; slot++) {
            Files.deleteIfExists(file(slot));
        }
    }

    private Optional<CallReport> read(long sequence) throws IOException {
        try (InputStream input = Files.newInputStream(file(sequence), LinkOption.NOFOLLOW_LINKS)) {
            CallReport report = CallReport.parseFrom(input.readNBytes(BYTES_MAX));
            if (report.getVersion() != VERSION) {
                throw new IOException("the observer is of another release; restart it");
            }
            return Optional.of(report);
        } catch (NoSuchFileException notYet) {
            return Optional.empty();
        }
    }
}
