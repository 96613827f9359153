package io.gossamer.history.changes;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.Timestamps;
import io.gossamer.core.time.TimeRange;
import io.gossamer.proto.Change;
import io.gossamer.proto.ChangeEvent;
import io.gossamer.proto.ListChangesReply;
import io.gossamer.storage.archive.RecordLog;
import io.gossamer.storage.database.StorageException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * This node's changes. They are stored as events of the long-term record, so they share its retention and backups and appear in the
 * timeline. The newest are also held in memory, so that they can be read while the disk is the fault. Thread-safe.
 */
final class ChangeStore {
    static final int RECENT_MAX = 2_000;

    /** Bounds the time that one read spends on other events. */
    private static final int SCANNED_MAX = 500_000;
    /** How far back a restarted node looks for the ids that it has recorded. */
    private static final Duration RELOADED = Duration.ofDays(7);

    private final Optional<RecordLog> events;
    private final Map<String, Change> recent = new LinkedHashMap<>();
    private final Object writing = new Object();
    private long arrivals;
    /** The times of stored changes by id, or null until the first write. Guarded by {@link #writing}. */
    private @Nullable Map<String, Long> stored;

    ChangeStore(Optional<RecordLog> events) {
        this.events = events;
    }

    /** Holds a change in memory. False if one with its id and no later time is held already. Never blocks. */
    synchronized boolean remember(Change change) {
        Change known = recent.get(change.getId());
        if (known != null && millis(known) <= millis(change)) {
            return false;
        }
        recent.remove(change.getId());
        arrivals++;
        recent.put(change.getId(), change);
        trim(recent);
        return true;
    }

    synchronized long arrivals() {
        return arrivals;
    }

    /** At least the changes that came after so many {@link #arrivals}. Empty if they are no longer all in memory. */
    synchronized Optional<List<Change>> arrivedAfter(long count) {
        long older = recent.size() - (arrivals - count);
        return older < 0
                ? Optional.empty()
                : Optional.of(recent.values().stream().skip(older).toList());
    }

    private synchronized void forget(Change change) {
        recent.remove(change.getId(), change);
    }

    /** Stores a change unless its id is stored with no later time, and returns the one that counts. Waits for the disk. */
    Change write(Change change, long nowMillis) throws StorageException {
        RecordLog log = events.orElseThrow(() -> new StorageException("long-term history is unavailable"));
        String key = "change/" + change.getId();
        synchronized (writing) {
            Map<String, Long> times = storedTimes(nowMillis);
            Long earlier = times.get(change.getId());
            if (earlier != null && earlier <= millis(change)) {
                Optional<Change> first =
                        log.get(earlier, key).flatMap(ChangeStore::parse).map(ChangeEvent::getChange);
                if (first.isPresent()) {
                    forget(change);
                    remember(first.get());
                    return first.get();
                }
            }
            log.put(millis(change), key, event(change).toByteArray());
            times.put(change.getId(), millis(change));
            trim(times);
            return change;
        }
    }

    private Map<String, Long> storedTimes(long nowMillis) throws StorageException {
        if (stored == null) {
            List<Change> newestFirst = new ArrayList<>();
            scan(
                    nowMillis - RELOADED.toMillis(),
                    nowMillis + TimeRange.DAY_MILLIS,
                    change -> newestFirst.add(change) && newestFirst.size() < RECENT_MAX);
            Collections.reverse(newestFirst);
            Map<String, Long> times = new LinkedHashMap<>();
            newestFirst.forEach(change -> times.putIfAbsent(change.getId(), millis(change)));
            stored = times;
        }
        return stored;
    }

    /** The wanted changes of a range, newest first. Waits for the disk. */
    ListChangesReply read(long fromMillis, long toMillis, Predicate<Change> wanted, int limit) throws StorageException {
        List<Change> found = new ArrayList<>();
        boolean complete = scan(
                fromMillis, toMillis, change -> !wanted.test(change) || (found.add(change) && found.size() <= limit));
        return merge(
                List.of(
                        ListChangesReply.newBuilder()
                                .addAllChanges(found)
                                .setTruncated(!complete)
                                .build(),
                        readRecent(fromMillis, toMillis, wanted)),
                limit);
    }

    /** The same from memory alone, in no particular order. */
    synchronized ListChangesReply readRecent(long fromMillis, long toMillis, Predicate<Change> wanted) {
        return ListChangesReply.newBuilder()
                .addAllChanges(recent.values().stream()
                        .filter(change ->
                                millis(change) >= fromMillis && millis(change) < toMillis && wanted.test(change))
                        .toList())
                .build();
    }

    /** Visits changes newest first. False if it stopped before the start of the range. */
    private boolean scan(long fromMillis, long toMillis, Predicate<Change> visitor) throws StorageException {
        AtomicInteger scanned = new AtomicInteger();
        AtomicBoolean complete = new AtomicBoolean(true);
        if (events.isPresent()) {
            events.get().scanBackwards(toMillis, "", bytes -> {
                ChangeEvent event = parse(bytes).orElse(null);
                if (event != null && Timestamps.toMillis(event.getAt()) < fromMillis) {
                    return false;
                }
                complete.set(scanned.incrementAndGet() <= SCANNED_MAX
                        && (event == null || !event.hasChange() || visitor.test(event.getChange())));
                return complete.get();
            });
        }
        return complete.get();
    }

    /** Joins lists. Of changes with one id the earliest is kept. */
    static ListChangesReply merge(List<ListChangesReply> parts, int limit) {
        ListChangesReply.Builder merged = ListChangesReply.newBuilder();
        Map<String, Change> byId = new HashMap<>();
        for (ListChangesReply part : parts) {
            part.getChangesList()
                    .forEach(change -> byId.merge(change.getId(), change, (a, b) -> millis(a) <= millis(b) ? a : b));
            merged.addAllUnreached(part.getUnreachedList()).setTruncated(merged.getTruncated() || part.getTruncated());
        }
        byId.values().stream()
                .sorted(Comparator.comparingLong(ChangeStore::millis).reversed().thenComparing(Change::getId))
                .limit(limit)
                .forEach(merged::addChanges);
        return merged.setTruncated(merged.getTruncated() || byId.size() > limit).build();
    }

    private static ChangeEvent event(Change change) {
        return ChangeEvent.newBuilder()
                .setAt(change.getAt())
                .setKind("change." + change.getKind())
                .setSubject(change.getService().isEmpty() ? change.getHost() : change.getService())
                .setText(change.getSummary())
                .setChange(change)
                .build();
    }

    private static Optional<ChangeEvent> parse(byte[] bytes) {
        try {
            return Optional.of(ChangeEvent.parseFrom(bytes));
        } catch (InvalidProtocolBufferException damaged) {
            return Optional.empty();
        }
    }

    private static void trim(Map<String, ?> oldestFirst) {
        if (oldestFirst.size() > RECENT_MAX) {
            oldestFirst.remove(oldestFirst.keySet().iterator().next());
        }
    }

    private static long millis(Change change) {
        return Timestamps.toMillis(change.getAt());
    }
}
