package io.gossamer.storage.archive;

import com.google.protobuf.Timestamp;
import io.gossamer.model.Tally;
import io.gossamer.proto.HistoryTableUsage;
import io.gossamer.proto.HistoryUsageReply;
import io.gossamer.storage.LocalStorage;
import io.gossamer.storage.database.RocksHandle.Family;
import io.gossamer.storage.database.RocksStore;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.history.RocksLinkHistory;
import io.gossamer.time.Clock;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * The archive database, together with the raw rows of the history database that it is computed from.
 *
 * <p>Thread-safe. It starts no thread: the owner calls {@link #upkeep} and {@link #maintain} regularly.
 */
public final class HistoryArchive implements AutoCloseable {
    /** Replicated windows must be this close to the local clock, so that they never arrive for an hour that is rolled up. */
    public static final long REPLICA_SKEW_MILLIS = 30 * 60_000L;

    private static final long SETTLE_MILLIS = 120_000;
    private static final long DAY_MILLIS = 86_400_000L;
    private static final long RAW_BUCKET_MILLIS = DAY_MILLIS / 4;
    private static final List<Family> SCHEMA = List.of(
            Family.DEFAULT,
            Family.LINKS,
            Family.LINK_NAMES,
            Family.MINUTES,
            Family.HOURS,
            Family.REPLICA_MINUTES,
            Family.REPLICA_HOURS,
            Family.EVENTS,
            Family.INCIDENTS,
            Family.CATALOG,
            Family.HOST_SAMPLES);

    final Table metadata;
    private final RocksStore store;
    private final TieredHistory own;
    private final TieredHistory replicas;
    private final RecordLog events;
    private final RecordLog incidents;
    private final RecordLog hostSamples;
    private final Catalog catalog;
    private final Pruner pruner;

    private HistoryArchive(RocksStore store, LocalStorage local) {
        this.store = store;
        metadata = new Table("metadata", store, Family.DEFAULT, 1);
        own = new TieredHistory(
                local.history(),
                new Table("raw", local.handOverRetention(), Family.LINKS, RAW_BUCKET_MILLIS),
                new Table("minutes", store, Family.MINUTES, DAY_MILLIS),
                new Table("hours", store, Family.HOURS, 4 * DAY_MILLIS),
                metadata);
        replicas = new TieredHistory(
                new RocksLinkHistory(store),
                new Table("replica_raw", store, Family.LINKS, RAW_BUCKET_MILLIS),
                new Table("replica_minutes", store, Family.REPLICA_MINUTES, DAY_MILLIS),
                new Table("replica_hours", store, Family.REPLICA_HOURS, DAY_MILLIS),
                metadata);
        events = new RecordLog(new Table("events", store, Family.EVENTS, DAY_MILLIS));
        incidents = new RecordLog(new Table("incidents", store, Family.INCIDENTS, DAY_MILLIS));
        hostSamples = new RecordLog(new Table("host_samples", store, Family.HOST_SAMPLES, DAY_MILLIS));
        catalog = new Catalog(new Table("catalog", store, Family.CATALOG, 1));
        pruner = new Pruner(own, replicas, events.table, incidents.table, hostSamples.table, metadata);
    }

    /** Opens or creates the archive and takes over the retention of the raw rows in {@code local}. */
    public static HistoryArchive open(Path directory, LocalStorage local, Clock clock) throws StorageException {
        return new HistoryArchive(
                RocksStore.open(directory, SCHEMA, local.limits(), clock, new Tally("archive")), local);
    }

    /** The links and targets that this node measured. */
    public TieredHistory own() {
        return own;
    }

    /** The links that other nodes measured and sent here. */
    public TieredHistory replicas() {
        return replicas;
    }

    public RecordLog events() {
        return events;
    }

    public RecordLog incidents() {
        return incidents;
    }

    /** Samples of this host's resources, which are kept as long as raw rows. */
    public RecordLog hostSamples() {
        return hostSamples;
    }

    public Catalog catalog() {
        return catalog;
    }

    /** Whether the history database, which shares the disk, accepts writes. */
    public boolean isSourceWritable() {
        return own.raw.table().store().health().writable();
    }

    /** Syncs the write-ahead log, checks free space and reopens a failed database. Call it every few seconds. */
    public void upkeep() {
        store.upkeep();
    }

    public Tally tally() {
        return store.tally();
    }

    /**
     * Rolls up finished hours while {@code proceed} allows, then applies the policy. Pruning also runs if rolling up fails, because
     * a full disk is the likely cause.
     */
    public synchronized void maintain(RetentionPolicy policy, BooleanSupplier proceed) throws StorageException {
        long settled = store.clock().wallMillis() - SETTLE_MILLIS;
        try {
            boolean more = true;
            while (more && proceed.getAsBoolean()) {
                more = own.rollUpNextHour(settled) || replicas.rollUpNextHour(settled - REPLICA_SKEW_MILLIS);
            }
        } catch (StorageException e) {
            pruner.prune(policy, false);
            throw e;
        }
        pruner.prune(policy, true);
    }

    public HistoryUsageReply usage(RetentionPolicy policy) throws StorageException {
        HistoryUsageReply.Builder usage = HistoryUsageReply.newBuilder()
                .setBudgetBytes(pruner.budgetBytes(policy))
                .setRolledUpUntil(timestamp(own.watermarkMillis()));
        for (Table table : pruner.finestFirst) {
            HistoryTableUsage.Builder entry =
                    usage.addTablesBuilder().setName(table.name()).setBytes(table.bytes());
            usage.setBytes(usage.getBytes() + entry.getBytes());
            long oldest = table.oldestMillis();
            if (oldest != Long.MAX_VALUE) {
                entry.setOldest(timestamp(oldest));
            }
        }
        return usage.build();
    }

    private static Timestamp timestamp(long unixMillis) {
        return Timestamp.newBuilder().setSeconds(unixMillis / 1000).build();
    }

    @Override
    public void close() {
        store.close();
    }
}
