package io.gossamer.config;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** The parts of the configuration that can be applied mesh-wide. Keys that refer to each other form one section and are replaced together. */
@NullMarked
public final class SharedSections {

    /** A key that ends in a dot stands for the reloadable keys below it. */
    private static final Map<String, List<String>> KEYS = new TreeMap<>(Map.of(
            "receivers", List.of("alerting.receivers", "alerting.route", "alerting.time_intervals"),
            "inhibit_rules", List.of("alerting.inhibit_rules"),
            "webhooks", List.of("alerting.webhooks"),
            "rules", List.of("alerting.rules"),
            "thresholds", List.of("alerting.thresholds"),
            "external_url", List.of("alerting.external_url"),
            "timers", List.of("alerting.repeat_after", "alerting.receiver_failing_after"),
            "service_alerts", List.of("tracing.alerts."),
            "redaction", List.of("tracing.redact."),
            "reports",
                    List.of(
                            "reports.availability",
                            "reports.min_coverage",
                            "reports.objectives",
                            "reports.schedules")));

    /** The section of each shared key, in document order. */
    private static final Map<ConfigKey<?>, String> SECTIONS = new LinkedHashMap<>();

    static {
        KEYS.put("opinion", List.of("alerting.opinion."));
        KEYS.put("oidc", List.of("api.oidc"));
        KEYS.put("status_page", List.of("status_page.title", "status_page.time_zone", "status_page.sites"));
        KEYS.put("status_note", List.of("status_page.note"));
        KEYS.put("remote_write", List.of("metrics.remote_write"));
        KEYS.put("rule_groups", List.of(RuleFiles.KEY));
        KEYS.put("objectives", List.of(RuleFiles.OBJECTIVES_KEY));
        KEYS.put("scrape_configs", List.of("metrics.global", "metrics.scrape_configs"));
        for (ConfigKey<?> key : ConfigRegistry.INSTALLED.writable()) {
            KEYS.forEach((section, paths) -> {
                if (paths.stream()
                        .anyMatch(path -> path.endsWith(".")
                                ? key.isReloadable() && key.path().startsWith(path)
                                : path.equals(key.path()))) {
                    SECTIONS.put(key, section);
                }
            });
        }
    }

    private SharedSections() {}

    public static List<String> names() {
        return List.copyOf(KEYS.keySet());
    }

    /** Empty for a key that stays with each host. */
    static Optional<String> of(ConfigKey<?> key) {
        return Optional.ofNullable(SECTIONS.get(key));
    }

    /** The keys of these sections, in document order. */
    static List<ConfigKey<?>> keys(Collection<String> sections) {
        return SECTIONS.entrySet().stream()
                .filter(entry -> sections.contains(entry.getValue()))
                .<ConfigKey<?>>map(Map.Entry::getKey)
                .toList();
    }
}
