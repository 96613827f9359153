package io.gossamer.daemon.status;

import com.google.protobuf.util.Timestamps;
import io.gossamer.proto.Alert;
import io.gossamer.proto.AlertState;
import io.gossamer.proto.Incident;
import io.gossamer.proto.IncidentOverview;
import io.gossamer.proto.LinkStatus;
import io.gossamer.proto.MemberState;
import io.gossamer.proto.MemberStatus;
import io.gossamer.proto.OverviewReply;
import io.gossamer.proto.StatusReply;
import io.gossamer.proto.TargetOverviewReply;
import io.gossamer.proto.TargetStatus;
import io.gossamer.proto.TargetVerdict;
import io.gossamer.proto.TargetsReply;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Cuts the mesh's state down to counts and the worst few of each kind. Pure. */
@NullMarked
final class OverviewMapper {
    private static final int INCIDENTS_MAX = 20;
    private static final int CAUSE_NODES_MAX = 8;
    private static final int PROBLEMS_MAX = 20;
    private static final int SERVICES_MAX = 8;
    private static final int ROWS_MAX = 5;

    private static final List<MemberState> HOSTS_WORST_FIRST = List.of(
            MemberState.DEAD, MemberState.UNREACHABLE, MemberState.SUSPECT, MemberState.STOPPED, MemberState.ALIVE);
    private static final List<TargetVerdict> TARGETS_WORST_FIRST = List.of(
            TargetVerdict.TARGET_DOWN,
            TargetVerdict.TARGET_PARTLY,
            TargetVerdict.TARGET_UNKNOWN,
            TargetVerdict.TARGET_ANSWERS);

    private OverviewMapper() {}

    /** {@code incidents} are open and resolved ones, the most urgent first. */
    static OverviewReply overview(
            StatusReply status,
            List<Incident> incidents,
            List<Alert> alerts,
            List<MemberStatus> hosts,
            List<LinkStatus> links) {
        List<Incident> open =
                incidents.stream().filter(incident -> !incident.hasResolvedAt()).toList();
        return OverviewReply.newBuilder()
                .setStatus(status.toBuilder()
                        .clearProblems()
                        .addAllProblems(first(PROBLEMS_MAX, status.getProblemsList().stream())))
                .setProblemsOmitted(Math.max(0, status.getProblemsCount() - PROBLEMS_MAX))
                .setIncidentsOpen(open.size())
                .addAllIncidents(first(INCIDENTS_MAX, open.stream().map(OverviewMapper::incident)))
                .addAllResolved(first(
                        ROWS_MAX,
                        incidents.stream()
                                .filter(Incident::hasResolvedAt)
                                .sorted(Comparator.comparing(Incident::getResolvedAt, Timestamps.comparator())
                                        .reversed())
                                .map(OverviewMapper::incident)))
                .addAllPending(first(
                        ROWS_MAX,
                        alerts.stream()
                                .filter(alert -> alert.getState() == AlertState.PENDING)
                                .filter(alert -> !alert.getSilenced() && !alert.getInhibited())
                                .filter(alert -> open.stream()
                                        .noneMatch(incident -> incident.getId().equals(alert.getCauseId())))))
                .addAllHosts(first(
                        ROWS_MAX,
                        hosts.stream()
                                .sorted(Comparator.comparingInt(host -> HOSTS_WORST_FIRST.indexOf(host.getState())))
                                .map(host -> host.toBuilder()
                                        .clearAccusers()
                                        .clearTags()
                                        .build())))
                .addAllLinks(links)
                .build();
    }

    private static IncidentOverview incident(Incident whole) {
        List<String> services = Stream.of(
                        Stream.of(whole.getCause().getService()),
                        whole.getCause().getAffectedServicesList().stream(),
                        whole.getAlertsList().stream().map(alert -> alert.getLabelsOrDefault("service", "")))
                .flatMap(names -> names)
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
        Incident.Builder brief = whole.toBuilder().clearAlerts().addAlerts(whole.getAlerts(0));
        if (whole.hasCause()) {
            brief.getCauseBuilder()
                    .clearAffectedServices()
                    .clearImpact()
                    .clearCallers()
                    .clearNodes()
                    .addAllNodes(first(CAUSE_NODES_MAX, whole.getCause().getNodesList().stream()))
                    .clearEvidence()
                    .addAllEvidence(first(1, whole.getCause().getEvidenceList().stream()));
        }
        return IncidentOverview.newBuilder()
                .setIncident(brief)
                .setAlerts(whole.getAlertsCount())
                .addAllServices(first(SERVICES_MAX, services.stream()))
                .setServicesOmitted(Math.max(0, services.size() - SERVICES_MAX))
                .setAcknowledged(everyFiring(whole, Alert::getAcknowledged))
                .setSilenced(everyFiring(whole, Alert::getSilenced))
                .build();
    }

    /** Inhibited alerts notify nobody, so they do not count. */
    static boolean everyFiring(Incident incident, Predicate<Alert> test) {
        List<Alert> firing = incident.getAlertsList().stream()
                .filter(alert -> alert.getState() == AlertState.FIRING && !alert.getInhibited())
                .toList();
        return !firing.isEmpty() && firing.stream().allMatch(test);
    }

    static TargetOverviewReply targets(TargetsReply all) {
        return TargetOverviewReply.newBuilder()
                .setTotal(all.getTargetsCount())
                .setDown(count(all, TargetVerdict.TARGET_DOWN))
                .setPartlyDown(count(all, TargetVerdict.TARGET_PARTLY))
                .setUnknown(count(all, TargetVerdict.TARGET_UNKNOWN))
                .addAllTargets(first(
                        ROWS_MAX,
                        all.getTargetsList().stream()
                                .sorted(Comparator.comparingInt(
                                        (TargetStatus target) -> TARGETS_WORST_FIRST.indexOf(target.getVerdict())))
                                .map(target ->
                                        target.toBuilder().clearVantages().build())))
                .addAllUnreached(all.getUnreachedList())
                .build();
    }

    private static int count(TargetsReply all, TargetVerdict verdict) {
        return (int) all.getTargetsList().stream()
                .filter(target -> target.getVerdict() == verdict)
                .count();
    }

    private static <T> List<T> first(int limit, Stream<T> items) {
        return items.limit(limit).toList();
    }
}
