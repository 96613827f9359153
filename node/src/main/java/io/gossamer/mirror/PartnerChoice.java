package io.gossamer.mirror;

import io.gossamer.core.identity.AtomicFile;
import io.gossamer.core.identity.DataDirectoryException;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.model.Member;
import io.gossamer.model.NodeId;
import io.gossamer.proto.CopyBatch;
import io.gossamer.time.Clock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Chooses this node's partner, and keeps it for as long as it takes pages, also across restarts. One thread changes it. */
final class PartnerChoice {
    private static final Logger LOG = LoggerFactory.getLogger(PartnerChoice.class);

    /** So many nodes are asked how many copies they hold. */
    private static final int ASKED_MAX = 4;

    private final AtomicFile file;
    private final Presence presence;
    private final Transport transport;
    private final Clock clock;
    private final Map<NodeId, Long> refusedNanos = new HashMap<>();
    private volatile Optional<NodeId> partner = Optional.empty();
    private volatile String failure = "";
    private String name = "";
    private long answeredNanos;
    private long reviewedNanos;

    PartnerChoice(Path path, Presence presence, Transport transport, Clock clock) {
        this.file = new AtomicFile(path);
        this.presence = presence;
        this.transport = transport;
        this.clock = clock;
        answeredNanos = clock.monotonicNanos();
        reviewedNanos = answeredNanos;
        try {
            partner = file.read().map(bytes -> NodeId.parse(new String(bytes, StandardCharsets.UTF_8).strip()));
        } catch (DataDirectoryException | IllegalArgumentException unreadable) {
            LOG.warn("Failed to read {}; choosing a new partner: {}", path, unreadable.getMessage());
        }
    }

    Optional<NodeId> current() {
        return partner;
    }

    /** Why the last call failed, or empty. */
    String failure() {
        return failure;
    }

    void answered() {
        answeredNanos = clock.monotonicNanos();
        failure = "";
    }

    /** A partner that refuses is replaced at once. One that is silent may only be restarting. */
    void failed(Member member, CallFailure cause) {
        failure = member.name() + ": " + cause.getMessage();
        refusedNanos.put(member.id(), clock.monotonicNanos());
        if (cause.kind() == CallFailure.Kind.CONFLICT) {
            partner = partner.filter(id -> !id.equals(member.id()));
        }
    }

    /** The partner to send to now. Blocks while it asks candidates. */
    Optional<Member> review(Member self, CopyBatch greeting, Duration replaceAfter) {
        long now = clock.monotonicNanos();
        Optional<Member> known = partner.flatMap(presence.view()::member);
        name = known.map(Member::name).orElse(name);
        if (partner.isEmpty() || presence.isGone(partner.get(), name) || now - answeredNanos > replaceAfter.toNanos()) {
            choose(self, greeting, Integer.MAX_VALUE);
        } else if (known.isPresent()
                && now - reviewedNanos > MirrorLimits.REVIEW_PERIOD.toNanos()
                && Partners.shareFailureDomain(self, known.get())) {
            choose(self, greeting, Partners.rank(self, known.get()));
        }
        return partner.filter(id -> !presence.isMissing(id)).flatMap(presence.view()::member);
    }

    /** Of the best-placed nodes with room, takes the one with the fewest copies. The last partner keeps its place if it answers. */
    private void choose(Member self, CopyBatch greeting, int betterThan) {
        reviewedNanos = clock.monotonicNanos();
        refusedNanos.values().removeIf(at -> reviewedNanos - at > MirrorLimits.RETRY_AFTER.toNanos());
        Map<Integer, Integer> askedByRank = new HashMap<>();
        Member best = null;
        int fewest = Integer.MAX_VALUE;
        for (Member member : presence.isAlone() ? List.<Member>of() : candidates()) {
            int rank = Partners.rank(self, member);
            if (fewest == 0 || (best != null && rank > Partners.rank(self, best))) {
                break;
            }
            if (rank < betterThan
                    && !refusedNanos.containsKey(member.id())
                    && askedByRank.merge(rank, 1, Integer::sum) <= ASKED_MAX) {
                try {
                    int copies = transport.store(member.id(), greeting).getOtherCopies();
                    if (copies < fewest) {
                        best = member;
                        fewest = isPartner(member) ? 0 : copies;
                    }
                } catch (CallFailure refused) {
                    failed(member, refused);
                }
            }
        }
        if (best != null && !isPartner(best)) {
            use(best);
        }
    }

    /** The partner, and then the other live members, best first. Any thread. */
    List<Member> candidates() {
        return Partners.inOrder(presence.view()).stream()
                .sorted(Comparator.comparing(member -> !isPartner(member)))
                .toList();
    }

    private boolean isPartner(Member member) {
        return partner.equals(Optional.of(member.id()));
    }

    private void use(Member member) {
        LOG.info("Copying this node's data to {}", member.name());
        partner = Optional.of(member.id());
        answered();
        try {
            file.write((member.id() + "\n").getBytes(StandardCharsets.UTF_8));
        } catch (DataDirectoryException e) {
            LOG.warn("Failed to save the partner; a restart may choose another: {}", e.getMessage());
        }
    }
}
