package io.gossamer.config;

import io.gossamer.config.GossamerConfig.Rule;
import io.gossamer.config.GossamerConfig.Webhook;
import io.gossamer.config.value.Plurals;
import io.gossamer.config.value.Quantity;
import io.gossamer.config.value.Scalars;
import io.gossamer.config.value.ValueType;
import io.gossamer.model.Endpoint;
import io.gossamer.model.LinkSummary;
import io.gossamer.model.NodeProfile;
import io.gossamer.model.PathClass;
import io.gossamer.model.TrafficClass;
import io.gossamer.model.Zone;
import io.gossamer.text.Url;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The core keys. From these and the registered {@link ConfigSection}s, files are read, {@code config dump} is printed and config/gossamer.yaml is
 * written. Order here is order there.
 */
final class ConfigSchema {
    static final int GOSSIP_PORT = 7401;
    private static final List<ConfigKey<?>> KEYS = new ArrayList<>();
    private static final ValueType<String> NAME = Scalars.text(
            "a name of 1 to " + NodeProfile.TEXT_MAX + " letters, digits, '.', '_' or '-'",
            "[A-Za-z0-9][A-Za-z0-9._-]{0,63}");
    private static final ValueType<Integer> PORT = Scalars.whole(0, 65535);
    private static final ValueType<Integer> TRAFFIC_CLASS = Scalars.of(
            "ef, af11 to af43, cs1 to cs7, le, voice-admit or a DSCP from 0 to 63",
            text -> TrafficClass.dscp(text)
                    .orElseThrow(() -> new IllegalArgumentException("'" + text + "' is not a traffic class")),
            TrafficClass::word);
    private static final ValueType<String> LEVEL =
            Scalars.word(List.of("trace", "debug", "info", "warn", "error", "off"));

    static final ConfigKey<String> NODE_NAME =
            key("node.name", NAME, "", "Must be unique in the mesh. Default: the host name without its domain.");
    static final ConfigKey<Zone> NODE_ZONE = key(
            "node.zone",
            Scalars.zone(),
            "\"\"",
            "Location, used to spread voters and probes. Set it when you have more than one site.");
    static final ConfigKey<Map<String, String>> NODE_TAGS = key(
            "node.tags",
            Plurals.map(
                    "[A-Za-z0-9._-]{1,64}",
                    NodeProfile.TAGS_MAX,
                    Scalars.text("at most 64 characters", "\\P{Cntrl}{0,64}")),
            "{}",
            "Up to 16 tags, added as labels to alerts about this node: {role: db, owner: storage}.");
    static final ConfigKey<Path> NODE_DATA_DIR = key(
            "node.data_dir",
            Scalars.directory(),
            "",
            "Default: /var/lib/gossamer for a service, else ~/.local/share/gossamer/NAME. Must be on a local file system.");

    static final ConfigKey<String> NETWORK_CLUSTER = key(
            "network.cluster",
            NAME,
            "gossamer",
            "Mesh name. Nodes with a different name are rejected, which keeps staging and production apart.");
    static final ConfigKey<String> NETWORK_SECRET = add(ConfigKey.of(
                    "network.secret",
                    Scalars.text("empty, or 16 to 256 characters", "|\\P{Cntrl}{16,256}"),
                    "\"\"",
                    "Shared key that encrypts and authenticates gossip; the same on every node. Prefer secret_file.")
            .asSecret());
    static final ConfigKey<Optional<String>> NETWORK_BIND = key(
            "network.bind",
            Scalars.host(),
            "\"\"",
            "Address to listen on. Empty: all addresses, or 127.0.0.1 without a secret.");
    static final ConfigKey<Optional<String>> NETWORK_ADVERTISE = key(
            "network.advertise",
            Scalars.host(),
            "\"\"",
            "Address that other nodes connect to. Set it behind NAT or on a host with several addresses.");
    static final ConfigKey<List<Endpoint>> NETWORK_JOIN = key(
            "network.join",
            Plurals.list(Scalars.endpoint(GOSSIP_PORT)),
            "[]",
            "Seed nodes; every node can use the same list. Empty: start a new mesh.");
    static final ConfigKey<Integer> PORT_GOSSIP = key(
            "network.ports.gossip",
            PORT,
            "7401",
            "Membership (UDP and TCP). For any of these ports, 0 picks a free one.");
    static final ConfigKey<Integer> PORT_STAMP =
            key("network.ports.stamp", PORT, "7402", "STAMP reflector, RFC 8762 (UDP).");
    static final ConfigKey<Integer> PORT_RAFT = key("network.ports.raft", PORT, "7403", "Raft between voters (TCP).");
    static final ConfigKey<Integer> PORT_GRPC =
            key("network.ports.grpc", PORT, "7404", "gRPC API for commands and other nodes (TCP).");
    static final ConfigKey<Integer> PORT_HTTP =
            key("network.ports.http", PORT, "7405", "Web UI, JSON API, metrics and health checks (TCP).");

    static final ConfigKey<Duration> SWIM_PROBE_PERIOD = key(
            "membership.probe_period",
            Quantity.duration("100ms", "1m"),
            "1s",
            "Interval between liveness checks. Must be the same on every node.");
    static final ConfigKey<Duration> SWIM_SUSPICION_MIN = key(
            "membership.suspicion_min",
            Quantity.duration("500ms", "5m"),
            "2s",
            "Time until a suspect node is marked unreachable when enough observers agree.");
    static final ConfigKey<Duration> SWIM_SUSPICION_MAX = key(
            "membership.suspicion_max",
            Quantity.duration("500ms", "30m"),
            "12s",
            "Time until a suspect node is marked unreachable when few observers agree.");
    static final ConfigKey<Duration> SWIM_DEAD = key(
            "membership.unreachable_to_dead",
            Quantity.duration("1s", "24h"),
            "15s",
            "Time until an unreachable node is marked dead and leaves the overlay. Its alert keeps firing.");
    static final ConfigKey<Duration> SWIM_GOSSIP_PERIOD = key(
            "membership.gossip_period",
            Quantity.duration("50ms", "10s"),
            "125ms",
            "Interval between gossip rounds, rounded up to a multiple of probe_period / 8.");
    static final ConfigKey<Duration> SWIM_ANTI_ENTROPY = key(
            "membership.anti_entropy_period",
            Quantity.duration("1s", "10m"),
            "10s",
            "Interval between state exchanges with one peer, which repair missed gossip.");
    static final ConfigKey<Duration> SWIM_STOP_GRACE = key(
            "membership.stop_grace",
            Quantity.duration("0s", "24h"),
            "5m",
            "Delay before alerting on a node stopped by SIGTERM. Set it above your slowest reboot.");
    static final ConfigKey<Duration> SWIM_FORGET_DEAD = key(
            "membership.forget_dead_after",
            Quantity.duration("1h", "30d"),
            "72h",
            "How long dead nodes are retried, so that a partitioned mesh can heal.");

    static final ConfigKey<Duration> PROBE_PERIOD = key(
            "probe.period",
            Quantity.duration("100ms", "5s"), // two of them at least in a window
            "1s",
            "Interval between probes on each link. Lengthened automatically to stay within budget_kbps.");
    static final ConfigKey<Duration> PROBE_TIMEOUT = key(
            "probe.timeout",
            Quantity.duration("50ms", "10s"),
            "1s",
            "Replies after this count as late. Extended to 8 times the usual RTT on slow links.");
    static final ConfigKey<Integer> PROBE_FULL_MESH = key(
            "probe.full_mesh_max",
            Scalars.whole(2, LinkSummary.LINKS_MAX),
            "64",
            "Largest mesh in which every node probes every other. Must be the same on every node.");
    static final ConfigKey<Integer> PROBE_DEGREE = key(
            "probe.degree_max",
            Scalars.whole(4, LinkSummary.LINKS_MAX),
            "32",
            "Links probed per node in larger meshes.");
    static final ConfigKey<Double> PROBE_DEGRADED = key(
            "probe.degraded_loss_ratio",
            Quantity.ratio(0.001, 1),
            "0.05",
            "Packet loss at which a link is marked degraded.");
    /** Of longer ones alerts would know too little too late: what is older than 25 seconds is no evidence, and eight are pooled. */
    static final ConfigKey<Duration> PROBE_WINDOW = key(
            "probe.window",
            Quantity.duration("1s", "10s"),
            "10s",
            "Length of one measurement window: the resolution of history and alerts.");

    static final ConfigKey<Boolean> PROBE_KERNEL_STAMPS = key(
            "probe.kernel_stamps",
            Scalars.toggle(),
            "true",
            "Use kernel receive timestamps (Linux). Without them, host load inflates round-trip times.");

    static final ConfigKey<Integer> PROBE_DSCP = key(
            "probe.dscp",
            Scalars.whole(0, 63),
            "0",
            "DSCP of probes (RFC 2474): 0 is best effort, 46 is voice. Requires kernel_stamps.");
    static final ConfigKey<List<Integer>> PROBE_CLASSES = key(
            "probe.classes",
            Plurals.list(TRAFFIC_CLASS, PathClass.CLASSES_MAX),
            "ef",
            "Other traffic classes to check periodically for loss and re-marking. Requires kernel_stamps.");
    static final ConfigKey<String> PROBE_AUTHENTICATION = key(
            "probe.authentication.stage",
            Scalars.word(List.of("off", "accept", "prefer", "require")),
            "off",
            "STAMP authentication. Roll out each stage to all nodes before the next; see docs/security.md.");
    static final ConfigKey<String> PROBE_KEY = add(ConfigKey.of(
                    "probe.authentication.key",
                    Scalars.text("empty, or 16 to 128 characters", "|\\P{Cntrl}{16,128}"),
                    "\"\"",
                    "Key shared with outside STAMP senders. Empty: derived from network.secret. Prefer key_file.")
            .asSecret());
    static final ConfigKey<Integer> PROBE_BUDGET = key(
            "probe.budget_kbps",
            Scalars.whole(10, 10_000),
            String.valueOf(GossamerConfig.Probe.DEFAULT_BUDGET_KBPS),
            "Probe traffic in kbit/s, in and out. Half is for this node's own probes; peers pace theirs by their own budget.");

    static final ConfigKey<Boolean> BANDWIDTH_PASSIVE = key(
            "bandwidth.passive",
            Scalars.toggle(),
            "true",
            "Read kernel statistics of existing TCP connections to members every 10 s. Sends no traffic.");
    static final ConfigKey<Integer> BANDWIDTH_PORT = key(
            "bandwidth.port",
            PORT,
            "7406",
            "Open only while this node receives a capacity or throughput test (UDP and TCP). 0 picks a free port.");
    static final ConfigKey<Boolean> BANDWIDTH_THROUGHPUT = key(
            "bandwidth.throughput",
            Scalars.toggle(),
            "false",
            "Allow `gossamer throughput` to saturate paths to and from this node: 10 s per test, 1% of a day.");

    static final ConfigKey<Duration> HISTORY_RETENTION = key(
            "history.retention",
            Quantity.duration("6h", "3650d"),
            "30d",
            "How long 10-second rows are kept. 30 days take about 15 MB per link.");
    static final ConfigKey<Duration> HISTORY_FLUSH = key(
            "history.flush_period",
            Quantity.duration("100ms", "1m"),
            "2s",
            "Interval between disk writes: the most history that a crash can lose.");
    static final ConfigKey<Long> HISTORY_DISK_FREE = key(
            "history.disk_free_min",
            Quantity.size("0B", "1TiB"),
            "256MiB",
            "Pause history, with a warning, when free disk space is below this. Probing continues.");
    static final ConfigKey<Duration> HISTORY_SPOOL = key(
            "history.spool_retention",
            Quantity.duration("1m", "24h"),
            "2m",
            "How long link summaries are queued while no leader is reachable.");

    static final ConfigKey<List<String>> RAFT_FOUNDERS = key(
            "raft.founders",
            Plurals.list(NAME),
            "[]",
            "Nodes that form the first Raft group; the same list on each. Needed only if all hosts start at once.");
    static final ConfigKey<Duration> RAFT_ELECTION_MIN = key(
            "raft.election_timeout_min",
            Quantity.duration("200ms", "1m"),
            "2s",
            "Keep above ten round trips and the longest pause of a busy host. Two heartbeats are sent in this time.");
    static final ConfigKey<Duration> RAFT_ELECTION_MAX = key(
            "raft.election_timeout_max",
            Quantity.duration("300ms", "2m"),
            "3s",
            "At least 25% above the minimum. A silent leader is replaced after one to two timeouts.");
    static final ConfigKey<Duration> RAFT_REPLACE = key(
            "raft.voter_replace_after", Quantity.duration("10s", "24h"), "1m", "Time until a dead voter is replaced.");

    static final ConfigKey<Map<String, Rule>> ALERT_RULES = key(
            "alerting.rules",
            AlertingTypes.rules(RuleNames.CONFIGURABLE),
            "{}",
            "Overrides by name: {link_loss: {hold_for: 1m, severity: critical, parameters: {loss_ratio: 5%}}}.");
    static final ConfigKey<List<Webhook>> ALERT_WEBHOOKS = key(
            "alerting.webhooks",
            Plurals.list(AlertingTypes.webhook()),
            "[]",
            "[{name: ops, url: \"https://…\", headers: {}, timeout: 5s, send_resolved: true}], or URLs alone.");
    static final ConfigKey<Duration> ALERT_REPEAT = key(
            "alerting.repeat_after",
            Quantity.duration("1m", "30d"),
            "4h",
            "Interval between repeat notifications for an alert that is still firing.");

    static final ConfigKey<Boolean> API_REMOTE = key(
            "api.allow_remote_changes",
            Scalars.toggle(),
            "false",
            "With authentication off, accept changes (leave, forget, ack …) from anyone who can reach the port.");
    static final ConfigKey<Duration> API_FANOUT = key(
            "api.fanout_timeout", Quantity.duration("100ms", "1m"), "2s", "How long a query waits for other nodes.");
    static final ConfigKey<List<String>> API_ORIGINS = key(
            "api.allowed_origins",
            Plurals.list(Scalars.of(
                    "an origin such as https://host:port",
                    text -> Url.http(text).origin(),
                    Scalars::quote)),
            "[]",
            "Origins that may use the API from a browser. Include the public URL of a reverse proxy.");
    static final ConfigKey<Boolean> API_LINK_METRICS = key(
            "api.link_metrics", Scalars.toggle(), "false", "Export per-link series (state, loss, RTT) at /metrics.");

    static final ConfigKey<String> LOG_LEVEL = key("log.level", LEVEL, "info", "Default log level.");
    static final ConfigKey<Map<String, String>> LOG_LEVELS = key(
            "log.levels",
            Plurals.map("[A-Za-z0-9_.$]{1,128}", 64, LEVEL),
            "{}",
            "Levels of individual loggers: {io.gossamer.control.raft: debug}.");

    static final ConfigKey<Long> DEBUG_FLIGHT_RECORDER = key(
            "debug.flight_recorder",
            Quantity.size("0B", "64MiB"),
            "1MiB",
            "Memory for recent membership inputs (`gossamer debug dump`). Needs 400 B per member. 0B disables it.");

    private ConfigSchema() {}

    private static <T> ConfigKey<T> key(String path, ValueType<T> type, String defaultText, String advice) {
        return add(ConfigKey.of(path, type, defaultText, advice));
    }

    private static <T> ConfigKey<T> add(ConfigKey<T> key) {
        KEYS.add(key);
        return key;
    }

    static List<ConfigKey<?>> keys() {
        return List.copyOf(KEYS);
    }
}
