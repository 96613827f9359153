package io.gossamer.alerting;

import io.gossamer.alerting.match.LabelMatcher;
import io.gossamer.alerting.match.Matchers;
import io.gossamer.config.value.Nearest;
import io.gossamer.control.ControlLimits;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.proto.AddSilenceReply;
import io.gossamer.proto.AddSilenceRequest;
import io.gossamer.proto.MemberStatus;
import io.gossamer.proto.MembersReply;
import io.gossamer.proto.RuleStatus;
import io.gossamer.proto.RulesReply;
import io.gossamer.text.Severities;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks a new silence against what the mesh knows, so that a typo shows now and not when the pager rings. */
final class SilenceMatchers {
    /** The labels of built-in rules. Alerts also carry their nodes' tags. */
    private static final List<String> LABELS = List.of(
            "rule",
            "alertname",
            "severity",
            "id",
            "node",
            "zone",
            "from",
            "to",
            "from_zone",
            "to_zone",
            "direction",
            "component",
            "target",
            "class",
            "cause",
            "scope",
            "sides",
            "cut_off",
            "receiver",
            "rule_source",
            "service",
            "operation",
            "program",
            "programs",
            "ports",
            "mount",
            "job",
            "cause_kind",
            "symptom");

    private static final List<String> SEVERITIES = Severities.NAMES;

    private SilenceMatchers() {}

    static Matchers of(AddSilenceRequest request) {
        return of(request.getExpressionsList(), request.getMatchersMap());
    }

    /** The request's matchers, and then each alternative. */
    static List<Matchers> sets(AddSilenceRequest request) {
        return Stream.concat(
                        Stream.of(of(request)),
                        request.getAlternativesList().stream().map(set -> of(List.of(), set.getMatchersMap())))
                .toList();
    }

    private static Matchers of(List<String> expressions, Map<String, String> values) {
        try {
            List<LabelMatcher> all = new ArrayList<>(Matchers.parse(expressions).all());
            all.addAll(Matchers.of(values).all());
            if (all.isEmpty() || all.stream().allMatch(matcher -> !matcher.isNegative() && matcher.matches(null))) {
                throw CallFailure.invalid(
                        "this silence would silence everything",
                        "give at least one matcher that does not match an empty value, e.g. node=n3");
            }
            if (all.size() > ControlLimits.SILENCE_MATCHERS_MAX) {
                throw CallFailure.invalid(
                        "a silence with " + all.size() + " matchers",
                        "at most " + ControlLimits.SILENCE_MATCHERS_MAX + " are allowed");
            }
            return new Matchers(all).requireSatisfiable();
        } catch (IllegalArgumentException wrong) {
            throw new CallFailure(CallFailure.Kind.INVALID, String.valueOf(wrong.getMessage()), "", wrong);
        }
    }

    /**
     * Rejects unknown labels, rules and severities. {@code otherLabels} are those of recent alerts, targets and threshold rules. The alerts
     * of rule groups may have any label, so with such rules an unknown one is only returned as a warning.
     */
    static List<String> check(
            Matchers matchers,
            RulesReply rules,
            List<String> groupRules,
            MembersReply members,
            Set<String> otherLabels) {
        List<String> warnings = new ArrayList<>();
        SortedSet<String> labels = new TreeSet<>(LABELS);
        labels.addAll(otherLabels);
        members.getMembersList()
                .forEach(member -> labels.addAll(member.getTagsMap().keySet()));
        List<String> ruleNames = Stream.concat(
                        rules.getRulesList().stream().map(RuleStatus::getName), groupRules.stream())
                .toList();
        for (LabelMatcher matcher : matchers.all()) {
            String label = matcher.name();
            if (!labels.contains(label) && !groupRules.isEmpty()) {
                warnings.add("no open alert has a label '" + label + "'" + Nearest.hint(label, labels));
            } else if (!labels.contains(label)) {
                throw CallFailure.invalid(
                        "no alert has a label '" + label + "'" + Nearest.hint(label, labels),
                        "labels are rule, severity, node, zone, from, to, target, the tags of nodes and the labels of targets");
            }
            if (label.equals("rule") || label.equals("alertname")) {
                requireAny(matcher, "rule", ruleNames, "`gossamer rules` lists them");
            } else if (label.equals("severity")) {
                requireAny(matcher, label, SEVERITIES, "use info, warning or critical");
            }
        }
        return warnings;
    }

    /** A mistyped exclusion is rejected too: {@code severity!=critcal} would silence everything. */
    private static void requireAny(LabelMatcher matcher, String what, List<String> known, String hint) {
        if (known.stream().noneMatch(value -> matcher.matches(value) != matcher.isNegative())) {
            throw CallFailure.invalid(
                    "there is no " + what + " '" + matcher.value() + "'" + Nearest.hint(matcher.value(), known), hint);
        }
    }

    /** Adds the nodes that the matchers select. Selecting none is only a warning, because the node may join later. */
    static void describeNodes(Matchers matchers, MembersReply members, AddSilenceReply.Builder reply) {
        List<Map<String, String>> nodes =
                members.getMembersList().stream().map(SilenceMatchers::labels).toList();
        Map<String, List<LabelMatcher>> byEnd = matchers.all().stream()
                .filter(matcher -> nodes.stream().anyMatch(node -> node.containsKey(matcher.name())))
                .collect(Collectors.groupingBy(
                        matcher -> List.of("from", "to").contains(matcher.name()) ? matcher.name() : "node"));
        Set<String> selected = new TreeSet<>();
        for (List<LabelMatcher> end : byEnd.values()) {
            Matchers selector = new Matchers(end);
            List<String> names = nodes.stream()
                    .filter(selector::matches)
                    .map(node -> node.getOrDefault("node", ""))
                    .toList();
            selected.addAll(names);
            if (names.isEmpty() && reply.getAlerts() == 0) {
                List<String> values = nodes.stream()
                        .map(node -> node.getOrDefault(end.get(0).name(), ""))
                        .filter(value -> !value.isEmpty())
                        .toList();
                String typed = end.get(0).value();
                String hint = values.stream()
                        .filter(typed::equalsIgnoreCase)
                        .findFirst()
                        .map(value -> " (did you mean '" + value + "'?)")
                        .orElse(Nearest.hint(typed, values));
                reply.addWarnings(selector + " matches no known node" + (end.size() == 1 ? hint : ""));
            }
        }
        reply.addAllNodes(selected);
    }

    private static Map<String, String> labels(MemberStatus member) {
        Map<String, String> labels = new HashMap<>(member.getTagsMap());
        labels.putAll(Map.of(
                "node", member.getName(), "from", member.getName(), "to", member.getName(), "zone", member.getZone()));
        return labels;
    }
}
