package io.gossamer.inventory.targets;

import io.gossamer.config.ConfigKey;
import java.util.Map;
import java.util.function.Supplier;

/** Takes the scrape targets of other collectors, before the daemon starts. */
public interface ScrapeRegistry {
    /** @param settings its other fields, as in {@code scrape_configs} */
    record Job(String name, Supplier<Map<String, Object>> settings, Discovery targets) {}

    void addDiscovery(ConfigKey<?> key, Discovery.Factory factory);

    void addJob(Job job);
}
