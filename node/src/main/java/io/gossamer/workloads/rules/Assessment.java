package io.gossamer.workloads.rules;

import io.gossamer.inventory.HostRule;
import io.gossamer.proto.WorkloadReport;
import io.gossamer.workloads.model.WorkloadId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A workload in trouble.
 *
 * @param rules all that hold, whether or not they have lasted
 * @param due the most telling trouble that has lasted long enough to alert
 * @param summary of that trouble, or empty
 * @param service the name in its spans, or else its own
 * @param needs the alert keys of its declared dependencies that went down with it
 */
public record Assessment(
        WorkloadId id,
        Set<HostRule> rules,
        Optional<HostRule> due,
        String summary,
        List<String> evidence,
        String service,
        List<String> needs) {
    /** A rule that this release does not know is left out. */
    public static Assessment of(String host, WorkloadReport.Trouble sent) {
        return new Assessment(
                new WorkloadId(sent.getNamespace(), sent.getKind(), sent.getName(), host),
                sent.getRulesList().stream()
                        .flatMap(rule -> HostRule.labelled(rule).stream())
                        .collect(Collectors.toSet()),
                HostRule.labelled(sent.getDue()),
                sent.getSummary(),
                sent.getEvidenceList(),
                sent.getService(),
                sent.getNeedsList());
    }

    public WorkloadReport.Trouble toMessage() {
        return WorkloadReport.Trouble.newBuilder()
                .setNamespace(id.namespace())
                .setKind(id.kind())
                .setName(id.name())
                .addAllRules(rules.stream().map(HostRule::label).sorted().toList())
                .setDue(due.map(HostRule::label).orElse(""))
                .setSummary(summary)
                .addAllEvidence(evidence)
                .setService(service)
                .addAllNeeds(needs)
                .build();
    }
}
