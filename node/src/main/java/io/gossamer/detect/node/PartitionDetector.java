package io.gossamer.detect.node;

import io.gossamer.aggregate.BandRow;
import io.gossamer.aggregate.MeshPicture;
import io.gossamer.aggregate.link.LinkEvidence;
import io.gossamer.detect.CheckWords;
import io.gossamer.detect.Detection;
import io.gossamer.detect.Detector;
import io.gossamer.detect.LostNodes;
import io.gossamer.detect.Rules;
import io.gossamer.detect.SharedHosts;
import io.gossamer.detect.Side;
import io.gossamer.detect.Verdict;
import io.gossamer.model.Finding;
import io.gossamer.model.Finding.Evidence;
import io.gossamer.model.LinkId;
import io.gossamer.model.LinkState;
import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.NodeId;
import io.gossamer.proto.AlertRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A mesh that fell into sides. Seen in two ways:
 *
 * <ul>
 *   <li><b>sides that still talk through gossip</b>: the directed graph of links that work, among members that answer, has more
 *       than one strongly connected part of two nodes or more (R. Tarjan 1972); a node without any known link belongs to no part,
 *       nor does one that came back only just now;
 *   <li><b>a side that is gone altogether</b>: two or more nodes fell silent, each within {@link #TOGETHER_NANOS} of another one.
 *       Whether they are cut off or lost power together cannot be told from here, and the summary says so. One dead node, or two
 *       that died apart, are no partition; nor are daemons that ended while their hosts go on. Sides may go one after the other: each is named. Those that are still heard ({@link
 *       Deafness}) did not fall silent: they are a side of their own, or a deaf node beside.
 * </ul>
 *
 * Remembers when each member fell silent. What was silent at its first look, or while its own picture was young, has no moment: such
 * nodes are no new partition, but those that an open one tells of go on being its lost side.
 */
public final class PartitionDetector implements Detector {
    static final long TOGETHER_NANOS = Duration.ofSeconds(2).toNanos();

    /** Verdicts on nodes that fell silent together are waited for so long. */
    static final long FALLING_NANOS = Duration.ofSeconds(10).toNanos();

    /** Where somebody still hears a lost node, the others' word on it is waited for so long after the first suspicion. */
    static final long DEAF_NANOS = Duration.ofSeconds(4).toNanos();

    /** Two windows and a row: after that, every state of a returned node's links has been told anew. */
    static final long SETTLED_NANOS = Duration.ofSeconds(30).toNanos();

    private static final long STRAGGLER_NANOS = Duration.ofMinutes(1).toNanos();
    private static final double LOST_ZONE_SHARE = 0.9;

    private static final int SIDE_MIN = 2;
    private static final long SEARCH_NANOS = Duration.ofSeconds(5).toNanos();

    /** In a large mesh, even the smallest side has more links than this to the others. */
    private static final int LARGE_CUT_MIN = 4;

    /** When a member was first seen silent; absent value: while this node's picture was young, or alive. */
    private final TreeMap<NodeId, Optional<Long>> silentSince = new TreeMap<>();

    private boolean looked;

    /** The last result of the search through the graph of links, which a large mesh repeats only every {@link #SEARCH_NANOS}. */
    private List<SortedSet<NodeId>> searched = List.of();

    private Optional<Long> searchedNanos = Optional.empty();

    /** When this node itself was last alone, or on a side without a quorum: what it hears of others then, it hears all at once. */
    private Optional<Long> cutOffNanos = Optional.empty();

    @Override
    public String rule() {
        return Rules.PARTITION;
    }

    @Override
    public List<Detection> detect(MeshPicture picture) {
        remember(picture);
        List<SortedSet<NodeId>> sides = sidesThatTalk(picture);
        List<SortedSet<NodeId>> gone =
                silentSince.isEmpty() || answering(picture).isEmpty() ? List.of() : goneTogether(picture);
        if (sides.size() < 2 && gone.isEmpty()) {
            return List.of();
        }
        List<SortedSet<NodeId>> all = new ArrayList<>(sides.size() < 2 ? List.of(answering(picture)) : sides);
        all.addAll(gone);
        TreeSet<NodeId> lost = new TreeSet<>();
        gone.forEach(lost::addAll);
        boolean ripe = sides.size() >= 2 || !isStillFalling(picture, lost);
        return List.of(new Detection(finding(picture, all, gone.size()), ripe, all, lost));
    }

    /** Of those that fell silent with the lost ones, some wait for their verdict: they are told of together. */
    private boolean isStillFalling(MeshPicture picture, SortedSet<NodeId> lost) {
        List<Long> silent = lost.stream()
                .flatMap(node -> silentSince.get(node).stream())
                .sorted()
                .toList();
        if (silent.isEmpty() || picture.nowNanos() - silent.get(silent.size() - 1) > FALLING_NANOS) {
            return false;
        }
        boolean waits = picture.nowNanos() - silent.get(0) < DEAF_NANOS
                && lost.stream().anyMatch(node -> Deafness.of(picture, node) == Deafness.PERHAPS);
        if (waits) {
            return true;
        }
        long from = silent.get(0) - TOGETHER_NANOS;
        long to = silent.get(silent.size() - 1) + TOGETHER_NANOS;
        return picture.members().stream()
                .filter(member -> member.state() == MemberState.SUSPECT)
                .flatMap(member -> silentSince.get(member.id()).stream())
                .anyMatch(at -> at - from >= 0 && at - to <= 0);
    }

    private void remember(MeshPicture picture) {
        boolean cutOff = picture.membership().isolatedSinceNanos().isPresent()
                || !picture.raft().quorum();
        if (cutOff) {
            cutOffNanos = Optional.of(picture.nowNanos());
        }
        boolean wasCutOff = cutOffNanos
                .filter(at -> picture.nowNanos() - at < MeshPicture.YOUNG_NANOS)
                .isPresent();
        boolean undated = picture.isYoung() || !looked || wasCutOff;
        looked = true;
        TreeSet<NodeId> silent = new TreeSet<>();
        for (Member member : picture.members()) {
            if (isSilent(member.state())) {
                silent.add(member.id());
                silentSince.computeIfAbsent(
                        member.id(), first -> undated ? Optional.empty() : Optional.of(since(picture, member)));
            }
        }
        silentSince.keySet().retainAll(silent);
    }

    private static long since(MeshPicture picture, Member member) {
        return member.state() == MemberState.SUSPECT ? member.stateSinceNanos() : picture.nowNanos();
    }

    private static boolean isSilent(MemberState state) {
        return state == MemberState.SUSPECT || isGone(state);
    }

    private static boolean isGone(MemberState state) {
        return state == MemberState.UNREACHABLE || state == MemberState.DEAD;
    }

    /** Unreachable members that fell silent together: the largest set, then the largest of the rest … */
    private List<SortedSet<NodeId>> goneTogether(MeshPicture picture) {
        TreeMap<Long, SortedSet<NodeId>> bySilence = new TreeMap<>();
        TreeMap<Long, SortedSet<NodeId>> byDeafness = new TreeMap<>();
        TreeSet<NodeId> undated = new TreeSet<>();
        for (Member member : picture.members()) {
            if (isGone(member.state())
                    && !CheckWords.isDaemonGone(picture, member.id())
                    && SharedHosts.silentAgent(picture, member).isEmpty()) {
                Optional<Long> since = silentSince.getOrDefault(member.id(), Optional.empty());
                boolean deaf = Deafness.of(picture, member.id()) == Deafness.YES;
                since.map(at -> (deaf ? byDeafness : bySilence).computeIfAbsent(at, unseen -> new TreeSet<>()))
                        .orElse(undated)
                        .add(member.id());
            }
        }
        List<SortedSet<NodeId>> groups = new ArrayList<>();
        Optional<AlertRecord> told = picture.control().open(Rules.PARTITION, Rules.MESH_KEY);
        undated.removeIf(
                node -> told.filter(alert -> LostNodes.has(alert, node)).isEmpty());
        if (undated.size() >= SIDE_MIN) {
            groups.add(undated);
        }
        addGroups(bySilence, groups);
        addStragglers(picture, bySilence, groups);
        addGroups(byDeafness, groups);
        return groups;
    }

    /** A node whose observers were lost with it is missed late. It joins the side that took nearly all of its zone shortly before. */
    private void addStragglers(
            MeshPicture picture, NavigableMap<Long, SortedSet<NodeId>> alone, List<SortedSet<NodeId>> groups) {
        if (groups.isEmpty() || alone.values().stream().allMatch(Set::isEmpty)) {
            return;
        }
        Map<String, Long> zoneSizes = picture.members().stream()
                .collect(Collectors.groupingBy(member -> picture.zoneOf(member.id()), Collectors.counting()));
        for (SortedSet<NodeId> group : groups) {
            Map<String, Long> lost =
                    group.stream().collect(Collectors.groupingBy(picture::zoneOf, Collectors.counting()));
            group.stream()
                    .flatMap(node -> silentSince.getOrDefault(node, Optional.empty()).stream())
                    .max(Long::compare)
                    .ifPresent(last -> alone.subMap(last, last + STRAGGLER_NANOS).values().stream()
                            .flatMap(Set::stream)
                            .filter(node -> {
                                String zone = picture.zoneOf(node);
                                return !zone.isEmpty()
                                        && lost.getOrDefault(zone, 0L)
                                                >= LOST_ZONE_SHARE * zoneSizes.getOrDefault(zone, 0L);
                            })
                            .forEach(node -> group.add(node)));
        }
    }

    private static void addGroups(NavigableMap<Long, SortedSet<NodeId>> byTime, List<SortedSet<NodeId>> groups) {
        SortedSet<NodeId> largest = largestWithin(byTime);
        while (largest.size() >= SIDE_MIN) {
            groups.add(largest);
            SortedSet<NodeId> taken = largest;
            byTime.values().forEach(together -> together.removeAll(taken));
            largest = largestWithin(byTime);
        }
    }

    /**
     * Chains of nodes, each silent within {@link #TOGETHER_NANOS} of the one before: on a busy machine the suspicions about the twelve of
     * one side begin over several seconds, and who misses the window would be told of as a second fault.
     */
    private static SortedSet<NodeId> largestWithin(NavigableMap<Long, SortedSet<NodeId>> bySilence) {
        SortedSet<NodeId> largest = new TreeSet<>();
        SortedSet<NodeId> chain = new TreeSet<>();
        long first = 0;
        long last = 0;
        for (Map.Entry<Long, SortedSet<NodeId>> each : bySilence.entrySet()) {
            if (each.getValue().isEmpty()) {
                continue;
            }
            if (chain.isEmpty() || each.getKey() - last > TOGETHER_NANOS || each.getKey() - first > FALLING_NANOS) {
                chain = new TreeSet<>();
                first = each.getKey();
            }
            last = each.getKey();
            chain.addAll(each.getValue());
            largest = chain.size() > largest.size() ? chain : largest;
        }
        return largest;
    }

    private static SortedSet<NodeId> answering(MeshPicture picture) {
        TreeSet<NodeId> answering = new TreeSet<>();
        for (Member member : picture.members()) {
            if (member.state() == MemberState.ALIVE) {
                answering.add(member.id());
            }
        }
        return answering;
    }

    /** Those that have answered for a while: what is known of the links of one that just came back is of its former life. */
    private static SortedSet<NodeId> settled(MeshPicture picture) {
        TreeSet<NodeId> settled = new TreeSet<>(answering(picture));
        for (Member member : picture.members()) {
            if (picture.nowNanos() - member.stateSinceNanos() < SETTLED_NANOS) {
                settled.remove(member.id());
            }
        }
        return settled;
    }

    private List<SortedSet<NodeId>> sidesThatTalk(MeshPicture picture) {
        if (downLinks(picture).size() < (picture.isLarge() ? LARGE_CUT_MIN : 1)) {
            searchedNanos = Optional.empty();
            return List.of(); // nearly always: each node looks every second
        }
        if (!picture.isLarge()
                || searchedNanos
                        .filter(at -> picture.nowNanos() - at < SEARCH_NANOS)
                        .isEmpty()) {
            searched = searchSides(picture, settled(picture));
            searchedNanos = Optional.of(picture.nowNanos());
        }
        return searched;
    }

    private static List<SortedSet<NodeId>> searchSides(MeshPicture picture, SortedSet<NodeId> settled) {
        TreeMap<NodeId, SortedSet<NodeId>> works = new TreeMap<>();
        TreeSet<LinkId> down = new TreeSet<>();
        settled.forEach(node -> works.put(node, new TreeSet<>()));
        for (BandRow row : picture.rows().values()) {
            row.outbound().keySet().forEach(to -> sort(picture, new LinkId(row.origin(), to), works, down));
        }
        picture.links().forEach(evidence -> sort(picture, evidence.link(), works, down));
        if (down.isEmpty()) {
            return List.of();
        }
        List<SortedSet<NodeId>> sides = new ArrayList<>(StronglyConnected.componentsOf(works));
        sides.removeIf(side -> side.size() < SIDE_MIN);
        return sides.size() > 1 && isCutBetween(sides, down) ? sides : List.of();
    }

    /** The links between settled members that their source calls down. Without one there is no cut, whatever the graph. */
    private static Set<LinkId> downLinks(MeshPicture picture) {
        Set<LinkId> down = new HashSet<>();
        for (BandRow row : picture.rows().values()) {
            for (NodeId peer : row.down()) {
                down.add(new LinkId(row.origin(), peer));
            }
        }
        for (LinkEvidence link : picture.detailedLinks()) {
            if (link.latest().isPresent() && link.latest().get().state() == LinkState.DOWN) {
                down.add(link.link());
            }
        }
        down.removeIf(link -> !isSettled(picture, link.from()) || !isSettled(picture, link.to()));
        return down;
    }

    private static boolean isSettled(MeshPicture picture, NodeId node) {
        return picture.membership()
                .member(node)
                .filter(member -> member.state() == MemberState.ALIVE
                        && picture.nowNanos() - member.stateSinceNanos() >= SETTLED_NANOS)
                .isPresent();
    }

    private static void sort(
            MeshPicture picture, LinkId link, Map<NodeId, SortedSet<NodeId>> works, SortedSet<LinkId> down) {
        if (!works.containsKey(link.from()) || !works.containsKey(link.to())) {
            return;
        }
        switch (picture.stateOf(link)) {
            case UP, DEGRADED -> works.get(link.from()).add(link.to());
            case DOWN -> down.add(link);
            case UNKNOWN -> {
                // neither a path nor a cut
            }
        }
    }

    /** Some link between the sides is known to be down: nothing known between them would be blindness, not a cut. */
    @SuppressWarnings("ReferenceEquality") // identity is meant
    private static boolean isCutBetween(List<SortedSet<NodeId>> sides, SortedSet<LinkId> down) {
        return down.stream()
                .anyMatch(link -> sides.stream()
                        .anyMatch(side -> side.contains(link.from())
                                && sides.stream().anyMatch(other -> other != side && other.contains(link.to()))));
    }

    /** The last {@code gone} of the sides are those that fell silent. */
    private Finding finding(MeshPicture picture, List<SortedSet<NodeId>> all, int gone) {
        List<String> sides = new ArrayList<>();
        List<Evidence> evidence = new ArrayList<>();
        for (SortedSet<NodeId> side : all) {
            sides.add(Side.names(picture, side));
            evidence.add(new Evidence(picture.self(), "side " + sides.get(sides.size() - 1), false));
        }
        String subject = String.join(" | ", sides);
        String summary = gone > 0
                ? "%s went silent together: either cut off from %s or all down"
                        .formatted(String.join(", then ", sides.subList(all.size() - gone, all.size())), sides.get(0))
                : "the mesh is partitioned: %s; no two-way path connects the sides".formatted(subject);
        TreeMap<String, String> labels = new TreeMap<>();
        labels.put("sides", Integer.toString(all.size()));
        TreeSet<NodeId> cutOff = new TreeSet<>();
        all.subList(1, all.size()).forEach(cutOff::addAll);
        String names = Side.names(picture, cutOff);
        labels.put(Rules.CUT_OFF, names.substring(1, names.length() - 1));
        return new Finding(rule(), Rules.MESH_KEY, subject, summary, labels, evidence);
    }

    @Override
    public Verdict judge(MeshPicture picture, String key) {
        return picture.isYoung()
                ? Verdict.blind()
                : Verdict.cleared("the partition healed, or separate alerts cover it");
    }
}
