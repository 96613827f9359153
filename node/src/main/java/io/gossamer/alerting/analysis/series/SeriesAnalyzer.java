package io.gossamer.alerting.analysis.series;

import com.google.protobuf.util.Timestamps;
import io.gossamer.detect.latency.Symptom;
import io.gossamer.proto.LevelChange;
import io.gossamer.proto.SeriesReport;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** All detectors for one link, target or file. The daemon feeds it windows, and {@code gossamer analyze} feeds it rows. */
public final class SeriesAnalyzer {
    private static final int OUTAGE_SAMPLES = 4;
    private static final int REMEMBERED = 96;

    private final Consumer<LevelChange> listener;
    private final LevelTracker rtt;
    private final LevelTracker jitter;
    private final Optional<AnomalyScorer> forest;
    /** The index of each recent sample that had an RTT, and of each that had a jitter. */
    private final Samples answered = new Samples(REMEMBERED);

    private final Samples jittered = new Samples(REMEMBERED);

    private int index = -1;
    private long nowMillis;
    private int unanswered;
    private long unansweredSince;

    /** The listener's changes carry the index of their first sample. */
    public SeriesAnalyzer(
            Supplier<SeriesSettings> settings,
            ChangeDetector.Tuning tuning,
            boolean withForest,
            Consumer<LevelChange> listener) {
        this.listener = listener;
        this.rtt = new LevelTracker("rtt", tuning, settings, (change, age) -> emit(change, (int) answered.value(age)));
        this.jitter = new LevelTracker(
                "jitter",
                ChangeDetector.Tuning.JITTER,
                settings,
                (change, age) -> emit(change, (int) jittered.value(age)));
        this.forest = withForest ? Optional.of(new AnomalyScorer()) : Optional.empty();
    }

    /** Adds a sample. The RTT is NaN if there was no reply, and the jitter is NaN if unknown. */
    public void add(long millis, double rttSeconds, double jitterSeconds, double lossRatio) {
        index++;
        nowMillis = millis;
        if (Double.isNaN(rttSeconds)) {
            unansweredSince = unanswered == 0 ? millis : unansweredSince;
            if (++unanswered == OUTAGE_SAMPLES && answered.size() > 0) {
                emit(notice("replies", "stopped", unansweredSince, "Replies stopped"), index - OUTAGE_SAMPLES + 1);
            }
            return;
        }
        if (unanswered >= OUTAGE_SAMPLES) {
            emit(
                    notice("replies", "resumed", millis, "Replies resumed at " + Symptom.millis(rttSeconds))
                            .setAfterSeconds(rttSeconds),
                    index);
        }
        unanswered = 0;
        answered.add(millis, index);
        rtt.add(millis, rttSeconds);
        if (!Double.isNaN(jitterSeconds)) {
            jittered.add(millis, index);
            jitter.add(millis, jitterSeconds);
        }
        double variation = Double.isNaN(jitterSeconds) ? jitter.baseline().orElse(0) : jitterSeconds;
        if (forest.isPresent() && forest.get().add(rttSeconds, variation, lossRatio)) {
            String text = String.format(
                    Locale.ROOT,
                    "Anomaly score %.1f: RTT %s, jitter %s, loss %.0f%%",
                    anomalyScore().orElse(0),
                    Symptom.millis(rttSeconds),
                    Symptom.millis(variation),
                    100 * lossRatio);
            emit(notice("anomaly", "anomaly", answered.time(AnomalyScorer.RUN - 1), text), (int)
                    answered.value(AnomalyScorer.RUN - 1));
        }
    }

    private static LevelChange.Builder notice(String metric, String kind, long onsetMillis, String text) {
        return LevelChange.newBuilder()
                .setMetric(metric)
                .setKind(kind)
                .setOnset(Timestamps.fromMillis(onsetMillis))
                .setText(text);
    }

    private void emit(LevelChange.Builder change, int onsetIndex) {
        listener.accept(change.setIndex(onsetIndex)
                .setDetected(Timestamps.fromMillis(nowMillis))
                .build());
    }

    public LevelTracker rtt() {
        return rtt;
    }

    public LevelTracker jitter() {
        return jitter;
    }

    public boolean hasForest() {
        return forest.isPresent();
    }

    public OptionalDouble anomalyScore() {
        return forest.map(AnomalyScorer::score).orElse(OptionalDouble.empty());
    }

    /** The current excursions and baseline. */
    public SeriesReport.Builder report() {
        SeriesReport.Builder report = SeriesReport.newBuilder()
                .setLearning(rtt.baseline().isEmpty())
                .setBaselineSeconds(rtt.baseline().orElse(0))
                .setAdopted(rtt.hasJustAdopted() || jitter.hasJustAdopted());
        rtt.excursion().ifPresent(report::setRtt);
        jitter.excursion().ifPresent(report::setJitter);
        return report;
    }
}
