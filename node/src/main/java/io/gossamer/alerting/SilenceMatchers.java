package io.gossamer.alerting;

import io.gossamer.api.CallFailure;
import io.gossamer.config.value.Nearest;
import io.gossamer.proto.AlertsReply;
import io.gossamer.proto.MembersReply;
import io.gossamer.proto.RulesReply;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/** A silence that can match nothing is refused: whoever mistyped it would hear of it from the pager. */
final class SilenceMatchers {
    /** What alerts have besides the tags of their nodes. */
    private static final List<String> LABELS = List.of(
            "rule",
            "severity",
            "id",
            "node",
            "zone",
            "from",
            "to",
            "direction",
            "component",
            "target",
            "class",
            "cause",
            "scope",
            "sides",
            "cut_off");

    private SilenceMatchers() {}

    /** @param open their labels may be tags of members that are forgotten */
    static void check(Map<String, String> matchers, RulesReply rules, MembersReply members, AlertsReply open) {
        SortedSet<String> labels = new TreeSet<>(LABELS);
        members.getMembersList()
                .forEach(member -> labels.addAll(member.getTagsMap().keySet()));
        open.getAlertsList().forEach(alert -> labels.addAll(alert.getLabelsMap().keySet()));
        for (String label : matchers.keySet()) {
            if (!labels.contains(label)) {
                throw CallFailure.invalid(
                        "no alert has a label '" + label + "'" + Nearest.hint(label, labels),
                        "labels are rule, severity, node, zone, from, to, target and the tags of nodes");
            }
        }
        String rule = matchers.getOrDefault("rule", "*");
        List<String> names =
                rules.getRulesList().stream().map(each -> each.getName()).toList();
        boolean isKnown = rule.endsWith("*")
                ? names.stream().anyMatch(name -> name.startsWith(rule.substring(0, rule.length() - 1)))
                : names.contains(rule);
        if (!isKnown) {
            throw CallFailure.invalid(
                    "there is no rule '" + rule + "'" + Nearest.hint(rule, names), "`gossamer rules` lists them");
        }
    }
}
