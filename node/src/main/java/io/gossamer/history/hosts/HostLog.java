package io.gossamer.history.hosts;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.Timestamps;
import io.gossamer.core.time.TimeRange;
import io.gossamer.model.Tally;
import io.gossamer.proto.HostSample;
import io.gossamer.storage.archive.RecordLog;
import io.gossamer.storage.database.StorageException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** This host's samples. The newest are also held in memory, so that they can be read while the disk is the fault. Thread-safe. */
final class HostLog {
    static final long PERIOD_MILLIS = 10_000;

    /** One hour. */
    private static final int RECENT_MAX = 360;
    /** How long before a range a sample that reaches into it may have begun. */
    private static final long OVERLAP_MILLIS = 60_000;

    private final Optional<RecordLog> stored;
    private final Executor disk;
    private final Tally tally;
    private final Deque<HostSample> recent = new ArrayDeque<>();

    HostLog(Optional<RecordLog> stored, Executor disk, Tally tally) {
        this.stored = stored;
        this.disk = disk;
        this.tally = tally;
    }

    /** Does not block. */
    void add(HostSample sample) {
        synchronized (recent) {
            recent.addLast(sample);
            if (recent.size() > RECENT_MAX) {
                recent.removeFirst();
            }
        }
        stored.ifPresent(log -> disk.execute(() -> {
            try {
                log.put(HostSamples.startMillis(sample), "", sample.toByteArray());
            } catch (StorageException refused) {
                tally.count("samples_dropped", "disk");
            }
        }));
    }

    /** The samples that overlap the range, oldest first. Steps longer than the period merge them. May wait for the disk. */
    List<HostSample> read(TimeRange range, long stepMillis) throws StorageException {
        return read(range, stepMillis, false);
    }

    /** @param programs whether the samples keep their programs, which are most of their size */
    List<HostSample> read(TimeRange range, long stepMillis, boolean programs) throws StorageException {
        TreeMap<Long, HostSample> steps = new TreeMap<>();
        Consumer<HostSample> add = sample -> addToStep(steps, sample, range, stepMillis, programs);
        List<HostSample> inMemory;
        synchronized (recent) {
            inMemory = List.copyOf(recent);
        }
        inMemory.forEach(add);
        long memoryStart =
                inMemory.stream().mapToLong(HostSamples::startMillis).min().orElse(Long.MAX_VALUE);
        if (stored.isPresent() && range.startMillis() < memoryStart) {
            stored.get().scanBackwards(Math.min(memoryStart, range.endMillis()), "", bytes -> {
                try {
                    HostSample sample = HostSample.parseFrom(bytes);
                    add.accept(sample);
                    return HostSamples.startMillis(sample) > range.startMillis() - OVERLAP_MILLIS;
                } catch (InvalidProtocolBufferException | IllegalArgumentException damaged) {
                    tally.count("samples_dropped", "unreadable");
                    return true;
                }
            });
        }
        return List.copyOf(steps.values());
    }

    static void addToStep(
            Map<Long, HostSample> steps, HostSample sample, TimeRange range, long stepMillis, boolean programs) {
        long start = HostSamples.startMillis(sample);
        if (range.overlapMillis(start, HostSamples.endMillis(sample)) > 0) {
            long key = stepMillis > PERIOD_MILLIS ? start / stepMillis * stepMillis : start;
            HostSample.Builder dated = sample.toBuilder().setStart(Timestamps.fromMillis(key));
            steps.merge(key, (programs ? dated : dated.clearPrograms()).build(), HostSamples::merge);
        }
    }
}
