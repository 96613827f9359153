package io.gossamer.mirror;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import io.gossamer.core.identity.AtomicFile;
import io.gossamer.core.identity.DataDirectoryException;
import io.gossamer.model.NodeId;
import io.gossamer.proto.CopyBatch;
import io.gossamer.proto.CopyManifest;
import io.gossamer.proto.CopyOrigin;
import io.gossamer.proto.CopyPage;
import io.gossamer.proto.NodeRef;
import io.gossamer.storage.database.PrivateDirectory;
import io.gossamer.storage.database.StorageException;
import io.gossamer.time.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What this node holds of one other node: a manifest, and a directory for each feed. Thread-safe. */
public final class Copy {
    private static final Logger LOG = LoggerFactory.getLogger(Copy.class);
    private static final String MANIFEST = "manifest";
    private static final String INDEX = "index";
    private static final Duration INDEX_IDLE_MAX = Duration.ofMinutes(10);

    /** Returns false to stop. */
    public interface Visitor<T> {
        boolean visit(T page) throws StorageException;
    }

    /** Builds a store for queries from the pages. */
    public interface Indexer<T> {
        T build(Path directory) throws StorageException;
    }

    final Path directory;
    private final Map<String, Feed> feeds;
    private final Clock clock;
    private final Map<String, PageStore> stores = new HashMap<>();
    private volatile CopyManifest manifest;
    private CopyManifest saved;
    private volatile boolean closed;

    /** Guards the index, whose building must not hold up the readers of other feeds. */
    private final ReentrantLock indexLock = new ReentrantLock();

    private @Nullable AutoCloseable index;
    private long indexedMillis;
    private long indexUsedNanos;

    Copy(Path directory, CopyManifest manifest, Map<String, Feed> feeds, Clock clock) {
        this.directory = directory;
        this.manifest = manifest;
        this.saved = manifest;
        this.feeds = feeds;
        this.clock = clock;
    }

    /** Empty if the directory has no valid manifest. */
    static Optional<Copy> load(Path directory, Map<String, Feed> feeds, Clock clock) throws StorageException {
        try {
            CopyManifest manifest = CopyManifest.parseFrom(Files.readAllBytes(directory.resolve(MANIFEST)));
            NodeId.parse(manifest.getOrigin().getId());
            Directories.delete(directory.resolve(INDEX));
            return Optional.of(new Copy(directory, manifest, feeds, clock));
        } catch (NoSuchFileException | InvalidProtocolBufferException | IllegalArgumentException invalid) {
            return Optional.empty();
        } catch (IOException e) {
            throw new StorageException("cannot read " + directory + ": " + e.getMessage(), e);
        }
    }

    public CopyOrigin origin() {
        return manifest.getOrigin();
    }

    public NodeRef ref() {
        return NodeRef.newBuilder()
                .setId(origin().getId())
                .setName(origin().getName())
                .build();
    }

    public NodeId id() {
        return NodeId.parse(origin().getId());
    }

    /** When the origin last sent something, by this node's clock. */
    public long receivedMillis() {
        return manifest.getReceivedMillis();
    }

    public boolean isAdopted() {
        return manifest.getAdoptedMillis() != 0;
    }

    public boolean hasAdopted(String feed) {
        return manifest.getAdoptedFeedsList().contains(feed);
    }

    /** Waits until a feed is adopted, or the time has passed. */
    public synchronized void awaitAdoption(String feed, Duration timeout) throws InterruptedException {
        long end = clock.monotonicNanos() + timeout.toNanos();
        while (!hasAdopted(feed) && end - clock.monotonicNanos() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, end - clock.monotonicNanos());
        }
    }

    /** How long ago a feed was last up to date, if it ever was. */
    public Optional<Long> ageMillis(String feed) {
        return Optional.ofNullable(manifest.getCurrentMillisMap().get(feed)).map(millis -> clock.wallMillis() - millis);
    }

    CopyManifest manifest() {
        return manifest;
    }

    /** Empty if no page of the feed has arrived. */
    public synchronized Optional<PageStore> store(String feed) throws StorageException {
        return closed || stores.containsKey(feed) || Files.isDirectory(directory.resolve(feed))
                ? Optional.of(open(feed))
                : Optional.empty();
    }

    private PageStore open(String feed) throws StorageException {
        requireOpen();
        PageStore store = stores.get(feed);
        if (store == null) {
            store = Objects.requireNonNull(feeds.get(feed)).open(directory.resolve(feed), clock);
            stores.put(feed, store);
        }
        return store;
    }

    /** Whether it has been dropped, or its node is stopping. */
    public boolean isClosed() {
        return closed;
    }

    private void requireOpen() throws StorageException {
        if (closed) {
            throw new StorageException("the copy of " + origin().getName() + " is closed");
        }
    }

    /** Visits at least the pages that arrived since a time, oldest first. The feed must have the default store. */
    public <T> void read(String feed, Parser<T> parser, long sinceMillis, Visitor<T> visitor) throws StorageException {
        scan(feed, parser, sinceMillis, false, visitor);
    }

    public <T> void readNewestFirst(String feed, Parser<T> parser, long sinceMillis, Visitor<T> visitor)
            throws StorageException {
        scan(feed, parser, sinceMillis, true, visitor);
    }

    public <T> Optional<T> newest(String feed, Parser<T> parser) throws StorageException {
        List<T> found = new ArrayList<>();
        readNewestFirst(feed, parser, 0, page -> !found.add(page));
        return found.stream().findFirst();
    }

    private <T> void scan(String feed, Parser<T> parser, long sinceMillis, boolean newestFirst, Visitor<T> visitor)
            throws StorageException {
        if (store(feed).orElse(null) instanceof Spool spool) {
            UnaryOperator<ByteString> censor = censor(feed).orElse(UnaryOperator.identity());
            spool.read(sinceMillis, newestFirst, data -> {
                try {
                    return visitor.visit(parser.parseFrom(censor.apply(data)));
                } catch (InvalidProtocolBufferException malformed) {
                    LOG.warn("Skipped a malformed page in {}", directory.resolve(feed));
                    return true;
                }
            });
        }
    }

    /** The copy's one index. It is built again if it lags, and deleted when it is no longer used. */
    public <T extends AutoCloseable> T index(Class<T> type, Indexer<T> indexer) throws StorageException {
        indexLock.lock();
        try {
            requireOpen();
            long received = receivedMillis();
            boolean receiving = clock.wallMillis() - received < MirrorLimits.LAST_PAGES_WAIT.toMillis();
            if (index == null
                    || received - indexedMillis > (receiving ? MirrorLimits.COVERING_LAG_MAX.toMillis() : 0)) {
                dropIndex();
                index = indexer.build(directory.resolve(INDEX));
                indexedMillis = received;
            }
            indexUsedNanos = clock.monotonicNanos();
            return type.cast(Objects.requireNonNull(index));
        } finally {
            indexLock.unlock();
        }
    }

    private Optional<UnaryOperator<ByteString>> censor(String feed) {
        return Objects.requireNonNull(feeds.get(feed)).censor(origin().getName());
    }

    /** Removes what the feeds have deleted from the index and from the pages on disk. */
    public void eraseDeleted() throws StorageException {
        indexLock.lock();
        try {
            dropIndex();
        } finally {
            indexLock.unlock();
        }
        for (String feed : feeds.keySet()) {
            Optional<UnaryOperator<ByteString>> censor = censor(feed);
            if (censor.isPresent() && store(feed).orElse(null) instanceof Spool spool) {
                spool.rewrite(censor.get());
            }
        }
    }

    void dropUnusedIndex() throws StorageException {
        if (indexLock.tryLock()) {
            try {
                if (index != null && clock.monotonicNanos() - indexUsedNanos > INDEX_IDLE_MAX.toNanos()) {
                    dropIndex();
                }
            } finally {
                indexLock.unlock();
            }
        }
    }

    private void dropIndex() throws StorageException {
        closeIndex();
        Directories.delete(directory.resolve(INDEX));
    }

    private void closeIndex() {
        indexLock.lock();
        try {
            if (index != null) {
                index.close();
            }
        } catch (Exception e) {
            LOG.warn("Failed to close the index in {}", directory, e);
        } finally {
            index = null;
            indexLock.unlock();
        }
    }

    public ByteString cursor(String feed) throws StorageException {
        Optional<PageStore> store = store(feed);
        return store.isEmpty() ? ByteString.EMPTY : store.get().cursor();
    }

    synchronized void append(CopyBatch batch) throws StorageException {
        long now = clock.wallMillis();
        CopyManifest.Builder next =
                manifest.toBuilder().setOrigin(batch.getOrigin()).setReceivedMillis(now);
        for (CopyPage page : batch.getPagesList()) {
            if (feeds.containsKey(page.getFeed()) && page.getFrom().equals(cursor(page.getFeed()))) {
                if (!page.getNext().equals(page.getFrom())) {
                    Optional<UnaryOperator<ByteString>> censor = censor(page.getFeed());
                    open(page.getFeed()).append(censor.isPresent() ? Pages.rewrite(page, censor.get()) : page);
                }
                if (!page.getMore()) {
                    next.putCurrentMillis(page.getFeed(), now);
                }
            }
        }
        manifest = next.build();
        if (manifest.getCurrentMillisCount() != saved.getCurrentMillisCount()
                || Math.abs(now - saved.getReceivedMillis()) > MirrorLimits.COVERING_LAG_MAX.toMillis() / 2) {
            save();
        }
    }

    synchronized void update(UnaryOperator<CopyManifest.Builder> change) throws StorageException {
        manifest = change.apply(manifest.toBuilder()).build();
        notifyAll();
        save();
    }

    synchronized void save() throws StorageException {
        if (!closed && !manifest.equals(saved)) {
            try {
                new AtomicFile(PrivateDirectory.create(directory).resolve(MANIFEST)).write(manifest.toByteArray());
                saved = manifest;
            } catch (IOException | DataDirectoryException e) {
                throw new StorageException(String.valueOf(e.getMessage()), e);
            }
        }
    }

    long bytes(String feed) {
        return Directories.bytes(directory.resolve(feed));
    }

    synchronized void delete(String feed) throws StorageException {
        Optional.ofNullable(stores.remove(feed)).ifPresent(PageStore::close);
        Directories.delete(directory.resolve(feed));
    }

    /** The manifest goes first, so that a crash leaves nothing that looks whole. */
    void delete() throws StorageException {
        close();
        Directories.delete(directory.resolve(MANIFEST));
        Directories.delete(directory);
    }

    void close() {
        synchronized (this) {
            closed = true;
            stores.values().forEach(PageStore::close);
            stores.clear();
        }
        closeIndex();
    }
}
