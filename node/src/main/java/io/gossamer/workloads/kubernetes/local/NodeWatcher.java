package io.gossamer.workloads.kubernetes.local;

import io.gossamer.core.outbound.ClientTls;
import io.gossamer.proto.HostSample;
import io.gossamer.proto.PodReport;
import io.gossamer.proto.PodReports;
import io.gossamer.proto.PodUsage;
import io.gossamer.time.Clock;
import io.gossamer.workloads.kubernetes.api.ApiServer;
import io.gossamer.workloads.kubernetes.api.Feed;
import io.gossamer.workloads.local.ContainerUsage;
import io.gossamer.workloads.local.LocalPods;
import io.gossamer.workloads.local.PodMounts;
import io.gossamer.workloads.model.ClusterService;
import io.gossamer.workloads.model.Pod;
import io.gossamer.workloads.model.ServiceIndex;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Keeps {@link LocalPods} current, and reports their use, full volumes and last lines to the leader. For one thread, except where noted. */
public final class NodeWatcher implements AutoCloseable {
    private static final long PERIOD_NANOS = Duration.ofSeconds(30).toNanos();

    /** The kubelet measures volumes no more often. */
    private static final long STATS_NANOS = Duration.ofMinutes(1).toNanos();

    /** After a change, reports follow until a crash's last lines are complete. */
    private static final long LINES_NANOS =
            Duration.ofMillis(LocalPods.LINES_MILLIS).plusSeconds(2).toNanos();

    /** An election or an upgrade is over sooner. */
    private static final long UNHEARD_NANOS = Duration.ofMinutes(2).toNanos();

    /** Sends a report, and says whether a leader that watches the cluster took it. */
    public interface Leader {
        CompletableFuture<Boolean> send(PodReports reports);
    }

    private final String node;
    private final Path root;
    private final Clock clock;
    private final LocalPods local;
    private final Leader leader;
    private final ContainerUsage usage;
    private final Feed<Pod> pods;
    private final Feed<ClusterService> services;
    private final KubeletStats stats;
    private ServiceIndex index = new ServiceIndex(List.of());
    private long podChanges;
    private long serviceChanges;
    private long changedNanos;
    private long measuredNanos;
    private long reportDueNanos;
    private long reportedTerm;
    private PodReports reported = PodReports.getDefaultInstance();
    private volatile long heardNanos;
    private final FullMounts mounts = new FullMounts();

    public NodeWatcher(
            ApiServer api,
            String node,
            Path root,
            Clock clock,
            LocalPods local,
            ContainerUsage usage,
            ClientTls kubeletTls,
            Leader leader) {
        this.stats = new KubeletStats(kubeletTls);
        this.usage = usage;
        this.node = node;
        this.root = root;
        this.clock = clock;
        this.local = local;
        this.leader = leader;
        pods = api.watch("api/v1/pods?fieldSelector=spec.nodeName%3D" + node, Pod::of);
        services = api.watch("api/v1/services", ClusterService::of);
        heardNanos = clock.monotonicNanos();
        measuredNanos = heardNanos - STATS_NANOS;
        reportDueNanos = heardNanos;
    }

    /** @param term the leader's, because a new one knows nothing */
    public void check(Optional<String> kubelet, long term) {
        long now = clock.monotonicNanos();
        local.setWatched(pods.isCurrent() && now - heardNanos < UNHEARD_NANOS);
        if (!pods.hasListed()) {
            return;
        }
        local.setApiDown(!pods.isCurrent());
        boolean servicesChanged = serviceChanges != services.changes();
        if (servicesChanged) {
            serviceChanges = services.changes();
            index = new ServiceIndex(services.values());
        }
        if (local.takeRenamed() || servicesChanged || podChanges != pods.changes()) {
            podChanges = pods.changes();
            changedNanos = now;
            local.update(pods.values(), index);
        }
        boolean due = usage.sample(local, container -> container.cpuLimit() > 0) || now - reportDueNanos >= 0;
        if (due) {
            reportDueNanos = now + PERIOD_NANOS;
        }
        local.setDiskBytes(stats.diskBytes());
        if (kubelet.isEmpty()) {
            stats.clear();
        } else if (now - measuredNanos >= STATS_NANOS) {
            measuredNanos = now;
            stats.refresh(kubelet.get());
            // By then, the host's own sample also shows a local volume that has just filled.
            reportDueNanos = now + PERIOD_NANOS / 2;
        }
        if (due || term != reportedTerm || now - changedNanos < LINES_NANOS) {
            PodReports reports = reports();
            if (due || term != reportedTerm || !reports.equals(reported)) {
                reported = reports;
                reportedTerm = term;
                var unused = leader.send(reports).thenAccept(taken -> {
                    if (taken) {
                        heardNanos = now;
                    }
                });
            }
        }
    }

    private PodReports reports() {
        PodReports.Builder reports = PodReports.newBuilder().setNode(node);
        for (Pod pod : local.toReport()) {
            PodReport.Builder report = stats.of(pod.uid());
            Optional.of(usage.of(pod))
                    .filter(PodUsage::hasThrottledRatio)
                    .ifPresent(measured -> report.getUsageBuilder().setThrottledRatio(measured.getThrottledRatio()));
            List<PodReport.FullVolume> own = report.getVolumesList().stream()
                    .filter(volume -> !isOfHost(pod, volume))
                    .toList();
            List<String> lines = local.lastLines(pod);
            reports.putPods(
                    pod.uid(),
                    report.clearVolumes()
                            .addAllVolumes(own)
                            .addAllLastLines(lines.isEmpty() && !own.isEmpty() ? local.currentLines(pod) : lines)
                            .setService(local.serviceOf(pod.workload()))
                            .build());
        }
        return reports.build();
    }

    /** A local volume lies on a file system that has an alert of its own. The size tells it from the pod's other volumes. */
    private boolean isOfHost(Pod pod, PodReport.FullVolume volume) {
        return mounts.pathsOfSize(volume.getSizeBytes())
                .anyMatch(path -> PodMounts.read(root).mayUse(pod.uid(), path));
    }

    /** Any thread. */
    public void observe(HostSample sample) {
        mounts.observe(sample.getMountsList(), clock.monotonicNanos());
    }

    /** Any thread. */
    public List<String> problems() {
        Optional<String> unheard = Optional.of(
                        "The leader does not watch this cluster, so workloads raise no alerts. Keep all voters in the cluster, and up to date.")
                .filter(text -> pods.hasListed() && clock.monotonicNanos() - heardNanos >= UNHEARD_NANOS);
        return Stream.of(pods.problem().or(services::problem), stats.problem(), unheard)
                .flatMap(Optional::stream)
                .toList();
    }

    @Override
    public void close() {
        pods.close();
        services.close();
        stats.close();
    }
}
