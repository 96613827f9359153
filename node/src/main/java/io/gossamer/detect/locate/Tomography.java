package io.gossamer.detect.locate;

import io.gossamer.detect.PathComponent;
import io.gossamer.detect.PathComponent.Kind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A localisation problem: the observations, and the candidate components with the observations through each. Immutable. */
public final class Tomography {
    private static final double PENALTY_NATS = 8;
    /** Routes are known less well than zones, so a hop must explain clearly more. */
    private static final double HOP_PENALTY_NATS = 3;
    /** Keeps a firing alert from moving between near-equal explanations. */
    private static final double INCUMBENT_NATS = 4;

    private static final int BAD_MIN = 3;

    /** Among this many nodes, two paths are all that a node sends or receives on, and so they are enough to blame it. */
    public static final int SMALL_MESH = 3;

    final List<Observation> observations;
    final List<Candidate> candidates = new ArrayList<>();
    /** The number of traced routes per link. */
    private final Map<Way, Integer> routes = new HashMap<>();

    /** Components that lie on the same observations; the preferred one first. */
    static final class Candidate {
        final int index;
        final List<PathComponent> components = new ArrayList<>();
        final int[] through;
        final double penalty;

        Candidate(int index, List<Integer> through, double penalty) {
            this.index = index;
            this.through = through.stream().mapToInt(Integer::intValue).toArray();
            this.penalty = penalty;
        }

        PathComponent component() {
            return components.get(0);
        }

        /** How many observations both lie on. */
        int overlap(Candidate other) {
            if (other.through.length < through.length) {
                return other.overlap(this);
            }
            int shared = 0;
            for (int at : through) {
                shared += Arrays.binarySearch(other.through, at) >= 0 ? 1 : 0;
            }
            return shared;
        }

        /** The Jaccard index of their observations. */
        double similarity(Candidate other) {
            int shared = overlap(other);
            return (double) shared / (through.length + other.through.length - shared);
        }
    }

    public Tomography(List<Observation> observations) {
        this(observations, component -> true, component -> false);
    }

    /**
     * @param eligible the components that may be blamed
     * @param incumbent those that an alert already names
     */
    public Tomography(
            List<Observation> observations, Predicate<PathComponent> eligible, Predicate<PathComponent> incumbent) {
        this.observations = observations;
        Map<PathComponent, List<Integer>> through = new HashMap<>();
        for (Observation observation : observations) {
            if (!observation.hops().isEmpty()) {
                routes.merge(observation.way(), 1, Integer::sum);
            }
            if (observation.bad() > 0) {
                observation.components().stream()
                        .filter(eligible)
                        .filter(component -> !component.isSingle()
                                || observation.bad() > 1
                                || !observation.hops().isEmpty())
                        .forEach(component -> through.computeIfAbsent(component, unseen -> new ArrayList<>()));
            }
        }
        for (int at = 0; at < observations.size() && !through.isEmpty(); at++) {
            for (PathComponent component : observations.get(at).components()) {
                List<Integer> paths = through.get(component);
                if (paths != null) {
                    paths.add(at);
                }
            }
        }
        long nodes = observations.stream()
                .flatMap(each -> Stream.of(each.way().from(), each.way().to()))
                .distinct()
                .limit(SMALL_MESH + 1)
                .count();
        through.entrySet().removeIf(entry -> !isWorthTrying(entry.getKey(), entry.getValue(), nodes == SMALL_MESH));
        Map<List<Integer>, Candidate> classes = new HashMap<>();
        List<PathComponent> preferred = through.keySet().stream()
                .sorted(Comparator.comparing(PathComponent::isHop).thenComparing(Comparator.naturalOrder()))
                .toList();
        for (PathComponent component : preferred) {
            classes.computeIfAbsent(
                            through.getOrDefault(component, List.of()),
                            paths -> add(component, paths, incumbent.test(component)))
                    .components
                    .add(component);
        }
    }

    private Candidate add(PathComponent component, List<Integer> paths, boolean incumbent) {
        // The smaller a component, the more like it there are to be bad by chance.
        double penalty = PENALTY_NATS
                + StrictMath.log((double) observations.size() / paths.size())
                + (component.isHop() ? HOP_PENALTY_NATS : 0)
                - (incumbent ? INCUMBENT_NATS : 0);
        Candidate candidate = new Candidate(candidates.size(), paths, penalty);
        candidates.add(candidate);
        return candidate;
    }

    private boolean isWorthTrying(PathComponent component, List<Integer> paths, boolean smallMesh) {
        if (paths.stream().mapToInt(at -> observations.get(at).bad()).sum() < BAD_MIN) {
            return false;
        }
        if (component.isSingle() || (component.isHop() && isAvoidable(paths))) {
            return true;
        }
        List<Way> ways = paths.stream().map(at -> observations.get(at).way()).toList();
        boolean oneSideOfNode = component.kind() == Kind.SENDING || component.kind() == Kind.RECEIVING;
        return Way.isWide(component, ways)
                || (smallMesh && oneSideOfNode && ways.stream().distinct().count() == SMALL_MESH - 1);
    }

    /** Whether other flows of the same links take another route. */
    private boolean isAvoidable(List<Integer> paths) {
        return paths.stream()
                        .map(at -> observations.get(at).way())
                        .distinct()
                        .mapToInt(way -> routes.getOrDefault(way, 0))
                        .sum()
                > paths.size();
    }

    Suspect suspect(Candidate candidate, double ratio, double weight) {
        return new Suspect(
                candidate.component(),
                candidate.components.stream().skip(1).toList(),
                ratio,
                weight,
                Arrays.stream(candidate.through).mapToObj(observations::get).toList());
    }
}
