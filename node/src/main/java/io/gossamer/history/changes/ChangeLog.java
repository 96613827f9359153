package io.gossamer.history.changes;

import io.gossamer.core.events.Topic;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.module.Registry;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Caller;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.WorkerPool;
import io.gossamer.core.time.TimeRange;
import io.gossamer.mirror.Copy;
import io.gossamer.mirror.HostQuery;
import io.gossamer.mirror.MirrorModule;
import io.gossamer.proto.Change;
import io.gossamer.proto.ChangeListGrpc;
import io.gossamer.proto.ListChangesReply;
import io.gossamer.proto.ListChangesRequest;
import io.gossamer.storage.database.StorageException;
import io.gossamer.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records changes on this node and lists those of the whole mesh. Thread-safe; never blocks. */
public final class ChangeLog {
    static final int LISTED_MAX = 1_000;
    /** For clients and for the daemon's own sources, each. */
    static final int PER_MINUTE_MAX = 1_000;

    private static final Logger LOG = LoggerFactory.getLogger(ChangeLog.class);
    private static final Duration DEFAULT_RANGE = Duration.ofDays(1);

    private final Clock clock;
    private final ChangeStore store;
    private final WorkerPool readers;
    private final Executor files;
    private final HostQuery<ListChangesRequest, ListChangesReply> query;
    private final Topic<Change> observed = new Topic<>("changes");
    private final Allowance recorded = new Allowance();
    private final Allowance added = new Allowance();
    private final Semaphore waiting = new Semaphore(ChangeStore.RECENT_MAX);
    private final AtomicLong dropped = new AtomicLong();

    /** Counts changes per minute. */
    private final class Allowance {
        private long minute;
        private int used;

        synchronized boolean take() {
            long now = Math.floorDiv(clock.monotonicNanos(), TimeUnit.MINUTES.toNanos(1));
            used = now == minute ? used : 0;
            minute = now;
            return used < PER_MINUTE_MAX && ++used > 0;
        }
    }

    ChangeLog(NodeContext context, MembershipModule membership, ChangeStore store, MirrorModule mirror) {
        this.store = store;
        clock = context.clock();
        readers = context.scheduler().readers();
        files = task -> context.scheduler().after(context.scheduler().files(), Duration.ZERO, "storing a change", task);
        query = new HostQuery<>(membership, ChangeListGrpc.getLocalChangesMethod(), this::local);
        mirror.add(new ChangeFeed(store, clock));
        query.fallBackOn(mirror.reads()
                .declare("changes", ListChangesRequest.parser(), ListChangesReply.parser(), ChangeLog::copied));
    }

    void register(Registry registry, Consumer<Caller> admit) {
        query.register(registry.rpcs());
        registry.rpcs().async(ChangeListGrpc.getChangesMethod(), Permission.READ, (request, caller) -> list(request));
        registry.rpcs().async(ChangeListGrpc.getAddChangeMethod(), Permission.INGEST, (request, caller) -> {
            admit.accept(caller);
            return add(request);
        });
        registry.limits()
                .watch(
                        "1,000 changes a minute",
                        "changes were not stored",
                        "see `gossamer changes` for what changes so often",
                        dropped::get);
    }

    /**
     * Stores a change on this node for as long as events are kept. Recording an id again changes nothing, unless its time is earlier.
     * A missing id or time is filled in, and overlong fields are cut.
     */
    public void record(Change change) {
        Change bounded = ChangeFields.bounded(change, clock.wallMillis());
        if (!store.remember(bounded)) {
            return;
        }
        if (!recorded.take() || !waiting.tryAcquire()) {
            dropped.incrementAndGet();
            return;
        }
        observed.publish(bounded);
        files.execute(() -> {
            try {
                store.write(bounded, clock.wallMillis());
            } catch (StorageException e) {
                LOG.warn(
                        "Failed to store the change '{}'; it is listed until the next restart: {}",
                        bounded.getSummary(),
                        e.getMessage());
            } finally {
                waiting.release();
            }
        });
    }

    /** The changes that this node finds by itself. */
    public Topic<Change> observed() {
        return observed;
    }

    /** The newest 1,000 changes of the mesh in [from, to), newest first, and the nodes that did not answer. */
    public CompletableFuture<ListChangesReply> list(long fromMillis, long toMillis) {
        return fromMillis < toMillis
                ? gather(ListChangesRequest.newBuilder().setLimit(LISTED_MAX), fromMillis, toMillis)
                : CompletableFuture.completedFuture(ListChangesReply.getDefaultInstance());
    }

    private CompletableFuture<ListChangesReply> list(ListChangesRequest request) {
        if (request.getLimit() < 0 || request.getLimit() > LISTED_MAX) {
            throw CallFailure.invalid("limit is at most " + LISTED_MAX, "use `until` to page through older changes");
        }
        if (!request.getKind().isEmpty() && !ChangeFields.KINDS.contains(request.getKind())) {
            throw CallFailure.invalid("unknown kind", "use one of " + String.join(", ", ChangeFields.KINDS));
        }
        // The range is half open, so one more millisecond includes what was added just now.
        TimeRange range =
                TimeRange.parse(request.getSince(), request.getUntil(), DEFAULT_RANGE, clock.wallMillis() + 1);
        return gather(
                request.toBuilder().setLimit(request.getLimit() == 0 ? LISTED_MAX : request.getLimit()),
                range.startMillis(),
                range.endMillis());
    }

    private CompletableFuture<ListChangesReply> gather(
            ListChangesRequest.Builder request, long fromMillis, long toMillis) {
        request.setSince(Instant.ofEpochMilli(Math.max(0, fromMillis)).toString())
                .setUntil(Instant.ofEpochMilli(toMillis).toString());
        return query.askAll(request.build())
                .thenApply(all -> ChangeStore.merge(all.replies(), request.getLimit()).toBuilder()
                        .addAllUnreached(all.unreached())
                        .build());
    }

    private CompletableFuture<ListChangesReply> local(ListChangesRequest request) {
        long from = Instant.parse(request.getSince()).toEpochMilli();
        long to = Instant.parse(request.getUntil()).toEpochMilli();
        int limit = Math.max(1, Math.min(LISTED_MAX, request.getLimit()));
        Predicate<Change> wanted = filter(request);
        return readers.submit(() -> {
            try {
                return store.read(from, to, wanted, limit);
            } catch (StorageException e) {
                return ChangeStore.merge(List.of(store.readRecent(from, to, wanted)), limit).toBuilder()
                        .setTruncated(true)
                        .build();
            }
        });
    }

    private static ListChangesReply copied(Copy copy, ListChangesRequest request) throws StorageException {
        TimeRange range = TimeRange.ofMillis(
                Instant.parse(request.getSince()).toEpochMilli(),
                Instant.parse(request.getUntil()).toEpochMilli());
        return ChangeFeed.changes(copy, range, filter(request), Math.max(1, Math.min(LISTED_MAX, request.getLimit())));
    }

    private static Predicate<Change> filter(ListChangesRequest request) {
        return change -> matches(request.getService(), change.getService())
                && matches(request.getHost(), change.getHost())
                && matches(request.getKind(), change.getKind());
    }

    private static boolean matches(String filter, String value) {
        return filter.isEmpty() || filter.equals(value);
    }

    /** Replies once the change is stored. */
    private CompletableFuture<Change> add(Change sent) {
        Change change = ChangeFields.fromClient(sent, clock.wallMillis());
        if (!added.take()) {
            throw new CallFailure(
                    CallFailure.Kind.BUSY, "this node accepts 1,000 changes a minute", "try again in a minute");
        }
        return readers.submit(() -> {
            try {
                Change stored = store.write(change, clock.wallMillis());
                store.remember(stored);
                return stored;
            } catch (StorageException e) {
                throw new CallFailure(
                        CallFailure.Kind.UNAVAILABLE,
                        "failed to store the change: " + e.getMessage(),
                        "send it to another node",
                        e);
            }
        });
    }
}
