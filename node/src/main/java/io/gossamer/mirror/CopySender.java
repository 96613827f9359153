package io.gossamer.mirror;

import com.google.protobuf.ByteString;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.model.Member;
import io.gossamer.model.NodeId;
import io.gossamer.proto.CopyBatch;
import io.gossamer.proto.CopyOrigin;
import io.gossamer.time.Clock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Sends the pages of all feeds to the partner, which holds the cursors. One thread sends; any may ask for the state. */
public final class CopySender {
    private final Map<String, Feed> feeds;
    private final Presence presence;
    private final Transport transport;
    private final Supplier<MirrorConfig> config;
    private final Supplier<List<String>> adopted;
    private final Clock clock;
    private final PartnerChoice choice;
    private final TrafficBudget budget;
    private final Recipients recipients;
    private volatile Session session;
    private volatile boolean handedOver;

    /** The progress with one partner. */
    private record Session(Optional<NodeId> holder, long startNanos, PageStream stream) {}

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
        budget = new TrafficBudget(config, clock);
        recipients = new Recipients(choice, presence, transport, clock);
        session = sessionWith(Optional.empty());
    }

    private Session sessionWith(Optional<NodeId> holder) {
        return new Session(holder, clock.monotonicNanos(), new PageStream(feeds.values(), budget, clock));
    }

    /** Sends what is due, or with {@code all} what there is, until it has caught up or the budget is spent. Blocks. */
    public void run(boolean all) {
        Member self = presence.view().member(presence.view().self()).orElse(null);
        if (self == null || !config.get().enabled()) {
            session = sessionWith(Optional.empty());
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
                        self, greeting, config.get().replaceAfter().plus(PageStream.HEARTBEAT))
                .orElse(null);
        if (!session.holder.equals(choice.current())) {
            session = sessionWith(choice.current());
        }
        if (partner == null) {
            return;
        }
        try {
            if (!session.stream.hasCursors()) {
                session.stream.resume(transport.store(partner.id(), greeting).getCursorsMap());
            }
            session.stream.send(greeting, all, () -> config.get().enabled(), batch -> {
                Map<String, ByteString> cursors =
                        transport.store(partner.id(), batch).getCursorsMap();
                choice.answered();
                return cursors;
            });
        } catch (CallFailure failure) {
            session.stream.resume(Map.of());
            choice.failed(partner, failure);
        }
    }

    /** Returns the means to send such a feed to the same partner, within the same budget. */
    MergedCopy merging(MergedFeed feed) {
        return new MergedCopy(feed, new PageStream(List.of(feed), budget, clock), recipients, presence);
    }

    Recipients recipients() {
        return recipients;
    }

    public Optional<Member> partner() {
        return session.holder.flatMap(presence.view()::member);
    }

    /** How long ago nothing of a feed was waiting. Empty until the partner has had all of it. */
    public Optional<Duration> lag(String feed) {
        return session.stream.lag(feed);
    }

    /** Whether a node may delete its copy, because none is wanted or another is complete. */
    public boolean isObsolete(NodeId holder) {
        return !config.get().enabled()
                || (!session.holder.equals(Optional.of(holder))
                        && feeds.keySet().stream()
                                .allMatch(feed -> lag(feed)
                                        .filter(lag -> lag.compareTo(MirrorLimits.COVERING_LAG_MAX) < 0)
                                        .isPresent()));
    }

    /** For how long it has had this partner, or none. */
    Duration sessionAge() {
        return Duration.ofNanos(clock.monotonicNanos() - session.startNanos);
    }

    /** What last held up copying, or empty. */
    String obstacle() {
        return session.stream.readFailure().orElse(choice.failure());
    }

    List<Member> candidates() {
        return choice.candidates();
    }

    public long sentBytes() {
        return budget.spentBytes();
    }

    void markHandedOver() {
        handedOver = true;
    }
}
