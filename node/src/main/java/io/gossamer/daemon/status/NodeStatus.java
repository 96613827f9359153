package io.gossamer.daemon.status;

import io.gossamer.alerting.AlertCounts;
import io.gossamer.control.raft.node.ConsensusNode;
import io.gossamer.control.service.RaftMapper;
import io.gossamer.core.environment.SelfWatch;
import io.gossamer.core.events.EventLog;
import io.gossamer.core.membership.MemberMapper;
import io.gossamer.core.membership.MembershipNode;
import io.gossamer.core.membership.ShownView;
import io.gossamer.model.Member;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.model.RaftView;
import io.gossamer.model.StorageHealth;
import io.gossamer.network.links.LinkTotals;
import io.gossamer.network.probe.LinkMeter;
import io.gossamer.proto.NodeRef;
import io.gossamer.proto.SelfHealth;
import io.gossamer.proto.StatusReply;
import io.gossamer.time.Clock;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/** How this node is, and what stands in the way. Any thread. */
public final class NodeStatus {
    private final Clock clock;
    private final Sources sources;
    private final long startedNanos;
    private final long startedUnixMillis;

    /** Where the figures come from. {@code linksWanted}: how many links this node is to measure in that view. */
    public record Sources(
            NodeId self,
            String name,
            String zone,
            String cluster,
            String version,
            Path dataDir,
            MembershipNode membership,
            ConsensusNode consensus,
            LinkMeter meter,
            SelfWatch selfWatch,
            ToIntFunction<MembershipView> linksWanted,
            Supplier<Optional<NodeId>> meshId) {}

    public NodeStatus(Clock clock, Sources sources) {
        this.clock = clock;
        this.sources = sources;
        this.startedNanos = clock.monotonicNanos();
        this.startedUnixMillis = clock.wallMillis();
    }

    StatusReply status(LinkTotals links, AlertCounts alerts, List<String> problems) {
        MembershipView view = ShownView.of(sources.membership().view());
        RaftView raft = sources.consensus().view();
        StorageHealth storage = sources.selfWatch().latest();
        StatusFormatter.Facts facts = new StatusFormatter.Facts(
                view, raft, links, alerts, storage, problems, sources.meter().windowNamesAheadMillis());
        StatusReply.Builder status = StatusReply.newBuilder()
                .setNode(NodeRef.newBuilder().setId(sources.self().toString()).setName(sources.name()))
                .setVersion(sources.version())
                .setCluster(sources.cluster())
                .setMeshId(sources.meshId().get().map(NodeId::toString).orElse(""))
                .setZone(sources.zone())
                .setStartedAt(EventLog.timestamp(startedUnixMillis))
                .setUptimeSeconds((clock.monotonicNanos() - startedNanos) / 1e9)
                .setVerdict(StatusFormatter.verdict(facts))
                .addAllProblems(StatusFormatter.problems(facts))
                .setMembers(MemberMapper.counts(view))
                .setLinks(links.counts())
                .setAlertsFiring(alerts.firing())
                .setAlertsRecovering(alerts.recovering())
                .setAlertsPending(alerts.pending())
                .setRaft(RaftMapper.summary(view, raft))
                .setSelf(health(view, storage))
                .setComplete(StatusFormatter.isComplete(
                        view, raft, links, sources.linksWanted().applyAsInt(view)))
                .setDataDir(sources.dataDir().toString());
        view.member(sources.self())
                .map(Member::profile)
                .ifPresent(profile ->
                        status.setPorts(MemberMapper.ports(profile.ports())).setAddress(profile.host()));
        return status.build();
    }

    private SelfHealth health(MembershipView view, StorageHealth storage) {
        SelfWatch.Usage usage = SelfWatch.usage();
        return SelfHealth.newBuilder()
                .setLoopLagP99Seconds(sources.meter().loopLagP99Nanos() / 1e9)
                .setLocalHealth(view.localHealth())
                .setIsolated(view.isolatedSinceNanos().isPresent())
                .setRssBytes(usage.rssBytes())
                .setHeapUsedBytes(usage.heapUsedBytes())
                .setDiskFreeBytes(storage.freeBytes())
                .setDiskWritable(storage.isWritable())
                .setCpuSeconds(usage.cpuSeconds())
                .setStampMethod(sources.meter().stamps())
                .setImpairment(sources.meter().health().words())
                .setProbePeriodSeconds(sources.meter().periodNanos() / 1e9)
                .build();
    }

    /** Ready: membership runs and knows at least this node; a leader is never required. */
    Optional<String> notReady() {
        if (sources.membership().view().members().isEmpty()) {
            return Optional.of("membership has not started yet");
        }
        return Optional.empty();
    }

    Optional<String> undecided() {
        return Optional.of(sources.consensus().view().problem()).filter(problem -> !problem.isEmpty());
    }
}
