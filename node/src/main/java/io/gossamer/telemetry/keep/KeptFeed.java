package io.gossamer.telemetry.keep;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.gossamer.mirror.MergedFeed;
import io.gossamer.mirror.Parcel;
import io.gossamer.mirror.Presence;
import io.gossamer.model.NodeId;
import io.gossamer.proto.CopyPage;
import io.gossamer.proto.TraceCopies;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.Telemetry;
import io.gossamer.storage.trace.Tier;
import io.gossamer.storage.trace.TraceStore;
import io.gossamer.telemetry.ingest.IngestGate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Copies the kept records that no other node holds: this node's own, and those that it has adopted. The cursor has a position in the kept
 * tier for each of the two.
 */
public final class KeptFeed implements MergedFeed {
    private static final String POSITION = "copies";
    private static final String HOLDERS = "copy-partner";
    private static final Duration ABSENCE_MAX = Duration.ofHours(1);
    private static final int PAGE_RECORDS = 2048;

    private record Cursor(long own, long adopted) {
        static Cursor parse(ByteString bytes) {
            String[] parts = (bytes.isEmpty() ? "0 0" : bytes.toStringUtf8()).split(" ", 2);
            return new Cursor(Long.parseLong(parts[0]), Long.parseLong(parts[1]));
        }

        ByteString bytes() {
            return ByteString.copyFromUtf8(own + " " + adopted);
        }
    }

    private final CopyService copies;
    private final IngestGate gate;
    private final Presence presence;
    private final Queue<String> newlyAdopted = new ConcurrentLinkedQueue<>();

    public KeptFeed(CopyService copies, IngestGate gate, Presence presence) {
        this.copies = copies;
        this.gate = gate;
        this.presence = presence;
    }

    /** Says that the kept tier has records of a node that is gone, which no other node holds. Any thread. */
    public void noteAdopted(String origin) {
        newlyAdopted.add(origin);
    }

    /** Adopts the records whose other holder is lost. That moves the cursor, so the sending thread calls it between its runs. */
    public void adoptOrphans(TraceStore store) throws StorageException {
        for (String origin = newlyAdopted.peek(); origin != null; origin = newlyAdopted.peek()) {
            copies.sources.adoptNow(store, origin);
            newlyAdopted.remove();
        }
        for (Map.Entry<NodeId, String> sender : Map.copyOf(copies.senders).entrySet()) {
            if (presence.isGone(sender.getKey(), sender.getValue())) {
                copies.sources.adoptFrom(store, sender.getValue());
                copies.senders.remove(sender.getKey());
            }
        }
        for (String holder : copies.sources.holders(store)) {
            if (presence.staysAway(holder, absenceMax())) {
                copies.sources.adoptFrom(store, holder);
            }
        }
    }

    @Override
    public String name() {
        return "kept";
    }

    @Override
    public Duration period() {
        return Duration.ZERO;
    }

    /** With a short retention, an hour would leave records without a second copy for much of their life. */
    @Override
    public Duration absenceMax() {
        return Duration.ofNanos(Math.min(
                ABSENCE_MAX.toNanos(),
                gate.config().get().limits().keptRetention().toNanos() / 100));
    }

    @Override
    public CopyPage.Builder read(ByteString cursor) throws StorageException {
        TraceStore store = gate.store().get();
        Cursor at = Cursor.parse(cursor);
        TraceStore.Page own = Positions.read(store, Tier.KEPT, at.own(), PAGE_RECORDS);
        List<Telemetry> records = new ArrayList<>(Positions.own(own));
        long adopted = at.adopted();
        Set<String> origins = copies.sources.pending(store);
        if (!origins.isEmpty() && records.isEmpty()) {
            TraceStore.Page page = Positions.read(store, Tier.KEPT, adopted, PAGE_RECORDS);
            page.records().stream()
                    .filter(record -> origins.contains(record.origin().node()))
                    .forEach(records::add);
            adopted = page.next();
            if (page.records().isEmpty() && store.remaining(Tier.KEPT, adopted) == 0) {
                copies.sources.markCopied(store);
            }
        }
        Cursor next = new Cursor(own.next(), adopted);
        return CopyPage.newBuilder()
                .setNext(next.bytes())
                .setMore(!next.equals(at) && (!origins.isEmpty() || store.remaining(Tier.KEPT, own.next()) > 0))
                .setData(
                        records.isEmpty()
                                ? ByteString.EMPTY
                                : copies.encode(records, store.pinned()).toByteString());
    }

    @Override
    public Parcel<?, ?> parcel(ByteString data) throws StorageException {
        try {
            return CopyService.parcel(TraceCopies.parseFrom(data));
        } catch (InvalidProtocolBufferException e) {
            throw new StorageException("a page of kept traces is malformed", e);
        }
    }

    @Override
    public Progress load() throws StorageException {
        TraceStore store = gate.store().get();
        return new Progress(
                new Cursor(Positions.load(store, POSITION), Positions.load(store, CopySources.POSITION)).bytes(),
                Stream.of(store.state(HOLDERS).getOrDefault("", "").split(",", -1))
                        .filter(id -> !id.isEmpty())
                        .map(NodeId::parse)
                        .collect(Collectors.toSet()));
    }

    /** In this order, a crash never leaves a position whose holder is unknown. */
    @Override
    public void save(Progress progress) throws StorageException {
        TraceStore store = gate.store().get();
        if (progress.cursor().isEmpty()) {
            Positions.save(store, POSITION, 0);
            copies.sources.copyAgain(store);
        }
        store.putState(
                HOLDERS, progress.holders().stream().map(NodeId::toString).collect(Collectors.joining(",")));
        Cursor cursor = Cursor.parse(progress.cursor());
        Positions.save(store, POSITION, cursor.own());
        Positions.save(store, CopySources.POSITION, cursor.adopted());
    }
}
