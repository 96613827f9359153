package io.gossamer.alerting.rule;

import io.gossamer.alerting.paging.PagingLimits;
import io.gossamer.alerting.paging.Relation;
import io.gossamer.alerting.paging.Victim;
import io.gossamer.proto.AlertRecordOrBuilder;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.proto.Episode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * What the incidents of one evaluation say about the alerts. Each map's key is an alert's {@link #trouble}, because it may not be open yet.
 *
 * @param causeWait the longest wait for an analysis
 * @param victims whom an alert that stands for this one must name
 * @param diagnoses of the alerts that lead an incident
 * @param severities of those, where the incident's impact decides it
 * @param episodes those that are to be recorded. Without any, incidents are not tracked, and the recorded ones are dropped.
 * @param reopened the alerts that are to be replaced by new ones
 */
@NullMarked
public record CausePlan(
        Duration causeWait,
        Map<String, List<Relation>> relations,
        Map<String, Victim> victims,
        Map<String, CauseSuspect> diagnoses,
        Map<String, String> severities,
        Map<String, Episode> episodes,
        Set<String> reopened) {
    /** The rule of the alerts that stand for incidents. */
    public static final String RULE = PagingLimits.INCIDENT_RULE;

    /** Marks the evidence that says who holds a lock or a server's connections. */
    public static final String HOLDER_SIGNAL = "holder";

    /** Ends the loss of calls that hang. */
    public static final String NO_ANSWER = " get no answer";

    /** The rule of the alerts of objectives. */
    public static final String OBJECTIVE_RULE = PagingLimits.OBJECTIVE_RULE;

    public static final CausePlan NONE =
            new CausePlan(PagingLimits.CAUSE_WAIT, Map.of(), Map.of(), Map.of(), Map.of(), Map.of(), Set.of());

    public static String trouble(String rule, String key) {
        return rule + " " + key;
    }

    public static String trouble(AlertRecordOrBuilder alert) {
        return trouble(alert.getRule(), alert.getKey());
    }

    /** Whether a diagnosis says who holds the lock or the connections. */
    public static boolean namesHolder(CauseSuspect suspect) {
        return suspect.getEvidenceList().stream()
                .anyMatch(each -> each.getSignal().equals(HOLDER_SIGNAL));
    }
}
