package io.gossamer.history.hosts;

import io.gossamer.proto.HostSample;
import io.gossamer.proto.ProgramSample;
import io.gossamer.proto.ProgramTotals;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.NullMarked;

/** Bounds, merges and sums up the samples of a host's programs. Pure. */
@NullMarked
public final class ProgramSamples {
    /** The sum of the programs that have no sample of their own. */
    public static final String OTHER = "(other)";

    public static final int STORED_MAX = 32;

    /** The largest programs change over a long range. */
    private static final int MERGED_MAX = 100;

    private static final List<ToDoubleFunction<ProgramSample>> AMOUNTS = List.of(
            ProgramSample::getCpuSeconds,
            ProgramSample::getMemoryMaxBytes,
            sample -> (double) sample.getReadBytes() + sample.getWrittenBytes(),
            ProgramSample::getRestarts,
            sample -> sample.getDescriptors() < 100 ? 0 : sample.getDescriptors());

    private ProgramSamples() {}

    /** The time that the samples of one step cover. */
    public static float seconds(Collection<ProgramSample> samples) {
        return (float)
                samples.stream().mapToDouble(ProgramSample::getSeconds).max().orElse(0);
    }

    /** Takes the largest user of each resource in turn until it has {@code max}, and sums the rest. */
    public static List<ProgramSample> bounded(Collection<ProgramSample> all, int max) {
        List<ProgramSample> named =
                all.stream().filter(each -> !each.getName().equals(OTHER)).toList();
        if (named.size() <= max) {
            return List.copyOf(all);
        }
        List<List<ProgramSample>> rankings = AMOUNTS.stream()
                .map(amount -> named.stream()
                        .filter(each -> amount.applyAsDouble(each) > 0)
                        .sorted(Comparator.comparingDouble(amount).reversed())
                        .toList())
                .toList();
        Set<ProgramSample> kept = new LinkedHashSet<>();
        for (int rank = 0; rank < max; rank++) {
            for (List<ProgramSample> ranking : rankings) {
                if (rank < ranking.size() && kept.size() < max) {
                    kept.add(ranking.get(rank));
                }
            }
        }
        float seconds = seconds(all);
        ProgramSample.Builder rest = ProgramSample.newBuilder().setName(OTHER).setSeconds(seconds);
        for (ProgramSample each : all) {
            if (!kept.contains(each)) {
                addCounts(rest, each);
                if (each.hasMemoryBytes()) {
                    double share = (double) each.getSeconds() / seconds;
                    rest.setMemoryBytes(rest.getMemoryBytes() + Math.round(share * each.getMemoryBytes()))
                            .setMemoryMaxBytes(rest.getMemoryMaxBytes() + each.getMemoryMaxBytes());
                }
            }
        }
        List<ProgramSample> samples = new ArrayList<>(kept);
        samples.add(rest.build());
        return samples;
    }

    /**
     * The {@code max} largest users of resources, in their given order. So that conclusions from these hold for all, it adds the program
     * that grew most, and one whose disk I/O is not counted.
     */
    public static List<ProgramTotals> largest(List<ProgramTotals> all, int max) {
        List<ProgramTotals> named = all.stream()
                .filter(each -> !each.getSum().getName().equals(OTHER))
                .toList();
        Set<ProgramSample> kept = new LinkedHashSet<>(
                bounded(named.stream().map(ProgramTotals::getSum).toList(), max));
        named.stream()
                .filter(each -> each.getMemoryGrowthBytes() > 0)
                .max(Comparator.comparingLong(ProgramTotals::getMemoryGrowthBytes))
                .ifPresent(each -> kept.add(each.getSum()));
        named.stream()
                .map(ProgramTotals::getSum)
                .filter(each -> !each.hasReadBytes())
                .findFirst()
                .ifPresent(kept::add);
        return named.stream().filter(each -> kept.contains(each.getSum())).toList();
    }

    private static void addCounts(ProgramSample.Builder sum, ProgramSample more) {
        sum.setCpuSeconds(sum.getCpuSeconds() + more.getCpuSeconds())
                .setRestarts(sum.getRestarts() + more.getRestarts());
        if (more.hasReadBytes()) {
            sum.setReadBytes(sum.getReadBytes() + more.getReadBytes())
                    .setWrittenBytes(sum.getWrittenBytes() + more.getWrittenBytes());
        }
        if (more.getDescriptors() > sum.getDescriptors()) {
            sum.setDescriptors(more.getDescriptors()).setDescriptorsLimit(more.getDescriptorsLimit());
        }
    }

    /** The samples for the time of both. */
    static List<ProgramSample> merge(List<ProgramSample> a, List<ProgramSample> b) {
        if (a.isEmpty() || b.isEmpty()) {
            return a.isEmpty() ? b : a;
        }
        Map<String, ProgramSample> byName = new LinkedHashMap<>();
        a.forEach(sample -> byName.put(sample.getName(), sample));
        b.forEach(sample -> byName.merge(sample.getName(), sample, ProgramSamples::merge));
        return bounded(byName.values(), MERGED_MAX);
    }

    private static ProgramSample merge(ProgramSample a, ProgramSample b) {
        ProgramSample.Builder merged = a.toBuilder().setSeconds(a.getSeconds() + b.getSeconds());
        addCounts(merged, b);
        if (b.hasMemoryBytes()) {
            double weight = a.hasMemoryBytes() ? b.getSeconds() / merged.getSeconds() : 1;
            merged.setMemoryBytes(Math.round((1 - weight) * a.getMemoryBytes() + weight * b.getMemoryBytes()))
                    .setMemoryMaxBytes(Math.max(a.getMemoryMaxBytes(), b.getMemoryMaxBytes()));
        }
        return merged.build();
    }

    /** What each program used over these steps, which are in order of time. The largest user of CPU is first. */
    static List<ProgramTotals> totals(String node, List<HostSample> steps) {
        List<ProgramSample> sums = List.of();
        Map<String, ProgramTotals.Builder> totals = new LinkedHashMap<>();
        Map<String, Long> firstMemory = new LinkedHashMap<>();
        double seconds = 0;
        for (HostSample step : steps) {
            sums = merge(sums, step.getProgramsList());
            float covered = seconds(step.getProgramsList());
            seconds += covered;
            for (ProgramSample sample : step.getProgramsList()) {
                ProgramTotals.Builder total =
                        totals.computeIfAbsent(sample.getName(), name -> ProgramTotals.newBuilder());
                double cores = sample.getCpuSeconds() / covered;
                if (!total.hasBusiestAt() || cores > total.getCpuCoresMax()) {
                    total.setCpuCoresMax(cores).setBusiestAt(step.getStart());
                }
                if (sample.hasMemoryBytes() && !sample.getName().equals(OTHER)) {
                    Long first = firstMemory.putIfAbsent(sample.getName(), sample.getMemoryBytes());
                    if (first != null) {
                        total.setMemoryGrowthBytes(sample.getMemoryBytes() - first);
                    }
                }
            }
        }
        List<ProgramTotals> result = new ArrayList<>();
        for (ProgramSample sum : sums) {
            result.add(totals.getOrDefault(sum.getName(), ProgramTotals.newBuilder())
                    .setNode(node)
                    .setSum(sum)
                    .setCpuCores(sum.getCpuSeconds() / seconds)
                    .build());
        }
        result.sort(Comparator.comparing(
                        (ProgramTotals each) -> each.getSum().getName().equals(OTHER))
                .thenComparingDouble(each -> -each.getCpuCores())
                .thenComparingLong(each -> -each.getSum().getMemoryMaxBytes()));
        return result;
    }
}
