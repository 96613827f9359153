package io.gossamer.detect.shared;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.detect.Pair;
import io.gossamer.detect.PathComponent;
import io.gossamer.detect.PathComponent.Kind;
import io.gossamer.detect.locate.LinkScope;
import io.gossamer.detect.locate.Way;
import io.gossamer.model.LinkId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Names what bad ways have in common, where a way is bad or it is not: a component is named when nine in ten of the ways through it that
 * anybody knows of are bad, and half of all; first the one that explains most, then what the others leave. Deterministic and pure.
 */
final class SharedWays {
    static final int BAD_MIN = 3;
    private static final double BAD_SHARE = 0.9;
    private static final double KNOWN_SHARE = 0.5;
    /** Of its bad ways so many must be explained by nothing before it. */
    private static final double NEW_SHARE = 0.6;

    private static final int FOUND_MAX = 16;

    private final SortedMap<LinkId, State> ways;
    private final TreeMap<PathComponent, List<Way>> candidates = new TreeMap<>();
    private final TreeSet<LinkId> explained = new TreeSet<>();

    enum State {
        BAD,
        FINE,
        UNKNOWN
    }

    /** @param ways those bad ones that it explains and nothing before it did */
    record Found(PathComponent component, List<LinkId> ways) {
        TreeSet<String> pairs() {
            TreeSet<String> pairs = new TreeSet<>();
            ways.forEach(way -> pairs.add(Pair.of(way).key()));
            return pairs;
        }
    }

    private SharedWays(MeshPicture picture, LinkScope scope, SortedMap<LinkId, State> ways) {
        this.ways = ways;
        // Comparing components builds their keys, so only the few bad ones are ordered.
        Map<PathComponent, List<Way>> all = new HashMap<>();
        ways.keySet().forEach(link -> {
            Way way = Way.of(picture, link);
            for (PathComponent component : way.components()) {
                all.computeIfAbsent(component, unseen -> new ArrayList<>()).add(way);
            }
        });
        all.entrySet().removeIf(entry -> !scope.canBlame(entry.getKey()) || !isBad(entry.getKey(), entry.getValue()));
        candidates.putAll(all);
    }

    /** Single ways are left out. Each component also takes those of the {@code outside} bad ways that pass it. */
    static List<Found> locate(
            MeshPicture picture, LinkScope scope, SortedMap<LinkId, State> ways, List<LinkId> outside) {
        if (ways.values().stream().filter(State.BAD::equals).count() < BAD_MIN) {
            return List.of();
        }
        List<Found> found = new ArrayList<>();
        for (Found each : new SharedWays(picture, scope, ways).locate()) {
            Set<LinkId> all = new LinkedHashSet<>(each.ways());
            all.addAll(LinkScope.through(picture, outside, each.component(), false));
            found.add(new Found(each.component(), List.copyOf(all)));
        }
        return found;
    }

    /** Does a way that is in {@code ways} go through the component of this key? */
    static boolean isAnyThrough(MeshPicture picture, SortedMap<LinkId, State> ways, String key) {
        return ways.keySet().stream()
                .anyMatch(link -> Way.of(picture, link).components().stream()
                        .anyMatch(component ->
                                component.kind() != Kind.PATH && component.key().equals(key)));
    }

    private boolean isBad(PathComponent component, List<Way> through) {
        if (component.kind() == Kind.PATH || !Way.isWide(component, through)) {
            return false;
        }
        long bad = through.stream().filter(way -> stateOf(way) == State.BAD).count();
        long fine = through.stream().filter(way -> stateOf(way) == State.FINE).count();
        return bad >= BAD_SHARE * (bad + fine) && bad >= KNOWN_SHARE * through.size();
    }

    private State stateOf(Way way) {
        return ways.get(way.link());
    }

    private List<Found> locate() {
        List<Found> found = new ArrayList<>();
        while (found.size() < FOUND_MAX) {
            Found best = null;
            for (Map.Entry<PathComponent, List<Way>> candidate : candidates.entrySet()) {
                List<LinkId> bad = new ArrayList<>();
                for (Way way : candidate.getValue()) {
                    if (stateOf(way) == State.BAD) {
                        bad.add(way.link());
                    }
                }
                int all = bad.size();
                bad.removeAll(explained);
                boolean worth = bad.size() >= BAD_MIN && bad.size() >= NEW_SHARE * all;
                // Strictly more: of equals the first, by the order of kinds.
                if (worth && (best == null || bad.size() > best.ways().size())) {
                    best = new Found(candidate.getKey(), bad);
                }
            }
            if (best == null) {
                return found;
            }
            explained.addAll(best.ways());
            candidates.remove(best.component());
            found.add(best);
        }
        return found;
    }
}
