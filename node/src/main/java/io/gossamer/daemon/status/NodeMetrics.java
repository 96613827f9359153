package io.gossamer.daemon.status;

import io.gossamer.core.environment.Version;
import io.gossamer.proto.RaftReply;
import io.gossamer.proto.StatusReply;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.core.metrics.Info;
import java.util.Set;
import java.util.function.ToDoubleFunction;

/** Gauges of this node's status. All are read from one snapshot per scrape. */
final class NodeMetrics {
    private final NodeStatus source;
    private final PrometheusMeterRegistry registry;
    private StatusReply status = StatusReply.getDefaultInstance();
    private long appliedIndex;
    private long commitIndex;
    private double leaderContactAgeSeconds = Double.NaN;

    NodeMetrics(PrometheusMeterRegistry registry, NodeStatus source) {
        this.registry = registry;
        this.source = source;
        addMembership();
        addLinksAndAlerts();
        addRaft();
        addSelf();
        addBuild(Version.get());
    }

    void refresh(StatusReply latest, RaftReply raft) {
        status = latest;
        commitIndex = raft.getCommitIndex();
        appliedIndex = raft.getAppliedIndex();
        leaderContactAgeSeconds = raft.hasLeaderContactAgeSeconds() ? raft.getLeaderContactAgeSeconds() : Double.NaN;
    }

    private void addMembership() {
        String help = "Members of the mesh as this node sees them, by state.";
        state("gossamer_members", help, "alive", s -> s.getMembers().getAlive());
        state("gossamer_members", help, "suspect", s -> s.getMembers().getSuspect());
        state("gossamer_members", help, "unreachable", s -> s.getMembers().getUnreachable());
        state("gossamer_members", help, "dead", s -> s.getMembers().getDead());
        state("gossamer_members", help, "stopped", s -> s.getMembers().getStopped());
        gauge(
                "gossamer_mesh_complete",
                "1 when no member is suspect here, own links are measured and a leader is known.",
                s -> s.getComplete() ? 1 : 0);
        gauge(
                "gossamer_ready",
                "1 when /readyz reports ready.",
                s -> source.notReady().isEmpty() ? 1 : 0);
    }

    private void addLinksAndAlerts() {
        String help = "Directed links known to this node, by state.";
        state("gossamer_links", help, "up", s -> s.getLinks().getUp());
        state("gossamer_links", help, "degraded", s -> s.getLinks().getDegraded());
        state("gossamer_links", help, "down", s -> s.getLinks().getDown());
        state("gossamer_links", help, "unknown", s -> s.getLinks().getUnknown());
        gauge(
                "gossamer_links_oldest_age_seconds",
                "Age of the oldest link value shown; NaN while there is none.",
                s -> s.getLinks().hasOldestAgeSeconds() ? s.getLinks().getOldestAgeSeconds() : Double.NaN);
        String alerts = "Alerts of the mesh as this node knows them, by state.";
        state("gossamer_alerts", alerts, "firing", StatusReply::getAlertsFiring);
        state("gossamer_alerts", alerts, "pending", StatusReply::getAlertsPending);
        gauge(
                "gossamer_problems",
                "Number of problems that `gossamer status` reports for this node.",
                StatusReply::getProblemsCount);
    }

    private void addRaft() {
        gauge(
                "gossamer_raft_has_leader",
                "1 while this node knows a leader.",
                s -> s.getRaft().hasLeader() ? 1 : 0);
        gauge(
                "gossamer_raft_is_leader",
                "1 on the leader.",
                s -> s.getRaft().getRole().equals("leader") ? 1 : 0);
        gauge(
                "gossamer_raft_is_voter",
                "1 on a voter.",
                s -> Set.of("leader", "follower", "candidate")
                                .contains(s.getRaft().getRole())
                        ? 1
                        : 0);
        gauge(
                "gossamer_raft_quorum",
                "1 while a majority of the voters answers.",
                s -> s.getRaft().getQuorum() ? 1 : 0);
        gauge("gossamer_raft_term", "Raft term.", s -> s.getRaft().getTerm());
        gauge("gossamer_raft_voters", "Voters of the group.", s -> s.getRaft().getVoters());
        gauge(
                "gossamer_raft_voters_alive",
                "Voters that are alive according to membership.",
                s -> s.getRaft().getVotersAlive());
        gauge("gossamer_raft_commit_index", "Last committed entry that this node knows of.", s -> commitIndex);
        gauge("gossamer_raft_applied_index", "Last entry applied here.", s -> appliedIndex);
        gauge(
                "gossamer_raft_leader_contact_age_seconds",
                "Time since the last leader contact; NaN if there was none.",
                s -> leaderContactAgeSeconds);
    }

    private void addSelf() {
        gauge(
                "gossamer_loop_lag_p99_seconds",
                "Scheduling delay of the probing thread, 99th percentile of the last minute.",
                s -> s.getSelf().getLoopLagP99Seconds());
        gauge(
                "gossamer_probe_period_seconds",
                "Probe interval per link: probe.period, or longer to stay within the probe budget.",
                s -> s.getSelf().getProbePeriodSeconds());
        gauge(
                "gossamer_local_health_score",
                "Lifeguard local health score: 0 is healthy, 7 is worst.",
                s -> s.getSelf().getLocalHealth());
        gauge(
                "gossamer_isolated",
                "1 while this node has peers but receives nothing from them.",
                s -> s.getSelf().getIsolated() ? 1 : 0);
        gauge(
                "gossamer_self_impaired",
                "1 while this node's last window is unreliable because of local overload.",
                s -> s.getSelf().getImpairment().isEmpty() ? 0 : 1);
        gauge(
                "gossamer_disk_free_bytes",
                "Free space on the data directory's file system.",
                s -> s.getSelf().getDiskFreeBytes());
        gauge(
                "gossamer_disk_writable",
                "1 while the data directory can be written.",
                s -> s.getSelf().getDiskWritable() ? 1 : 0);
        gauge(
                "gossamer_process_resident_memory_bytes",
                "Resident memory of the daemon.",
                s -> s.getSelf().getRssBytes());
        gauge("gossamer_process_uptime_seconds", "Time since the daemon started.", StatusReply::getUptimeSeconds);
    }

    private void gauge(String name, String help, ToDoubleFunction<StatusReply> value) {
        Gauge.builder(name, this, self -> value.applyAsDouble(self.status))
                .description(help)
                .register(registry);
    }

    /** One of several series of a name, told apart by state. */
    private void state(String name, String help, String state, ToDoubleFunction<StatusReply> value) {
        Gauge.builder(name, this, self -> value.applyAsDouble(self.status))
                .description(help)
                .tag("state", state)
                .register(registry);
    }

    /** Not through Micrometer: it knows no Info, and takes the suffix off a gauge that bears it. */
    private void addBuild(String version) {
        Info build = Info.builder()
                .name("gossamer_build_info")
                .help("Always 1; the version is the label.")
                .labelNames("version")
                .register(registry.getPrometheusRegistry());
        build.addLabelValues(version);
    }
}
