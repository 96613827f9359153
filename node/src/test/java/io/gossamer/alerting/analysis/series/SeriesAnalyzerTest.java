package io.gossamer.alerting.analysis.series;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.gossamer.detect.latency.LatencyLimits;
import io.gossamer.detect.latency.Symptom;
import io.gossamer.proto.ForecastPoint;
import io.gossamer.proto.LevelChange;
import io.gossamer.proto.RttForecast;
import io.gossamer.proto.SavedBaseline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SeriesAnalyzerTest {
    private static final long HOUR = 3_600_000;

    private final List<LevelChange> changes = new ArrayList<>();
    private final Random random = new Random(1);
    private SeriesAnalyzer analyzer = create(false);
    private long millis = 20_000 * 24 * HOUR;
    private long stepMillis = 10_000;

    private SeriesAnalyzer create(boolean forest) {
        return new SeriesAnalyzer(() -> SeriesSettings.DEFAULT, ChangeDetector.Tuning.RTT, forest, changes::add);
    }

    private void feed(int count, double noiseMillis, IntToDoubleFunction rttMillis) {
        for (int i = 0; i < count; i++) {
            analyzer.add(
                    millis,
                    (rttMillis.applyAsDouble(i) + noiseMillis * random.nextGaussian()) / 1e3,
                    noiseMillis / 1e3,
                    0);
            millis += stepMillis;
        }
    }

    private void restart() {
        SavedBaseline saved = analyzer.rtt().save();
        analyzer = create(false);
        analyzer.rtt().restore(saved);
    }

    private Optional<String> symptom() {
        return LatencyLimits.LINKS.symptom(analyzer.report().build()).map(Symptom::label);
    }

    @Test
    void aStepHasOnsetBeforeAndAfter() {
        feed(100, 0.2, i -> i < 50 ? 80 : 130);
        assertThat(changes).singleElement().satisfies(change -> {
            assertThat(change.getIndex()).isEqualTo(50);
            assertThat(change.getDetected().getSeconds() - change.getOnset().getSeconds())
                    .isEqualTo(30);
            assertThat(change.getBeforeSeconds()).isCloseTo(0.080, within(0.001));
            assertThat(change.getAfterSeconds()).isCloseTo(0.130, within(0.001));
        });
    }

    @ParameterizedTest
    @CsvSource({"0.1, 1", "4, 0"})
    void theSameStepCountsOnlyAboveTheSeriesOwnNoise(double noise, int expected) {
        feed(400, noise, i -> i < 200 ? 80 : 83);
        assertThat(changes).hasSize(expected);
    }

    @Test
    void spikesAreNotChanges() {
        feed(500, 0.2, i -> i % 40 > 37 ? 400 : 80);
        assertThat(changes).isEmpty();
    }

    @Test
    void aLastingLevelSurvivesARestartAndThenBecomesTheBaseline() {
        feed(350, 0.2, i -> i < 50 ? 80 : 130);
        restart();
        assertThat(symptom()).contains("delay");
        feed(20, 0.2, i -> 130);
        assertThat(symptom()).contains("delay");
        feed(50, 0.2, i -> 130);
        assertThat(symptom()).isEmpty();
        assertThat(changes).extracting(LevelChange::getKind).containsExactly("up", "baseline");
        assertThat(analyzer.rtt().baseline().orElseThrow()).isCloseTo(0.130, within(0.001));
    }

    @Test
    void aChangeDuringDowntimeIsFound() {
        feed(50, 0.2, i -> 80);
        restart();
        feed(10, 0.2, i -> 130);
        assertThat(symptom()).contains("delay");
    }

    @Test
    void theEndOfADipIsNotARise() {
        feed(200, 0.2, i -> i >= 50 && i < 180 ? 40 : 80);
        assertThat(symptom()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"24, 4", "168, 2"})
    void aRecurringRiseIsExpectedAfterARestartButOnlyAtItsHour(int periodHours, int periods) {
        stepMillis = HOUR / 20;
        feed(20 * periodHours * periods, 0.2, i -> i / 20 % periodHours / 2 == 5 ? 130 : 80);
        restart();
        assertThat(analyzer.rtt().seasonal(millis + 11 * HOUR).orElseThrow()).isCloseTo(0.130, within(0.002));
        feed(90, 0.2, i -> i < 80 ? 80 : 130);
        assertThat(symptom()).contains("delay");
        feed(120, 0.2, i -> i < 110 ? 80 : 130);
        assertThat(analyzer.report().getRtt().getSeasonal()).isTrue();
        assertThat(symptom()).isEmpty();
    }

    @Test
    void aRampIsForecastBeforeItBreaches() {
        feed(50, 0.5, i -> 80);
        feed(90, 0.5, i -> 80 + i / 4.0);
        assertThat(symptom()).contains("ramp");
        RttForecast forecast = analyzer.rtt().forecast(Duration.ofMinutes(10)).orElseThrow();
        assertThat(forecast.getSecondsToThreshold()).isCloseTo(2310, within(200.0));
        ForecastPoint last = forecast.getPoints(forecast.getPointsCount() - 1);
        assertThat(last.getLowSeconds()).isBetween(0.110, 0.117);
        assertThat(last.getHighSeconds()).isBetween(0.118, 0.130);
    }

    @Test
    void theForestNoticesLossAtAnUnchangedRtt() {
        analyzer = create(true);
        feed(300, 0.5, i -> 80);
        for (int i = 0; i < 4; i++) {
            analyzer.add(millis + i * stepMillis, 0.080, 0.0005, 0.3);
        }
        assertThat(changes)
                .extracting(change -> change.getKind() + change.getIndex())
                .containsExactly("anomaly300");
    }
}
