package io.gossamer.config;

import static io.gossamer.config.ConfigSchema.*;

import io.gossamer.config.GossamerConfig.Ports;
import io.gossamer.config.GossamerConfig.Webhook;
import io.gossamer.config.value.Quantity;
import io.gossamer.config.value.RawValue.Place;
import io.gossamer.model.NodeProfile;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** The rules between keys: each value may be possible alone and the two together not. */
final class ConfigCoherence {
    /** An alert keeps what was said to each receiver. */
    static final int WEBHOOKS_MAX = 16;

    private final GossamerConfig config;
    private final Function<ConfigKey<?>, Place> places;
    private final Problems problems;
    private final List<String> warnings;

    ConfigCoherence(
            GossamerConfig config, Function<ConfigKey<?>, Place> places, Problems problems, List<String> warnings) {
        this.config = config;
        this.places = places;
        this.problems = problems;
        this.warnings = warnings;
    }

    void check() {
        membership(config.membership());
        atLeast(
                HISTORY_RETENTION,
                config.history().retention(),
                HISTORY_SPOOL,
                config.history().spoolRetention());
        description(config.node());
        probe();
        raft();
        ports(config.network().ports());
        webhooks();
        if (config.node().name().equals("localhost")) {
            warnings.add("this node is named 'localhost', which is unlikely to be unique; set node.name");
        }
    }

    /** Each tag may be as long as it is, and all together too long for the record that the node sends of itself. */
    private void description(GossamerConfig.Node node) {
        int bytes = NodeProfile.writtenBytes(node.name(), node.zone(), node.tags());
        if (bytes > NodeProfile.WRITTEN_BYTES_MAX) {
            wrong(
                    NODE_TAGS,
                    "tags, node.name and node.zone take " + bytes + " bytes, but only " + NodeProfile.WRITTEN_BYTES_MAX
                            + " are allowed because they must fit in one gossip packet");
        }
    }

    /** Covers every combination that {@code SwimConfig} would refuse at startup. */
    private void membership(GossamerConfig.Membership periods) {
        atLeast(SWIM_SUSPICION_MAX, periods.suspicionMax(), SWIM_SUSPICION_MIN, periods.suspicionMin());
        atLeast(SWIM_SUSPICION_MIN, periods.suspicionMin(), SWIM_PROBE_PERIOD, periods.probePeriod());
        atLeast(SWIM_DEAD, periods.unreachableToDead(), SWIM_SUSPICION_MIN, periods.suspicionMin());
        atLeast(SWIM_ANTI_ENTROPY, periods.antiEntropyPeriod(), SWIM_PROBE_PERIOD, periods.probePeriod());
        atLeast(SWIM_FORGET_DEAD, periods.forgetDeadAfter(), SWIM_STOP_GRACE, periods.stopGrace());
        if (periods.forgetDeadAfter().compareTo(periods.unreachableToDead()) <= 0) {
            wrong(
                    SWIM_FORGET_DEAD,
                    "must exceed membership.unreachable_to_dead, which is "
                            + Quantity.show(periods.unreachableToDead()));
        }
        if (10 * periods.gossipPeriod().toNanos() > 3 * periods.probePeriod().toNanos()) {
            wrong(
                    SWIM_GOSSIP_PERIOD,
                    "must be at most 30% of membership.probe_period, which is " + Quantity.show(periods.probePeriod()));
        }
    }

    private void probe() {
        Duration period = config.probe().period();
        if (config.probe().window().toMillis() < 2 * period.toMillis()) {
            wrong(PROBE_WINDOW, "must be at least twice probe.period, which is " + Quantity.show(period));
        }
        if (config.probe().timeout().compareTo(config.probe().window()) > 0) {
            wrong(
                    PROBE_TIMEOUT,
                    "must not exceed probe.window, which is "
                            + Quantity.show(config.probe().window()));
        }
        GossamerConfig.Authentication authentication = config.probe().authentication();
        if (!authentication.stage().equals("off")
                && authentication.key().isEmpty()
                && config.network().secret().isEmpty()) {
            wrong(
                    PROBE_AUTHENTICATION,
                    "'" + authentication.stage() + "' requires probe.authentication.key or network.secret");
        }
    }

    private void raft() {
        Duration min = config.raft().electionTimeoutMin();
        if (config.raft().electionTimeoutMax().toMillis() * 4 < min.toMillis() * 5) {
            wrong(
                    RAFT_ELECTION_MAX,
                    "must be at least 25% above raft.election_timeout_min, which is " + Quantity.show(min)
                            + ", to avoid split votes");
        }
    }

    /** UDP and TCP ports could be shared, but a person who reads a firewall rule should not have to know that. */
    private void ports(Ports ports) {
        List<ConfigKey<Integer>> keys = List.of(PORT_GOSSIP, PORT_STAMP, PORT_RAFT, PORT_GRPC, PORT_HTTP);
        List<Integer> numbers = List.of(ports.gossip(), ports.stamp(), ports.raft(), ports.grpc(), ports.http());
        Set<Integer> seen = new HashSet<>();
        for (int i = 0; i < keys.size(); i++) {
            if (numbers.get(i) != 0 && !seen.add(numbers.get(i))) {
                wrong(keys.get(i), "port " + numbers.get(i) + " is already used by another key in network.ports");
            }
        }
    }

    void webhooks() {
        int count = config.alerting().webhooks().size();
        if (count > WEBHOOKS_MAX) {
            wrong(
                    ALERT_WEBHOOKS,
                    count + " webhooks exceed the limit of " + WEBHOOKS_MAX
                            + "; forward alerts from one receiver instead");
        }
        Set<String> names = new HashSet<>();
        for (Webhook webhook : config.alerting().webhooks()) {
            if (!names.add(webhook.name())) {
                wrong(ALERT_WEBHOOKS, "two webhooks are named '" + webhook.name() + "'; give each a unique name");
            }
        }
    }

    private void atLeast(ConfigKey<Duration> key, Duration value, ConfigKey<Duration> other, Duration least) {
        if (value.compareTo(least) < 0) {
            wrong(
                    key,
                    "'" + Quantity.show(value) + "' is less than " + other.path() + ", which is "
                            + Quantity.show(least));
        }
    }

    private void wrong(ConfigKey<?> key, String what) {
        problems.add(places.apply(key), key.path(), what);
    }
}
