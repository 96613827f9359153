package io.gossamer.mirror;

import com.google.protobuf.ByteString;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.model.NodeId;
import io.gossamer.proto.CopyBatch;
import io.gossamer.proto.CopyCoverage;
import io.gossamer.proto.CopyManifest;
import io.gossamer.proto.CopyOrigin;
import io.gossamer.proto.CopyPage;
import io.gossamer.proto.CopyReceipt;
import io.gossamer.storage.database.StorageException;
import io.gossamer.text.Escape;
import io.gossamer.time.Clock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The copies that this node holds for others: it stores their pages, adopts those of nodes that are gone, and deletes the rest. Thread-safe. */
public final class CopyHolder implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CopyHolder.class);

    private final Path directory;
    private final Map<String, Feed> feeds;
    private final Presence presence;
    private final Transport transport;
    private final Supplier<MirrorConfig> config;
    private final Clock clock;
    private final List<Copy> copies = new CopyOnWriteArrayList<>();
    private final CopyBudget budget;

    /** On the monotonic clock, so that neither this node's own downtime nor a step of its clock starts an adoption. */
    private final Map<Copy, Long> missingSinceNanos = new HashMap<>();

    private boolean closed;

    public CopyHolder(
            Path directory,
            Map<String, Feed> feeds,
            Presence presence,
            Transport transport,
            Supplier<MirrorConfig> config,
            Clock clock) {
        this.directory = directory;
        this.feeds = feeds;
        this.presence = presence;
        this.transport = transport;
        this.config = config;
        this.clock = clock;
        budget = new CopyBudget(directory, copies, feeds.keySet(), config, clock);
        for (Path each : Directories.list(directory)) {
            try {
                Optional<Copy> copy = Copy.load(each, feeds, clock);
                copy.ifPresent(copies::add);
                if (copy.isEmpty() && each.getFileName().toString().matches("[0-9a-f]{32}-\\d+")) {
                    LOG.warn("Deleting {}, which has no valid manifest", each);
                    Directories.delete(each);
                }
            } catch (StorageException e) {
                LOG.warn("Ignoring a copy: {}", e.getMessage());
            }
        }
    }

    public List<Copy> all() {
        return List.copyOf(copies);
    }

    /**
     * The copies whose origin is gone, or has one of these ids. Who is merely missing is for the caller to say, because the answer must
     * not change between the rounds of one query.
     */
    public List<Copy> standingIn(Collection<String> missing) {
        return copies.stream()
                .filter(copy -> (copy.manifest().getRetired() && !copy.isAdopted())
                        || missing.contains(copy.origin().getId())
                        || presence.view().member(copy.id()).isEmpty()
                        || presence.isGone(copy.id(), copy.origin().getName()))
                .toList();
    }

    /** The ids of the missing members whose data has become this node's. */
    public List<String> adopted() {
        return copies.stream()
                .filter(Copy::isAdopted)
                .filter(copy -> copy.origin().getAdoptedCount() > 0
                        || presence.view().member(copy.id()).isPresent())
                .flatMap(copy -> Stream.concat(
                        Stream.of(copy.origin().getId()).filter(id -> wasComplete(copy)),
                        copy.origin().getAdoptedList().stream()))
                .filter(id -> presence.view()
                        .member(NodeId.parse(id))
                        .filter(member -> !member.state().isCounted())
                        .isPresent())
                .distinct()
                .toList();
    }

    private boolean wasComplete(Copy copy) {
        return feeds.keySet().stream()
                .allMatch(feed -> copy.ageMillis(feed)
                        .filter(age -> presence.isCoveredBy(CopyCoverage.newBuilder()
                                .setId(copy.origin().getId())
                                .setAgeMillis(age)
                                .build()))
                        .isPresent());
    }

    CopyBudget budget() {
        return budget;
    }

    /** Throws {@link CallFailure}, of the kind {@code CONFLICT} if the origin should look for another partner. */
    public synchronized CopyReceipt receive(CopyBatch batch) {
        NodeId origin = NodeId.parse(batch.getOrigin().getId());
        batch.getOrigin().getAdoptedList().forEach(NodeId::parse);
        if (closed || presence.view().member(origin).isEmpty()) {
            throw new CallFailure(
                    CallFailure.Kind.UNAVAILABLE,
                    closed ? "it is shutting down" : "it does not know this node yet",
                    "");
        }
        try {
            budget.admit(batch.getSerializedSize());
            List<Copy> live = copies.stream()
                    .filter(copy -> !copy.manifest().getRetired())
                    .toList();
            Copy copy = live.stream()
                    .filter(each -> each.id().equals(origin))
                    .findFirst()
                    .orElse(null);
            long others = live.stream()
                    .filter(each -> !each.id().equals(origin) && !presence.isMissing(each.id()))
                    .count();
            if (copy == null && others >= MirrorLimits.ORIGINS_MAX) {
                throw new StorageException("it holds " + others + " copies already");
            }
            if (copy != null && batch.getPagesList().stream().anyMatch(CopyPage::getDiverged)) {
                // The origin still has its spans and logs.
                copy.update(manifest -> manifest.setRetired(true)
                        .setOrigin(manifest.getOrigin().toBuilder().setHandedOver(true)));
                copy = null;
            } else if (batch.getPagesCount() > 0) {
                copy = copy == null ? create(batch.getOrigin()) : copy;
                copy.append(batch);
            }
            CopyReceipt.Builder receipt = CopyReceipt.newBuilder().setOtherCopies((int) others);
            for (String feed : feeds.keySet()) {
                receipt.putCursors(feed, copy == null ? ByteString.EMPTY : copy.cursor(feed));
            }
            return receipt.build();
        } catch (StorageException e) {
            throw new CallFailure(CallFailure.Kind.CONFLICT, String.valueOf(e.getMessage()), "", e);
        }
    }

    private Copy create(CopyOrigin origin) throws StorageException {
        Path free = IntStream.iterate(1, number -> number + 1)
                .mapToObj(number -> directory.resolve(NodeId.parse(origin.getId()) + "-" + number))
                .filter(path -> !Files.exists(path))
                .findFirst()
                .orElseThrow();
        Copy copy = new Copy(free, CopyManifest.getDefaultInstance(), feeds, clock);
        copy.update(manifest -> manifest.setOrigin(origin).setReceivedMillis(clock.wallMillis()));
        copies.add(copy);
        return copy;
    }

    /** Retires and deletes copies. One thread calls it every few seconds; it blocks. */
    public void maintain(Duration lastMinutesRetention) throws StorageException {
        missingSinceNanos
                .keySet()
                .removeIf(copy -> !copies.contains(copy) || !presence.isMissing(copy.id()) || presence.isAlone());
        synchronized (this) {
            budget.enforceIfDue();
        }
        for (Copy copy : copies) {
            copy.dropUnusedIndex();
            if (copy.isAdopted()) {
                expire(copy, lastMinutesRetention);
            } else if (presence.isMissing(copy.id())) {
                retireIfGone(copy);
            } else if (!copy.manifest().getRetired() && isUnusedSince(copy.receivedMillis()) && isObsolete(copy)) {
                delete(copy);
            }
        }
    }

    private boolean isUnusedSince(long millis) {
        return Math.abs(clock.wallMillis() - millis) > MirrorLimits.UNUSED_AFTER.toMillis();
    }

    private boolean isObsolete(Copy copy) {
        try {
            return transport.isObsolete(copy.id());
        } catch (CallFailure unanswered) {
            return false;
        }
    }

    private synchronized void retireIfGone(Copy copy) throws StorageException {
        long now = clock.monotonicNanos();
        long missing = now - missingSinceNanos.computeIfAbsent(copy, first -> now);
        Duration wait = presence.isGone(copy.id(), copy.origin().getName())
                ? MirrorLimits.LAST_PAGES_WAIT
                : config.get().adoptAfter();
        copy.update(manifest -> manifest.setRetired(manifest.getRetired() || missing >= wait.toNanos()));
    }

    private void expire(Copy copy, Duration retention) throws StorageException {
        if (!isUnusedSince(copy.manifest().getAdoptedMillis())) {
            return;
        }
        if (!presence.isMissing(copy.id()) || clock.wallMillis() - copy.receivedMillis() > retention.toMillis()) {
            delete(copy);
            return;
        }
        for (Feed feed : feeds.values()) {
            if (!feed.outlivesAdoption()) {
                copy.delete(feed.name());
            }
        }
    }

    private synchronized void delete(Copy copy) throws StorageException {
        copies.remove(copy);
        copy.delete();
    }

    public List<Copy> awaitingAdoption() {
        return copies.stream()
                .filter(copy -> copy.manifest().getRetired() && !copy.isAdopted())
                .toList();
    }

    /** May take minutes, in which the copy is still read. A feed that fails does not hold up the others. */
    public void adopt(Copy copy) throws StorageException {
        StorageException failure = null;
        for (Feed feed : feeds.values()) {
            try {
                if (!copy.hasAdopted(feed.name())) {
                    feed.adopt(copy);
                    copy.update(manifest -> manifest.addAdoptedFeeds(feed.name()));
                }
            } catch (StorageException e) {
                failure = e;
            }
        }
        if (failure != null) {
            throw failure;
        }
        copy.update(manifest -> manifest.setAdoptedMillis(clock.wallMillis()));
        LOG.info("Adopted the data of {}", Escape.line(copy.origin().getName()));
    }

    @Override
    public synchronized void close() {
        closed = true;
        copies.forEach(Copy::close);
    }
}
