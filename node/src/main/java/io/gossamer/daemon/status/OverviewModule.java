package io.gossamer.daemon.status;

import com.google.protobuf.util.Timestamps;
import io.gossamer.alerting.AlertingModule;
import io.gossamer.control.service.ReplicationModule;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.module.NodeModule;
import io.gossamer.core.module.Registry;
import io.gossamer.core.rpc.Permission;
import io.gossamer.diagnosis.DiagnosisModule;
import io.gossamer.host.watch.HostWatchModule;
import io.gossamer.model.RaftView;
import io.gossamer.network.links.LinkTotals;
import io.gossamer.network.links.LinksModule;
import io.gossamer.network.targets.TargetsModule;
import io.gossamer.proto.Alert;
import io.gossamer.proto.AlertsRequest;
import io.gossamer.proto.LinkCounts;
import io.gossamer.proto.LinkStatus;
import io.gossamer.proto.OverviewReply;
import io.gossamer.proto.OverviewsGrpc;
import io.gossamer.proto.StatusReply;
import io.gossamer.proto.TargetsRequest;
import io.gossamer.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Serves the home page's overview, and names the worst incident in {@code status}, from the same list. */
@NullMarked
public final class OverviewModule implements NodeModule {
    /** Incidents are not held up by the count of a large mesh's links. */
    private static final Duration COUNT_WAIT = Duration.ofMillis(100);

    private static final Duration COUNT_AGE_MAX = Duration.ofSeconds(30);

    private record Links(LinkTotals totals, List<LinkStatus> worst) {}

    private final StatusModule status;
    private final ReplicationModule replication;
    private final SlowValue<Links> links;
    private final TargetsModule targets;
    private final AlertingModule alerting;
    private final DiagnosisModule diagnosis;
    private final HostWatchModule hosts;
    private final Clock clock;
    private volatile boolean caughtUp;

    public OverviewModule(
            NodeContext context,
            StatusModule status,
            ReplicationModule replication,
            LinksModule links,
            TargetsModule targets,
            AlertingModule alerting,
            DiagnosisModule diagnosis,
            HostWatchModule hosts) {
        this.hosts = hosts;
        clock = context.clock();
        this.status = status;
        this.replication = replication;
        this.links = new SlowValue<>(
                () -> new Links(
                        links.known().totals(), links.service().worstLinks().getLinksList()),
                context.scheduler().workers(),
                context.clock()::monotonicNanos);
        this.targets = targets;
        this.alerting = alerting;
        this.diagnosis = diagnosis;
    }

    @Override
    public void register(Registry registry) {
        registry.rpcs()
                .unary(OverviewsGrpc.getOverviewMethod(), Permission.READ, (request, caller) -> overview(registry));
        registry.rpcs()
                .async(
                        OverviewsGrpc.getTargetOverviewMethod(),
                        Permission.READ,
                        (request, caller) -> targets.targets(TargetsRequest.getDefaultInstance())
                                .thenApply(OverviewMapper::targets));
        registry.rpcs()
                .async(
                        OverviewsGrpc.getUpcomingMethod(),
                        Permission.READ,
                        (request, caller) -> UpcomingService.list(
                                hosts.risks(), registry.rpcs().reads(), clock.wallMillis()));
        registry.addStatusFields(this::nameWorst);
    }

    private OverviewReply overview(Registry registry) {
        Optional<Links> counted = links.get(COUNT_WAIT, COUNT_AGE_MAX);
        Links known = counted.orElseGet(() -> new Links(new LinkTotals(LinkCounts.getDefaultInstance(), 0), List.of()));
        boolean catchingUp = !hasCaughtUp();
        StatusReply own = status.localStatus(registry, known.totals());
        List<Alert> alerts = own.getAlertsPending() == 0
                ? List.of()
                : alerting.service()
                        .localAlerts(AlertsRequest.newBuilder().setBrief(true).build())
                        .getAlertsList();
        return OverviewMapper.overview(
                        own,
                        diagnosis.incidents(true),
                        alerts,
                        replication.members().getMembersList(),
                        known.worst())
                .toBuilder()
                .setCountingLinks(counted.isEmpty())
                .setCatchingUp(catchingUp)
                .setNow(Timestamps.fromMillis(clock.wallMillis()))
                .build();
    }

    /** The alerts are replicated state, which a node that has just started has yet to replay or receive. */
    private boolean hasCaughtUp() {
        RaftView raft = replication.consensus().view();
        if (raft.leader().isPresent()
                && raft.role() != RaftView.Role.CANDIDATE
                && raft.appliedIndex() >= raft.commitIndex()) {
            caughtUp = true;
        }
        return caughtUp;
    }

    private void nameWorst(StatusReply.Builder reply) {
        if (reply.getAlertsFiring() == 0) {
            return;
        }
        diagnosis.incidents(false).stream()
                .filter(incident -> !OverviewMapper.everyFiring(incident, Alert::getSilenced))
                .findFirst()
                .ifPresent(worst -> reply.setWorstIncident(
                        (worst.getRecovering() ? "recovering" : worst.getSeverity()) + ": " + worst.getSummary()));
    }
}
