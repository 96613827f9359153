package io.gossamer.alerting.rule;

import io.gossamer.proto.CauseSuspect;
import io.gossamer.proto.LateFailure;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * What grouping currently says about the alerts. An alert that may not be open yet is given by {@link #trouble}, the others by id.
 *
 * @param active false if alerts are not grouped, so that none is withheld
 * @param held the troubles whose first notification waits for their incident; the planner bounds the wait
 * @param causes by alert or trouble, the alert that leads its incident
 * @param diagnoses by the alert that leads an incident, or its trouble while it is being opened
 * @param severities by trouble, where it differs from the rule's
 * @param lateFailures by the alert that was sent for an incident, what it has yet to announce
 */
@NullMarked
public record CausePlan(
        boolean active,
        Set<String> held,
        Map<String, String> causes,
        Map<String, CauseSuspect> diagnoses,
        Map<String, String> severities,
        Map<String, List<LateFailure>> lateFailures) {
    /** The rule of the alerts that stand for incidents. */
    public static final String RULE = "root_cause";

    /** The rule of the alerts of objectives. */
    public static final String OBJECTIVE_RULE = "objective_burn";

    public static final CausePlan NONE = new CausePlan(false, Set.of(), Map.of(), Map.of(), Map.of(), Map.of());

    public static String trouble(String rule, String key) {
        return rule + " " + key;
    }
}
