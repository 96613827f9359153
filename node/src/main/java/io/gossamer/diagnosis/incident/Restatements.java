package io.gossamer.diagnosis.incident;

import io.gossamer.alerting.paging.Paging;
import io.gossamer.alerting.paging.PagingLimits;
import io.gossamer.alerting.rule.CausePlan;
import io.gossamer.alerting.rule.QueryAlerts;
import io.gossamer.detect.Rules;
import io.gossamer.proto.AlertRecord;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Product;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the alert whose fault another one only shows once more. That needs no analysis, and holds after the first has resolved. */
final class Restatements {
    private static final long REPLICAS_APART_NANOS_MAX = Duration.ofMinutes(1).toNanos();

    private Restatements() {}

    /** For a flood of errors, a certificate or a user's rule. */
    static Optional<AlertRecord> originOf(AlertRecord alert, Mesh mesh) {
        Optional<AlertRecord> origin = Optional.empty();
        if (SymptomAlerts.isFlood(alert)) {
            origin = aftermath(alert, alert.getLabelsOrDefault("program", ""), mesh)
                    .or(() -> sameError(alert, mesh));
        } else if (QueryAlerts.owns(alert.getKey())) {
            origin = ofSameHost(alert, mesh).or(() -> aftermath(alert, RuleAlerts.service(alert), mesh));
        } else if (alert.getRule().equals(Rules.CERTIFICATE_EXPIRING)) {
            origin = mesh.control().open(Rules.TARGET_DOWN, alert.getKey()).filter(Paging::isDue);
        }
        return origin.filter(lead ->
                !lead.getId().equals(alert.getId()) && !lead.getCauseId().equals(alert.getId()));
    }

    /** Both look back over a range, so they may fire only after a recovery. Of the rules, only an objective may follow the resolution. */
    private static Optional<AlertRecord> aftermath(AlertRecord alert, String name, Mesh mesh) {
        boolean flood = SymptomAlerts.isFlood(alert);
        long began = SymptomAlerts.beganMillis(alert) - (flood ? 0 : RuleAlerts.AFTER_MILLIS_MAX);
        return mesh.all()
                .filter(other -> other.hasFiringAt()
                        && (flood
                                ? isComponentAlert(other) || hasEnded(other)
                                : hasEnded(other) && SymptomAlerts.isSymptom(other))
                        && (flood || !other.hasResolvedAt() || alert.getRule().equals(CausePlan.OBJECTIVE_RULE))
                        && name.equals(other.getLabelsOrDefault("program", other.getLabelsOrDefault("service", "?")))
                        && !SymptomAlerts.isFlood(other)
                        && !Paging.isMuted(other)
                        && (flood || !other.hasResolvedAt()
                                        ? endMillis(other)
                                        : other.getResolvedAt().getWallUnixMillis())
                                > began
                        && (alert.getCauseId().equals(other.getId())
                                || other.getPendingAt().getWallUnixMillis()
                                                - alert.getPendingAt().getWallUnixMillis()
                                        <= RuleAlerts.BEFORE_MILLIS_MAX))
                .map(other -> mesh.control().alert(Mesh.leadId(other)).orElse(other))
                .filter(lead -> PagingLimits.isCurrent(lead, alert, !flood, mesh.stateNanos()))
                .findFirst();
    }

    private static boolean isComponentAlert(AlertRecord alert) {
        return alert.containsLabels("program") && !alert.getRule().equals(CausePlan.RULE);
    }

    private static boolean hasEnded(AlertRecord alert) {
        return endMillis(alert) < Long.MAX_VALUE;
    }

    private static long endMillis(AlertRecord alert) {
        return alert.hasClearSince()
                ? alert.getClearSince().getWallUnixMillis()
                : alert.hasResolvedAt() ? alert.getResolvedAt().getWallUnixMillis() : Long.MAX_VALUE;
    }

    /** Programs that begin to log the same line share a fault. */
    private static Optional<AlertRecord> sameError(AlertRecord flood, Mesh mesh) {
        return mesh
                .oldestFirst(other -> SymptomAlerts.isFlood(other)
                        && Paging.isDue(other)
                        && quotation(other).equals(quotation(flood)))
                .stream()
                .findFirst();
    }

    private static String quotation(AlertRecord flood) {
        return flood.getSummary().substring(Math.max(0, flood.getSummary().indexOf('"')));
    }

    /** The alert that says that a rule's host is lost, or that the program which it is named after has failed. */
    private static Optional<AlertRecord> ofSameHost(AlertRecord alert, Mesh mesh) {
        String node = alert.getLabelsOrDefault("node", "");
        return node.isEmpty()
                ? Optional.empty()
                : mesh
                        .oldestFirst(other -> node.equals(other.getLabelsOrDefault("node", ""))
                                && SymptomAlerts.isFiring(other)
                                && !Paging.isMuted(other)
                                && (other.getRule().equals(Rules.NODE_UNREACHABLE)
                                        || RuleAlerts.isNamedAfter(alert, other))
                                && RuleAlerts.beganWith(
                                        alert, other.getPendingAt().getWallUnixMillis()))
                        .stream()
                        .findFirst();
    }

    /**
     * Whether the alert about a certificate may soon restate that of its target, or outlasts it. One probe shows that a certificate has
     * expired, but it takes several to call a target down, and a few nodes to call it up again.
     */
    static boolean awaitsTarget(AlertRecord alert, Mesh mesh) {
        if (!alert.getRule().equals(Rules.CERTIFICATE_EXPIRING)) {
            return false;
        }
        boolean fails = mesh.picture().targets().getOrDefault(alert.getKey(), List.of()).stream()
                .anyMatch(probe -> !probe.summary().getLastError().isEmpty());
        boolean fresh = !alert.hasFiringAt()
                || mesh.stateNanos() - alert.getFiringAt().getStateNanos() <= PagingLimits.CAUSE_WAIT.toNanos();
        return (fails && fresh)
                || mesh.all()
                        .anyMatch(down -> down.getRule().equals(Rules.TARGET_DOWN)
                                && down.getKey().equals(alert.getKey())
                                && down.hasFiringAt()
                                && hasEnded(down)
                                && mesh.picture().wallUnixMillis()
                                                - (down.hasResolvedAt()
                                                        ? down.getResolvedAt().getWallUnixMillis()
                                                        : endMillis(down))
                                        < RuleAlerts.BEFORE_MILLIS_MAX);
    }

    /** The alert about the first replica of a program, if this is about a later one with the same fault. */
    static Optional<AlertRecord> firstReplica(AlertRecord alert, Mesh mesh) {
        if (!alert.getRule().startsWith("program_") || !alert.containsLabels("program")) {
            return Optional.empty();
        }
        return mesh.control().open().values().stream()
                .filter(other -> other.getRule().equals(alert.getRule())
                        && !other.hasClearSince()
                        && Mesh.BY_START.compare(other, alert) < 0
                        && alert.getPendingAt().getStateNanos()
                                        - other.getPendingAt().getStateNanos()
                                <= REPLICAS_APART_NANOS_MAX
                        && areReplicas(alert, other))
                .min(Mesh.BY_START);
    }

    /** Replicas of an application may differ in their port and in the number of their unit. Stores on two ports hold different data. */
    private static boolean areReplicas(AlertRecord one, AlertRecord other) {
        return Stream.of("program", "unit").allMatch(label -> stem(one, label).equals(stem(other, label)))
                && (areAlike(one, other)
                        || Entity.instance("", one.getLabelsOrThrow("program")).role() != Product.Role.STORE);
    }

    /** Whether only their hosts differ, so that an analysis takes them for one cause. */
    static boolean areAlike(AlertRecord one, AlertRecord other) {
        return one.getLabelsOrDefault("ports", "").equals(other.getLabelsOrDefault("ports", ""))
                && !one.getLabelsOrDefault("node", "").equals(other.getLabelsOrDefault("node", ""));
    }

    /** Without the instance of a unit's template, or a number at its end. */
    private static String stem(AlertRecord alert, String label) {
        return alert.getLabelsOrDefault(label, "").replaceFirst("(@[^.]*|[-_]?\\d+)(\\.service)?$", "");
    }
}
