package io.gossamer.mirror;

import com.google.protobuf.ByteString;
import io.gossamer.proto.CopyBatch;
import io.gossamer.proto.CopyPage;
import io.gossamer.storage.database.StorageException;
import io.gossamer.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/** Reads the pages of feeds from their cursors, and sends them when they are due. One thread sends; any may ask for the state. */
final class PageStream {
    /** Pages without records are sent this often, to say that the copy is up to date. */
    static final Duration HEARTBEAT = Duration.ofSeconds(5);

    /** Stores a batch and returns the cursors after it, or throws a {@code CallFailure}. */
    interface Destination {
        Map<String, ByteString> store(CopyBatch batch);
    }

    private final Collection<Feed> feeds;
    private final TrafficBudget budget;
    private final Clock clock;
    private final Map<String, String> unreadable = new ConcurrentHashMap<>();
    private final Map<String, Long> currentNanos = new ConcurrentHashMap<>();
    private final Set<String> behind = new HashSet<>();
    private Map<String, ByteString> cursors = Map.of();
    private long sentNanos;

    PageStream(Collection<Feed> feeds, TrafficBudget budget, Clock clock) {
        this.feeds = feeds;
        this.budget = budget;
        this.clock = clock;
    }

    boolean hasCursors() {
        return !cursors.isEmpty();
    }

    void resume(Map<String, ByteString> stored) {
        cursors = stored;
    }

    /** Sends what is due, or with {@code all} what there is, until it has caught up, the budget is spent or no more is wanted. */
    void send(CopyBatch greeting, boolean all, BooleanSupplier wanted, Destination destination) {
        boolean more = sendBatch(destination, greeting, all);
        while (more
                && !isOverBudget()
                && wanted.getAsBoolean()
                && !Thread.currentThread().isInterrupted()) {
            more = sendBatch(destination, greeting, false);
        }
    }

    private boolean isOverBudget() {
        return budget.debtNanos() > 0;
    }

    /** Returns whether more is waiting. */
    private boolean sendBatch(Destination destination, CopyBatch greeting, boolean all) {
        long now = clock.monotonicNanos();
        boolean heartbeat = all || currentNanos.isEmpty() || now - sentNanos >= HEARTBEAT.toNanos();
        CopyBatch.Builder batch = greeting.toBuilder();
        for (Feed feed : feeds) {
            ByteString cursor = cursors.get(feed.name());
            if (cursor != null && (all || isDue(feed, now, heartbeat))) {
                read(feed, cursor).ifPresent(batch::addPages);
            }
        }
        List<CopyPage> pages = batch.getPagesList();
        if (heartbeat
                || pages.stream()
                        .anyMatch(page ->
                                !page.getNext().equals(page.getFrom()) || !currentNanos.containsKey(page.getFeed()))) {
            CopyBatch built = batch.build();
            budget.spend(built.getSerializedSize());
            cursors = destination.store(built);
            sentNanos = heartbeat ? now : sentNanos;
        }
        boolean more = false;
        for (CopyPage page : pages) {
            boolean stored = !page.getDiverged() && page.getNext().equals(cursors.get(page.getFeed()));
            if (stored && !page.getMore()) {
                behind.remove(page.getFeed());
                currentNanos.put(page.getFeed(), now);
            } else {
                behind.add(page.getFeed());
                more |= stored;
            }
            if (!stored) {
                currentNanos.remove(page.getFeed());
            }
        }
        return more;
    }

    /** A feed with a backlog waits for the budget. The others may borrow from it, so that a backlog does not delay the newest errors. */
    private boolean isDue(Feed feed, long now, boolean heartbeat) {
        Long current = currentNanos.get(feed.name());
        if (current == null || behind.contains(feed.name())) {
            return !isOverBudget();
        }
        boolean rare = feed.period().compareTo(HEARTBEAT) > 0;
        boolean elapsed = now - current >= feed.period().toNanos();
        return budget.debtNanos() < HEARTBEAT.toNanos() && (rare ? heartbeat && elapsed : heartbeat || elapsed);
    }

    /** A store that fails does not hold up the others. */
    private Optional<CopyPage> read(Feed feed, ByteString cursor) {
        try {
            CopyPage.Builder page = feed.read(cursor).setFeed(feed.name()).setFrom(cursor);
            unreadable.remove(feed.name());
            return Optional.of(page.setData(Pages.pack(page.getData())).build());
        } catch (StorageException | RuntimeException failure) {
            unreadable.put(feed.name(), String.valueOf(failure.getMessage()));
            return Optional.empty();
        }
    }

    Optional<Duration> lag(String feed) {
        return Optional.ofNullable(currentNanos.get(feed)).map(at -> Duration.ofNanos(clock.monotonicNanos() - at));
    }

    Optional<String> readFailure() {
        return unreadable.values().stream().findFirst();
    }
}
