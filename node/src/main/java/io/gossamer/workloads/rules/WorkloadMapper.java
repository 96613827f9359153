package io.gossamer.workloads.rules;

import com.google.protobuf.util.Timestamps;
import io.gossamer.proto.PodUsage;
import io.gossamer.proto.WorkloadInfo;
import io.gossamer.proto.WorkloadsReply;
import io.gossamer.proto.WorkloadsRequest;
import io.gossamer.workloads.model.Container;
import io.gossamer.workloads.model.Controller;
import io.gossamer.workloads.model.Pod;
import io.netty.util.NetUtil;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/** Describes the workloads for the API. */
public record WorkloadMapper(WorkloadTracker tracker) {
    private static final int LISTED_MAX = 2_000;
    private static final int DETAILED_MAX = 20;
    private static final int PODS_MAX = 500;
    private static final int EVENTS_MAX = 20;

    public WorkloadsReply list(WorkloadsRequest request) {
        Map<String, Assessment> assessments = tracker.assessments();
        Function<Workload, String> problem = workload -> Optional.ofNullable(assessments.get(workload.id.key()))
                .map(Assessment::summary)
                .orElse("");
        boolean detailed = !request.getName().isEmpty();
        List<Workload> matching = tracker.state().workloads.values().stream()
                .filter(each -> !each.id.isOnDocker() || !each.pods.isEmpty())
                .filter(each ->
                        request.getNamespace().isEmpty() || each.id.namespace().equals(request.getNamespace()))
                .filter(each -> (!detailed
                                || each.id.name().equals(request.getName())
                                || each.pods.stream().anyMatch(pod -> pod.name().equals(request.getName())))
                        && each.id
                                .path()
                                .toLowerCase(Locale.ROOT)
                                .contains(request.getFilter().toLowerCase(Locale.ROOT)))
                .sorted(Comparator.comparing(
                                (Workload each) -> problem.apply(each).isEmpty())
                        .thenComparing(each -> each.id.path()))
                .toList();
        WorkloadsReply.Builder reply = WorkloadsReply.newBuilder();
        matching.stream()
                .limit(detailed ? DETAILED_MAX : LISTED_MAX)
                .forEach(each -> reply.addWorkloads(describe(each, detailed).setProblem(problem.apply(each))));
        if (matching.size() > reply.getWorkloadsCount()) {
            reply.addNotes("Only " + reply.getWorkloadsCount() + " of " + matching.size()
                    + " workloads are listed. Name a namespace.");
        }
        if (detailed && matching.stream().anyMatch(each -> each.pods.size() > PODS_MAX)) {
            reply.addNotes("Only " + PODS_MAX + " pods of a workload are listed.");
        }
        return reply.build();
    }

    /** Joins the lists of several hosts and the cluster. */
    public static WorkloadsReply merge(List<WorkloadsReply> parts) {
        List<WorkloadInfo> all = parts.stream()
                .flatMap(part -> part.getWorkloadsList().stream())
                .sorted(Comparator.comparing(
                                (WorkloadInfo each) -> each.getProblem().isEmpty())
                        .thenComparing(each -> each.getNamespace() + "/" + each.getName())
                        .thenComparing(WorkloadInfo::getHost))
                .toList();
        WorkloadsReply.Builder reply =
                WorkloadsReply.newBuilder().addAllWorkloads(all.subList(0, Math.min(LISTED_MAX, all.size())));
        parts.forEach(part -> reply.addAllNotes(part.getNotesList()));
        if (all.size() > LISTED_MAX) {
            reply.addNotes("Only " + LISTED_MAX + " of " + all.size() + " workloads are listed. Name a namespace.");
        }
        return reply.build();
    }

    private WorkloadInfo.Builder describe(Workload workload, boolean detailed) {
        WorkloadInfo.Builder info = WorkloadInfo.newBuilder()
                .setNamespace(workload.id.namespace())
                .setName(workload.id.name())
                .setKind(workload.id.kind())
                .setHost(workload.id.host())
                .addAllImages(workload.controller
                        .map(Controller::images)
                        .orElseGet(() -> workload.pods.stream()
                                .flatMap(pod -> pod.containers().stream())
                                .map(Container::image)
                                .distinct()
                                .toList()))
                .addAllPublishedPorts(workload.live()
                        .flatMap(pod -> pod.published().stream())
                        .map(port -> (port.isOnAllAddresses()
                                        ? "*:" + port.port()
                                        : NetUtil.toSocketAddressString(port.address(), port.port()))
                                + "->" + port.target())
                        .distinct()
                        .toList())
                .setRevision(workload.controller.map(Controller::revision).orElse(""))
                .setReady(workload.ready())
                .setRestarts(workload.pods.stream().mapToInt(Pod::restarts).sum())
                .setUsage(usage(workload.live()
                        .filter(pod -> tracker.reports.apply(pod).hasUsage())
                        .toList()));
        if (!workload.id.isJob()) {
            info.setDesired(workload.desired());
        }
        if (detailed) {
            workload.pods.stream()
                    .limit(PODS_MAX)
                    .forEach(pod -> info.addPodsBuilder()
                            .setName(pod.name())
                            .setNode(pod.node())
                            .setState(pod.state())
                            .setRestarts(pod.restarts())
                            .setCreated(Timestamps.fromMillis(pod.createdMillis()))
                            .setUsage(usage(List.of(pod))));
            workload.latestEvents()
                    .limit(EVENTS_MAX)
                    .forEach(event -> info.addEventsBuilder()
                            .setAt(Timestamps.fromMillis(event.atMillis()))
                            .setObject(event.object())
                            .setReason(event.reason())
                            .setMessage(event.message()));
        }
        return info;
    }

    private PodUsage usage(List<Pod> pods) {
        PodUsage.Builder sum = PodUsage.newBuilder();
        List<PodUsage> measured =
                pods.stream().map(pod -> tracker.reports.apply(pod).getUsage()).toList();
        measured.stream()
                .filter(PodUsage::hasCpuCores)
                .mapToDouble(PodUsage::getCpuCores)
                .reduce(Double::sum)
                .ifPresent(sum::setCpuCores);
        measured.stream()
                .filter(PodUsage::hasMemoryBytes)
                .mapToDouble(PodUsage::getMemoryBytes)
                .reduce(Double::sum)
                .ifPresent(sum::setMemoryBytes);
        measured.stream()
                .filter(PodUsage::hasThrottledRatio)
                .mapToDouble(PodUsage::getThrottledRatio)
                .max()
                .ifPresent(sum::setThrottledRatio);
        limit(pods, Container::cpuLimit).ifPresent(sum::setCpuLimitCores);
        limit(pods, Container::memoryLimit).ifPresent(sum::setMemoryLimitBytes);
        return sum.build();
    }

    private static OptionalDouble limit(List<Pod> pods, ToDoubleFunction<Container> limit) {
        double[] limits = pods.stream()
                .flatMap(pod -> pod.containers().stream())
                .filter(container -> !container.init())
                .mapToDouble(limit)
                .toArray();
        return Arrays.stream(limits).allMatch(each -> each > 0)
                ? Arrays.stream(limits).reduce(Double::sum)
                : OptionalDouble.empty();
    }
}
