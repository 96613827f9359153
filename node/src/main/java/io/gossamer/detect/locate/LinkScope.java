package io.gossamer.detect.locate;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.aggregate.Witnesses;
import io.gossamer.aggregate.link.LinkEvidence;
import io.gossamer.detect.PathComponent;
import io.gossamer.model.LinkId;
import io.gossamer.model.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * The links on which a fault is localised. In a small mesh these are all links. In a large one they are those of the {@link Witnesses}
 * and of the nodes with the worst links, healthy ones included, so that the cost does not grow with the mesh.
 *
 * @param outside the bad links that are not in {@code links}; a cause that is found explains those that pass through it
 * @param hasAllLinks whether all links of a node are in {@code links}
 */
@NullMarked
public record LinkScope(List<LinkEvidence> links, List<LinkId> outside, Predicate<NodeId> hasAllLinks) {
    public static final LinkScope EMPTY = new LinkScope(List.of(), List.of(), node -> false);

    private static final int SUSPECTS_MAX = 32;
    private static final int JUDGED_LINKS_MAX = 2_048;
    private static final Pattern NODE_ID = Pattern.compile("[0-9a-f]{" + 2 * NodeId.BYTES + "}");

    /** @param badness of a link that was reported in full; 0 if it is healthy */
    public static LinkScope around(MeshPicture picture, ToIntFunction<LinkEvidence> badness) {
        Map<LinkId, Integer> bad = new LinkedHashMap<>();
        for (LinkEvidence evidence : picture.isLarge() ? picture.detailedLinks() : List.<LinkEvidence>of()) {
            int score = badness.applyAsInt(evidence);
            if (score > 0) {
                bad.put(evidence.link(), score);
            }
        }
        return around(picture, bad);
    }

    /** @param badness of each bad link */
    public static LinkScope around(MeshPicture picture, Map<LinkId, Integer> badness) {
        if (!picture.isLarge()) {
            return new LinkScope(picture.links(), List.of(), node -> true);
        }
        Map<NodeId, Integer> scores = new HashMap<>();
        badness.forEach((link, score) -> {
            scores.merge(link.from(), score, Integer::sum);
            scores.merge(link.to(), score, Integer::sum);
        });
        List<LinkId> bad = new ArrayList<>(badness.keySet());
        Set<NodeId> suspects = scores.entrySet().stream()
                .sorted(Map.Entry.<NodeId, Integer>comparingByValue().reversed().thenComparing(Map.Entry::getKey))
                .limit(SUSPECTS_MAX)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        int members = picture.membership().members().size();
        BiPredicate<NodeId, NodeId> inScope =
                (from, to) -> Witnesses.include(from, members) || suspects.contains(from) || suspects.contains(to);
        bad.removeIf(link -> inScope.test(link.from(), link.to()));
        return new LinkScope(picture.selectLinks(inScope, Integer.MAX_VALUE), bad, suspects::contains);
    }

    /** Links that include enough of those through the component with this alert key to tell whether it has recovered. */
    public static List<LinkEvidence> toJudge(MeshPicture picture, String key) {
        if (!picture.isLarge()) {
            return picture.links();
        }
        Set<NodeId> named = NODE_ID.matcher(key)
                .results()
                .map(id -> NodeId.parse(id.group()))
                .collect(Collectors.toSet());
        if (!named.isEmpty()) {
            return picture.selectLinks((from, to) -> named.contains(from) || named.contains(to), JUDGED_LINKS_MAX);
        }
        Map<NodeId, String> zones = new HashMap<>();
        Map<List<String>, Boolean> through = new HashMap<>();
        return picture.selectLinks(
                (from, to) -> through.computeIfAbsent(
                        List.of(
                                zones.computeIfAbsent(from, picture::zoneOf),
                                zones.computeIfAbsent(to, picture::zoneOf)),
                        ends -> Way.of(picture, new LinkId(from, to)).components().stream()
                                .anyMatch(component -> component.key().equals(key))),
                JUDGED_LINKS_MAX);
    }

    /** False for a node that is seen only through its links to suspects and witnesses, which may all be bad while the node is not. */
    public boolean canBlame(PathComponent component) {
        return component.node().map(hasAllLinks::test).orElse(true);
    }

    /** The bad links outside the scope whose probes or replies pass through the component. */
    public List<LinkId> outsideThrough(MeshPicture picture, PathComponent component) {
        return through(picture, outside, component, true);
    }

    /** Those of the links that pass through the component, or with {@code eitherWay} whose reverse does. */
    public static List<LinkId> through(
            MeshPicture picture, List<LinkId> links, PathComponent component, boolean eitherWay) {
        // For a zone component the answer depends only on the zones of the ends.
        Map<List<String>, Boolean> byZones = new HashMap<>();
        List<LinkId> through = new ArrayList<>();
        for (LinkId link : links) {
            Way way = Way.of(picture, link);
            boolean passes = component.isSingle() || component.node().isPresent()
                    ? component
                                    .node()
                                    .filter(node -> node.equals(link.from()) || node.equals(link.to()))
                                    .isPresent()
                            && passes(picture, link, component, eitherWay)
                    : byZones.computeIfAbsent(
                            List.of(way.fromZone(), way.toZone()), ends -> passes(picture, link, component, eitherWay));
            if (passes) {
                through.add(link);
            }
        }
        return through;
    }

    private static boolean passes(MeshPicture picture, LinkId link, PathComponent component, boolean eitherWay) {
        return Way.of(picture, link).components().contains(component)
                || (eitherWay && Way.of(picture, link.reversed()).components().contains(component));
    }
}
