package io.gossamer.alerting.analysis;

import io.gossamer.config.ConfigKey;
import io.gossamer.config.ConfigSection;
import io.gossamer.config.value.Quantity;
import io.gossamer.config.value.Scalars;
import io.gossamer.detect.locate.Localiser;
import java.time.Duration;
import java.util.List;

/** The {@code analysis} section. */
public record AnalysisConfig(String localiser, Duration adoptAfter, boolean anomalyScores, boolean routeSurvey) {
    private static final ConfigKey<String> LOCALISER = ConfigKey.of(
                    "analysis.localiser",
                    Scalars.word(Localiser.NAMES),
                    "statistical",
                    "How suspects are ranked; see docs/analysis.md.")
            .reloadable();
    private static final ConfigKey<Duration> ADOPT_AFTER = ConfigKey.of(
                    "analysis.adopt_after",
                    Quantity.duration("1m", "30d"),
                    "1h",
                    "A new RTT or jitter level that is steady for this long becomes the baseline.")
            .reloadable();
    private static final ConfigKey<Boolean> ANOMALY_SCORES = ConfigKey.of(
            "analysis.anomaly_scores", Scalars.toggle(), "true", "Score each window with a random cut forest.");
    private static final ConfigKey<Boolean> ROUTE_SURVEY = ConfigKey.of(
                    "analysis.route_survey",
                    Scalars.toggle(),
                    "true",
                    "Trace each probe flow in the background, so that alerts can name a router.")
            .reloadable();

    public static final ConfigSection<AnalysisConfig> SECTION = ConfigSection.of(
            List.of(LOCALISER, ADOPT_AFTER, ANOMALY_SCORES, ROUTE_SURVEY),
            (values, context) -> new AnalysisConfig(
                    values.get(LOCALISER),
                    values.get(ADOPT_AFTER),
                    values.get(ANOMALY_SCORES),
                    values.get(ROUTE_SURVEY)));

    /** Registers the section. */
    public static final class Provider implements ConfigSection.Provider {
        @Override
        public ConfigSection<?> section() {
            return SECTION;
        }
    }
}
