package io.gossamer.bench.report;

import io.gossamer.sim.SimNode;
import io.gossamer.sim.SimSettings;
import io.gossamer.sim.Simulation;
import io.gossamer.sim.Traffic;
import io.gossamer.swim.Guard;
import io.gossamer.swim.SwimConfig;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Figures of one measurement in the simulator: a table for people, and as the last line one JSON object. */
public final class SimReport {
    private final Map<String, String> figures = new LinkedHashMap<>();
    private final List<String> misses = new ArrayList<>();
    private final long startedNanos = System.nanoTime();
    private final long startedCpuNanos = cpuNanos();
    private final Progress progress;
    private final Set<Guard> absent;
    private int wanted;
    private int notBegun;
    private long eventsPerSecondMin;
    private final boolean isOfRuns;

    /** Of a measurement that simulates nothing, and may take what it takes. */
    public SimReport(String id) {
        this(id, new Call(Map.of(), Path.of("")), false);
    }

    /** @param call says how long it may take: {@link Progress} */
    public SimReport(String id, Call call) {
        this(id, call, true);
    }

    private SimReport(String id, Call call, boolean isOfRuns) {
        figures.put("id", "\"" + id + "\"");
        this.progress = new Progress(id, call);
        this.absent = call.absentGuards();
        this.isOfRuns = isOfRuns;
    }

    /** The shipped defaults without the guards that the caller took away, watched by this report. */
    public SimSettings settings(long seed) {
        return settings(seed, absent);
    }

    /** As above, without these guards instead. */
    public SimSettings settings(long seed, Set<Guard> without) {
        SimSettings settings = SimSettings.of(seed).with(progress);
        SwimConfig config = settings.swim();
        for (Guard guard : without) {
            config = config.without(guard);
        }
        return settings.with(config);
    }

    /** Empty: it was given up, or not begun since there was no time left. That is a miss; what other runs found stands. */
    public <T> Optional<T> attempt(String run, Supplier<T> body) {
        wanted++;
        if (progress.isOver()) {
            notBegun++;
            return Optional.empty();
        }
        progress.begin(run);
        try {
            return Optional.of(body.get());
        } catch (Progress.Overdue overdue) {
            bar(false, run + ": " + overdue.getMessage());
            return Optional.empty();
        } catch (IllegalStateException broken) {
            broken.printStackTrace(); // what other runs found is told all the same
            bar(false, run + ": " + broken.getMessage());
            return Optional.empty();
        }
    }

    /** As above, of something that leaves with the caller what it has found so far. */
    public void runUntilOverdue(String run, Runnable body) {
        attempt(run, () -> {
            body.run();
            return run;
        });
    }

    /** One figure of the last line; names are told in the order in which they first come. */
    public SimReport put(String name, long value) {
        figures.put(name, String.valueOf(value));
        return this;
    }

    /** As above, to three digits after the point. Infinite, for what never happened, is null: JSON has no such number. */
    public SimReport put(String name, double value) {
        figures.put(name, Double.isFinite(value) ? String.format(Locale.ROOT, "%.3f", value) : "null");
        return this;
    }

    /** p50, p99 and max. */
    public SimReport putSpread(List<Double> values) {
        List<Double> sorted = sorted(values);
        return put("p50", quantile(sorted, 0.50))
                .put("p99", quantile(sorted, 0.99))
                .put("max", quantile(sorted, 1));
    }

    /** A sorted copy. */
    public static List<Double> sorted(List<Double> values) {
        List<Double> sorted = new ArrayList<>(values);
        Collections.sort(sorted);
        return sorted;
    }

    /** The smallest value that at least this share of all is not above. */
    public static double quantile(List<Double> sorted, double share) {
        int rank = (int) Math.ceil(share * sorted.size());
        return sorted.get(Math.max(0, rank - 1));
    }

    /** A miss is said and makes the measurement fail. */
    public void bar(boolean holds, String miss) {
        if (!holds) {
            misses.add(miss);
        }
    }

    /** How fast the simulator itself must be, in events a second of the processor's time. */
    public SimReport eventsPerSecondMin(long events) {
        eventsPerSecondMin = events;
        return this;
    }

    /**
     * Prints misses and the last line; true when there was no miss.
     *
     * @param events of the simulator; a measurement of {@link #attempt}s that came to none has measured nothing
     */
    public boolean end(long events) {
        bar(events > 0 || wanted > 0 || !isOfRuns, "nothing was measured: no run fits the options");
        double wall = (System.nanoTime() - startedNanos) / 1e9;
        put("events", events);
        // Of the processor's time: the machine may be busy with other things. Compiler and collector run beside it.
        long eventsPerSecond = (long) (events / ((cpuNanos() - startedCpuNanos) / 1e9));
        put("eventsPerSecond", eventsPerSecond);
        bar(
                eventsPerSecond >= eventsPerSecondMin,
                "the simulator handled %,d events per second".formatted(eventsPerSecond));
        put("wallSeconds", wall);
        bar(notBegun == 0, notBegun + " runs were skipped: the time limit was reached");
        put("missed", misses.size());
        misses.forEach(miss -> System.out.println("MISSED: " + miss));
        StringBuilder line = new StringBuilder("{");
        figures.forEach((name, value) -> line.append(line.length() > 1 ? "," : "")
                .append('"')
                .append(name)
                .append("\":")
                .append(value));
        System.out.println(line.append('}'));
        return misses.isEmpty();
    }

    private static long cpuNanos() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }

    /** Bytes that all nodes have sent, as they are on the wire. */
    public static long bytes(Simulation simulation) {
        return simulation.nodes().stream()
                .mapToLong(node -> node.traffic().total())
                .sum();
    }

    /** The same by what bytes were for. */
    public static Map<Traffic.Use, Long> uses(Simulation simulation) {
        return uses(simulation.nodes());
    }

    /** Of these nodes alone. */
    public static Map<Traffic.Use, Long> uses(List<SimNode> nodes) {
        Map<Traffic.Use, Long> uses = new EnumMap<>(Traffic.Use.class);
        for (Traffic.Use use : Traffic.Use.values()) {
            uses.put(
                    use,
                    nodes.stream().mapToLong(node -> node.traffic().of(use)).sum());
        }
        return uses;
    }

    /** One line of the table. */
    public static void say(String format, Object... values) {
        System.out.printf(Locale.ROOT, format + "%n", values);
    }
}
