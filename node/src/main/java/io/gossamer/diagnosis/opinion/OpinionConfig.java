package io.gossamer.diagnosis.opinion;

import io.gossamer.config.ConfigKey;
import io.gossamer.config.ConfigSection;
import io.gossamer.config.value.Quantity;
import io.gossamer.config.value.Scalars;
import io.gossamer.text.Url;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Settings of the second opinion. Without a URL, it is off. */
public record OpinionConfig(
        Optional<Url> url, String model, Optional<String> token, int requestsPerHour, Duration timeout) {
    private static final ConfigKey<Url> URL = ConfigKey.optional(
                    "alerting.opinion.url",
                    Scalars.url(),
                    "An OpenAI-compatible endpoint that is asked for a second opinion on each incident, such as http://localhost:11434/v1.")
            .asSecret()
            .reloadable();
    private static final ConfigKey<String> MODEL = ConfigKey.optional(
                    "alerting.opinion.model",
                    Scalars.text("a model's name, of up to 100 characters", "[\\w.:/@+-]{1,100}"),
                    "The model to ask there.")
            .reloadable();
    private static final ConfigKey<String> TOKEN = ConfigKey.optional(
                    "alerting.opinion.bearer_token", Scalars.line(), "The endpoint's API key.")
            .asSecret()
            .reloadable();
    private static final ConfigKey<Integer> BUDGET = ConfigKey.of(
                    "alerting.opinion.requests_per_hour",
                    Scalars.whole(1, 1_000),
                    "20",
                    "Further incidents get no opinion.")
            .reloadable();
    private static final ConfigKey<Duration> TIMEOUT = ConfigKey.of(
                    "alerting.opinion.timeout",
                    Quantity.duration("1s", "10m"),
                    "2m",
                    "How long the model may take. No page waits for it.")
            .reloadable();

    public static final ConfigSection<OpinionConfig> SECTION =
            ConfigSection.of(List.of(URL, MODEL, TOKEN, BUDGET, TIMEOUT), (values, context) -> {
                if (values.find(URL).isPresent() && values.find(MODEL).isEmpty()) {
                    throw values.error(URL, "needs alerting.opinion.model");
                }
                return new OpinionConfig(
                        values.find(URL),
                        values.find(MODEL).orElse(""),
                        values.find(TOKEN),
                        values.get(BUDGET),
                        values.get(TIMEOUT));
            });

    /** Registers the section. */
    public static final class Provider implements ConfigSection.Provider {
        @Override
        public ConfigSection<?> section() {
            return SECTION;
        }
    }
}
