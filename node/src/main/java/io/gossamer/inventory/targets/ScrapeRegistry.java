package io.gossamer.inventory.targets;

import io.gossamer.config.ConfigKey;
import io.gossamer.core.outbound.ClientTls;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Takes the scrape targets of other collectors, before the daemon starts. */
public interface ScrapeRegistry {
    /**
     * @param settings its other fields, as in {@code scrape_configs}
     * @param tls takes the place of {@code tls_config}
     */
    record Job(String name, Supplier<Map<String, Object>> settings, Discovery targets, Optional<ClientTls> tls) {}

    void addDiscovery(ConfigKey<?> key, Discovery.Factory factory);

    void addJob(Job job);
}
