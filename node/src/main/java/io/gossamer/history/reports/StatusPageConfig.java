package io.gossamer.history.reports;

import io.gossamer.config.ConfigKey;
import io.gossamer.config.ConfigSection;
import io.gossamer.config.ConfigValues;
import io.gossamer.config.value.Nearest;
import io.gossamer.config.value.Plurals;
import io.gossamer.config.value.Scalars;
import io.gossamer.config.value.ValueType;
import io.gossamer.model.Endpoint;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The {@code status_page.*} keys. */
public record StatusPageConfig(
        Optional<Endpoint> listen, String title, ZoneId timeZone, List<Site> sites, String note) {
    /** The name is required, because a target's own is often its URL. */
    public record Site(String name, String target) {}

    /** Each site costs a read of 90 days from every node that probes it. */
    private static final int SITES_MAX = 50;

    private static final ValueType<String> SHORT_TEXT =
            Scalars.text("a name of up to 100 characters", "[^\\p{Cntrl}]{1,100}");
    private static final ConfigKey<String> NAME = ConfigKey.field("name", SHORT_TEXT);
    private static final ConfigKey<String> TARGET =
            ConfigKey.field("target", Scalars.text("the name of a target", "\\S{1,128}"));

    private static final ConfigKey<Endpoint> LISTEN = ConfigKey.optional(
            "status_page.listen",
            Scalars.endpoint(7480),
            "Where this host serves the public status page, such as 127.0.0.1:7480. Unset: it serves none.");
    private static final ConfigKey<String> TITLE = ConfigKey.of(
                    "status_page.title", SHORT_TEXT, "Status", "The heading of the page.")
            .reloadable();
    private static final ConfigKey<ZoneId> TIME_ZONE = ConfigKey.of(
                    "status_page.time_zone", Scalars.timeZone(), "UTC", "The time zone of the page's days.")
            .reloadable();
    private static final ConfigKey<List<ConfigValues>> SITES = ConfigKey.of(
                    "status_page.sites",
                    Plurals.list(ConfigValues.mapping(NAME, TARGET), SITES_MAX),
                    "[]",
                    "The targets that the page shows, each under a public name.")
            .reloadable();
    private static final ConfigKey<String> NOTE = ConfigKey.optional(
                    "status_page.note", Scalars.verbatim(2000), "Plain text that is shown above the sites.")
            .reloadable();

    public static final ConfigSection<StatusPageConfig> SECTION =
            ConfigSection.of(List.of(LISTEN, TITLE, TIME_ZONE, SITES, NOTE), (values, context) -> {
                Map<String, Site> sites = new LinkedHashMap<>();
                for (ConfigValues each : values.get(SITES)) {
                    if (sites.put(each.get(NAME), new Site(each.get(NAME), each.get(TARGET))) != null) {
                        throw each.error(NAME, "is used twice").within("status_page.sites");
                    }
                }
                return new StatusPageConfig(
                        values.find(LISTEN),
                        values.get(TITLE),
                        values.get(TIME_ZONE),
                        List.copyOf(sites.values()),
                        values.find(NOTE).orElse("").strip());
            });

    /** A warning for each site whose target is not among these. */
    public List<String> missingTargets(Set<String> targets) {
        return sites.stream()
                .filter(site -> !targets.contains(site.target()))
                .map(site -> "status_page.sites names '" + site.target() + "', which is no target"
                        + Nearest.hint(site.target(), targets) + ", so the page shows it as Unknown")
                .toList();
    }

    public boolean shows(String target) {
        return sites.stream().anyMatch(site -> site.target().equals(target));
    }

    /** Registers the section. */
    public static final class Provider implements ConfigSection.Provider {
        @Override
        public ConfigSection<?> section() {
            return SECTION;
        }
    }
}
