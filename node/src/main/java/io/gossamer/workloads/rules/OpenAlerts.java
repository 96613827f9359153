package io.gossamer.workloads.rules;

import io.gossamer.inventory.HostRule;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.EvidenceRecord;
import io.gossamer.workloads.model.WorkloadId;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What the open alerts show of trouble that the platform's present state cannot. They outlast a restart and a change of leader. */
record OpenAlerts(Collection<AlertRecord> alerts) {
    static final OpenAlerts NONE = new OpenAlerts(List.of());

    /** Finds {@link #cutOffText} or {@link #unservedText} in a summary or a line of evidence. */
    private static final Pattern CUT_OFF = Pattern.compile(
            "(?:\\S+ has no ready endpoint: )?the service (\\S+) (?:selects none of its pods|has no ready pod)");

    /** A new leader reads the Service's name back from this text, also from the alerts of an older release. */
    static String cutOffText(String service) {
        return "the service " + service + " selects none of its pods";
    }

    /** The same for an operator's workload, which is known only by its Service once its pods are gone. */
    static String unservedText(String service) {
        return "the service " + service + " has no ready pod";
    }

    boolean has(HostRule rule, WorkloadId workload) {
        String key = workload.key();
        return alerts.stream()
                .anyMatch(alert ->
                        alert.getRule().equals(rule.label()) && alert.getKey().equals(key));
    }

    /** The Kubernetes Services that no longer select their workloads, or wait for those of an operator. An alert whose trouble has ended does not count. */
    Map<ClusterState.Name, WorkloadId> cutOffServices() {
        Map<ClusterState.Name, WorkloadId> found = new HashMap<>();
        for (AlertRecord alert : alerts) {
            WorkloadId id = new WorkloadId(
                    alert.getLabelsOrDefault("namespace", ""),
                    alert.getLabelsOrDefault("workload_kind", ""),
                    alert.getLabelsOrDefault("workload", ""));
            if (alert.getKey().equals(id.key()) && !alert.hasClearSince()) {
                Stream.concat(
                                Stream.of(alert.getSummary()),
                                alert.getEvidenceList().stream().map(EvidenceRecord::getStatement))
                        .map(CUT_OFF::matcher)
                        .filter(Matcher::lookingAt)
                        .forEach(match -> found.put(new ClusterState.Name(id.namespace(), match.group(1)), id));
            }
        }
        return found;
    }
}
