package io.gossamer.bench.analysis;

import io.gossamer.detect.PathComponent;
import io.gossamer.detect.locate.Cause;
import io.gossamer.detect.locate.Localiser;
import io.gossamer.detect.locate.Observation;
import io.gossamer.detect.locate.Tomography;
import io.gossamer.detect.locate.Way;
import io.gossamer.model.LinkId;
import io.gossamer.model.NodeId;
import io.gossamer.network.probe.FlowSamples;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Eighty seconds of probes in a random mesh with up to three faults, and the components that really are at fault. */
public record SimulatedFaults(List<Observation> observations, List<PathComponent> truth) {
    private static final int PACKETS_PER_WAY = 160;
    private static final int PROBES_PER_FLOW = 10;
    private static final int PEERS = 12;

    /** The kinds of fault. Only the first four are used for training. */
    public enum Type {
        /** A node or zone component loses 2 to 20% on all its paths. */
        SHARED,
        /** A spine, or one link to it, loses 5 to 50%. */
        ECMP,
        /** As SHARED, but each path's loss is scaled by a log-normal factor. */
        UNEVEN,
        /** One path or pair loses 5 to 50%. */
        SINGLE,
        /** As SHARED, in bursts of three packets on average. */
        BURSTY,
        /** As SHARED, but 30% of the component's paths are spared. */
        PARTIAL,
        /** Paths through a component are reported slow; one in twenty is missed. */
        DELAY
    }

    /** Sites of racks of hosts, joined by equal-cost spines. */
    private record Topology(int sites, int racks, int hosts, int spines) {
        String zone(int node) {
            int rack = node / hosts;
            return "s" + rack / racks + (racks == 1 ? "" : "/r" + rack % racks);
        }
    }

    /** Flat zones and two or four spines. */
    public static SimulatedFaults forTraining(SplittableRandom random) {
        Type type = List.of(Type.SHARED, Type.ECMP, Type.UNEVEN, Type.UNEVEN, Type.SINGLE)
                .get(random.nextInt(5));
        return generate(
                new Topology(random.nextInt(3, 7), 1, random.nextInt(2, 5), 2 << random.nextInt(2)), type, random);
    }

    /** Two zone levels and three or five spines, which training never sees. */
    public static SimulatedFaults heldOut(Type type, SplittableRandom random) {
        return generate(
                new Topology(
                        random.nextInt(3, 5), random.nextInt(2, 4), random.nextInt(2, 4), 3 + 2 * random.nextInt(2)),
                type,
                random);
    }

    private static SimulatedFaults generate(Topology topology, Type type, SplittableRandom random) {
        List<Observation> paths = paths(topology, type == Type.ECMP, random);
        Map<PathComponent, List<Integer>> through = new LinkedHashMap<>();
        for (int at = 0; at < paths.size(); at++) {
            for (PathComponent component : paths.get(at).components()) {
                through.computeIfAbsent(component, unseen -> new ArrayList<>()).add(at);
            }
        }
        // Each kind of component is equally likely.
        List<List<PathComponent>> byKind = List.copyOf(through.entrySet().stream()
                .filter(entry -> canFail(
                        type,
                        entry.getKey(),
                        entry.getValue().stream().map(at -> paths.get(at).way()).toList()))
                .map(Map.Entry::getKey)
                .collect(Collectors.groupingBy(PathComponent::kind, TreeMap::new, Collectors.toList()))
                .values());
        double[] loss = new double[paths.size()];
        List<PathComponent> truth = new ArrayList<>();
        for (int faults = random.nextInt(4); faults > 0; faults--) {
            List<PathComponent> kind = byKind.get(random.nextInt(byKind.size()));
            PathComponent component = kind.get(random.nextInt(kind.size()));
            List<Integer> affected = through.getOrDefault(component, List.of());
            if (truth.stream().noneMatch(other -> hides(affected, through.getOrDefault(other, List.of())))) {
                truth.add(component);
                double rate =
                        (type == Type.ECMP || type == Type.SINGLE ? 0.05 : 0.02) * Math.pow(10, random.nextDouble());
                affected.forEach(at -> loss[at] = 1 - (1 - loss[at]) * (1 - onPath(type, rate, random)));
            }
        }
        return new SimulatedFaults(
                IntStream.range(0, paths.size())
                        .mapToObj(at -> measure(paths.get(at), loss[at], type, random))
                        .toList(),
                truth);
    }

    /** A fault that lies mostly within another is not injected. */
    private static boolean hides(List<Integer> one, List<Integer> other) {
        return 2 * one.stream().filter(other::contains).count() > Math.min(one.size(), other.size());
    }

    private static boolean canFail(Type type, PathComponent component, List<Way> ways) {
        return switch (type) {
            case ECMP -> component.isHop() && component.key().contains("spine");
            case SINGLE -> component.isSingle();
            default ->
                !component.isSingle() && Way.isWide(component, ways) && (type != Type.DELAY || component.isSymmetric());
        };
    }

    private static double onPath(Type type, double rate, SplittableRandom random) {
        return switch (type) {
            case UNEVEN -> Math.min(0.9, rate * Math.exp(0.8 * random.nextGaussian()));
            case PARTIAL -> random.nextDouble() < 0.3 ? 0 : rate;
            case DELAY -> random.nextDouble() < 0.05 ? 0 : 1;
            default -> rate;
        };
    }

    private static Observation measure(Observation path, double loss, Type type, SplittableRandom random) {
        if (type == Type.DELAY) {
            return Observation.verdict(path.way(), loss > 0);
        }
        double background = 0.0005 * Math.exp(random.nextGaussian());
        int lost = 0;
        boolean losing = false;
        for (int packet = 0; packet < path.trials(); packet++) {
            losing = random.nextDouble() < (type != Type.BURSTY ? loss : losing ? 2 / 3.0 : loss / (1 - loss) / 3);
            lost += losing || random.nextDouble() < background ? 1 : 0;
        }
        return new Observation(path.way(), path.hops(), path.trials(), lost, path.background());
    }

    private static List<Observation> paths(Topology topology, boolean byFlow, SplittableRandom random) {
        int nodes = topology.sites() * topology.racks() * topology.hosts();
        List<Observation> paths = new ArrayList<>();
        for (int a = 0; a < nodes; a++) {
            for (int b = 0; b < a; b++) {
                if (random.nextInt(nodes - 1) < PEERS) {
                    LinkId link = new LinkId(new NodeId(0, a), new NodeId(0, b));
                    Stream.of(link, link.reversed())
                            .map(each -> Way.of(node -> topology.zone((int) node.low()), each))
                            .forEach(way -> paths.addAll(
                                    byFlow
                                            ? flows(way, topology.spines(), random)
                                            : List.of(new Observation(
                                                    way, List.of(), PACKETS_PER_WAY, 0, Observation.BACKGROUND_LOSS))));
                }
            }
        }
        return paths;
    }

    private static List<Observation> flows(Way way, int spines, SplittableRandom random) {
        Map<List<String>, Integer> probes = new LinkedHashMap<>();
        for (int flow = 0; flow < FlowSamples.FLOWS; flow++) {
            probes.merge(
                    way.fromZone().equals(way.toZone())
                            ? List.of()
                            : List.of(way.fromZone(), "spine" + random.nextInt(spines), way.toZone()),
                    PROBES_PER_FLOW,
                    Integer::sum);
        }
        return probes.entrySet().stream()
                .map(route -> new Observation(way, route.getKey(), route.getValue(), 0, Observation.BACKGROUND_LOSS))
                .toList();
    }

    /** A cause is right if it names a faulty component, or says that it cannot be told from one. */
    public Score score(Localiser localiser) {
        List<Cause> causes = localiser.locate(new Tomography(observations));
        return new Score(
                (int) causes.stream()
                        .filter(cause -> truth.contains(cause.component())
                                || !Collections.disjoint(truth, cause.best().indistinguishable()))
                        .count(),
                causes.size(),
                truth.size());
    }
}
