package io.gossamer.config;

import static io.gossamer.config.ConfigSchema.*;

import io.gossamer.config.GossamerConfig.Ports;
import io.gossamer.config.LoadedConfig.Setting;
import io.gossamer.config.value.RawValue;
import io.gossamer.config.value.RawValue.Place;
import io.gossamer.config.value.ValueType.WrongValueException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Reads every key's value by its type, fills in defaults, checks what hangs together, and builds the record tree. */
final class ConfigBinding {
    private final ConfigRegistry registry;
    private final Problems problems;
    private final List<String> warnings;
    private final ConfigValues values;

    ConfigBinding(ConfigRegistry registry, Map<String, RawValue> raw, Problems problems, List<String> warnings) {
        this.registry = registry;
        this.problems = problems;
        this.warnings = warnings;
        this.values = new ConfigValues(registry.declared(), raw, Place.DEFAULT, problems::add);
    }

    /** {@code notices} are printed at startup and by {@code config check}; unlike warnings, they do not appear in {@code status}. */
    LoadedConfig bind(HostDefaults host, List<String> notices) throws ConfigException {
        values.setIfAbsent(NODE_NAME, host::nodeName);
        values.setIfAbsent(NODE_DATA_DIR, () -> host.dataDir(get(NODE_NAME), notices));
        problems.throwIfAny(warnings);
        GossamerConfig core = tree(FeatureSettings.DEFAULTS);
        new ConfigCoherence(core, values::place, problems, notices).check();
        Map<ConfigSection<?>, Object> sections = new LinkedHashMap<>();
        for (ConfigSection<?> section : registry.sections()) {
            try {
                sections.put(section, section.bind(values, new FeatureSettings.Binding(core, warnings)));
            } catch (WrongValueException wrong) {
                problems.add(wrong);
            }
        }
        problems.throwIfAny(warnings);
        List<Setting> settings = registry.writable().stream()
                .map(key -> new Setting(key.path(), values.show(key, true), LoadedConfig.originText(values.place(key))))
                .toList();
        return new LoadedConfig(
                tree(new FeatureSettings(sections, values, warnings)),
                Stream.concat(warnings.stream(), notices.stream()).toList(),
                settings);
    }

    private <T> T get(ConfigKey<T> key) {
        return values.find(key).orElseThrow();
    }

    private GossamerConfig tree(FeatureSettings features) {
        return new GossamerConfig(
                node(),
                network(),
                membership(),
                new GossamerConfig.Probe(
                        get(PROBE_PERIOD),
                        get(PROBE_TIMEOUT),
                        get(PROBE_FULL_MESH),
                        get(PROBE_DEGREE),
                        get(PROBE_DEGRADED),
                        get(PROBE_WINDOW),
                        get(PROBE_KERNEL_STAMPS),
                        get(PROBE_DSCP),
                        get(PROBE_CLASSES),
                        new GossamerConfig.Authentication(get(PROBE_AUTHENTICATION), get(PROBE_KEY)),
                        get(PROBE_BUDGET)),
                new GossamerConfig.Bandwidth(get(BANDWIDTH_PASSIVE), get(BANDWIDTH_PORT), get(BANDWIDTH_THROUGHPUT)),
                new GossamerConfig.History(
                        get(HISTORY_RETENTION), get(HISTORY_FLUSH), get(HISTORY_DISK_FREE), get(HISTORY_SPOOL)),
                new GossamerConfig.Raft(
                        get(RAFT_FOUNDERS), get(RAFT_ELECTION_MIN), get(RAFT_ELECTION_MAX), get(RAFT_REPLACE)),
                new GossamerConfig.Alerting(get(ALERT_RULES), get(ALERT_WEBHOOKS), get(ALERT_REPEAT)),
                new GossamerConfig.Api(get(API_REMOTE), get(API_FANOUT), get(API_ORIGINS), get(API_LINK_METRICS)),
                new GossamerConfig.Logging(get(LOG_LEVEL), get(LOG_LEVELS)),
                new GossamerConfig.Debug(get(DEBUG_FLIGHT_RECORDER)),
                features);
    }

    private GossamerConfig.Node node() {
        Path dataDir = get(NODE_DATA_DIR).toAbsolutePath().normalize();
        return new GossamerConfig.Node(get(NODE_NAME), get(NODE_ZONE), get(NODE_TAGS), dataDir);
    }

    private GossamerConfig.Network network() {
        return new GossamerConfig.Network(
                get(NETWORK_CLUSTER),
                get(NETWORK_SECRET),
                get(NETWORK_BIND),
                get(NETWORK_ADVERTISE),
                get(NETWORK_JOIN),
                new Ports(get(PORT_GOSSIP), get(PORT_STAMP), get(PORT_RAFT), get(PORT_GRPC), get(PORT_HTTP)));
    }

    private GossamerConfig.Membership membership() {
        return new GossamerConfig.Membership(
                get(SWIM_PROBE_PERIOD),
                get(SWIM_SUSPICION_MIN),
                get(SWIM_SUSPICION_MAX),
                get(SWIM_DEAD),
                get(SWIM_GOSSIP_PERIOD),
                get(SWIM_ANTI_ENTROPY),
                get(SWIM_STOP_GRACE),
                get(SWIM_FORGET_DEAD));
    }
}
