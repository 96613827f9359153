package io.gossamer.storage.archive;

import io.gossamer.storage.Retention;
import io.gossamer.storage.database.StorageException;
import io.gossamer.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies retention and the disk budget.
 *
 * <p>Ages are measured against a trusted time, so that a wall clock that jumps ahead deletes nothing. Trusted time is stored, advances
 * with the monotonic clock, and catches up with the wall clock once that has run evenly for an hour. Because it is known right after
 * a start, lowered retention applies at once.
 */
final class Pruner {
    private static final Logger LOG = LoggerFactory.getLogger(Pruner.class);
    private static final long AUTOMATIC_BUDGET_BYTES = 4L << 30;
    private static final long SAVE_PERIOD_MILLIS = 300_000;
    private static final String TRUSTED_TIME = "trusted_time";
    private static final String INITIAL_BYTES = "initial_bytes";

    /** The order in which the budget takes data. */
    final List<Table> finestFirst;

    private final TieredHistory own;
    private final TieredHistory replicas;
    private final List<Table> longTerm;
    private final Table hostSamples;
    private final Table metadata;
    private final Clock clock;
    private final Retention evenClock = new Retention(0);
    private OptionalLong trustedOffsetMillis = OptionalLong.empty();

    Pruner(
            TieredHistory own,
            TieredHistory replicas,
            Table events,
            Table incidents,
            Table hostSamples,
            Table metadata) {
        this.own = own;
        this.replicas = replicas;
        this.hostSamples = hostSamples;
        this.metadata = metadata;
        this.clock = metadata.store().clock();
        this.longTerm = List.of(own.minutes.table(), own.hours.table(), events, incidents);
        this.finestFirst = List.of(
                replicas.raw.table(),
                own.raw.table(),
                hostSamples,
                replicas.minutes.table(),
                own.minutes.table(),
                events,
                replicas.hours.table(),
                own.hours.table(),
                incidents);
    }

    long budgetBytes(RetentionPolicy policy) throws StorageException {
        if (metadata.getLong(INITIAL_BYTES).isEmpty()) {
            metadata.putLong(INITIAL_BYTES, own.raw.table().bytes());
        }
        return policy.budgetBytes() > 0
                ? policy.budgetBytes()
                : AUTOMATIC_BUDGET_BYTES + 2 * metadata.getLong(INITIAL_BYTES).orElse(0);
    }

    /** With {@code awaitRollups}, raw rows outlive their retention until they are rolled up. */
    void prune(RetentionPolicy policy, boolean awaitRollups) throws StorageException {
        long now = trustedMillis();
        drop(own.raw.table(), Math.min(now - policy.raw().toMillis(), awaitRollups ? own.watermarkMillis() : now));
        drop(hostSamples, now - policy.raw().toMillis());
        for (Table table : longTerm) {
            drop(table, now - policy.rollups().toMillis());
        }
        long replicaLimit = now - policy.replicas().toMillis();
        drop(replicas.raw.table(), Math.max(replicaLimit, Math.min(now, replicas.watermarkMillis())));
        drop(replicas.minutes.table(), replicaLimit);
        drop(replicas.hours.table(), replicaLimit);
        enforceBudget(budgetBytes(policy), awaitRollups);
    }

    private void enforceBudget(long budgetBytes, boolean awaitRollups) throws StorageException {
        for (Table table : finestFirst) {
            while (true) {
                if (totalBytes() <= budgetBytes) {
                    return;
                }
                long oldest = table.oldestMillis();
                if (oldest >= table.newestMillis()) {
                    break; // the bucket being written always stays
                }
                long limit = oldest + table.bucketMillis();
                TieredHistory source = sourceOf(table);
                if (awaitRollups && source != null && limit > source.watermarkMillis()) {
                    if (limit > clock.wallMillis()) {
                        break;
                    }
                    return; // these rows can go soon, so coarser data must not go in their place
                }
                drop(table, limit);
                metadata.store().tally().count("buckets_evicted");
                LOG.info(
                        "History exceeds history.disk_max; dropped {} before {}",
                        table.name(),
                        Instant.ofEpochMilli(limit));
            }
        }
    }

    private long totalBytes() throws StorageException {
        long total = 0;
        for (Table table : finestFirst) {
            total += table.bytes();
        }
        return total;
    }

    /** The history whose raw rows a table holds, if it holds any. */
    private @Nullable TieredHistory sourceOf(Table table) {
        return Stream.of(own, replicas)
                .filter(history -> history.raw.table().equals(table))
                .findAny()
                .orElse(null);
    }

    private void drop(Table table, long limitMillis) throws StorageException {
        if (table.bucketOf(table.oldestMillis()) >= table.bucketOf(limitMillis)) {
            return;
        }
        metadata.store().flush(); // rollups are durable before their source goes
        TieredHistory source = sourceOf(table);
        if (source != null) {
            source.windows.expireBefore(limitMillis);
        }
        table.dropBefore(limitMillis);
    }

    private long trustedMillis() throws StorageException {
        long monotonic = clock.monotonicNanos() / 1_000_000;
        OptionalLong saved = metadata.getLong(TRUSTED_TIME);
        long carried = trustedOffsetMillis.isPresent()
                ? monotonic + trustedOffsetMillis.getAsLong()
                : saved.orElse(own.raw.table().newestMillis());
        long trusted = evenClock
                .limitUnixMillis(clock.monotonicNanos(), clock.wallNanos())
                .orElse(Math.min(carried, clock.wallMillis()));
        trustedOffsetMillis = OptionalLong.of(trusted - monotonic);
        if (Math.abs(trusted - saved.orElse(0)) >= SAVE_PERIOD_MILLIS) {
            metadata.putLong(TRUSTED_TIME, trusted);
        }
        return trusted;
    }
}
