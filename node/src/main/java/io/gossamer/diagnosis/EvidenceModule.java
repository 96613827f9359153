package io.gossamer.diagnosis;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.core.events.Topic;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.module.NodeModule;
import io.gossamer.core.module.Registry;
import io.gossamer.core.os.Niceness;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.WorkerPool;
import io.gossamer.core.time.TimeRange;
import io.gossamer.diagnosis.evidence.EvidenceFrames;
import io.gossamer.diagnosis.evidence.EvidenceJournal;
import io.gossamer.diagnosis.evidence.EvidenceReader;
import io.gossamer.diagnosis.evidence.RecentCalls;
import io.gossamer.diagnosis.evidence.WorkloadFrames;
import io.gossamer.history.changes.ChangeLog;
import io.gossamer.history.hosts.HostsModule;
import io.gossamer.inventory.LocalPrograms;
import io.gossamer.inventory.Platform;
import io.gossamer.mirror.HostQuery;
import io.gossamer.proto.CallWindow;
import io.gossamer.proto.EvidenceFrame;
import io.gossamer.proto.EvidencePage;
import io.gossamer.proto.EvidenceShardGrpc;
import io.gossamer.proto.ExportEvidenceReply;
import io.gossamer.proto.ExportEvidenceRequest;
import io.gossamer.proto.IncidentExportGrpc;
import io.gossamer.proto.NodeRef;
import io.gossamer.proto.ProbeWindow;
import io.gossamer.proto.RecordedFrame;
import io.gossamer.proto.ShardReply;
import io.gossamer.proto.ShardRequest;
import io.gossamer.proto.SocketSample;
import io.gossamer.storage.database.StorageException;
import io.gossamer.telemetry.TelemetryModule;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Saves this node's sockets and alerts while it takes part in an analysis, and serves its part of an export. Its thread starts with the first incident. */
public final class EvidenceModule implements NodeModule {
    private static final Logger LOG = LoggerFactory.getLogger(EvidenceModule.class);
    private static final long AFTER_MILLIS = Duration.ofMinutes(1).toMillis();
    private static final long RANGE_MILLIS_MAX = Duration.ofHours(2).toMillis();

    private final NodeContext context;
    private final MembershipModule membership;
    private final TopologyModule topology;
    private final Function<ShardRequest, ShardReply> shard;
    private final EvidenceJournal journal;
    private final WorkerPool thread;
    private final HostQuery<ExportEvidenceRequest, EvidencePage> query;

    /** Scanning thread only. */
    private long savedMillis;
    /** Alert thread only. */
    private EvidenceFrame.Leader savedAlerts = EvidenceFrame.Leader.getDefaultInstance();

    public EvidenceModule(
            NodeContext context,
            MembershipModule membership,
            Topic<MeshPicture> evaluations,
            TopologyModule topology,
            LocalPrograms programs,
            Topic<CallWindow> calls,
            Platform platform,
            TelemetryModule telemetry,
            HostsModule hosts,
            ChangeLog changes,
            Function<ShardRequest, ShardReply> shard) {
        this.context = context;
        this.membership = membership;
        this.topology = topology;
        this.shard = shard;
        journal = new EvidenceJournal(context.dataDirectory().resolve("evidence"));
        thread = new WorkerPool(Niceness.threads("gossamer-evidence"), 1, context.apiTally());
        EvidenceReader reader = new EvidenceReader(journal, telemetry::store, hosts.evidence(), this::links);
        query = new HostQuery<>(
                membership,
                EvidenceShardGrpc.getReadEvidenceMethod(),
                request -> thread.submit(() -> read(reader, request)));
        programs.sockets().subscribe(this::saveSockets);
        calls.subscribe(topology.sources().figures::add);
        RecentCalls recentCalls = new RecentCalls();
        calls.subscribe(window -> saveCalls(recentCalls, window));
        evaluations.subscribe(this::saveAlerts);
        WorkloadFrames workloads = new WorkloadFrames(platform, EvidenceFrames::withoutQuotation);
        evaluations.subscribe(picture -> saveWorkloads(workloads, picture.wallUnixMillis()));
        EvidenceRecorder.attach(
                programs,
                calls,
                platform,
                telemetry,
                changes,
                hosts.samples(),
                () -> links(TimeRange.ofMillis(
                        context.clock().wallMillis() - 60_000, context.clock().wallMillis())),
                evaluations,
                topology::targetHosts);
    }

    @Override
    public void register(Registry registry) {
        query.register(registry.rpcs());
        registry.rpcs()
                .async(
                        IncidentExportGrpc.getExportEvidenceMethod(),
                        Permission.ADMIN,
                        (request, caller) -> export(request));
    }

    private CompletableFuture<ExportEvidenceReply> export(ExportEvidenceRequest request) {
        checkRange(request);
        return (request.getNode().isEmpty()
                        ? query.askAll(request)
                        : query.ask(List.of(membership.directory().resolve(request.getNode())), request))
                .thenApply(all -> {
                    ExportEvidenceReply.Builder reply = ExportEvidenceReply.newBuilder()
                            .addAllNodes(all.replies())
                            .addAllUnreached(all.unreached());

                    // A replay must know the address of a lost host.
                    membership.view().members().stream()
                            .filter(member -> request.getNode().isEmpty()
                                    && membership
                                            .directory()
                                            .find(member.name())
                                            .isPresent()
                                    && all.replies().stream()
                                            .noneMatch(page -> page.getNode().equals(member.name())))
                            .forEach(member -> reply.addNodesBuilder()
                                    .setNode(member.name())
                                    .setAddress(member.profile().host()));
                    return reply.build();
                });
    }

    private static void checkRange(ExportEvidenceRequest request) {
        if (request.getFromUnixMillis() < RANGE_MILLIS_MAX
                || request.getToUnixMillis() <= request.getFromUnixMillis()
                || request.getToUnixMillis() - request.getFromUnixMillis() > RANGE_MILLIS_MAX) {
            throw CallFailure.invalid("the range of the export is not valid", "give a range of up to two hours");
        }
    }

    private EvidencePage read(EvidenceReader reader, ExportEvidenceRequest request) {
        checkRange(request);
        TimeRange range = TimeRange.checkedMillis(request.getFromUnixMillis(), request.getToUnixMillis());
        EvidencePage.Builder page = EvidencePage.newBuilder()
                .setNode(membership.profile().name())
                .setAddress(membership.profile().host())
                .setConsulted(journal.covers(range));
        try {
            if (!request.getNode().isEmpty()) {
                reader.read(range, page);
            }
            return page.build();
        } catch (IOException | StorageException failed) {
            throw new CallFailure(
                    CallFailure.Kind.UNAVAILABLE,
                    "failed to read the evidence: " + failed.getMessage(),
                    "see the node's log",
                    failed);
        }
    }

    /** What this node measured on its links in the minutes that overlap a range. */
    private List<ProbeWindow> links(TimeRange range) {
        ShardRequest.Builder request = ShardRequest.newBuilder();
        for (NodeRef peer : membership.directory().others()) {
            for (long minute = range.startMillis() / 60_000; minute <= range.endMillis() / 60_000; minute++) {
                request.getLinksBuilder()
                        .addMinutesBuilder()
                        .setFrom(membership.profile().name())
                        .setTo(peer.getName())
                        .setMinute(minute);
            }
        }
        return request.hasLinks() ? shard.apply(request.build()).getWindowsList() : List.of();
    }

    private boolean isConsulted() {
        return Math.abs(context.clock().wallMillis() - topology.consultedMillis()) < AFTER_MILLIS;
    }

    /** The first sample of an incident comes with those that show what was usual. */
    private void saveSockets(SocketSample latest) {
        if (isConsulted()) {
            save(Stream.concat(
                            topology.sources().sockets.history().stream()
                                    .filter(earlier -> earlier.getAtMillis() > savedMillis
                                            && earlier.getAtMillis() < latest.getAtMillis()),
                            Stream.of(latest))
                    .map(sample -> EvidenceFrames.at(
                            sample.getAtMillis(), EvidenceFrame.newBuilder().setSockets(sample)))
                    .toList());
            savedMillis = latest.getAtMillis();
        }
    }

    private void saveCalls(RecentCalls recent, CallWindow window) {
        recent.add(window);
        if (isConsulted()) {
            save(recent.take());
        }
    }

    private void saveWorkloads(WorkloadFrames workloads, long nowMillis) {
        if (isConsulted()) {
            workloads.next(nowMillis).forEach(frame -> save(List.of(EvidenceFrames.at(nowMillis, frame))));
        }
    }

    /** Quotations are left out, so that the journal holds no log line. */
    private void saveAlerts(MeshPicture picture) {
        if (!isConsulted() || !picture.raft().isLeader()) {
            return;
        }
        Set<String> troubled = picture.control().open().values().stream()
                .map(alert -> alert.getLabelsOrDefault("target", ""))
                .collect(Collectors.toSet());
        EvidenceFrame.Leader.Builder alerts =
                EvidenceFrames.leader(picture, troubled::contains, topology.targetHosts()).toBuilder();
        alerts.getHostAlertsBuilderList()
                .forEach(
                        alert -> alert.clearEvidence().setSummary(EvidenceFrames.withoutQuotation(alert.getSummary())));
        alerts.getNetworkAlertsBuilderList()
                .forEach(alert -> alert.clearEvidence().getDetailsBuilder().clearLastMinutes());
        if (!alerts.build().equals(savedAlerts)) {
            savedAlerts = alerts.build();
            save(List.of(EvidenceFrames.at(
                    picture.wallUnixMillis(), EvidenceFrame.newBuilder().setLeader(savedAlerts))));
        }
    }

    private void save(List<RecordedFrame> frames) {
        thread.tryExecute(() -> {
            try {
                for (RecordedFrame frame : frames) {
                    journal.append(frame);
                }
            } catch (IOException failed) {
                LOG.debug("Failed to save evidence; an export of this incident will lack it", failed);
            }
        });
    }

    @Override
    public void close() {
        thread.close();
    }
}
