package io.gossamer.promql;

import io.gossamer.promql.model.Formats;
import io.gossamer.promql.syntax.Expr;
import io.gossamer.promql.syntax.QueryException;
import java.util.Arrays;
import java.util.function.Consumer;

/** {@code limit_ratio}: keeps the series whose hash falls into a share of all hashes, from the other end if the ratio is negative. */
final class RatioSample implements Reducer {
    private final double[] ratios;
    private final SeriesSet kept;

    RatioSample(Evaluation evaluation, Expr parameter, double[] ratios) {
        for (double ratio : ratios) {
            if (Double.isNaN(ratio)) {
                throw QueryException.execution("Ratio value is NaN");
            }
        }
        for (double extreme : new double[] {
            Arrays.stream(ratios).max().orElse(0), Arrays.stream(ratios).min().orElse(0)
        }) {
            if (Math.abs(extreme) > 1) {
                evaluation.warn(
                        parameter,
                        "ratio value should be between -1 and 1, got " + Formats.general(extreme) + ", capping to "
                                + Formats.general(Math.signum(extreme)));
            }
        }
        this.ratios = ratios;
        kept = new SeriesSet(evaluation);
    }

    @Override
    public void add(StepSeries series) {
        double position = (series.labels.fingerprint() >>> 11) * 0x1p-53;
        for (int step = 0; step < ratios.length; step++) {
            if (ratios[step] >= 0 ? position >= ratios[step] : position < 1 + ratios[step]) {
                series.remove(step);
            }
        }
        kept.accept(series);
    }

    @Override
    public void finish(Consumer<StepSeries> sink) {
        kept.toList().forEach(sink);
    }
}
