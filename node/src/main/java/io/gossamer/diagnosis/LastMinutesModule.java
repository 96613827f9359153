package io.gossamer.diagnosis;

import io.gossamer.alerting.rule.DetectorRegistry;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.module.NodeModule;
import io.gossamer.core.module.Registry;
import io.gossamer.detect.Detection;
import io.gossamer.detect.Rules;
import io.gossamer.diagnosis.cause.LastMinutesText;
import io.gossamer.diagnosis.source.LastMinutesSource;
import io.gossamer.mirror.Copy;
import io.gossamer.mirror.CopyReads;
import io.gossamer.mirror.MirrorModule;
import io.gossamer.mirror.Presence;
import io.gossamer.model.Finding;
import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.proto.TopologyPart;
import io.gossamer.proto.TopologyRequest;
import io.gossamer.storage.database.StorageException;
import io.gossamer.swim.MembershipEvent;
import io.gossamer.topology.Facts;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.Observation;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Adds a lost host's last minutes to its alert. Voters ask for them at the first suspicion, so that the page need not wait. */
public final class LastMinutesModule implements NodeModule {
    /** More hosts at once are one outage, which their last minutes do not explain. */
    private static final int HOSTS_MAX = 16;

    private static final Duration RETRY = Duration.ofSeconds(30);

    private record Lookup(long incarnation, long startNanos, CompletableFuture<List<Observation>> seen) {}

    private final NodeContext context;
    private final MembershipModule membership;
    private final DetectorRegistry detectors;
    private final Presence presence;
    private final CopyReads.Query<TopologyRequest, TopologyPart> query;
    private final Map<NodeId, Lookup> lookups = new HashMap<>();

    public LastMinutesModule(
            NodeContext context, MembershipModule membership, MirrorModule mirror, DetectorRegistry detectors) {
        this.context = context;
        this.membership = membership;
        this.detectors = detectors;
        presence = mirror.presence();
        query = mirror.reads()
                .declare(
                        "last-minutes",
                        TopologyRequest.parser(),
                        TopologyPart.parser(),
                        (copy, request) -> observe(copy));
    }

    private TopologyPart observe(Copy copy) throws StorageException {
        Facts facts = new Facts();
        if (presence.wasInUse(copy)) {
            LastMinutesSource.of(copy).observe(Inquiry.EVER, facts);
        }
        return facts.toPart(context.clock().wallMillis());
    }

    @Override
    public void register(Registry registry) {
        detectors.annotateWith(this::annotate);
        membership.changes().subscribe(event -> {
            if (event instanceof MembershipEvent.Suspected suspected
                    && membership.profile().raftSeat().isPresent()) {
                context.scheduler().soon("last minutes of a host", () -> observations(suspected.member()));
            }
        });
    }

    private Detection annotate(Detection detection) {
        Finding finding = detection.finding();
        if (!finding.kind().equals(Rules.NODE_UNREACHABLE)) {
            return detection;
        }
        NodeId node = NodeId.parse(finding.key());
        List<Observation> seen = observations(node);
        List<Finding.Evidence> evidence = Stream.concat(
                        LastMinutesText.sentences(seen).stream().map(text -> new Finding.Evidence(node, text, false)),
                        finding.evidence().stream())
                .toList();
        return new Detection(
                new Finding(
                        finding.kind(),
                        finding.key(),
                        finding.subject(),
                        finding.summary(),
                        finding.labels(),
                        evidence),
                detection.ripe(),
                detection.sides(),
                detection.lostNodes(),
                detection.pairs(),
                detection.known(),
                detection.lastedNanos(),
                detection.details().toBuilder()
                        .setLastMinutes(LastMinutesText.clauses(seen))
                        .build());
    }

    /** None until the holder has answered. Never blocks. */
    private synchronized List<Observation> observations(NodeId node) {
        MembershipView view = membership.view();
        long now = context.clock().monotonicNanos();
        lookups.entrySet().removeIf(entry -> isOutdated(view.member(entry.getKey()), entry.getValue(), now));
        Member member = view.member(node).orElse(null);
        if (member != null
                && !lookups.containsKey(node)
                && lookups.values().stream()
                                .filter(lookup -> now - lookup.startNanos() < RETRY.toNanos())
                                .count()
                        < HOSTS_MAX) {
            lookups.put(
                    node,
                    new Lookup(
                            member.incarnation(),
                            now,
                            query.ask(node.toString(), TopologyRequest.getDefaultInstance())
                                    .thenApply(this::decode)
                                    .exceptionally(malformed -> List.of())));
        }
        return Optional.ofNullable(lookups.get(node))
                .map(lookup -> lookup.seen().getNow(List.of()))
                .orElse(List.of());
    }

    private static boolean isOutdated(Optional<Member> member, Lookup lookup, long nowNanos) {
        return member.filter(each -> each.state() != MemberState.ALIVE && each.incarnation() == lookup.incarnation())
                        .isEmpty()
                || (nowNanos - lookup.startNanos() > RETRY.toNanos()
                        && lookup.seen().getNow(List.of()).isEmpty());
    }

    private List<Observation> decode(Optional<TopologyPart> part) {
        Facts facts = new Facts();
        part.ifPresent(observed -> facts.addAll(observed, context.clock().wallMillis()));
        return facts.observations();
    }
}
