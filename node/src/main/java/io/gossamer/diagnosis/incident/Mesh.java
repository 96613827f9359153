package io.gossamer.diagnosis.incident;

import com.google.protobuf.util.Timestamps;
import io.gossamer.aggregate.MeshPicture;
import io.gossamer.alerting.rule.CausePlan;
import io.gossamer.alerting.rule.QueryAlerts;
import io.gossamer.control.ControlView;
import io.gossamer.detect.Rules;
import io.gossamer.diagnosis.cause.Cause;
import io.gossamer.inventory.HostRule;
import io.gossamer.model.NodeId;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.services.Impact;
import io.gossamer.services.ServiceAlertConfig;
import io.gossamer.services.ServiceMonitor;
import io.gossamer.services.Symptom;
import io.gossamer.text.Severities;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The mesh at one evaluation.
 *
 * @param symptoms by {@link Symptom#id}, as the latest counts show them
 * @param pairsByKey for network alerts about many links, the keys of those links
 */
record Mesh(
        MeshPicture picture,
        long stateNanos,
        ServiceMonitor monitor,
        Map<String, Symptom> symptoms,
        Map<String, Set<String>> pairsByKey) {
    static final Comparator<AlertRecord> BY_START = Comparator.comparingLong(
                    (AlertRecord alert) -> alert.getPendingAt().getStateNanos())
            .thenComparing(AlertRecord::getKey);

    Mesh(MeshPicture picture, long stateNanos, ServiceMonitor monitor, Map<String, Set<String>> pairsByKey) {
        this(
                picture,
                stateNanos,
                monitor,
                monitor.symptoms().stream().collect(Collectors.toMap(Symptom::id, each -> each, (a, b) -> a)),
                pairsByKey);
    }

    ControlView control() {
        return picture.control();
    }

    long stateNanosOf(long unixMillis) {
        return stateNanos - 1_000_000 * (picture.wallUnixMillis() - unixMillis);
    }

    long unixMillisOf(long nanos) {
        return picture.wallUnixMillis() - (stateNanos - nanos) / 1_000_000;
    }

    /** The id of the alert that explains this one, or an empty string. An inhibited alert has its inhibitor's id too, which explains nothing. */
    static String leadId(AlertRecord alert) {
        return alert.getCauseId().equals(alert.getInhibitedBy()) ? "" : alert.getCauseId();
    }

    /** The open alerts, and then the resolved ones. */
    Stream<AlertRecord> all() {
        return Stream.concat(control().open().values().stream(), control().resolved().stream());
    }

    /** The open alerts that meet a condition. */
    List<AlertRecord> oldestFirst(Predicate<AlertRecord> condition) {
        return control().open().values().stream()
                .filter(condition)
                .sorted(BY_START)
                .toList();
    }

    /** The open {@code root_cause} alert with this key, or else the latest that had it. */
    Optional<AlertRecord> incidentAlert(String key) {
        return control().open(CausePlan.RULE, key).or(() -> latestResolved(CausePlan.RULE, key));
    }

    Optional<AlertRecord> latestResolved(String rule, String key) {
        return control().resolved().stream()
                .filter(alert -> alert.getKey().equals(key) && alert.getRule().equals(rule))
                .reduce((earlier, later) -> later);
    }

    /** What the latest counts say of a service alert. */
    Optional<Symptom> counts(AlertRecord symptom) {
        return Optional.ofNullable(symptoms.get(SymptomAlerts.id(symptom)));
    }

    /** Whether a service alert is about the counted requests of users. */
    boolean isSite(AlertRecord symptom) {
        return SymptomAlerts.isSymptom(symptom)
                && !SymptomAlerts.isOfCalls(symptom)
                && monitor.sites().contains(symptom.getKey());
    }

    /** From 0 to 1, how much users lose by a symptom. */
    double loss(AlertRecord symptom) {
        return counts(symptom).map(Impact::loss).orElse(0.0);
    }

    /** An alert's record is that of the previous evaluation. A page that went by it would rise, and page again, in the next one. */
    String severity(AlertRecord alert, ServiceAlertConfig config) {
        return counts(alert)
                .filter(any -> !alert.hasClearSince())
                .map(symptom -> Impact.severity(symptom, Optional.of(alert), picture.wallUnixMillis(), config))
                .filter(Severities.CRITICAL::equals)
                .orElse(alert.getSeverity());
    }

    /** When a node's daemon started; 0 if it is unknown. */
    long startedMillis(String node) {
        return picture.members().stream()
                .filter(member -> member.name().equals(node))
                .mapToLong(member -> member.profile().startedUnixMillis())
                .max()
                .orElse(0);
    }

    /** Whether an alert about a host, a program or a link reports the same fault as the cause. */
    boolean reports(AlertRecord alert, Cause cause) {
        if (QueryAlerts.owns(alert.getKey())) {
            return false;
        }
        return reports(alert, cause.suspect())
                || (HostAlerts.reports(alert, cause, name -> isService(name, alert))
                        && !(cause.suspect().getKind().equals(Cause.PROGRAM) && isSecondOfItsName(alert)))
                || isLostWith(alert, cause);
    }

    /** An analysis takes the servers with one name and host for one program. It stands only for the first, so that it does not hide the others. */
    boolean isSecondOfItsName(AlertRecord alert) {
        return alert.getRule().startsWith("program_")
                && alert.containsLabels("ports")
                && control().open().values().stream()
                        .anyMatch(other -> other.getRule().startsWith("program_")
                                && !other.hasClearSince()
                                && other.containsLabels("ports")
                                && !other.getLabelsOrThrow("ports").equals(alert.getLabelsOrThrow("ports"))
                                && Stream.of("node", "program")
                                        .allMatch(label -> other.getLabelsOrDefault(label, "")
                                                .equals(alert.getLabelsOrDefault(label, "")))
                                && BY_START.compare(other, alert) < 0);
    }

    /** Whether a service of this name sends spans from the node of an alert about a program. */
    private boolean isService(String name, AlertRecord alert) {
        return monitor.servicesOn(HostRule.nodeOf(alert.getKey())).stream()
                .anyMatch(service -> service.name().equals(name));
    }

    /** A lost host takes its spans with it, so an analysis may not know what ran there. */
    private boolean isLostWith(AlertRecord alert, Cause cause) {
        CauseSuspect suspect = cause.suspect();
        if (!alert.getRule().equals(Rules.NODE_UNREACHABLE)
                || !cause.silent()
                || Math.abs(alert.getPendingAt().getWallUnixMillis() - Timestamps.toMillis(suspect.getOnset()))
                        > NetworkAlerts.OUTAGE_LAG_MILLIS_MAX) {
            return false;
        }
        return suspect.getKind().equals(Cause.DEPENDENCY)
                ? suspect.getNodesCount() == 0
                : monitor.servicesOn(NodeId.parse(alert.getKey())).contains(cause.service());
    }

    boolean reports(AlertRecord alert, CauseSuspect suspect) {
        String link =
                suspect.getKind().equals(Cause.NETWORK) ? NetworkAlerts.pairKey(picture, suspect.getNodesList()) : "";
        return NetworkAlerts.reports(alert, pairsByKey.getOrDefault(alert.getKey(), Set.of()), suspect, link);
    }
}
