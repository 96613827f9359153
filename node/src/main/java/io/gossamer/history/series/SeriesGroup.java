package io.gossamer.history.series;

import com.google.protobuf.util.Timestamps;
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
        long[] best = bestMillis.computeIfAbsent(to.getTarget() ? to.getName() : "", source -> {
            sources++;
            return new long[coveredMillis.length];
        });
        for (SeriesStep step : slice.getStepsList()) {
            int index = (int) (step.getStartUnixMillis() / stepMillis - range.startMillis() / stepMillis);
            best[index] = Math.max(best[index], Totals.measuredMillis(step));
            total.add(step);
            if (keepsSteps) {
                Totals known = steps.get(index);
                stepBytes -= known == null ? 0 : known.heapBytes();
                stepBytes += steps.computeIfAbsent(index, absent -> new Totals())
                        .add(step)
                        .heapBytes();
            }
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
                    long start = (range.startMillis() / stepMillis + index) * stepMillis;
                    return steps.getOrDefault(index, new Totals())
                            .figures()
                            .setStart(Timestamps.fromMillis(start))
                            .setCoverageRatio(coverage(covered(index), range.overlapMillis(start, start + stepMillis)))
                            .build();
                })
                .toList();
    }
}
