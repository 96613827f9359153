package io.gossamer.bench.traces;

import static java.util.Objects.requireNonNull;

import io.gossamer.bench.report.Call;
import io.gossamer.bench.report.Figures;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.telemetry.keep.Placement;
import io.gossamer.telemetry.keep.TraceRouter;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** {@code bench trace-lookup [--n 1000]}: the real trace routers of a large mesh, exchanging notices in memory once per simulated second. */
public final class DirectorySimulation {
    private static final int TRACES = 5000;

    final List<String> nodes;
    final Map<String, TraceRouter> routers = new LinkedHashMap<>();
    final Map<TraceId, Set<String>> keptOn = new HashMap<>();
    private final Map<String, Set<String>> peersCalled = new HashMap<>();
    private final Placement placement;
    private final Random random = new Random(1);
    long nowMillis;

    DirectorySimulation(int size) {
        placement =
                new Placement(IntStream.range(0, size).mapToObj(i -> "n" + i).toList());
        nodes = placement.nodes();
        nodes.forEach(this::restart);
    }

    public static boolean run(Call call) {
        DirectorySimulation mesh = new DirectorySimulation(call.number("n", 1000));
        Map<TraceId, Set<String>> holders = new HashMap<>();
        for (int i = 0; i < TRACES; i++) {
            TraceId trace = Workload.traceId(i);
            Set<String> nodes = mesh.random
                    .ints(1 + mesh.random.nextInt(8), 0, mesh.nodes.size())
                    .mapToObj(mesh.nodes::get)
                    .collect(Collectors.toSet());
            nodes.forEach(node -> mesh.router(node).announce(trace, 0));
            holders.put(trace, nodes);
        }
        mesh.settle();
        int wrong = 0;
        int extraMax = 0;
        for (Map.Entry<TraceId, Set<String>> trace : holders.entrySet()) {
            Set<String> asked = new HashSet<>(mesh.lookup(trace.getKey()).orElse(mesh.nodes));
            wrong += asked.containsAll(trace.getValue()) ? 0 : 1;
            asked.addAll(mesh.placement.owners(trace.getKey()));
            extraMax = Math.max(extraMax, asked.size() - trace.getValue().size());
        }
        Figures figures = new Figures("trace-lookup");
        figures.atMost("lookups_that_miss_a_holder", wrong, 0);
        figures.atMost("most_nodes_asked_beyond_the_holders", extraMax, 2);
        figures.put(
                "most_peers_called_by_one_node",
                mesh.peersCalled.values().stream().mapToInt(Set::size).max().orElse(0));
        return figures.end();
    }

    TraceRouter router(String node) {
        return requireNonNull(routers.get(node));
    }

    void restart(String node) {
        TraceRouter router = new TraceRouter(
                node,
                trace -> keptOn.computeIfAbsent(trace, key -> new HashSet<>()).add(node));
        router.setMembers(placement, true);
        routers.put(node, router);
    }

    /** Runs for ten seconds in which one call in twenty fails, and then until the entries have settled. */
    void settle() {
        for (int second = 0; second < 10; second++, nowMillis += 1000) {
            routers.forEach((node, router) -> router.take(peer -> true).forEach((peer, batch) -> {
                peersCalled.computeIfAbsent(node, key -> new HashSet<>()).add(peer);
                if (random.nextInt(20) == 0) {
                    router.retry(batch);
                } else {
                    batch.forEach(notice -> router(peer).receive(notice, nowMillis));
                }
            }));
        }
        nowMillis += TraceRouter.SETTLE_MILLIS;
    }

    Optional<List<String>> lookup(TraceId trace) {
        return TraceRouter.agreed(placement.owners(trace).stream()
                .map(owner -> router(owner).holders(trace, nowMillis))
                .toList());
    }
}
