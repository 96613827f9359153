package io.gossamer.services;

import io.gossamer.proto.ServiceBaseline;
import io.gossamer.services.requests.LoggedRequest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.IntStream;

/**
 * What is usual for one operation on this node. Its level follows the 95th percentile of healthy times slowly. Last week's level limits
 * how far it can creep, and a peak that recurs at the same hour is expected. Not thread-safe.
 */
final class OperationBaseline {
    private static final int BATCH_MIN = 30;
    private static final int BATCH_MAX = 128;

    /** The first batches include the warm-up of the service, so their median is taken. */
    private static final int FIRST_BATCHES = 9;

    /** Per batch. Doubling takes at least 70 intervals. */
    private static final double RISE_MAX = 1.01;

    private static final double FALL_MAX = 1.02;
    private static final double CREEP_MAX = 1.5;

    /** The median of the maxima of such blocks is a little above the 99th percentile. */
    private static final int TAIL_BLOCK = 100;

    private static final int TAIL_BLOCKS = 9;
    private static final double TAIL_MARGIN = 1.5;

    /** Requests that usually succeed after this long are waiting for an event. */
    private static final double LONG_POLL_MILLIS = 5_000;

    final String name;

    private WeekHistory levels = new WeekHistory();
    private WeekHistory peaks = new WeekHistory();
    private final List<Double> firstBatches = new ArrayList<>(0);
    private boolean settled;
    private double levelMillis;
    private double lastBatchMillis;
    private double slowMillis;

    /** What earlier hours say about the current one. */
    private long recalledHour;

    private double anchorMillis;
    private double highMillis;

    private final float[] maxima = new float[TAIL_BLOCKS];
    private long blocks;
    private int blockSize;
    private float blockMax;
    private double tailMillis;

    private float[] batch = new float[0];
    private long batchSize;

    private Refusals refusals = new Refusals();
    private boolean hasSucceeded;
    private long failuresInRow;
    private long failingSinceMillis;

    OperationBaseline(String name) {
        this.name = name;
    }

    static OperationBaseline of(ServiceBaseline.Operation stored, long nowMillis, long unixMillis) {
        OperationBaseline baseline = new OperationBaseline(stored.getName());
        baseline.levelMillis = stored.getP95Millis();
        baseline.hasSucceeded = stored.getP95Millis() > 0 || stored.hasAnswers();
        if (stored.hasAnswers()) {
            baseline.refusals.restore(stored.getAnswers(), nowMillis);
        }
        baseline.levels = WeekHistory.of(stored.getLevels());
        baseline.peaks = WeekHistory.of(stored.getPeaks());
        baseline.tailMillis = stored.getTailMillis();
        baseline.settled = stored.hasLevels();
        if (!baseline.settled && baseline.levelMillis > 0) {
            baseline.firstBatches.add(baseline.levelMillis);
        }
        baseline.updateThreshold(unixMillis);
        return baseline;
    }

    ServiceBaseline.Operation stored() {
        ServiceBaseline.Operation.Builder stored = ServiceBaseline.Operation.newBuilder()
                .setName(name)
                .setP95Millis((float) levelMillis)
                .setTailMillis((float) tailMillis);
        return (settled ? stored.setLevels(levels.stored()).setPeaks(peaks.stored()) : stored).build();
    }

    /** Its usual rates cannot be learned again while its clients are refused. At other times, they would only be out of date. */
    ServiceBaseline.Operation storedInTrouble() {
        return stored().toBuilder().setAnswers(refusals.stored()).build();
    }

    boolean hasSucceeded() {
        return hasSucceeded;
    }

    /** A longer request is slow; 0 while there is no baseline. */
    double slowMillis() {
        return slowMillis;
    }

    /** A longer request is stalled. One that takes as long as the operation's usual cache misses is merely slow. */
    double stalledMillis() {
        return Math.max(SymptomLimits.stalledMillis(slowMillis), TAIL_MARGIN * tailMillis);
    }

    /** Whether a successful request that took this long is one of the operation's usual long polls. */
    boolean isLongPoll(double millis) {
        return tailMillis >= LONG_POLL_MILLIS
                && tailMillis > slowMillis
                && millis > tailMillis / TAIL_MARGIN
                && millis < tailMillis * TAIL_MARGIN;
    }

    void addSuccess(OptionalDouble millis, long atMillis) {
        refusals.addSuccess(atMillis);
        hasSucceeded = true;
        failuresInRow = 0;
        if (millis.isEmpty()) {
            return;
        }
        if (blockSize < TAIL_BLOCK) {
            blockSize++;
            blockMax = Math.max(blockMax, (float) millis.getAsDouble());
        }
        if (isLongPoll(millis.getAsDouble())) {
            return;
        }
        if (batchSize == batch.length && batchSize < BATCH_MAX) {
            batch = Arrays.copyOf(batch, Math.max(4, 2 * batch.length));
        }
        batch[(int) (batchSize++ % BATCH_MAX)] = (float) millis.getAsDouble();
    }

    /** Returns for how many milliseconds an operation that used to work has only failed, or 0 while that may be chance. */
    long addFailure(long atMillis) {
        failingSinceMillis = failuresInRow++ == 0 ? atMillis : failingSinceMillis;
        return hasSucceeded && failuresInRow >= SymptomLimits.FAILURES_IN_ROW_MIN ? atMillis - failingSinceMillis : 0;
    }

    /** Whether users miss it if it fails: it used to work, and is not the route that all unknown paths share. */
    boolean isInUse() {
        return hasSucceeded && !name.endsWith(LoggedRequest.OTHER_PATHS);
    }

    /** Returns whether the refusal counts as a failure. */
    boolean addRefusal(long atMillis) {
        return refusals.add(atMillis);
    }

    /** Ends an interval. The level stays as it is while the service is in trouble. Returns whether this gave the operation its first level. */
    boolean learn(long intervalMillis, long unixMillis, boolean troubled) {
        refusals.learn(intervalMillis, troubled);
        learnTail(troubled);
        boolean unknown = levelMillis == 0;
        if (batchSize >= BATCH_MIN) {
            int size = (int) Math.min(batchSize, BATCH_MAX);
            Arrays.sort(batch, 0, size);
            double p95 = Math.max(1e-3, batch[(int) (0.95 * (size - 1))]);
            batchSize = 0;
            if (unknown || !troubled) {
                follow(p95, unixMillis);
            }
            if (settled) {
                peaks.raise(unixMillis, WeekHistory.encode(Math.min(p95, lastBatchMillis)));
            }
            lastBatchMillis = p95;
        }
        updateThreshold(unixMillis);
        return unknown && levelMillis > 0;
    }

    private void learnTail(boolean troubled) {
        if (!troubled && blockSize == TAIL_BLOCK) {
            maxima[(int) (blocks++ % TAIL_BLOCKS)] = blockMax;
            float[] sorted = Arrays.copyOf(maxima, (int) Math.min(blocks, TAIL_BLOCKS));
            Arrays.sort(sorted);
            tailMillis = sorted.length > TAIL_BLOCKS / 2 ? sorted[(sorted.length - 1) / 2] : tailMillis;
        }
        if (troubled || blockSize == TAIL_BLOCK) {
            blockSize = 0;
            blockMax = 0;
        }
    }

    private void follow(double p95, long unixMillis) {
        if (settled) {
            levelMillis = Math.max(levelMillis / FALL_MAX, Math.min(levelMillis * RISE_MAX, p95));
            if (levels.get(unixMillis, 0) == 0) {
                levels.raise(unixMillis, WeekHistory.encode(levelMillis));
            }
            return;
        }
        firstBatches.add(p95);
        Collections.sort(firstBatches);
        levelMillis = firstBatches.get((firstBatches.size() - 1) / 2);
        settled = firstBatches.size() >= FIRST_BATCHES;
    }

    private void updateThreshold(long unixMillis) {
        if (recalledHour != WeekHistory.hour(unixMillis)) {
            recall(unixMillis);
        }
        double usual = Math.max(levelMillis, Math.min(highMillis, 2 * levelMillis));
        usual = anchorMillis == 0 ? usual : Math.min(usual, CREEP_MAX * anchorMillis);
        int yesterday = peaks.get(unixMillis, WeekHistory.DAY);
        int earlier = Math.max(peaks.get(unixMillis, 2 * WeekHistory.DAY), peaks.get(unixMillis, WeekHistory.WEEK));
        double recurring = WeekHistory.decode(Math.min(yesterday, earlier));
        // A level that holds all day is no peak.
        double trough = WeekHistory.decode(peaks.get(unixMillis, WeekHistory.DAY + WeekHistory.DAY / 2));
        boolean expected = recurring > SymptomLimits.slowMillis(Math.max(usual, trough));
        slowMillis = usual == 0 ? 0 : SymptomLimits.slowMillis(expected ? recurring : usual);
    }

    /** A level that one healthy hour in twenty reaches is usual at any hour. The oldest day limits the creep. */
    private void recall(long unixMillis) {
        recalledHour = WeekHistory.hour(unixMillis);
        highMillis = quantile(levels.known(unixMillis), 0.95);
        anchorMillis = Math.max(
                WeekHistory.decode(levels.oldest(unixMillis)),
                quantile(levels.known(unixMillis).limit(WeekHistory.DAY), 0.5));
    }

    private static double quantile(IntStream codes, double share) {
        int[] sorted = codes.sorted().toArray();
        return sorted.length == 0 ? 0 : WeekHistory.decode(sorted[(int) (share * (sorted.length - 1))]);
    }

    /** Forgets what was usual, so that the present becomes the new level. */
    void reset() {
        levels = new WeekHistory();
        peaks = new WeekHistory();
        firstBatches.clear();
        recalledHour = 0;
        blocks = 0;
        tailMillis = 0;
        settled = false;
        levelMillis = 0;
        slowMillis = 0;
        refusals = new Refusals();
    }
}
