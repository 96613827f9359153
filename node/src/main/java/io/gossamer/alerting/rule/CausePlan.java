package io.gossamer.alerting.rule;

import io.gossamer.proto.CauseSuspect;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * What root-cause analysis currently says about the open alerts. Alerts are given by id.
 *
 * @param symptomRules rules whose alerts wait for the analysis
 * @param examined alerts on which the analysis has given its answer, with or without a cause
 * @param causes by alert, the alert that names its cause
 * @param diagnoses by the alert that names a cause
 * @param waitMax how long after it fires an alert may wait for its cause
 */
@NullMarked
public record CausePlan(
        Set<String> symptomRules,
        Set<String> examined,
        Map<String, String> causes,
        Map<String, CauseSuspect> diagnoses,
        Duration waitMax) {
    /** The rule of the alerts that the analysis raises itself. */
    public static final String RULE = "root_cause";

    public static final CausePlan NONE = new CausePlan(Set.of(), Set.of(), Map.of(), Map.of(), Duration.ZERO);
}
