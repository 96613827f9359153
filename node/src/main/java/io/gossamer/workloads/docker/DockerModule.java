package io.gossamer.workloads.docker;

import com.google.protobuf.Empty;
import com.google.protobuf.InvalidProtocolBufferException;
import io.gossamer.alerting.rule.DetectorRegistry;
import io.gossamer.control.service.ReplicationModule;
import io.gossamer.core.identity.AtomicFile;
import io.gossamer.core.identity.DataDirectoryException;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.module.NodeModule;
import io.gossamer.core.module.Registry;
import io.gossamer.core.os.Cgroups;
import io.gossamer.core.os.Niceness;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.RelayedQuery;
import io.gossamer.history.changes.ChangeLog;
import io.gossamer.history.hosts.HostsConfig;
import io.gossamer.inventory.HostWatchConfig;
import io.gossamer.inventory.LocalPrograms;
import io.gossamer.inventory.Pods;
import io.gossamer.model.RaftView;
import io.gossamer.proto.LogPositions;
import io.gossamer.proto.WorkloadReport;
import io.gossamer.proto.WorkloadWatchGrpc;
import io.gossamer.proto.WorkloadsReply;
import io.gossamer.proto.WorkloadsRequest;
import io.gossamer.telemetry.TelemetryModule;
import io.gossamer.topology.WorkloadStates;
import io.gossamer.workloads.docker.helper.HelperFiles;
import io.gossamer.workloads.local.PodEnricher;
import io.gossamer.workloads.local.WorkloadSource;
import io.gossamer.workloads.rules.Troubles;
import io.gossamer.workloads.rules.WorkloadMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Judges this host's containers, and reports their trouble to the leader. Without the helper's directory it starts no thread, and only takes reports. */
public final class DockerModule implements NodeModule {
    private static final Logger LOG = LoggerFactory.getLogger(DockerModule.class);
    private static final Duration PERIOD = Duration.ofSeconds(2);
    private static final long REPORT_NANOS = Duration.ofSeconds(20).toNanos();

    /** An election is over sooner. */
    private static final long UNHEARD_NANOS = Duration.ofMinutes(2).toNanos();

    /** A restart of the engine is over sooner, and stops all containers on purpose. */
    private static final long UNSEEN_NANOS = Duration.ofMinutes(1).toNanos();

    private final NodeContext context;
    private final MembershipModule membership;
    private final ReplicationModule replication;
    private final TelemetryModule telemetry;
    private final DockerReports reports;
    private final Optional<DockerWatcher> watcher;
    private final StoredLogs storedLogs;
    private final RelayedQuery<WorkloadReport, Empty> toLeader;
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(Niceness.threads("gossamer-docker"));
    private volatile long heardNanos;

    // The rest is confined to the thread.
    private WorkloadReport reported = WorkloadReport.getDefaultInstance();
    private long reportedNanos;
    private long reportedTerm;
    private long seenNanos;

    public DockerModule(
            NodeContext context,
            MembershipModule membership,
            ReplicationModule replication,
            DetectorRegistry rules,
            LocalPrograms host,
            TelemetryModule telemetry,
            ChangeLog changes) {
        this.context = context;
        this.membership = membership;
        this.replication = replication;
        this.telemetry = telemetry;
        reports = new DockerReports(context.clock());
        rules.relateWith(reports);
        toLeader = membership.relays().declare(WorkloadWatchGrpc.getReportWorkloadsMethod());
        DockerConfig config = context.config().section(DockerConfig.SECTION);
        HostsConfig paths = context.config().section(HostsConfig.SECTION);
        watcher = watchesHost() && host.pods().equals(Pods.NONE) && Files.isDirectory(config.directory())
                ? Optional.of(new DockerWatcher(
                        name(), context.clock(), config, new Cgroups(paths.procfs(), paths.sysfs()), changes::record))
                : Optional.empty();
        watcher.ifPresent(docker -> {
            host.usePods(docker.pods);
            host.warnIfBlind("docker", docker::unplannedBlindness);
        });
        storedLogs = new StoredLogs(new HelperFiles(config.directory()), this::logPositions);
        heardNanos = context.clock().monotonicNanos();
        seenNanos = heardNanos - UNSEEN_NANOS;
    }

    /** The log follower reports a damaged file. */
    private LogPositions logPositions() {
        try {
            return LogPositions.parseFrom(new AtomicFile(context.dataDirectory().resolve("log-positions"))
                    .read()
                    .orElse(new byte[0]));
        } catch (DataDirectoryException | InvalidProtocolBufferException damaged) {
            return LogPositions.getDefaultInstance();
        }
    }

    private String name() {
        return context.config().node().name();
    }

    private boolean watchesHost() {
        return context.config().section(HostWatchConfig.SECTION).enabled();
    }

    @Override
    public void register(Registry registry) {
        registry.rpcs().unary(WorkloadWatchGrpc.getReportWorkloadsMethod(), Permission.PEER, (report, caller) -> {
            reports.add(report);
            return Empty.getDefaultInstance();
        });
        watcher.ifPresent(docker -> {
            telemetry.enrichWith(new PodEnricher(docker.pods));
            telemetry.hostLogs().subscribe(docker.pods::addLogs);
            telemetry.hostLogs().subscribe(docker.kills::add);
            telemetry.deletedLogs().subscribe(docker.pods::forgetLogs);
            registry.addProblems(docker::problems);
            registry.addProblems(() -> docker.lostLogs.problem(context.clock().wallMillis()).stream()
                    .toList());
            registry.addProblems(
                    () -> isHeard()
                            ? List.of()
                            : List.of(
                                    "No leader takes the reports about this host's containers, so only their programs raise alerts. Keep the voters up to date."));
        });
    }

    private boolean isHeard() {
        return context.clock().monotonicNanos() - heardNanos < UNHEARD_NANOS;
    }

    @Override
    public void start() {
        watcher.ifPresent(docker -> context.scheduler().every(thread, PERIOD, "Docker check", () -> check(docker)));
    }

    private void check(DockerWatcher docker) {
        RaftView raft = replication.consensus().view();
        // Without a leader, the replicated state may be an old snapshot.
        if (raft.leader().isPresent()) {
            docker.tracker.useOpenAlerts(replication.control().view().open().values());
        }
        WorkloadReport report = docker.check(context.config());
        confirmLogs();
        long now = context.clock().monotonicNanos();
        seenNanos = docker.tracker.isCurrent() ? now : seenNanos;
        docker.pods.setWatched(isHeard() && now - seenNanos < UNSEEN_NANOS);
        if (raft.leader().isEmpty()
                || (withoutWording(report).equals(reported)
                        && raft.term() == reportedTerm
                        && now - reportedNanos < REPORT_NANOS)) {
            return;
        }
        reported = withoutWording(report);
        reportedTerm = raft.term();
        reportedNanos = now;
        if (raft.isLeader()) {
            reports.add(report);
            heardNanos = now;
        } else {
            var unused = toLeader.sendToVoter(
                            membership.directory().ref(raft.leader().get()), report)
                    .thenAccept(unreached -> {
                        if (unreached.isEmpty()) {
                            heardNanos = now;
                        }
                    });
        }
    }

    private void confirmLogs() {
        try {
            storedLogs.confirm(context.config().section(DockerConfig.SECTION).logs() && telemetry.isEnabled());
        } catch (IOException e) {
            LOG.debug("Failed to confirm stored logs to the Docker helper; retrying in 2 s", e);
        }
    }

    /** A container's last lines change all the time, and can wait for the next regular report. */
    private static WorkloadReport withoutWording(WorkloadReport report) {
        WorkloadReport.Builder bare = report.toBuilder();
        bare.getTroublesBuilderList().forEach(trouble -> trouble.clearSummary().clearEvidence());
        return bare.build();
    }

    public Troubles troubles() {
        return reports;
    }

    /** This host's containers, for the topology. */
    public void addContainers(WorkloadStates states) {
        watcher.ifPresent(docker -> {
            if (docker.tracker.isCurrent()) {
                new WorkloadSource(name(), docker.pods, docker.usage).addTo(states);
                docker.tracker.addTo(states);
            }
        });
    }

    /** This host's workloads. */
    public WorkloadsReply list(WorkloadsRequest request) {
        return watcher.filter(docker -> !docker.isRemoved())
                .map(docker -> new WorkloadMapper(docker.tracker)
                        .list(request).toBuilder().addAllNotes(docker.notes()))
                .orElseGet(() -> WorkloadsReply.newBuilder()
                        .addAllNotes(
                                watchesHost() && Files.exists(Path.of(HelperFiles.DEFAULT_SOCKET))
                                        ? List.of("On " + name() + ", " + Pods.NO_DOCKER_HELPER)
                                        : List.of()))
                .build();
    }

    @Override
    public void close() {
        thread.shutdownNow();
        try {
            storedLogs.close();
        } catch (IOException e) {
            LOG.debug("Failed to close the Docker helper's file of receipts", e);
        }
    }
}
