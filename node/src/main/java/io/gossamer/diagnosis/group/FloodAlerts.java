package io.gossamer.diagnosis.group;

import io.gossamer.alerting.paging.Paging;
import io.gossamer.alerting.paging.PagingLimits;
import io.gossamer.alerting.rule.CausePlan;
import io.gossamer.alerting.rule.QueryAlerts;
import io.gossamer.control.ControlView;
import io.gossamer.diagnosis.explain.Cause;
import io.gossamer.proto.AlertRecord;
import io.gossamer.topology.ServiceId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Relates a flood of errors to the outage that it is an effect of. Such a flood neither explains that outage nor keeps it open. */
@NullMarked
final class FloodAlerts {
    private FloodAlerts() {}

    static boolean isFlood(AlertRecord alert) {
        return alert.getRule().equals(SymptomAlerts.FLOOD) && !QueryAlerts.owns(alert.getKey());
    }

    /** Each of these alerts that is such a flood, with the alert that leads its outage. A flood that has an incident of its own keeps it. */
    static Map<AlertRecord, AlertRecord> effects(List<AlertRecord> alerts, Mesh mesh, Findings findings) {
        List<AlertRecord> floods = alerts.stream().filter(FloodAlerts::isFlood).toList();
        Map<AlertRecord, AlertRecord> direct = new LinkedHashMap<>();
        floods.forEach(flood -> outageOf(flood, mesh, findings).ifPresent(lead -> direct.put(flood, lead)));
        Map<AlertRecord, AlertRecord> effects = new LinkedHashMap<>(direct);
        direct.forEach((effect, lead) -> floods.stream()
                .filter(flood -> flood.getCauseId().isEmpty() && isTied(flood, effect, mesh, findings))
                .forEach(flood -> effects.putIfAbsent(flood, lead)));
        Map<String, AlertRecord> firstByError = new HashMap<>();
        for (AlertRecord flood : mesh.oldestFirst(floods::contains)) {
            if (!effects.containsKey(flood) && Paging.isDue(flood)) {
                AlertRecord first = firstByError.computeIfAbsent(error(flood), none -> flood);
                if (!first.equals(flood) && flood.getCauseId().isEmpty()) {
                    effects.put(flood, first);
                }
            }
        }
        return effects;
    }

    /** The line that it quotes. Programs that begin to log the same one share a fault. */
    private static String error(AlertRecord flood) {
        return flood.getSummary().substring(Math.max(0, flood.getSummary().indexOf('"')));
    }

    private static Optional<AlertRecord> outageOf(AlertRecord flood, Mesh mesh, Findings findings) {
        if (!Mesh.leadId(flood).isEmpty()) {
            return mesh.find(flood.getCauseId()).filter(lead -> isEffect(flood, mesh.control()));
        }
        return Stream.concat(mesh.control().open().values().stream(), mesh.control().resolved().stream())
                .filter(other -> other.hasFiringAt()
                        && PagingLimits.isCurrent(other, flood, false, mesh.stateNanos())
                        && !Paging.isMuted(other)
                        && !other.getRule().equals(CausePlan.RULE)
                        && !isFlood(other)
                        && endMillis(other) > SymptomAlerts.beganMillis(flood)
                        && isTied(flood, other, mesh, findings))
                .sorted(Comparator.comparing(AlertRecord::hasClearSince).thenComparing(Mesh.BY_START))
                .map(other -> mesh.find(Mesh.leadId(other)).orElse(other))
                .filter(lead -> PagingLimits.isCurrent(lead, flood, false, mesh.stateNanos()))
                .filter(lead -> mayJoin(flood, lead, mesh))
                .findFirst();
    }

    /** A flood that has outlasted one outage must not pass for the aftermath of the next. Any other alert may. */
    static boolean mayJoin(AlertRecord alert, AlertRecord lead, Mesh mesh) {
        return !isFlood(alert)
                || endMillis(lead) == Long.MAX_VALUE
                || alert.getCauseId().equals(lead.getId())
                || mesh.stateNanos() - alert.getPendingAt().getStateNanos() < SymptomGroups.CLOSE_NANOS;
    }

    /** Whether an alert is a flood that has been linked to another kind of trouble. It needs no further analysis. */
    static boolean isEffect(AlertRecord alert, ControlView view) {
        return isFlood(alert)
                && view.alert(Mesh.leadId(alert))
                        .filter(lead -> !lead.getRule().equals(CausePlan.RULE)
                                || Stream.concat(view.open().values().stream(), view.resolved().stream())
                                        .anyMatch(other -> Mesh.leadId(other).equals(lead.getId()) && !isFlood(other)))
                        .isPresent();
    }

    /** Whether they are about one program, have one cause, or are connected by calls and began together. */
    private static boolean isTied(AlertRecord flood, AlertRecord other, Mesh mesh, Findings findings) {
        ServiceId program = SymptomAlerts.service(flood);
        boolean symptom = SymptomAlerts.isSymptom(other) || SymptomAlerts.isSign(other);
        AlertRecord lead = mesh.find(Mesh.leadId(other)).orElse(other);
        boolean together = SymptomAlerts.beganMillis(flood) - SymptomAlerts.beganMillis(lead)
                < TimeUnit.NANOSECONDS.toMillis(SymptomGroups.CLOSE_NANOS);
        return program.name().equals(other.getLabelsOrDefault("program", other.getLabelsOrDefault("service", "")))
                || (symptom && together && findings.areConnected(program, SymptomAlerts.service(other)))
                || findings.explanation().causes().stream()
                        .filter(cause -> cause.share(SymptomAlerts.id(flood)) > 0)
                        .anyMatch((Cause cause) ->
                                cause.share(SymptomAlerts.id(other)) > 0 || mesh.reports(other, cause));
    }

    /** An alert stays open for a while after its condition has cleared. */
    private static long endMillis(AlertRecord alert) {
        return alert.hasClearSince()
                ? alert.getClearSince().getWallUnixMillis()
                : alert.hasResolvedAt() ? alert.getResolvedAt().getWallUnixMillis() : Long.MAX_VALUE;
    }
}
