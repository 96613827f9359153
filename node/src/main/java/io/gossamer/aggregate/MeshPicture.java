package io.gossamer.aggregate;

import io.gossamer.aggregate.link.LinkEvidence;
import io.gossamer.aggregate.link.LinkSnapshot;
import io.gossamer.control.ControlView;
import io.gossamer.model.LinkId;
import io.gossamer.model.LinkState;
import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.model.RaftView;
import io.gossamer.model.StorageHealth;
import io.gossamer.proto.AlertPhase;
import io.gossamer.proto.DepartureRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * All that detectors may look at, at one moment of one node; immutable.
 *
 * @param startedNanos when this process began to look, monotonic
 * @param links by link; empty on a node that is sent no summaries
 * @param rows bands by origin, this node's own among them
 * @param targets what was said of things outside the mesh, by target's name; empty on a node that is sent no summaries
 * @param checks what nodes found out about members that they suspect, by whom it is about; likewise
 * @param storage how each node says that its own data directory is; likewise, and of this node itself always
 * @param selfImpaired this node itself is late or starved: what it saw lately is no evidence
 */
public record MeshPicture(
        long nowNanos,
        long wallUnixMillis,
        long startedNanos,
        MembershipView membership,
        RaftView raft,
        List<LinkEvidence> links,
        SortedMap<NodeId, BandRow> rows,
        ControlView control,
        boolean selfImpaired,
        SortedMap<String, List<TargetEvidence>> targets,
        SortedMap<NodeId, List<CheckEvidence>> checks,
        SortedMap<NodeId, StorageHealth> storage,
        AnalysisEvidence analysis) {
    /** A node that looks for less than this cannot tell absence from not having heard yet. */
    public static final long YOUNG_NANOS = Duration.ofSeconds(15).toNanos();

    private static final int SMALL_MESH_MAX = 24;
    private static final int LARGE_LINKS_MIN = 8_192;
    private static final long BAND_FRESH_SMALL_NANOS = Duration.ofSeconds(35).toNanos();
    private static final long BAND_FRESH_LARGE_NANOS = Duration.ofSeconds(330).toNanos();

    public MeshPicture {
        links = links instanceof LinkSnapshot ? links : List.copyOf(links);
        rows = Collections.unmodifiableSortedMap(rows);
        targets = Collections.unmodifiableSortedMap(targets);
        checks = Collections.unmodifiableSortedMap(checks);
        storage = Collections.unmodifiableSortedMap(storage);
    }

    /** Of a mesh that probes nothing outside it, and in which nobody says anything of others or of itself. */
    public MeshPicture(
            long nowNanos,
            long wallUnixMillis,
            long startedNanos,
            MembershipView membership,
            RaftView raft,
            List<LinkEvidence> links,
            SortedMap<NodeId, BandRow> rows,
            ControlView control,
            boolean selfImpaired) {
        this(
                nowNanos,
                wallUnixMillis,
                startedNanos,
                membership,
                raft,
                links,
                rows,
                control,
                selfImpaired,
                Collections.emptySortedMap(),
                Collections.emptySortedMap(),
                Collections.emptySortedMap());
    }

    /** Without analysis reports. */
    public MeshPicture(
            long nowNanos,
            long wallUnixMillis,
            long startedNanos,
            MembershipView membership,
            RaftView raft,
            List<LinkEvidence> links,
            SortedMap<NodeId, BandRow> rows,
            ControlView control,
            boolean selfImpaired,
            SortedMap<String, List<TargetEvidence>> targets,
            SortedMap<NodeId, List<CheckEvidence>> checks,
            SortedMap<NodeId, StorageHealth> storage) {
        this(
                nowNanos,
                wallUnixMillis,
                startedNanos,
                membership,
                raft,
                links,
                rows,
                control,
                selfImpaired,
                targets,
                checks,
                storage,
                AnalysisEvidence.NONE);
    }

    /** Whether an alert of this rule and key is firing. */
    public boolean isFiring(String rule, String key) {
        return control.open(rule, key)
                .filter(alert -> alert.getPhase() == AlertPhase.PHASE_FIRING)
                .isPresent();
    }

    public boolean isYoung() {
        return upNanos() < YOUNG_NANOS;
    }

    /** Since this node's start. */
    public long upNanos() {
        return nowNanos - startedNanos;
    }

    public NodeId self() {
        return membership.self();
    }

    /** A name for a person; the short id of a node that is not known. */
    public String nameOf(NodeId node) {
        return membership.member(node).map(Member::name).orElse(node.shortText());
    }

    /** What alerts about a node are found by: its tags, its name and its zone, which no tag replaces. */
    public TreeMap<String, String> labelsOf(NodeId node) {
        TreeMap<String, String> labels = new TreeMap<>();
        membership
                .member(node)
                .ifPresent(member -> labels.putAll(member.profile().tags()));
        labels.put("node", nameOf(node));
        labels.put("zone", zoneOf(node));
        return labels;
    }

    /** Its zone as a path; empty where it has none, or is not known. */
    public String zoneOf(NodeId node) {
        return membership
                .member(node)
                .map(member -> member.profile().zone().path())
                .orElse("");
    }

    /** Members that are part of the mesh now: neither left nor forgotten, this node among them. */
    public List<Member> members() {
        List<Member> present = new ArrayList<>();
        for (Member member : membership.members()) {
            if (member.state() != MemberState.LEFT && !isDeparted(member)) {
                present.add(member);
            }
        }
        return present;
    }

    /** Did it leave, or was it forgotten, in this very life? */
    public boolean isDeparted(Member member) {
        DepartureRecord departure = control.departures().get(member.id());
        return departure != null
                && Long.compareUnsigned(departure.getIncarnation(), member.incarnation()) >= 0
                && !member.state().isCounted();
    }

    /** Bands of an origin, if they are recent enough for the pace at which they are refreshed in a mesh of this size. */
    public Optional<BandRow> freshRow(NodeId origin) {
        BandRow row = rows.get(origin);
        long limit = membership.members().size() <= SMALL_MESH_MAX ? BAND_FRESH_SMALL_NANOS : BAND_FRESH_LARGE_NANOS;
        return row == null || row.ageNanos() > limit ? Optional.empty() : Optional.of(row);
    }

    /** Whether the mesh has too many links to localise faults on all of them every second. */
    public boolean isLarge() {
        return links.size() > LARGE_LINKS_MIN && membership.members().size() > Witnesses.COUNT;
    }

    /** The links that were reported in full, in order. Their measuring nodes judge all others healthy. In a small mesh, all links. */
    public List<LinkEvidence> detailedLinks() {
        return links instanceof LinkSnapshot snapshot ? snapshot.detailed() : links;
    }

    /** As {@link #anyLink}, for a condition that never holds of a healthy link. */
    public boolean anyDetailedLink(Predicate<LinkEvidence> holds) {
        for (LinkEvidence evidence : detailedLinks()) {
            if (holds.test(evidence)) {
                return true;
            }
        }
        return false;
    }

    /** The first links, up to {@code limit}, whose source and destination are accepted. */
    public List<LinkEvidence> selectLinks(BiPredicate<NodeId, NodeId> wanted, int limit) {
        return links instanceof LinkSnapshot snapshot
                ? snapshot.select(wanted, limit)
                : links.stream()
                        .filter(evidence -> wanted.test(
                                evidence.link().from(), evidence.link().to()))
                        .limit(limit)
                        .toList();
    }

    /** Does it hold of any link? Mostly none is bad, and then no detector need sort thousands of them once a second. */
    public boolean anyLink(Predicate<LinkEvidence> holds) {
        for (LinkEvidence evidence : links) {
            if (holds.test(evidence)) {
                return true;
            }
        }
        return false;
    }

    /** Summaries of one link, if this node is sent any. */
    public Optional<LinkEvidence> evidence(LinkId link) {
        if (links instanceof LinkSnapshot snapshot) {
            return snapshot.find(link);
        }
        int low = 0;
        int high = links.size() - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int order = links.get(middle).link().compareTo(link);
            if (order == 0) {
                return Optional.of(links.get(middle));
            }
            if (order < 0) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return Optional.empty();
    }

    /** The link's state by whatever is newest here, band or summary; UNKNOWN when neither is fresh. */
    public LinkState stateOf(LinkId link) {
        Optional<BandRow> row = freshRow(link.from());
        LinkState band = row.map(fresh -> fresh.outbound().get(link.to())).orElse(LinkState.UNKNOWN);
        Optional<LinkEvidence.Latest> summary = evidence(link).flatMap(LinkEvidence::latest);
        if (summary.isEmpty()) {
            return band;
        }
        boolean bandIsNewer = row.isPresent()
                && row.get().ageNanos() <= nowNanos - summary.get().arrivedNanos();
        return band != LinkState.UNKNOWN && bandIsNewer ? band : summary.get().state();
    }

    /** Does {@code listener} hear what {@code speaker} sends? Absent when its row is not fresh or it expects nothing. */
    public Optional<Boolean> hears(NodeId listener, NodeId speaker) {
        return freshRow(listener).map(row -> row.heard().get(speaker));
    }

    /** Is the node expected to answer, so that silence on its links is news? */
    public boolean isCounted(NodeId node) {
        return membership
                .member(node)
                .filter(member -> member.state().isCounted())
                .isPresent();
    }
}
