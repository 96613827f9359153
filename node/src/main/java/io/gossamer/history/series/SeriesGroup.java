package io.gossamer.history.series;

import com.google.protobuf.util.Timestamps;
import io.gossamer.core.time.TimeRange;
import io.gossamer.proto.GroupSum;
import io.gossamer.proto.PeriodFigures;
import io.gossamer.proto.SeriesEnd;
import io.gossamer.proto.SeriesSlice;
import io.gossamer.proto.SeriesStep;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Totals and coverage of a set of links, which must arrive ordered by measuring node. Not thread-safe.
 *
 * <p>A node covers a step for as long as its best-measured link in the group, because large meshes measure most pairs only in turns.
 * The group's coverage is the mean over its nodes. A target is covered whenever any node measures it.
 */
public final class SeriesGroup {
    private static final String CURRENT_NODE = "";

    private final TimeRange range;
    private final long stepMillis;
    private final boolean keepsSteps;
    private final Totals total = new Totals();
    private final Map<Integer, Totals> steps = new HashMap<>();
    /** Per step, summed over the nodes that are finished. */
    private final long[] coveredMillis;
    /** Per step, of the current node or of each target. */
    private final Map<String, long[]> bestMillis = new HashMap<>();

    private int sources;
    private int links;
    private long stepBytes;
    private String lastFrom = "";
    private String lastTo = "";

    public SeriesGroup(TimeRange range, long stepMillis, boolean keepsSteps) {
        this.range = range;
        this.stepMillis = stepMillis;
        this.keepsSteps = keepsSteps;
        this.coveredMillis = new long[Math.toIntExact(range.steps(stepMillis))];
    }

    public void add(SeriesEnd from, SeriesSlice slice) {
        SeriesEnd to = slice.getTo();
        if (!isLastLink(from, to)) {
            links++;
        }
        if (!to.getTarget() && !from.getId().equals(lastFrom)) {
            Arrays.setAll(coveredMillis, this::covered);
            bestMillis.clear();
        }
        lastFrom = from.getId();
        lastTo = to.getId();
        long[] best = best(to.getTarget() ? to.getName() : CURRENT_NODE);
        for (SeriesStep step : slice.getStepsList()) {
            int index = index(step);
            best[index] = Math.max(best[index], Totals.measuredMillis(step));
            total.add(step);
            keep(step);
        }
    }

    /** Adds the links of nodes that are not added in any other way. */
    public void add(GroupSum sum) {
        links += sum.getLinks();
        sources += sum.getNodes();
        total.add(sum.getTotal());
        sum.getStepsList().forEach(this::keep);
        for (int i = 0; i < sum.getNodesCovered().getMillisCount(); i++) {
            coveredMillis[i] += sum.getNodesCovered().getMillis(i);
        }
        sum.getTargetsCoveredMap().forEach((target, covered) -> {
            long[] best = best(target);
            Arrays.setAll(best, i -> Math.max(best[i], covered.getMillis(i)));
        });
    }

    /** What {@link #add(GroupSum)} takes. */
    public GroupSum toSum(List<String> key) {
        GroupSum.Builder sum = GroupSum.newBuilder()
                .addAllKey(key)
                .setLinks(links)
                .setTotal(total.toStep(range.startMillis(), range.lengthMillis()));
        steps.forEach((index, step) -> sum.addSteps(step.toStep(startMillis(index), stepMillis)));
        long[] ofNodes = coveredMillis.clone();
        bestMillis.forEach((source, best) -> {
            if (source.equals(CURRENT_NODE)) {
                Arrays.setAll(ofNodes, i -> ofNodes[i] + best[i]);
            } else {
                sum.putTargetsCovered(source, toCoverage(best));
            }
        });
        sum.setNodes(sources - sum.getTargetsCoveredCount());
        return sum.getNodes() == 0
                ? sum.build()
                : sum.setNodesCovered(toCoverage(ofNodes)).build();
    }

    private static GroupSum.Coverage toCoverage(long[] millis) {
        GroupSum.Coverage.Builder coverage = GroupSum.Coverage.newBuilder();
        Arrays.stream(millis).forEach(coverage::addMillis);
        return coverage.build();
    }

    private long[] best(String source) {
        return bestMillis.computeIfAbsent(source, unseen -> {
            sources++;
            return new long[coveredMillis.length];
        });
    }

    private int index(SeriesStep step) {
        return (int) (step.getStartUnixMillis() / stepMillis - range.startMillis() / stepMillis);
    }

    private long startMillis(int index) {
        return (range.startMillis() / stepMillis + index) * stepMillis;
    }

    private void keep(SeriesStep step) {
        if (keepsSteps) {
            Totals known = steps.get(index(step));
            stepBytes -= known == null ? 0 : known.heapBytes();
            stepBytes += steps.computeIfAbsent(index(step), absent -> new Totals())
                    .add(step)
                    .heapBytes();
        }
    }

    /** Whether the last slice that was added belongs to this link. */
    public boolean isLastLink(SeriesEnd from, SeriesEnd to) {
        return from.getId().equals(lastFrom) && to.getId().equals(lastTo);
    }

    /** Counts a node whose history could not be read as not covered at all. */
    public void addMissingNode() {
        sources++;
    }

    private long covered(int index) {
        return coveredMillis[index]
                + bestMillis.values().stream().mapToLong(best -> best[index]).sum();
    }

    private double coverage(long covered, long lengthMillis) {
        return sources == 0 ? 0 : Math.min(1, (double) covered / sources / lengthMillis);
    }

    public int links() {
        return links;
    }

    /** The number of measuring nodes, or of targets. */
    public int sources() {
        return sources;
    }

    long heapBytes() {
        return total.heapBytes() + stepBytes + (1L + bestMillis.size()) * coveredMillis.length * Long.BYTES;
    }

    public PeriodFigures total() {
        long covered = IntStream.range(0, coveredMillis.length)
                .mapToLong(this::covered)
                .sum();
        return total.figures()
                .setStart(Timestamps.fromMillis(range.startMillis()))
                .setCoverageRatio(coverage(covered, range.lengthMillis()))
                .build();
    }

    /** The steps, oldest first. */
    public List<PeriodFigures> steps(boolean includeEmpty) {
        return IntStream.range(0, coveredMillis.length)
                .filter(index -> includeEmpty || steps.containsKey(index))
                .mapToObj(index -> {
                    long start = startMillis(index);
                    return steps.getOrDefault(index, new Totals())
                            .figures()
                            .setStart(Timestamps.fromMillis(start))
                            .setCoverageRatio(coverage(covered(index), range.overlapMillis(start, start + stepMillis)))
                            .build();
                })
                .toList();
    }
}
