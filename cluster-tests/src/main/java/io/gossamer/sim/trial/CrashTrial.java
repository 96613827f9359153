package io.gossamer.sim.trial;

import io.gossamer.sim.Meshes;
import io.gossamer.sim.SimNode;
import io.gossamer.sim.SimSettings;
import io.gossamer.sim.Simulation;
import io.gossamer.sim.watch.Verdicts;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Crashes one node after another in a settled mesh and takes the time until the last live node has concluded it: one value a
 * crash. A crashed node comes back once all know, with its disk; crashes overlap in large meshes, as they do.
 *
 * <p>Who crashes again as soon as it is back is counted apart: members grant one that just started some silence.
 */
public final class CrashTrial {
    /** After that it counts as never concluded. */
    static final long GIVE_UP_NANOS = 60 * Simulation.SECOND;

    private static final long RECOVERY_NANOS = 12 * Simulation.SECOND;

    /** Down at once: an eightieth of the mesh, one at least and so many at most. More would change what is measured. */
    private static final int AT_ONCE_MAX = 50;

    /** A member counts as new for so long; then it may crash again, and nobody may call it gone before. */
    private static final long NEW_NANOS = 15 * Simulation.SECOND;

    private final Simulation simulation;
    private final Verdicts verdicts;
    private final int atOnceMax;
    private final List<Double> seconds = new ArrayList<>();
    private final List<Double> firstSeconds = new ArrayList<>();
    private final List<Double> againSeconds = new ArrayList<>();
    private final Map<SimNode, Long> backSinceNanos = new HashMap<>();
    private double slowestSeconds;
    private String slowest = "";
    private int open;
    private int missed;

    /** @param atOnceMax crashed and not yet back at any time */
    public CrashTrial(Simulation simulation, int atOnceMax) {
        this.simulation = simulation;
        this.verdicts = new Verdicts(simulation);
        this.atOnceMax = atOnceMax;
    }

    public static CrashTrial of(int count, long seed) {
        return of(SimSettings.of(seed), count);
    }

    public static CrashTrial of(SimSettings settings, int count) {
        return new CrashTrial(Meshes.whole(settings, count), Math.max(1, Math.min(AT_ONCE_MAX, count / 80)));
    }

    public void run(int crashes, long spacingNanos) {
        for (int i = 0; i < crashes; i++) {
            while (open >= atOnceMax) {
                simulation.run(50 * Simulation.MILLI);
            }
            // At any phase of the probes.
            simulation.run(spacingNanos / 2 + simulation.random().nextLong(spacingNanos));
            crashOne();
        }
        awaitAll();
    }

    /** One after the other: each crashes, is back once all know, and crashes again one to three seconds later, when all know that, too. */
    public void runAgain(int crashes) {
        for (int i = 0; i < crashes; i++) {
            SimNode victim = crashOne();
            while (!victim.isRunning()) {
                simulation.run(10 * Simulation.MILLI);
            }
            simulation.run(Simulation.SECOND + simulation.random().nextLong(2 * Simulation.SECOND));
            crash(victim);
            awaitAll();
        }
    }

    /** Until all that crashed are known to all, and back. */
    void awaitAll() {
        while (open > 0) {
            simulation.run(50 * Simulation.MILLI);
        }
    }

    private SimNode crashOne() {
        List<SimNode> settled =
                simulation.running().stream().filter(node -> !isNew(node)).toList();
        SimNode victim = settled.get(simulation.random().nextInt(settled.size()));
        crash(victim);
        return victim;
    }

    private boolean isNew(SimNode node) {
        Long since = backSinceNanos.get(node);
        return since != null && simulation.nowNanos() - since < NEW_NANOS;
    }

    void crash(SimNode victim) {
        open++;
        verdicts.excuse(victim);
        verdicts.forget(victim);
        victim.crash();
        Map<SimNode, Integer> alive = new LinkedHashMap<>();
        for (SimNode node : simulation.running()) {
            alive.put(node, node.boot());
        }
        watch(victim, isNew(victim), simulation.nowNanos(), alive);
    }

    /** @param alive who ran when it crashed, and which boot: who starts later was never told of the living one */
    private void watch(SimNode victim, boolean wasNew, long crashedNanos, Map<SimNode, Integer> alive) {
        watch(victim, wasNew, crashedNanos, alive, new ArrayDeque<>(alive.keySet()));
    }

    /** @param waitedFor of them those that are not known to know it: looked at one by one, or looking would take more time than the mesh */
    private void watch(
            SimNode victim,
            boolean wasNew,
            long crashedNanos,
            Map<SimNode, Integer> alive,
            ArrayDeque<SimNode> waitedFor) {
        simulation.at(10 * Simulation.MILLI, () -> {
            Map<SimNode, Long> known = known(victim);
            while (!waitedFor.isEmpty() && (known.containsKey(waitedFor.peek()) || !isStill(waitedFor.peek(), alive))) {
                waitedFor.poll();
            }
            boolean givenUp = simulation.nowNanos() - crashedNanos > GIVE_UP_NANOS;
            if (waitedFor.isEmpty() || givenUp) {
                missed += givenUp ? 1 : 0;
                conclude(victim, wasNew, crashedNanos, alive);
            } else {
                watch(victim, wasNew, crashedNanos, alive, waitedFor);
            }
        });
    }

    private Map<SimNode, Long> known(SimNode victim) {
        return simulation.nodes().size() == 2 ? verdicts.alone() : verdicts.about(victim);
    }

    private static boolean isStill(SimNode node, Map<SimNode, Integer> alive) {
        return node.isRunning() && node.boot() == alive.get(node);
    }

    private void conclude(SimNode victim, boolean wasNew, long crashedNanos, Map<SimNode, Integer> alive) {
        Map<SimNode, Long> known = known(victim);
        long last = crashedNanos;
        long first = Long.MAX_VALUE;
        SimNode lastToKnow = victim;
        for (SimNode node : alive.keySet()) {
            Long at = known.get(node);
            if (at != null && isStill(node, alive)) {
                lastToKnow = at > last ? node : lastToKnow;
                last = Math.max(last, at);
                first = Math.min(first, at);
            }
        }
        if (wasNew) {
            againSeconds.add((last - crashedNanos) / 1e9);
        } else {
            seconds.add((last - crashedNanos) / 1e9);
            firstSeconds.add((first - crashedNanos) / 1e9);
            noteSlowest((last - crashedNanos) / 1e9, crashedNanos, Optional.ofNullable(backSinceNanos.get(lastToKnow)));
        }
        backSinceNanos.put(victim, simulation.nowNanos());
        victim.start(List.of(simulation.nodes().get(0).endpoint()));
        verdicts.excuseFor(victim, NEW_NANOS);
        simulation.at(RECOVERY_NANOS, () -> open--);
    }

    private void noteSlowest(double took, long crashedNanos, Optional<Long> startedNanos) {
        if (took > slowestSeconds) {
            slowestSeconds = took;
            slowest = startedNanos
                    .map(started -> "the last node to detect it had started %.1f s before the crash"
                            .formatted((crashedNanos - started) / 1e9))
                    .orElse("the last node to detect it had run from the beginning");
        }
    }

    /** Of the crash that took longest: who was last to know. */
    public String slowest() {
        return slowest;
    }

    /** Until the last live node knew. */
    public List<Double> seconds() {
        return seconds;
    }

    /** Until the first knew. */
    public List<Double> firstSeconds() {
        return firstSeconds;
    }

    /** The same of those that crashed again soon after they were back. */
    public List<Double> againSeconds() {
        return againSeconds;
    }

    public int missed() {
        return missed;
    }

    public Verdicts verdicts() {
        return verdicts;
    }

    public Simulation simulation() {
        return simulation;
    }
}
