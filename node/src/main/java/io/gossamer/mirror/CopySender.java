package io.gossamer.mirror;

import com.google.protobuf.ByteString;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.model.Member;
import io.gossamer.model.NodeId;
import io.gossamer.proto.CopyBatch;
import io.gossamer.proto.CopyOrigin;
import io.gossamer.proto.CopyPage;
import io.gossamer.storage.database.StorageException;
import io.gossamer.time.Clock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/** Sends the pages of all feeds to the partner, which holds the cursors. One thread sends; any may ask for the state. */
public final class CopySender {
    /** Pages without records are sent this often, to say that the copy is up to date. */
    private static final Duration HEARTBEAT = Duration.ofSeconds(5);

    private final Map<String, Feed> feeds;
    private final Presence presence;
    private final Transport transport;
    private final Supplier<MirrorConfig> config;
    private final Supplier<List<String>> adopted;
    private final Clock clock;
    private final PartnerChoice choice;
    private final AtomicLong sentBytes = new AtomicLong();
    private final Map<String, String> unreadable = new ConcurrentHashMap<>();
    private volatile Session session;
    private volatile boolean handedOver;

    /** The traffic budget is spent until this time. */
    private long spentUntilNanos;

    /** The progress with one partner. */
    private static final class Session {
        final Optional<NodeId> holder;
        final long startNanos;
        final Map<String, Long> currentNanos = new ConcurrentHashMap<>();
        final Set<String> behind = new HashSet<>();
        Map<String, ByteString> cursors = Map.of();
        long sentNanos;

        Session(Optional<NodeId> holder, long startNanos) {
            this.holder = holder;
            this.startNanos = startNanos;
        }
    }

    /** @param adopted the ids of the missing members whose data this node has adopted */
    public CopySender(
            Path partnerFile,
            Map<String, Feed> feeds,
            Presence presence,
            Transport transport,
            Supplier<MirrorConfig> config,
            Supplier<List<String>> adopted,
            Clock clock) {
        this.feeds = feeds;
        this.presence = presence;
        this.transport = transport;
        this.config = config;
        this.adopted = adopted;
        this.clock = clock;
        choice = new PartnerChoice(partnerFile, presence, transport, clock);
        spentUntilNanos = clock.monotonicNanos();
        session = new Session(Optional.empty(), spentUntilNanos);
    }

    /** Sends what is due, or with {@code all} what there is, until it has caught up or the budget is spent. Blocks. */
    public void run(boolean all) {
        Member self = presence.view().member(presence.view().self()).orElse(null);
        if (self == null || !config.get().enabled()) {
            session = new Session(Optional.empty(), clock.monotonicNanos());
            return;
        }
        CopyBatch greeting = CopyBatch.newBuilder()
                .setOrigin(CopyOrigin.newBuilder()
                        .setId(self.id().toString())
                        .setName(self.name())
                        .setZone(self.profile().zone().path())
                        .addAllAdopted(adopted.get())
                        .setHandedOver(handedOver))
                .build();
        Member partner = choice.review(
                        self, greeting, config.get().replaceAfter().plus(HEARTBEAT))
                .orElse(null);
        if (!session.holder.equals(choice.current())) {
            session = new Session(choice.current(), clock.monotonicNanos());
        }
        if (partner == null) {
            return;
        }
        try {
            if (session.cursors.isEmpty()) {
                session.cursors = transport.store(partner.id(), greeting).getCursorsMap();
            }
            boolean more = sendBatch(partner.id(), greeting, all);
            while (more
                    && !isOverBudget()
                    && config.get().enabled()
                    && !Thread.currentThread().isInterrupted()) {
                more = sendBatch(partner.id(), greeting, false);
            }
        } catch (CallFailure failure) {
            session.cursors = Map.of();
            choice.failed(partner, failure);
        }
    }

    private boolean isOverBudget() {
        return spentUntilNanos - clock.monotonicNanos() > 0;
    }

    /** Returns whether more is waiting. */
    private boolean sendBatch(NodeId holder, CopyBatch greeting, boolean all) {
        long now = clock.monotonicNanos();
        boolean heartbeat = all || session.currentNanos.isEmpty() || now - session.sentNanos >= HEARTBEAT.toNanos();
        CopyBatch.Builder batch = greeting.toBuilder();
        for (Feed feed : feeds.values()) {
            ByteString cursor = session.cursors.get(feed.name());
            if (cursor != null && (all || isDue(feed, now, heartbeat))) {
                read(feed, cursor).ifPresent(batch::addPages);
            }
        }
        List<CopyPage> pages = batch.getPagesList();
        if (heartbeat
                || pages.stream()
                        .anyMatch(page -> !page.getNext().equals(page.getFrom())
                                || !session.currentNanos.containsKey(page.getFeed()))) {
            CopyBatch built = batch.build();
            long second = TimeUnit.SECONDS.toNanos(1);
            spentUntilNanos = now
                    + Math.max(spentUntilNanos - now, -second)
                    + built.getSerializedSize() * second / config.get().bytesPerSecond();
            sentBytes.addAndGet(built.getSerializedSize());
            session.cursors = transport.store(holder, built).getCursorsMap();
            session.sentNanos = heartbeat ? now : session.sentNanos;
            choice.answered();
        }
        boolean more = false;
        for (CopyPage page : pages) {
            boolean stored = !page.getDiverged() && page.getNext().equals(session.cursors.get(page.getFeed()));
            if (stored && !page.getMore()) {
                session.behind.remove(page.getFeed());
                session.currentNanos.put(page.getFeed(), now);
            } else {
                session.behind.add(page.getFeed());
                more |= stored;
            }
            if (!stored) {
                session.currentNanos.remove(page.getFeed());
            }
        }
        return more;
    }

    /** A feed with a backlog waits for the budget. The others may borrow from it, so that a backlog does not delay the newest errors. */
    private boolean isDue(Feed feed, long now, boolean heartbeat) {
        Long current = session.currentNanos.get(feed.name());
        if (current == null || session.behind.contains(feed.name())) {
            return !isOverBudget();
        }
        boolean rare = feed.period().compareTo(HEARTBEAT) > 0;
        boolean elapsed = now - current >= feed.period().toNanos();
        return spentUntilNanos - now < HEARTBEAT.toNanos() && (rare ? heartbeat && elapsed : heartbeat || elapsed);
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

    public Optional<Member> partner() {
        return session.holder.flatMap(presence.view()::member);
    }

    /** How long ago nothing of a feed was waiting. Empty until the partner has had all of it. */
    public Optional<Duration> lag(String feed) {
        return Optional.ofNullable(session.currentNanos.get(feed))
                .map(at -> Duration.ofNanos(clock.monotonicNanos() - at));
    }

    /** Whether a node may delete its copy, because none is wanted or another is complete. */
    public boolean isObsolete(NodeId holder) {
        return !config.get().enabled()
                || (!session.holder.equals(Optional.of(holder))
                        && feeds.keySet().stream().allMatch(feed -> lag(feed)
                                .filter(lag -> lag.compareTo(MirrorLimits.COVERING_LAG_MAX) < 0)
                                .isPresent()));
    }

    /** For how long it has had this partner, or none. */
    Duration sessionAge() {
        return Duration.ofNanos(clock.monotonicNanos() - session.startNanos);
    }

    /** What last held up copying, or empty. */
    String obstacle() {
        return unreadable.values().stream().findFirst().orElse(choice.failure());
    }

    List<Member> candidates() {
        return choice.candidates();
    }

    public long sentBytes() {
        return sentBytes.get();
    }

    void markHandedOver() {
        handedOver = true;
    }
}
