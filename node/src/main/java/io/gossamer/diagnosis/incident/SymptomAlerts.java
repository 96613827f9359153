package io.gossamer.diagnosis.incident;

import io.gossamer.alerting.paging.Paging;
import io.gossamer.alerting.rule.CausePlan;
import io.gossamer.alerting.rule.QueryAlerts;
import io.gossamer.control.ControlView;
import io.gossamer.core.time.TimeRange;
import io.gossamer.detect.Rules;
import io.gossamer.inventory.HostRule;
import io.gossamer.proto.AlertPhase;
import io.gossamer.proto.AlertRecord;
import io.gossamer.services.ServiceRule;
import io.gossamer.services.Symptom;
import io.gossamer.topology.Entity;
import io.gossamer.topology.ServiceId;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The alerts that say who suffers: those of services, and the <em>signs</em>, which are about a target, a stuck program or a flood of errors. */
public final class SymptomAlerts {
    static final List<String> RULES =
            Stream.of(ServiceRule.values()).map(rule -> rule.ruleName).toList();

    /** A service alert becomes pending about this many intervals after its fault began, at most. */
    private static final int DELAY_INTERVALS = 3;

    static final String STUCK = HostRule.PROGRAM_STUCK.label();

    static final String FLOOD = HostRule.ERROR_FLOOD.label();

    private static final List<String> FAILURES = Stream.of(
                    HostRule.PROGRAM_DOWN, HostRule.PROGRAM_CRASH_LOOP, HostRule.PROGRAM_EXITED, HostRule.UNIT_FAILED)
            .map(HostRule::label)
            .toList();

    /** The label with the seconds over which a flood of errors was counted. */
    public static final String WINDOW_LABEL = "window_seconds";

    private SymptomAlerts() {}

    /** Since when its condition is known to hold. */
    public static long beganMillis(AlertRecord alert) {
        String window = alert.getLabelsOrDefault(WINDOW_LABEL, "");
        return alert.getPendingAt().getWallUnixMillis()
                - (alert.getRule().equals(FLOOD) && window.matches("\\d{1,4}") ? 1000 * Long.parseLong(window) : 0);
    }

    /** Tells an episode apart from the alert's earlier ones. */
    static String episodeId(AlertRecord alert) {
        return alert.getId() + "@" + alert.getEpisode().getNoticedUnixMillis();
    }

    static boolean isFlood(AlertRecord alert) {
        return alert.getRule().equals(FLOOD) && !QueryAlerts.owns(alert.getKey());
    }

    static boolean isOfCalls(AlertRecord alert) {
        return !alert.getDetails().getLostCalls().isEmpty();
    }

    /** Whether it says that a program or its unit has ended badly. */
    static boolean isFailedProgram(AlertRecord alert) {
        return FAILURES.contains(alert.getRule())
                && alert.containsLabels("program")
                && !QueryAlerts.owns(alert.getKey());
    }

    /** Whether it comes from a user's rule, an objective or a certificate, of which only the labels are known. */
    static boolean isOfRule(AlertRecord alert) {
        return QueryAlerts.owns(alert.getKey()) || alert.getRule().equals(Rules.CERTIFICATE_EXPIRING);
    }

    static boolean isOfProgram(AlertRecord alert) {
        return alert.getRule().equals(STUCK) || alert.getRule().equals(FLOOD);
    }

    /** An alert that stays open between episodes is pending only since its latest one. */
    static AlertRecord sinceItsEpisode(AlertRecord alert, LongUnaryOperator stateNanosOfMillis) {
        long noticed = alert.getEpisode().getNoticedUnixMillis();
        return noticed == 0
                ? alert
                : alert.toBuilder()
                        .setPendingAt(alert.getPendingAt().toBuilder()
                                .setWallUnixMillis(noticed)
                                .setStateNanos(stateNanosOfMillis.applyAsLong(noticed)))
                        .build();
    }

    /** The service alerts and signs whose trouble goes on, each since its latest episode. */
    public static List<AlertRecord> withSigns(ControlView view) {
        return view.open().values().stream()
                .filter(alert -> (isSymptom(alert) || isSign(alert))
                        && !alert.hasClearSince()
                        && !alert.getEpisode().getEnded())
                .map(alert -> sinceItsEpisode(
                        alert,
                        millis -> alert.getPendingAt().getStateNanos()
                                + 1_000_000 * (millis - alert.getPendingAt().getWallUnixMillis())))
                .toList();
    }

    /** A sign joins an incident like a service alert. But it says enough to be sent by itself if its cause is unclear. */
    static boolean isSign(AlertRecord alert) {
        return !QueryAlerts.owns(alert.getKey())
                && (isOfProgram(alert)
                        || (alert.containsLabels("target")
                                && !alert.getRule().equals(Rules.CERTIFICATE_EXPIRING)
                                && !alert.getRule().equals(CausePlan.RULE)));
    }

    public static Entity entity(AlertRecord alert) {
        if (!isSign(alert) && !isFailedProgram(alert)) {
            return Entity.service(service(alert));
        }
        return isOfProgram(alert) || isFailedProgram(alert)
                ? Entity.instance(alert.getLabelsOrDefault("node", ""), alert.getLabelsOrDefault("program", ""))
                : Entity.target(alert.getLabelsOrThrow("target"));
    }

    /** When the services with such a name were in trouble, as far as the kept alerts tell. */
    public static List<TimeRange> troubledTimes(ControlView view, Duration interval, Predicate<String> name) {
        return Stream.concat(view.open().values().stream(), view.resolved().stream())
                .filter(alert ->
                        RULES.contains(alert.getRule()) || alert.getRule().equals(CausePlan.RULE))
                .filter(alert -> name.test(service(alert).name()))
                .map(alert -> TimeRange.ofMillis(
                        alert.getPendingAt().getWallUnixMillis() - DELAY_INTERVALS * interval.toMillis(),
                        alert.hasClearSince()
                                ? alert.getClearSince().getWallUnixMillis()
                                : alert.hasResolvedAt() ? alert.getResolvedAt().getWallUnixMillis() : Long.MAX_VALUE))
                .toList();
    }

    /** The names of the services of those that are service alerts. */
    public static Set<String> names(List<AlertRecord> alerts) {
        return alerts.stream()
                .filter(SymptomAlerts::isSymptom)
                .map(alert -> service(alert).name())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    public static boolean isSymptom(AlertRecord alert) {
        return RULES.contains(alert.getRule());
    }

    public static ServiceId service(AlertRecord alert) {
        return new ServiceId(
                alert.getLabelsOrDefault(
                        "service",
                        isSign(alert) || isFailedProgram(alert) ? entity(alert).name() : ""),
                alert.getLabelsOrDefault("environment", ""),
                alert.getLabelsOrDefault("namespace", ""));
    }

    /** Its {@link Symptom#id}. */
    public static String id(AlertRecord alert) {
        return Symptom.id(alert.getRule(), alert.getKey());
    }

    public static boolean isFiring(AlertRecord alert) {
        return alert.getPhase() == AlertPhase.PHASE_FIRING;
    }

    static boolean isMuted(AlertRecord alert) {
        return Paging.isMuted(alert);
    }
}
