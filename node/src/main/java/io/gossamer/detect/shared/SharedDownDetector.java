package io.gossamer.detect.shared;

import io.gossamer.aggregate.BandRow;
import io.gossamer.aggregate.MeshPicture;
import io.gossamer.detect.Detection;
import io.gossamer.detect.Detector;
import io.gossamer.detect.LatelyGone;
import io.gossamer.detect.Pair;
import io.gossamer.detect.Pair.Direction;
import io.gossamer.detect.Rules;
import io.gossamer.detect.Side;
import io.gossamer.detect.Verdict;
import io.gossamer.detect.link.DownLinks;
import io.gossamer.model.Finding;
import io.gossamer.model.Finding.Evidence;
import io.gossamer.model.LinkId;
import io.gossamer.model.LinkState;
import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.NodeId;
import io.gossamer.proto.AlertRecord;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Two groups of nodes, mostly two sites, or a node and a site, that do not reach each other while both reach others: one alert that names both, instead of one a
 * link. See {@link Apart}. Without a way by others it is a partition, which another rule tells of. One thread.
 */
public final class SharedDownDetector implements Detector {
    private static final int WITNESSES_MAX = 8;
    private static final String KEY = "apart";
    /** While a way heals, ends say so one after the other, and what is left of the cut is no smaller cut. */
    private static final long HEALING_NANOS = Duration.ofSeconds(30).toNanos();

    /** Two windows: so long no alert about a single link of a node that is back is raised either. */
    private static final Duration RETURNING = Duration.ofSeconds(20);

    /** Of each group the key names so many: some of them may die while the cut lasts. */
    private static final int KEY_NODES = 4;

    private final DownLinks down;
    private final LatelyGone latelyGone = new LatelyGone(RETURNING);
    private final TreeMap<String, Told> told = new TreeMap<>();

    /** What was last said of a cut in full. */
    private record Told(Finding finding, int pairs, long atNanos) {}

    /** @param down may be another rule's as well */
    public SharedDownDetector(DownLinks down) {
        this.down = down;
    }

    @Override
    public String rule() {
        return Rules.SHARED_DOWN;
    }

    @Override
    public List<Detection> detect(MeshPicture picture) {
        SortedSet<NodeId> here = here(picture);
        TreeSet<Pair> cut = new TreeSet<>(down.pairs(picture));
        cut.removeIf(pair -> !here.contains(pair.low()) || !here.contains(pair.high()));
        if (cut.size() < Apart.PAIRS_MIN) {
            return List.of();
        }
        TreeMap<String, Detection> found = new TreeMap<>();
        for (Apart apart : Apart.find(cut, working(picture, here, cut))) {
            TreeSet<String> explained = new TreeSet<>();
            apart.pairs().forEach(pair -> explained.add(pair.key()));
            long sure = apart.pairs().stream()
                    .filter(pair -> DownLinks.isSure(picture, pair))
                    .count();
            String key = key(picture, apart, found.keySet());
            found.put(
                    key,
                    new Detection(
                            inFull(picture, apart, key, here),
                            2 * sure > explained.size(),
                            List.of(apart.one(), apart.other()),
                            Collections.emptySortedSet(),
                            explained));
        }
        told.values().removeIf(last -> picture.nowNanos() - last.atNanos() > HEALING_NANOS);
        return List.copyOf(found.values());
    }

    /** Who answers, and has for a while: the links of one that was away are down by their measure for some seconds more. */
    private SortedSet<NodeId> here(MeshPicture picture) {
        latelyGone.look(picture);
        TreeSet<NodeId> here = new TreeSet<>();
        for (Member member : picture.membership().members()) {
            // A suspect's links may be down because it is: its verdict comes first.
            if (member.state() == MemberState.ALIVE && !latelyGone.has(member.id())) {
                here.add(member.id());
            }
        }
        return here;
    }

    private Finding inFull(MeshPicture picture, Apart apart, String key, SortedSet<NodeId> here) {
        Finding finding = finding(picture, apart, key, here);
        Told last = told.get(key);
        boolean saysLess = last != null
                && (last.pairs() > apart.pairs().size()
                        || finding.labels().get("direction").equals("unknown"));
        boolean isHealing = saysLess && picture.nowNanos() - last.atNanos() <= HEALING_NANOS;
        if (isHealing) {
            return last.finding();
        }
        told.put(key, new Told(finding, apart.pairs().size(), picture.nowNanos()));
        return finding;
    }

    private static SortedSet<Pair> working(MeshPicture picture, SortedSet<NodeId> here, SortedSet<Pair> cut) {
        TreeSet<Pair> working = new TreeSet<>();
        for (BandRow row : picture.rows().values()) {
            for (NodeId to : row.outbound().keySet()) {
                LinkId link = new LinkId(row.origin(), to);
                LinkState state = picture.stateOf(link);
                if ((state == LinkState.UP || state == LinkState.DEGRADED)
                        && here.contains(to)
                        && here.contains(row.origin())) {
                    working.add(Pair.of(link));
                }
            }
        }
        working.removeAll(cut);
        return working;
    }

    private Finding finding(MeshPicture picture, Apart apart, String key, SortedSet<NodeId> here) {
        String one = Side.name(picture, apart.one(), here);
        String other = Side.name(picture, apart.other(), here);
        boolean isInOrder = one.compareTo(other) <= 0;
        String first = isInOrder ? one : other;
        String second = isInOrder ? other : one;
        Direction direction = direction(picture, apart, isInOrder ? apart.one() : apart.other());
        TreeMap<String, String> labels = new TreeMap<>(direction.labels(first, second));
        String subject = direction.subject(first, second);
        labels.put("component", subject);
        List<Evidence> evidence = apart.pairs().stream()
                .limit(WITNESSES_MAX)
                .map(pair -> new Evidence(
                        pair.low(),
                        picture.nameOf(pair.low()) + " has no connectivity to " + picture.nameOf(pair.high())
                                + " and back",
                        false))
                .toList();
        String summary = "%s; both reach other nodes: %d node pairs are affected"
                .formatted(direction.words(first, second), apart.pairs().size());
        return new Finding(rule(), key, subject, summary, labels, evidence);
    }

    /** What most pairs say, seen from {@code first}. */
    private static Direction direction(MeshPicture picture, Apart apart, SortedSet<NodeId> first) {
        EnumMap<Direction, Integer> said = new EnumMap<>(Direction.class);
        for (Pair pair : apart.pairs()) {
            Direction direction = DownLinks.direction(picture, pair);
            boolean isAlong = first.contains(pair.low());
            said.merge(isAlong ? direction : direction.reversed(), 1, Integer::sum);
        }
        // A row from before the cut, which still reports its peers as heard, can stand for ten seconds or more. So a
        // quarter of the
        // pairs is enough to show that a direction is lost.
        int lostInWeakerDirection = said.getOrDefault(Direction.BOTH, 0)
                + Math.min(said.getOrDefault(Direction.FORWARD, 0), said.getOrDefault(Direction.REVERSE, 0));
        if (4 * lostInWeakerDirection > apart.pairs().size()) {
            return Direction.BOTH;
        }
        return said.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .orElseThrow()
                .getKey();
    }

    /**
     * {@code apart|a,b|c,d} with the starts of some ids of each group. Nodes come and go on either side, and the alert stays the same while one
     * of each is left. Not whole ids: it is about no node, and a drained one must not silence it.
     *
     * @param taken by greater cuts
     */
    private String key(MeshPicture picture, Apart apart, Set<String> taken) {
        for (AlertRecord alert : picture.control().open().values()) {
            String[] parts = alert.getKey().split("\\|", -1);
            boolean isOurs = alert.getRule().equals(rule()) && parts.length == 3 && !taken.contains(alert.getKey());
            if (isOurs && (isBetween(apart, parts[1], parts[2]) || isBetween(apart, parts[2], parts[1]))) {
                return alert.getKey();
            }
        }
        return KEY + "|" + some(apart.one()) + "|" + some(apart.other());
    }

    private static String some(SortedSet<NodeId> nodes) {
        return nodes.stream().limit(KEY_NODES).map(NodeId::shortText).collect(Collectors.joining(","));
    }

    private static boolean isBetween(Apart apart, String some, String others) {
        return isAmong(apart.one(), some) && isAmong(apart.other(), others);
    }

    private static boolean isAmong(SortedSet<NodeId> nodes, String some) {
        List<String> wanted = Arrays.asList(some.split(","));
        return nodes.stream().anyMatch(node -> wanted.contains(node.shortText()));
    }

    @Override
    public Verdict judge(MeshPicture picture, String key) {
        return picture.isYoung()
                ? Verdict.blind()
                : Verdict.cleared("connectivity is restored, or separate alerts cover it");
    }
}
