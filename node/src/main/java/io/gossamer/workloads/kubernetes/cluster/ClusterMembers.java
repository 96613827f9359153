package io.gossamer.workloads.kubernetes.cluster;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.alerting.paging.Relation;
import io.gossamer.alerting.rule.DetectorRegistry;
import io.gossamer.alerting.rule.QueryAlerts;
import io.gossamer.control.ControlLimits;
import io.gossamer.detect.CheckWords;
import io.gossamer.detect.Detection;
import io.gossamer.detect.Rules;
import io.gossamer.detect.SharedHosts;
import io.gossamer.inventory.HostRule;
import io.gossamer.model.Finding;
import io.gossamer.model.Member;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.model.NodeTrait;
import io.gossamer.proto.AlertRecord;
import io.gossamer.text.Escape;
import io.gossamer.topology.WorkloadName;
import io.gossamer.workloads.model.Container;
import io.gossamer.workloads.model.Pod;
import io.gossamer.workloads.model.WorkloadId;
import io.gossamer.workloads.rules.Assessment;
import io.gossamer.workloads.rules.ClusterState;
import io.gossamer.workloads.rules.Troubles;
import io.gossamer.workloads.rules.Workload;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Relates the mesh's members to the cluster, so that a lost node pages once and a drained or removed one does not. Thread-safe. */
public record ClusterMembers(Supplier<Optional<ClusterWatcher>> cluster)
        implements DetectorRegistry.Relations, Troubles {
    private static final String LEAVING = "its Kubernetes node is drained or removed";
    private static final String STOPPED = "its workload was scaled to zero or deleted";
    private static final String RENAMED = "its spans now have a namespace";
    private static final int NAMED_MAX = 4;

    /** Time for pods to start again, as on a node that was lost. */
    private static final long RETURN_NANOS = Duration.ofMinutes(3).toNanos();

    /** A lost node explains these. */
    private static final List<String> OF_LOST_PODS = List.of(
            HostRule.WORKLOAD_UNAVAILABLE.label(),
            HostRule.WORKLOAD_DEGRADED.label(),
            HostRule.WORKLOAD_UNSCHEDULABLE.label(),
            HostRule.WORKLOAD_ROLLOUT_STUCK.label());

    @Override
    public Stream<Assessment> current() {
        return cluster.get().filter(watcher -> watcher.tracker.isCurrent()).stream()
                .flatMap(watcher -> watcher.tracker.assessments().values().stream());
    }

    @Override
    public boolean covers(MeshPicture picture, String key) {
        return WorkloadId.hostIn(key).isEmpty()
                && cluster.get().filter(ClusterWatcher::isSettled).isPresent();
    }

    private Optional<Workload> workload(Assessment found) {
        return cluster.get().map(watcher -> watcher.tracker.state().workloads.get(found.id()));
    }

    /** Whether a crashed agent must stay a member, which keeps its alert open for as long as its Node exists. */
    public boolean isExpected(Member member) {
        return !SharedHosts.tagOf(member).isEmpty() && SharedHosts.isSilent(member) && !isLeaving(member);
    }

    private Optional<ClusterWatcher> listed() {
        return cluster.get().filter(watcher -> !watcher.tracker.state().nodes.isEmpty());
    }

    private boolean isLeaving(Member member) {
        String tag = SharedHosts.tagOf(member);
        return !tag.isEmpty()
                && listed().filter(watcher -> watcher.tracker.state().nodes.values().stream()
                                .noneMatch(node -> !node.leaving()
                                        && SharedHosts.tagOf(node.name()).equals(tag)))
                        .isPresent();
    }

    /** The name of the member that watches the pod behind an address. */
    public Optional<String> memberAt(String address, MembershipView view) {
        return cluster.get()
                .flatMap(watcher -> watcher.tracker.state().nodeAt(address))
                .filter(node -> !node.isEmpty())
                .flatMap(node -> view.members().stream()
                        .filter(member -> SharedHosts.tagOf(member).equals(SharedHosts.tagOf(node)))
                        .max(Comparator.comparing(NodeTrait.EPHEMERAL::isOn)))
                .map(Member::name);
    }

    @Override
    public Optional<Relation> relationOf(MeshPicture picture, String rule, String key) {
        if (QueryAlerts.owns(key)) {
            return Optional.empty();
        }
        if (OF_LOST_PODS.contains(rule) && WorkloadId.hostIn(key).isEmpty()) {
            return ofLostPods(picture, rule, key);
        }
        return Optional.of(inhibitedBy(picture, rule, key))
                .filter(inhibitor -> !inhibitor.isEmpty())
                .map(inhibitor -> List.of(LEAVING, STOPPED, RENAMED).contains(inhibitor)
                        ? new Relation.Expected(inhibitor)
                        : new Relation.PartOf(inhibitor));
    }

    /** A workload is a victim of its node, and no part of it. */
    private Optional<Relation> ofLostPods(MeshPicture picture, String rule, String key) {
        Optional<Workload> workload = cluster.get()
                .map(watcher -> watcher.tracker.assessments().get(key))
                .flatMap(this::workload);
        String cause = workload.map(found -> ofWorkload(picture, found))
                .or(() -> picture.control().open(rule, key).map(AlertRecord::getCauseId))
                .orElse("");
        if (picture.control().open().containsKey(cause)) {
            return Optional.of(new Relation.ExplainedBy(cause));
        }
        return cause.isEmpty() || workload.isEmpty()
                ? Optional.empty()
                : Optional.of(new Relation.Awaits("its node, because " + cause));
    }

    /** The alert that a member's or a node's trouble restates, or why it is no fault. */
    private String inhibitedBy(MeshPicture picture, String rule, String key) {
        // What a new leader has yet to list, or what is about to resolve, must not be sent now.
        String earlier = picture.control()
                .open(rule, key)
                .map(AlertRecord::getInhibitedBy)
                .orElse("");
        if (listed().isEmpty() && List.of(LEAVING, STOPPED, RENAMED).contains(earlier)) {
            return earlier;
        }
        return switch (rule) {
            case Rules.NODE_UNREACHABLE ->
                picture.membership()
                        .member(NodeId.parse(key))
                        .map(member -> ofUnreachable(picture, member))
                        .orElse("");
            case Rules.NODE_STOPPED ->
                picture.membership()
                        .member(NodeId.parse(key))
                        .filter(member -> isLeaving(member) && isPending(member))
                        .map(member -> LEAVING)
                        .orElse("");
            case Rules.NODE_IMPAIRED -> ofOverload(picture.control().open().values(), key);
            case Rules.PARTITION -> {
                List<Member> silent =
                        picture.members().stream().filter(SharedHosts::isSilent).toList();
                yield !silent.isEmpty()
                                && silent.stream()
                                        .allMatch(member ->
                                                ofUnreachable(picture, member).equals(LEAVING))
                        ? LEAVING
                        : "";
            }
            case "service_absent" ->
                picture.control()
                        .open(rule, key)
                        .flatMap(alert ->
                                cluster.get().map(watcher -> ofAbsence(watcher, alert, picture.wallUnixMillis())))
                        .orElse("");
            case "workload_node_not_ready" ->
                cluster.get()
                        .map(watcher -> watcher.tracker.assessments().get(key))
                        .map(found -> ofLostNodes(
                                picture, Set.of(SharedHosts.tagOf(found.id().name())), !earlier.isEmpty()))
                        .orElse(earlier);
            default -> "";
        };
    }

    private String ofUnreachable(MeshPicture picture, Member member) {
        if (NodeTrait.EPHEMERAL.isOn(member)) {
            return isLeaving(member) ? LEAVING : isStarting(picture, member) ? "its pod has just been replaced" : "";
        }
        // A voter that a drain has not moved is a real loss. After a reboot, it returns later than its agent.
        return SharedHosts.silentAgent(picture, member)
                .filter(agent -> !isLeaving(agent))
                .map(agent -> alertOf(picture, agent))
                .or(() -> Optional.of("its node has just returned")
                        .filter(text -> hasJustReturned(picture, SharedHosts.tagOf(member))
                                && wasExplained(
                                        picture,
                                        Rules.NODE_UNREACHABLE,
                                        member.id().toString())))
                .orElse("");
    }

    /** On a busy node, a new agent can be silent while it starts, and the old one may not have managed to say that it stops. */
    private boolean isStarting(MeshPicture picture, Member agent) {
        return !CheckWords.isHostSilent(picture, agent.id())
                && isReplaced(agent, picture.nameOf(picture.self()), picture.wallUnixMillis());
    }

    /** Whether an agent has a pod that may still be starting. {@code voter} is this member's name. */
    public boolean isReplaced(Member agent, String voter, long nowMillis) {
        // A daemon learns its tag only once it has started.
        String tag = SharedHosts.tagOf(agent).isEmpty() ? agent.name() : SharedHosts.tagOf(agent);
        return cluster.get()
                .filter(watcher -> hasNewAgent(watcher.tracker.state(), voter, tag, nowMillis))
                .isPresent();
    }

    /** The chart names the agents' DaemonSet RELEASE, and the voters RELEASE-voter-N. */
    static boolean hasNewAgent(ClusterState state, String voter, String tag, long nowMillis) {
        return state.workloads.values().stream()
                .filter(workload ->
                        workload.id.kind().equals("DaemonSet") && voter.startsWith(workload.id.name() + "-voter-"))
                .flatMap(Workload::live)
                .anyMatch(pod -> SharedHosts.tagOf(pod.node()).equals(tag)
                        && nowMillis - pod.createdMillis() < RETURN_NANOS / 1_000_000);
    }

    /** An overloaded node stalls its agent and its voters alike, and the first of their alerts speaks for all. */
    static String ofOverload(Collection<AlertRecord> open, String key) {
        List<AlertRecord> alerts = open.stream()
                .filter(alert -> alert.getRule().equals(Rules.NODE_IMPAIRED) && alert.containsLabels(SharedHosts.TAG))
                .toList();
        return alerts.stream()
                .filter(own -> own.getKey().equals(key))
                .flatMap(own -> alerts.stream()
                        .filter(alert ->
                                alert.getLabelsOrThrow(SharedHosts.TAG).equals(own.getLabelsOrThrow(SharedHosts.TAG))))
                .min(Comparator.comparingLong(
                                (AlertRecord alert) -> alert.getPendingAt().getStateNanos())
                        .thenComparing(AlertRecord::getKey))
                .filter(first -> !first.getKey().equals(key))
                .map(AlertRecord::getId)
                .orElse("");
    }

    private static boolean wasExplained(MeshPicture picture, String rule, String key) {
        return picture.control()
                .open(rule, key)
                .filter(alert ->
                        !alert.getInhibitedBy().isEmpty() || !alert.getCauseId().isEmpty())
                .isPresent();
    }

    private static boolean hasJustReturned(MeshPicture picture, String tag) {
        return !tag.isEmpty()
                && picture.members().stream()
                        .anyMatch(agent -> NodeTrait.EPHEMERAL.isOn(agent)
                                && SharedHosts.tagOf(agent).equals(tag)
                                && picture.nowNanos() - agent.stateSinceNanos() < RETURN_NANOS);
    }

    private static String alertOf(MeshPicture picture, Member agent) {
        return picture.control()
                .open(Rules.NODE_UNREACHABLE, agent.id().toString())
                .map(AlertRecord::getId)
                .orElse(agent.name() + " is silent");
    }

    /** Whether a voter's pod waits for a node. Its workload's alert speaks if that lasts. */
    private boolean isPending(Member voter) {
        return cluster.get().stream()
                .flatMap(watcher -> watcher.tracker.assessments().values().stream())
                .flatMap(found -> workload(found).stream().flatMap(Workload::live))
                .anyMatch(pod -> pod.name().equals(voter.name()) && pod.node().isEmpty());
    }

    private String ofWorkload(MeshPicture picture, Workload workload) {
        List<String> nodes = workload.pods.stream()
                .filter(pod -> !pod.ready() && !pod.hasEnded() && !pod.node().isEmpty())
                .map(Pod::node)
                .toList();
        String lost = ofLostNodes(
                picture,
                nodes.stream().map(SharedHosts::tagOf).collect(Collectors.toSet()),
                OF_LOST_PODS.stream().anyMatch(rule -> wasExplained(picture, rule, workload.id.key())));
        return !lost.isEmpty()
                ? lost
                : nodes.stream()
                        .flatMap(node -> picture
                                .control()
                                .open(
                                        HostRule.WORKLOAD_NODE_NOT_READY.label(),
                                        WorkloadId.ofNode(node).key())
                                .stream())
                        .map(AlertRecord::getId)
                        .findFirst()
                        .orElse("");
    }

    private String ofLostNodes(MeshPicture picture, Set<String> tags, boolean wasExplained) {
        boolean returning = wasExplained && tags.stream().anyMatch(tag -> hasJustReturned(picture, tag));
        return picture.members().stream()
                .filter(member -> NodeTrait.EPHEMERAL.isOn(member)
                        && tags.contains(SharedHosts.tagOf(member))
                        && isExpected(member)
                        && !CheckWords.isDaemonGone(picture, member.id()))
                .map(agent -> alertOf(picture, agent))
                .findFirst()
                .orElse(returning ? "its node has just returned" : "");
    }

    /** A workload that is scaled up again needs some time before it serves. */
    private static String ofAbsence(ClusterWatcher watcher, AlertRecord alert, long nowMillis) {
        String service = alert.getLabelsOrDefault("service", "");
        if (!alert.getDetails().getLostCalls().isEmpty()) {
            return ofStoppedCalls(service, watcher.tracker.state().workloads.keySet(), watcher::wasDeleted);
        }
        String namespace = alert.getLabelsOrDefault("namespace", "");
        List<Workload> named = watcher.tracker.state().workloads.values().stream()
                .filter(each ->
                        !each.id.isJob() && watcher.tracker.serviceOf(each.id).equals(service))
                .toList();
        List<Workload> exact = named.stream()
                .filter(each -> each.id.namespace().equals(namespace))
                .toList();
        if (named.isEmpty()
                && watcher.tracker.state().workloads.keySet().stream()
                        .anyMatch(id -> !id.isJob()
                                && (id.name().equals(service) || id.label().equals(service)))) {
            return RENAMED;
        }
        if (named.isEmpty()) {
            // A new leader has not seen the deletion, nor the spans of a workload without pods.
            return watcher.wasDeleted(service) || alert.getInhibitedBy().equals(STOPPED) ? STOPPED : "";
        }
        if ((exact.isEmpty() ? named : exact)
                .stream()
                        .allMatch(each -> each.desired() == 0
                                || (alert.getInhibitedBy().equals(STOPPED)
                                        && each.live()
                                                .allMatch(pod ->
                                                        nowMillis - pod.createdMillis() < RETURN_NANOS / 1_000_000)))) {
            return STOPPED;
        }
        return namespace.isEmpty()
                        && (alert.getInhibitedBy().equals(RENAMED)
                                || named.stream()
                                        .anyMatch(each -> watcher.tracker.sendsSpans(each.id)
                                                || each.live()
                                                        .flatMap(pod -> pod.containers().stream())
                                                        .anyMatch(Container::isIngressNginx)))
                ? RENAMED
                : "";
    }

    /** Calls name a program, not a site, and show that its work still arrives. Only the deletion of its workload excuses it. */
    static String ofStoppedCalls(String program, Set<WorkloadId> workloads, Predicate<String> wasDeleted) {
        String label = WorkloadName.labelOf(program);
        return workloads.stream().noneMatch(id -> id.label().equals(label))
                        && (wasDeleted.test(label) || wasDeleted.test(WorkloadName.workloadOf(program)))
                ? STOPPED
                : "";
    }

    /** Names the workloads that a lost node takes down, because their own alerts are not sent. */
    public Detection annotate(Detection detection, MembershipView view) {
        Finding finding = detection.finding();
        String tag = finding.labels().getOrDefault(SharedHosts.TAG, "");
        if (!finding.kind().equals(Rules.NODE_UNREACHABLE)
                || tag.isEmpty()
                || detection.details().getHostAnswers()
                || view.member(NodeId.parse(finding.key()))
                        .filter(NodeTrait.EPHEMERAL::isOn)
                        .isEmpty()) {
            return detection;
        }
        List<String> names = cluster.get().stream()
                .flatMap(watcher -> watcher.tracker.state().workloads.values().stream())
                .filter(workload -> !workload.id.isJob()
                        && workload.live().findAny().isPresent()
                        && workload.live()
                                .allMatch(pod -> SharedHosts.tagOf(pod.node()).equals(tag)))
                .map(workload -> workload.id.label())
                .sorted()
                .toList();
        String listed = names.stream().limit(NAMED_MAX).collect(Collectors.joining(", "))
                + (names.size() > NAMED_MAX ? " and " + (names.size() - NAMED_MAX) + " more" : "");
        if (names.isEmpty()) {
            return detection;
        }
        // A long summary loses its middle, so the names follow the subject.
        String summary = finding.summary();
        String ending = summary.endsWith(detection.known()) ? detection.known() : "";
        return detection.withSummary(ControlLimits.joined(
                finding.subject() + " (with all pods of " + Escape.truncate(listed, 60) + ")"
                        + summary.substring(finding.subject().length(), summary.length() - ending.length()),
                ending));
    }
}
