package io.gossamer.telemetry.keep;

import io.gossamer.mirror.Copy;
import io.gossamer.mirror.MirrorConfig;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.Otlp;
import io.gossamer.storage.trace.StoreLimits;
import io.gossamer.storage.trace.TraceStore;
import io.gossamer.time.Clock;
import io.opentelemetry.proto.logs.v1.LogsData;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Reads the logs and spans in the copy of another node. */
public final class CopiedTelemetry {
    /** The copy's own limits decide what there is. */
    private static final Duration NO_EXPIRY = Duration.ofDays(3650);

    private CopiedTelemetry() {}

    /** Adopted records may already name the node that first received them. */
    static Origin attributed(Origin origin, Copy copy) {
        return origin.node().isEmpty() ? origin.withNode(copy.origin().getName()) : origin;
    }

    public static boolean hasSpans(Copy copy) throws StorageException {
        return !copy.isAdopted() && !copy.cursor(SpanFeed.NAME).isEmpty();
    }

    /** A store as the origin had it, or nothing if it had none. The first call takes as long as ingesting the records. */
    public static Optional<TraceStore> store(Copy copy, MirrorConfig config, Clock clock) throws StorageException {
        if (copy.cursor(LogFeed.OTHERS).isEmpty() && copy.cursor(LogFeed.ERRORS).isEmpty()) {
            return Optional.empty();
        }
        StoreLimits limits = new StoreLimits(
                NO_EXPIRY,
                NO_EXPIRY,
                Math.max(128L << 20, config.diskBytes() / 4),
                config.freeBytesMin() + (32L << 20),
                0);
        return Optional.of(copy.index(TraceStore.class, directory -> {
            TraceStore store = TraceStore.open(directory, limits, clock);
            try {
                fill(store, copy);
                return store;
            } catch (StorageException | RuntimeException failure) {
                store.close();
                throw failure;
            }
        }));
    }

    /** What matters most comes last, in case the store has to evict. */
    private static void fill(TraceStore store, Copy copy) throws StorageException {
        copy.read(SpanFeed.NAME, TracesData.parser(), 0, page -> {
            store.appendSpans(Otlp.spans(page.getResourceSpansList()));
            return true;
        });
        for (String feed : List.of(LogFeed.OTHERS, LogFeed.ERRORS)) {
            copy.read(feed, LogsData.parser(), 0, page -> {
                store.appendLogs(Otlp.logs(page.getResourceLogsList()));
                return true;
            });
        }
        store.summaries().update();
    }

    /** The newest of the errors that arrived last and are wanted. */
    public static Optional<LogEntry> lastError(Copy copy, Predicate<LogEntry> wanted) throws StorageException {
        return copy.newest(LogFeed.ERRORS, LogsData.parser()).stream()
                .flatMap(page -> Otlp.logs(page.getResourceLogsList()).stream())
                .filter(log -> log.origin().node().isEmpty() && wanted.test(log))
                .reduce((earlier, later) -> later.timeNanos() >= earlier.timeNanos() ? later : earlier);
    }
}
