package io.gossamer.history.changes;

import com.google.protobuf.ByteString;
import com.google.protobuf.util.Timestamps;
import io.gossamer.core.time.TimeRange;
import io.gossamer.mirror.Copy;
import io.gossamer.mirror.Feed;
import io.gossamer.proto.Change;
import io.gossamer.proto.CopyPage;
import io.gossamer.proto.ListChangesReply;
import io.gossamer.storage.database.StorageException;
import io.gossamer.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;

/** Copies this node's changes. They may be dated in the past, so the cursor counts their arrivals, and each start sends all of them again. */
public final class ChangeFeed implements Feed {
    private static final String NAME = "changes";

    /** Of the changes from before this start. */
    private static final int COPIED_MAX = 5_000;

    private final ChangeStore store;
    private final Clock clock;
    private final String start = UUID.randomUUID() + "/";

    ChangeFeed(ChangeStore store, Clock clock) {
        this.store = store;
        this.clock = clock;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Duration period() {
        return Duration.ofSeconds(1);
    }

    @Override
    public CopyPage.Builder read(ByteString cursor) throws StorageException {
        long count = store.arrivals();
        Optional<List<Change>> added = Optional.of(cursor.toStringUtf8())
                .filter(text -> text.startsWith(start))
                .flatMap(text -> store.arrivedAfter(Long.parseLong(text.substring(start.length()))));
        ListChangesReply changes = added.isPresent()
                ? ListChangesReply.newBuilder().addAllChanges(added.get()).build()
                : store.read(0, TimeRange.ALL.endMillis(), change -> true, COPIED_MAX);
        return CopyPage.newBuilder()
                .setNext(ByteString.copyFromUtf8(start + count))
                .setReplaces(added.isEmpty())
                .setData(changes.toByteString());
    }

    @Override
    public void adopt(Copy copy) throws StorageException {
        copy.read(NAME, ListChangesReply.parser(), 0, page -> {
            for (Change change : page.getChangesList()) {
                store.remember(store.write(change, clock.wallMillis()));
            }
            return true;
        });
    }

    /** The wanted changes of a copy, newest first. */
    public static ListChangesReply changes(Copy copy, TimeRange range, Predicate<Change> wanted, int limit)
            throws StorageException {
        ListChangesReply.Builder found = ListChangesReply.newBuilder();
        copy.read(NAME, ListChangesReply.parser(), range.startMillis() - TimeRange.DAY_MILLIS, page -> {
            page.getChangesList().stream()
                    .filter(change -> range.contains(Timestamps.toNanos(change.getAt())) && wanted.test(change))
                    .forEach(found::addChanges);
            return true;
        });
        return ChangeStore.merge(List.of(found.build()), limit);
    }
}
