package io.gossamer.metrics.export;

import io.gossamer.config.ConfigKey;
import io.gossamer.config.ConfigSection;
import io.gossamer.config.ConfigValues;
import io.gossamer.config.value.HttpHeaders;
import io.gossamer.config.value.Plurals;
import io.gossamer.config.value.Quantity;
import io.gossamer.config.value.Scalars;
import io.gossamer.metrics.client.ScrapeAccess;
import io.gossamer.metrics.scrape.RelabelRule;
import io.gossamer.text.Url;
import java.net.URL;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The destinations of remote write, by name. */
public record RemoteWriteConfig(Map<String, Destination> destinations) {
    private static final int DESTINATIONS_MAX = 8;

    private static final ConfigKey<String> NAME = ConfigKey.field("name", Scalars.line(), "default");
    private static final ConfigKey<Url> URL = ConfigKey.field("url", Scalars.url());
    private static final ConfigKey<Duration> TIMEOUT =
            ConfigKey.field("remote_timeout", Quantity.duration("1s", "10m"), "30s");
    private static final ConfigKey<Map<String, String>> HEADERS = ConfigKey.field("headers", new HttpHeaders(), "{}");
    private static final ConfigKey<Boolean> HISTOGRAMS =
            ConfigKey.field("send_native_histograms", Scalars.toggle(), "true");
    private static final ConfigKey<List<ConfigValues>> RELABEL =
            ConfigKey.field("write_relabel_configs", RelabelRule.LIST, "[]");

    private static final ConfigKey<List<ConfigValues>> ENTRIES = ConfigKey.of(
                    "metrics.remote_write",
                    Plurals.list(
                            ScrapeAccess.mappingWith(NAME, URL, TIMEOUT, HEADERS, HISTOGRAMS, RELABEL),
                            DESTINATIONS_MAX),
                    "[]",
                    "Stores that get every sample too, in the form of Prometheus' remote_write.")
            .reloadable();

    public static final ConfigSection<RemoteWriteConfig> SECTION =
            ConfigSection.of(List.of(ENTRIES), (values, context) -> {
                Map<String, Destination> byName = new TreeMap<>();
                for (ConfigValues entry : values.get(ENTRIES)) {
                    Destination destination = new Destination(
                            entry.get(URL),
                            entry.get(TIMEOUT),
                            entry.get(HEADERS),
                            entry.get(HISTOGRAMS),
                            // Unlike Prometheus, because configurations of 0.5 rely on it.
                            ScrapeAccess.read(entry, /* proxyFromEnvironment= */ true),
                            RelabelRule.read(entry.get(RELABEL)));
                    if (byName.put(entry.get(NAME), destination) != null) {
                        throw entry.error(NAME, "must differ between destinations")
                                .within(ENTRIES.path());
                    }
                }
                return new RemoteWriteConfig(byName);
            });

    /** One entry of {@code remote_write}. */
    public record Destination(
            Url url,
            Duration timeout,
            Map<String, String> headers,
            boolean histograms,
            ScrapeAccess access,
            List<RelabelRule> rules) {
        /** Without credentials. */
        @Override
        public String toString() {
            return url.origin();
        }
    }

    /** Registers the section. */
    public static final class Provider implements ConfigSection.Provider {
        @Override
        public ConfigSection<?> section() {
            return SECTION;
        }
    }
}
