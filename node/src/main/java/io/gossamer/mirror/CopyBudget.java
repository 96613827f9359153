package io.gossamer.mirror;

import io.gossamer.storage.database.StorageException;
import io.gossamer.time.Clock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/** Keeps the copies within their disk budget, and out of the space that this node's own data needs. Guarded by the holder's lock. */
final class CopyBudget {
    private static final Duration CHECK_PERIOD = Duration.ofSeconds(30);

    /** Pages are refused this much earlier than copies are deleted, so that a copy is not made and deleted in turn. */
    private static final long HYSTERESIS_BYTES = 64L << 20;

    /** A node that had to give up a copy takes none for this long. */
    private static final Duration FULL_FOR = Duration.ofMinutes(10);

    private record Part(Copy copy, String feed, long bytes) {}

    private final Path directory;
    private final List<Copy> copies;
    private final Set<String> feeds;
    private final Supplier<MirrorConfig> config;
    private final Clock clock;
    private final AtomicLong bytes = new AtomicLong();
    private final AtomicLong deletions = new AtomicLong();
    private long dueNanos;
    private long fullUntilNanos;
    private long fullAtBudget;

    CopyBudget(Path directory, List<Copy> copies, Set<String> feeds, Supplier<MirrorConfig> config, Clock clock) {
        this.directory = directory;
        this.copies = copies;
        this.feeds = feeds;
        this.config = config;
        this.clock = clock;
        dueNanos = clock.monotonicNanos();
        fullUntilNanos = dueNanos;
    }

    /** Any thread. */
    long bytes() {
        return bytes.get();
    }

    /** Any thread. */
    long deletions() {
        return deletions.get();
    }

    /** Makes room for a batch, or throws. */
    void admit(long size) throws StorageException {
        if (spareBytes() < HYSTERESIS_BYTES) {
            throw new StorageException("its disk is nearly full");
        }
        bytes.addAndGet(size);
        enforceIfDue();
        long limit = config.get().diskBytes();
        if (limit == 0 || (limit <= fullAtBudget && fullUntilNanos - clock.monotonicNanos() > 0)) {
            throw new StorageException("its mirror.disk_max is used up");
        }
    }

    private long spareBytes() {
        Path existing = Files.exists(directory)
                ? directory
                : Objects.requireNonNull(directory.toAbsolutePath().getParent());
        return existing.toFile().getUsableSpace() - config.get().freeBytesMin();
    }

    private boolean isExceeded() {
        return bytes.get() > config.get().diskBytes() || spareBytes() < 0;
    }

    /** Deletes adopted copies first, then the oldest records of the largest parts, and last whole copies. */
    void enforceIfDue() throws StorageException {
        if (clock.monotonicNanos() - dueNanos < 0 && !isExceeded()) {
            return;
        }
        dueNanos = clock.monotonicNanos() + CHECK_PERIOD.toNanos();
        for (List<Part> parts = measure(); !copies.isEmpty(); parts = measure()) {
            List<Copy> adopted = copies.stream()
                    .filter(Copy::isAdopted)
                    .sorted(Comparator.comparingLong(Copy::receivedMillis))
                    .toList();
            if (!isExceeded() && adopted.size() <= MirrorLimits.ADOPTED_MAX) {
                return;
            }
            if (!adopted.isEmpty()) {
                delete(adopted.get(0));
            } else if (!shrink(parts)) {
                // The copy of a running node can be made again elsewhere.
                delete(Collections.max(copies, Comparator.comparingLong(Copy::receivedMillis)));
                fullUntilNanos = clock.monotonicNanos() + FULL_FOR.toNanos();
                fullAtBudget = config.get().diskBytes();
            }
            deletions.incrementAndGet();
        }
    }

    private List<Part> measure() {
        List<Part> largestFirst = copies.stream()
                .flatMap(copy -> feeds.stream().map(feed -> new Part(copy, feed, copy.bytes(feed))))
                .sorted(Comparator.comparingLong(Part::bytes).reversed())
                .toList();
        bytes.set(largestFirst.stream().mapToLong(Part::bytes).sum());
        return largestFirst;
    }

    private static boolean shrink(List<Part> largestFirst) {
        for (Part part : largestFirst) {
            try {
                Optional<PageStore> store = part.copy().store(part.feed());
                if (store.isPresent() && store.get().shrink()) {
                    return true;
                }
            } catch (StorageException full) {
                // A database needs space to delete rows. Deleting a whole copy does not.
            }
        }
        return false;
    }

    private void delete(Copy copy) throws StorageException {
        copies.remove(copy);
        copy.delete();
    }
}
