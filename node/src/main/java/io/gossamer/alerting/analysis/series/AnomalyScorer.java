package io.gossamer.alerting.analysis.series;

import com.amazon.randomcutforest.RandomCutForest;
import java.util.OptionalDouble;
import java.util.Random;

/** Scores how unusual a combination of RTT, jitter and loss is for one series, with a random cut forest. Usual windows score about 1 or less. */
final class AnomalyScorer {
    private static final double THRESHOLD = 1.5;
    /** So many high scores in a row are an anomaly. */
    static final int RUN = 3;

    private static final int QUIET_SAMPLES = 30;
    private static final double RESOLUTION = 0.02;

    private final RandomCutForest forest = RandomCutForest.builder()
            .dimensions(3)
            .numberOfTrees(20)
            .sampleSize(128)
            .outputAfter(32)
            .timeDecay(1.0 / 2000)
            .randomSeed(1)
            .build();
    private final Random dither = new Random(1);
    private OptionalDouble score = OptionalDouble.empty();
    private int run;
    private int quiet;

    /** Returns true when this sample confirms a new anomaly. */
    boolean add(double rtt, double jitter, double loss) {
        // Cuts are drawn in proportion to each dimension's range, so all three are shares. Dither hides differences too
        // small to matter.
        double scale = rtt + 0.005;
        float[] point = {dithered(Math.log(scale)), dithered(jitter / scale), dithered(loss)};
        if (forest.isOutputReady()) {
            score = OptionalDouble.of(forest.getAnomalyScore(point));
        }
        forest.update(point);
        run = score.orElse(0) > THRESHOLD ? run + 1 : 0;
        quiet = Math.max(0, quiet - 1);
        if (run != RUN || quiet > 0) {
            return false;
        }
        quiet = QUIET_SAMPLES;
        return true;
    }

    private float dithered(double value) {
        return (float) (value + RESOLUTION * dither.nextDouble());
    }

    /** Of the newest sample; absent until the forest has seen 32. */
    OptionalDouble score() {
        return score;
    }
}
