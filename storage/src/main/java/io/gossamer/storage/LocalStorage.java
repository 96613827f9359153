package io.gossamer.storage;

import io.gossamer.model.Tally;
import io.gossamer.storage.database.RocksStore;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.database.StorageHealth;
import io.gossamer.storage.database.StorageLimits;
import io.gossamer.storage.history.RocksLinkHistory;
import io.gossamer.time.Clock;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Everything that one daemon keeps on its disk, with the thread that looks after it: syncs every flush period, drops what is
 * too old, mends what failed.
 *
 * <p>Any thread may call. {@link #close} ends the thread, then the database; calls that come later fail cleanly.
 */
public final class LocalStorage implements AutoCloseable {
    static final long RETENTION_PERIOD_NANOS = 300_000_000_000L;

    /** No disk that works takes so long for one look and one sync. */
    static final long HANGS_AFTER_NANOS = 10_000_000_000L;

    private static final Logger LOG = LoggerFactory.getLogger(LocalStorage.class);

    private final RocksStore store;
    private final RocksLinkHistory history;
    private final SummarySpool spool;
    private final EventJournal events;
    private final Clock clock;
    private final Tally tally;
    private final Retention retention;
    private final CountDownLatch closing = new CountDownLatch(1);
    private final Thread upkeep = new Thread(this::lookAfter, "storage-upkeep");
    private volatile OptionalLong upkeepSinceNanos = OptionalLong.empty();
    private volatile boolean expiresItself = true;
    private long retentionNextNanos;

    private LocalStorage(RocksStore store, StorageLimits limits, Clock clock, Tally tally) {
        this.store = store;
        this.history = new RocksLinkHistory(store);
        this.spool = new SummarySpool(store);
        this.events = new EventJournal(store);
        this.clock = clock;
        this.tally = tally;
        this.retention = new Retention(limits.retention().toMillis());
        this.retentionNextNanos = clock.monotonicNanos();
    }

    /** Opens or makes {@code directory} and starts the thread. See {@link RocksStore#open} for what can go wrong. */
    public static LocalStorage open(Path directory, StorageLimits limits, Clock clock) throws StorageException {
        Tally tally = new Tally("storage");
        LocalStorage storage = new LocalStorage(RocksStore.open(directory, limits, clock, tally), limits, clock, tally);
        storage.upkeep.setDaemon(true);
        storage.upkeep.start();
        return storage;
    }

    public RocksLinkHistory history() {
        return history;
    }

    /** Stops expiring link rows here and returns the database, for an archive that rolls rows up before it expires them. */
    public RocksStore handOverRetention() {
        expiresItself = false;
        return store;
    }

    public StorageLimits limits() {
        return store.limits();
    }

    public SummarySpool spool() {
        return spool;
    }

    public EventJournal events() {
        return events;
    }

    public StorageHealth health() {
        return store.health();
    }

    /**
     * Has the disk not answered for long? Calls to one that hangs, as of a network that is down, do not fail: they do not return. Any
     * thread; never blocks.
     */
    public boolean isHanging() {
        return isLongAgo(upkeepSinceNanos) || isLongAgo(store.writingSinceNanos());
    }

    private boolean isLongAgo(OptionalLong sinceNanos) {
        return sinceNanos.isPresent() && clock.monotonicNanos() - sinceNanos.getAsLong() > HANGS_AFTER_NANOS;
    }

    public Tally tally() {
        return tally;
    }

    private void lookAfter() {
        long periodMillis = store.limits().flushPeriod().toMillis();
        try {
            while (!closing.await(periodMillis, TimeUnit.MILLISECONDS)) {
                tend();
            }
        } catch (InterruptedException asked) {
            Thread.currentThread().interrupt();
        }
    }

    private void tend() {
        upkeepSinceNanos = OptionalLong.of(clock.monotonicNanos());
        try {
            store.upkeep();
            if (expiresItself && clock.monotonicNanos() - retentionNextNanos >= 0) {
                retentionNextNanos = clock.monotonicNanos() + RETENTION_PERIOD_NANOS;
                expire();
            }
        } catch (RuntimeException | Error bug) { // this thread has no successor
            tally.count("upkeep_failed");
            LOG.error("History maintenance failed; it will be retried", bug);
        } finally {
            upkeepSinceNanos = OptionalLong.empty();
        }
    }

    private void expire() {
        retention.limitUnixMillis(clock.monotonicNanos(), clock.wallNanos()).ifPresent(limit -> {
            try {
                history.expireBefore(limit);
            } catch (StorageException said) {
                tally.count("upkeep_failed");
                LOG.warn("Failed to delete old history: {}", said.getMessage());
            }
        });
    }

    @Override
    public void close() {
        closing.countDown();
        boolean interrupted = false;
        try {
            upkeep.join(TimeUnit.SECONDS.toMillis(10));
        } catch (InterruptedException asked) {
            interrupted = true;
        }
        store.close();
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
