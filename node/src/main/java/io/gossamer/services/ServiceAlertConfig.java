package io.gossamer.services;

import io.gossamer.config.ConfigKey;
import io.gossamer.config.ConfigSection;
import io.gossamer.config.ConfigValues;
import io.gossamer.config.value.Plurals;
import io.gossamer.config.value.Quantity;
import io.gossamer.config.value.Scalars;
import io.gossamer.text.Severities;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Settings of service alerts.
 *
 * @param services thresholds by service name
 * @param holdForSet whether the user chose {@code holdFor}; otherwise the wait before an alert follows the evidence
 * @param severitySet whether the user chose {@code severity}; otherwise an incident's severity follows its impact
 * @param requestsMinSet whether the user chose {@code requestsMin}; otherwise enough evidence alerts at any rate of requests
 */
public record ServiceAlertConfig(
        boolean enabled,
        Duration interval,
        Duration holdFor,
        String severity,
        int requestsMin,
        Thresholds defaults,
        Map<String, Thresholds> services,
        boolean holdForSet,
        boolean severitySet,
        boolean requestsMinSet) {
    /** The evaluation window, in intervals. */
    static final int WINDOW_INTERVALS = 6;

    /**
     * @param latency a longer request is slow; zero compares each operation with its own baseline
     * @param errorRatioSet whether the user chose {@code errorRatio}; otherwise a smaller share alerts too if it is far above the usual one
     * @param slowRatioSet the same of {@code slowRatio}
     */
    public record Thresholds(
            double errorRatio, double slowRatio, Duration latency, boolean errorRatioSet, boolean slowRatioSet) {
        /** Many workers always fail some jobs, so only a rise or a majority counts unless the user has set a limit. */
        Thresholds forJobs() {
            return errorRatioSet ? this : new Thresholds(0.5, slowRatio, latency, false, slowRatioSet);
        }
    }

    private static final ConfigKey<Boolean> ENABLED = ConfigKey.of(
                    "tracing.alerts.enabled",
                    Scalars.toggle(),
                    "true",
                    "Raise service_errors, service_latency and service_absent alerts.")
            .reloadable();
    private static final ConfigKey<Duration> INTERVAL = ConfigKey.of(
            "tracing.alerts.interval",
            Quantity.duration("1s", "5m"),
            "10s",
            "Six intervals form the window. Keep it above the exporters' batch delay, and the same on every node.");
    private static final ConfigKey<Duration> FOR = ConfigKey.optional(
                    "tracing.alerts.for",
                    Quantity.duration("0s", "24h"),
                    "How long a condition must hold to fire, and be over to resolve. Unset, it fires by the evidence and resolves after 1m.")
            .reloadable();
    private static final ConfigKey<String> SEVERITY = ConfigKey.optional(
                    "tracing.alerts.severity",
                    Scalars.word(Severities.NAMES),
                    "Severity of service alerts. Unset, it follows what users lose.")
            .reloadable();
    private static final ConfigKey<Integer> REQUESTS_MIN = ConfigKey.optional(
                    "tracing.alerts.requests_min",
                    Scalars.whole(1, 1_000_000),
                    "A service with fewer requests in the window raises no alert. Unset, it does once the evidence is enough.")
            .reloadable();
    private static final ConfigKey<Double> ERROR_RATIO = ConfigKey.optional(
                    "tracing.alerts.error_ratio",
                    Quantity.ratio(0, 1),
                    "Alert when more than this share of requests fails. Unset, that is 5%, or a smaller share that is far above the usual one.")
            .reloadable();
    private static final ConfigKey<Double> SLOW_RATIO = ConfigKey.optional(
                    "tracing.alerts.slow_ratio",
                    Quantity.ratio(0, 1),
                    "Alert when more than this share of requests is slow. Unset, that is 10%, or a smaller share that is very slow.")
            .reloadable();
    private static final ConfigKey<Duration> LATENCY = ConfigKey.of(
                    "tracing.alerts.latency",
                    Quantity.duration("0s", "24h"),
                    "0s",
                    "A longer request is slow. 0s: twice its operation's usual p95, and at least 50 ms above it.")
            .reloadable();
    private static final ConfigKey<Double> OWN_ERROR_RATIO = ConfigKey.field("error_ratio", Quantity.ratio(0, 1));
    private static final ConfigKey<Double> OWN_SLOW_RATIO = ConfigKey.field("slow_ratio", Quantity.ratio(0, 1));
    private static final ConfigKey<Duration> OWN_LATENCY = ConfigKey.field("latency", Quantity.duration("0s", "24h"));
    private static final ConfigKey<Map<String, ConfigValues>> SERVICES = ConfigKey.of(
                    "tracing.alerts.services",
                    Plurals.map(".{1,256}", 1_000, ConfigValues.mapping(OWN_ERROR_RATIO, OWN_SLOW_RATIO, OWN_LATENCY)),
                    "{}",
                    "Thresholds per service: {checkout: {latency: 300ms, error_ratio: 1%}}.")
            .reloadable();

    public static final ConfigSection<ServiceAlertConfig> SECTION = ConfigSection.of(
            List.of(ENABLED, INTERVAL, FOR, SEVERITY, REQUESTS_MIN, ERROR_RATIO, SLOW_RATIO, LATENCY, SERVICES),
            (values, context) -> {
                Thresholds defaults = new Thresholds(
                        values.find(ERROR_RATIO).orElse(0.05),
                        values.find(SLOW_RATIO).orElse(0.1),
                        values.get(LATENCY),
                        values.isSet(ERROR_RATIO),
                        values.isSet(SLOW_RATIO));
                Map<String, Thresholds> services = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
                values.get(SERVICES)
                        .forEach((name, own) -> services.put(
                                name,
                                new Thresholds(
                                        own.find(OWN_ERROR_RATIO).orElse(defaults.errorRatio()),
                                        own.find(OWN_SLOW_RATIO).orElse(defaults.slowRatio()),
                                        own.find(OWN_LATENCY).orElse(defaults.latency()),
                                        own.isSet(OWN_ERROR_RATIO) || defaults.errorRatioSet(),
                                        own.isSet(OWN_SLOW_RATIO) || defaults.slowRatioSet())));
                return new ServiceAlertConfig(
                        values.get(ENABLED),
                        values.get(INTERVAL),
                        values.find(FOR).orElse(Duration.ofMinutes(1)),
                        values.find(SEVERITY).orElse("warning"),
                        values.find(REQUESTS_MIN).orElse(20),
                        defaults,
                        Collections.unmodifiableMap(services),
                        values.isSet(FOR),
                        values.isSet(SEVERITY),
                        values.isSet(REQUESTS_MIN));
            });

    public Thresholds thresholds(String service) {
        return services.getOrDefault(service, defaults);
    }

    public Duration window() {
        return interval.multipliedBy(WINDOW_INTERVALS);
    }

    /** The time over which requests are counted together. */
    public Duration step() {
        return interval.dividedBy(SymptomLimits.STEPS_PER_INTERVAL);
    }

    /** Registers the section. */
    public static final class Provider implements ConfigSection.Provider {
        @Override
        public ConfigSection<?> section() {
            return SECTION;
        }
    }
}
