package io.gossamer.metrics.scrape;

import io.gossamer.config.ConfigKey;
import io.gossamer.config.ConfigValues;
import io.gossamer.config.value.Plurals;
import io.gossamer.config.value.Quantity;
import io.gossamer.config.value.RawValue;
import io.gossamer.config.value.Scalars;
import io.gossamer.config.value.ValueType;
import io.gossamer.core.outbound.ClientTls;
import io.gossamer.inventory.targets.DiscoveryType;
import io.gossamer.inventory.targets.TargetGroup;
import io.gossamer.metrics.client.ProxySettings;
import io.gossamer.metrics.client.ScrapeAccess;
import io.gossamer.network.targets.spec.VantageRule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One entry of {@code scrape_configs}.
 *
 * @param nodes the nodes that take part in the job
 * @param sampleLimit zero for none
 */
record ScrapeJob(
        String name,
        VantageRule nodes,
        Duration interval,
        Duration timeout,
        String scheme,
        String path,
        Map<String, List<String>> parameters,
        boolean honorLabels,
        boolean honorTimestamps,
        boolean followRedirects,
        int sampleLimit,
        ScrapeAccess access,
        List<TargetGroup> groups,
        List<Discoveries.Entry> discoveries,
        List<RelabelRule> targetRules,
        List<RelabelRule> metricRules) {
    private static final int JOBS_MAX = 2_000;
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);

    static final ConfigKey<Duration> EVALUATION_INTERVAL =
            ConfigKey.field("evaluation_interval", Quantity.duration("1s", "1d"));
    static final ConfigKey<Map<String, String>> EXTERNAL_LABELS =
            ConfigKey.field("external_labels", Plurals.map(".{1,200}", 64, Scalars.line()));

    private static final ConfigKey<String> NAME = ConfigKey.field("job_name", Scalars.line());
    private static final ConfigKey<VantageRule> NODES = ConfigKey.field(
            "nodes",
            Scalars.of(
                    "all, tag=KEY=VALUE, zone=PATH or node=NAME",
                    VantageRule::parse,
                    rule -> Scalars.quote(rule.text())),
            "all");
    private static final ConfigKey<Duration> INTERVAL =
            ConfigKey.field("scrape_interval", Quantity.duration("1s", "1d"), "1m");
    private static final ConfigKey<Duration> TIMEOUT =
            ConfigKey.field("scrape_timeout", Quantity.duration("100ms", "1d"));
    private static final ConfigKey<String> SCHEME =
            ConfigKey.field("scheme", Scalars.word(List.of("http", "https")), "http");
    private static final ConfigKey<String> PATH = ConfigKey.field("metrics_path", Scalars.line(), "/metrics");
    private static final ConfigKey<Map<String, List<String>>> PARAMETERS = ConfigKey.field(
            "params", Plurals.map(".{1,200}", 64, Plurals.list(Scalars.verbatim(Scalars.TEXT_MAX))), "{}");
    private static final ConfigKey<Boolean> HONOR_LABELS = ConfigKey.field("honor_labels", Scalars.toggle(), "false");
    private static final ConfigKey<Boolean> HONOR_TIMESTAMPS =
            ConfigKey.field("honor_timestamps", Scalars.toggle(), "true");
    private static final ConfigKey<Boolean> FOLLOW_REDIRECTS =
            ConfigKey.field("follow_redirects", Scalars.toggle(), "true");
    private static final ConfigKey<Integer> SAMPLE_LIMIT =
            ConfigKey.field("sample_limit", Scalars.whole(0, 10_000_000), "0");
    private static final ConfigKey<List<ConfigValues>> STATIC =
            ConfigKey.field("static_configs", TargetGroup.LIST, "[]");
    private static final List<DiscoveryType> DISCOVERIES = DiscoveryType.all();
    private static final ConfigKey<List<ConfigValues>> RELABEL =
            ConfigKey.field("relabel_configs", RelabelRule.LIST, "[]");
    private static final ConfigKey<List<ConfigValues>> METRIC_RELABEL =
            ConfigKey.field("metric_relabel_configs", RelabelRule.LIST, "[]");

    private static final List<ConfigKey<?>> FIELDS = List.of(
            NAME,
            NODES,
            INTERVAL,
            TIMEOUT,
            SCHEME,
            PATH,
            PARAMETERS,
            HONOR_LABELS,
            HONOR_TIMESTAMPS,
            FOLLOW_REDIRECTS,
            SAMPLE_LIMIT,
            ScrapeAccess.BASIC_AUTH,
            ScrapeAccess.AUTHORIZATION,
            ScrapeAccess.BEARER_TOKEN,
            ScrapeAccess.BEARER_TOKEN_FILE,
            ScrapeAccess.TLS,
            ProxySettings.PROXY_URL,
            ProxySettings.NO_PROXY,
            ProxySettings.FROM_ENVIRONMENT,
            STATIC,
            RELABEL,
            METRIC_RELABEL);

    static final ValueType<List<ConfigValues>> LIST = Plurals.list(
            ConfigValues.mapping(
                    Stream.concat(FIELDS.stream(), DISCOVERIES.stream().map(DiscoveryType::key))
                            .toArray(ConfigKey<?>[]::new)),
            JOBS_MAX);

    /** The last two are for rules. Prometheus' queries do not see external labels either. */
    static final ValueType<ConfigValues> GLOBAL =
            ConfigValues.mapping(INTERVAL, TIMEOUT, SAMPLE_LIMIT, EVALUATION_INTERVAL, EXTERNAL_LABELS);

    static ScrapeJob withDefaults(String name) {
        RawValue.Place place = RawValue.Place.DEFAULT;
        RawValue job = new RawValue.Mapping(Map.of(NAME.path(), new RawValue.Scalar(name, place)), place);
        try {
            return read(LIST.read(new RawValue.Sequence(List.of(job), place)), Optional.empty())
                    .get(0);
        } catch (ValueType.WrongValueException e) {
            throw new IllegalArgumentException(e);
        }
    }

    static List<ScrapeJob> read(List<ConfigValues> entries, Optional<ConfigValues> global)
            throws ValueType.WrongValueException {
        Map<String, ScrapeJob> jobs = new LinkedHashMap<>();
        for (ConfigValues entry : entries) {
            if (jobs.put(entry.get(NAME), read(entry, global.orElse(entry))) != null) {
                throw entry.error(NAME, "is used by another job too");
            }
        }
        return List.copyOf(jobs.values());
    }

    private static ScrapeJob read(ConfigValues entry, ConfigValues global) throws ValueType.WrongValueException {
        Duration interval = (entry.isSet(INTERVAL) ? entry : global).get(INTERVAL);
        Duration timeout = entry.find(TIMEOUT)
                .orElse(Collections.min(List.of(interval, global.find(TIMEOUT).orElse(DEFAULT_TIMEOUT))));
        if (timeout.compareTo(interval) > 0) {
            throw entry.error(TIMEOUT, "must not be longer than scrape_interval");
        }
        List<Discoveries.Entry> discoveries = new ArrayList<>();
        for (DiscoveryType type : DISCOVERIES) {
            for (ConfigValues source : entry.get(type.key())) {
                type.check(source);
                discoveries.add(new Discoveries.Entry(type.key().path(), source));
            }
        }
        return new ScrapeJob(
                entry.get(NAME),
                entry.get(NODES),
                interval,
                timeout,
                entry.get(SCHEME),
                entry.get(PATH),
                entry.get(PARAMETERS),
                entry.get(HONOR_LABELS),
                entry.get(HONOR_TIMESTAMPS),
                entry.get(FOLLOW_REDIRECTS),
                (entry.isSet(SAMPLE_LIMIT) ? entry : global).get(SAMPLE_LIMIT),
                ScrapeAccess.read(entry),
                TargetGroup.read(entry.get(STATIC)),
                List.copyOf(discoveries),
                RelabelRule.read(entry.get(RELABEL)),
                RelabelRule.read(entry.get(METRIC_RELABEL)));
    }

    ScrapeJob withTls(Optional<ClientTls> tls) {
        return new ScrapeJob(
                name,
                nodes,
                interval,
                timeout,
                scheme,
                path,
                parameters,
                honorLabels,
                honorTimestamps,
                followRedirects,
                sampleLimit,
                access.withTls(tls),
                groups,
                discoveries,
                targetRules,
                metricRules);
    }
}
