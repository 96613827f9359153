package io.gossamer.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class RestartTest {
    private static GossamerConfig with(Map<String, String> flags) throws Exception {
        return ConfigLoader.load(Optional.empty(), Map.of(), flags);
    }

    @Test
    void whatARunningDaemonTakesOnNeedsNone() throws Exception {
        GossamerConfig wanted = with(Map.of(
                "log.level", "debug",
                "node.zone", "eu/fra/r1",
                "network.join", "a",
                "history.retention", "20d",
                "probe.authentication.stage", "accept",
                "probe.authentication.key", "sixteen characters and more",
                "api.allow_remote_changes", "true",
                "alerting.repeat_after", "1h"));

        assertThat(Restart.neededFor(wanted, with(Map.of()))).isEmpty();
    }

    @Test
    void keysThatAreOnlyReadAtTheStartAreNamedInTheFilesOrder() throws Exception {
        GossamerConfig wanted = with(Map.of(
                "debug.flight_recorder", "2MiB",
                "api.link_metrics", "true",
                "probe.period", "2s",
                "probe.timeout", "2s",
                "network.ports.http", "8405",
                "network.cluster", "staging"));

        assertThat(Restart.neededFor(wanted, with(Map.of())))
                .containsExactly(
                        "network.cluster",
                        "network.ports.http",
                        "probe.period",
                        "probe.timeout",
                        "api.link_metrics",
                        "debug.flight_recorder");
    }

    /** Whatever changed, the word for it stands in the file. */
    @Test
    void everyNameIsAKey() throws Exception {
        Map<String, String> changed = new TreeMap<>(Map.of(
                "node.name", "x9",
                "node.data_dir", "/x9",
                "network.ports.gossip", "8401",
                "network.ports.stamp", "8402",
                "network.ports.raft", "8403",
                "network.ports.grpc", "8404",
                "network.ports.http", "8405"));
        changed.putAll(Map.of(
                "membership.probe_period", "2s",
                "membership.suspicion_min", "5s",
                "membership.suspicion_max", "9s",
                "membership.unreachable_to_dead", "17s",
                "membership.gossip_period", "300ms",
                "membership.anti_entropy_period", "11s",
                "membership.stop_grace", "6m",
                "membership.forget_dead_after", "70h"));
        changed.putAll(Map.of(
                "probe.period", "2s",
                "probe.timeout", "2s",
                "probe.full_mesh_max", "12",
                "probe.degree_max", "10",
                "probe.degraded_loss_ratio", "0.1",
                "probe.window", "5s",
                "probe.kernel_stamps", "false",
                "probe.dscp", "10",
                "probe.classes", "34"));
        changed.putAll(Map.of(
                "history.flush_period", "3s",
                "history.disk_free_min", "1GiB",
                "history.spool_retention", "3m",
                "raft.founders", "x9",
                "raft.election_timeout_min", "4s",
                "raft.election_timeout_max", "8s",
                "raft.voter_replace_after", "2m",
                "debug.flight_recorder", "2MiB"));
        assertThat(Restart.neededFor(with(changed), with(Map.of())))
                .containsExactlyInAnyOrderElementsOf(changed.keySet());
    }
}
