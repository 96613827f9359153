package io.gossamer.alerting.state;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.alerting.mute.Silences;
import io.gossamer.alerting.rule.AlertRules;
import io.gossamer.control.ControlLimits;
import io.gossamer.detect.Detection;
import io.gossamer.detect.Rules;
import io.gossamer.detect.Verdict;
import io.gossamer.model.Finding;
import io.gossamer.proto.AlertRecord;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps a fault that affects thousands of hosts or targets within the alert limit. When a rule finds more than {@value #FLOOD} problems,
 * those that are inhibited or silenced open no alert, {@value #KEPT} of the others do, and one {@code many_alerts} alert counts the rest.
 * So that routes by team or zone still get a page, each value of such a label has an alert, up to {@value #FLOOD} in all.
 */
@NullMarked
final class Floods {
    static final int FLOOD = 50;
    static final int KEPT = 10;

    private static final int NAMED_MAX = 5;
    private static final int GROUPINGS_SHOWN_MAX = 3;
    /** A label with more values names single problems. */
    private static final int GROUPS_MAX = 30;

    private Floods() {}

    /** A mesh that is no larger than earlier releases allowed keeps an alert per problem. */
    static boolean apply(MeshPicture picture) {
        return picture.isLarge() || picture.control().targets().size() > ControlLimits.SHIPPED.targetsMax();
    }

    /** The detections to open or update alerts for. One that has an alert already is always among them. */
    static List<Detection> fold(
            MeshPicture picture,
            AlertRules rules,
            List<Detection> detections,
            BiFunction<String, String, String> inhibitedBy,
            long stateNanos) {
        Map<String, List<Detection>> byRule = detections.stream()
                .collect(Collectors.groupingBy(
                        found -> found.finding().kind(), LinkedHashMap::new, Collectors.toList()));
        List<Detection> kept = new ArrayList<>();
        byRule.forEach((rule, ofRule) -> {
            if (ofRule.size() <= FLOOD) {
                kept.addAll(ofRule);
                return;
            }
            Set<String> open = new HashSet<>();
            Set<Map.Entry<String, String>> represented = new HashSet<>();
            int notifying = 0;
            for (AlertRecord alert : picture.control().open().values()) {
                if (alert.getRule().equals(rule)) {
                    open.add(alert.getKey());
                    if (alert.getInhibitedBy().isEmpty()
                            && alert.getSilencedBy().isEmpty()) {
                        notifying++;
                        represented.addAll(alert.getLabelsMap().entrySet());
                    }
                }
            }
            Set<String> groupings = groupings(ofRule).keySet();
            List<Detection> rest = new ArrayList<>();
            for (Detection detection : ofRule) {
                String key = detection.finding().key();
                Set<Map.Entry<String, String>> labels =
                        detection.finding().labels().entrySet();
                if (open.contains(key)) {
                    kept.add(detection);
                } else if (inhibitedBy.apply(rule, key).isEmpty()
                        && !isSilenced(
                                picture,
                                rules.rule(rule, key, detection.finding().labels())
                                        .severity(),
                                detection,
                                stateNanos)) {
                    if (notifying < FLOOD
                            && labels.stream()
                                    .anyMatch(label ->
                                            groupings.contains(label.getKey()) && !represented.contains(label))) {
                        represented.addAll(labels);
                        kept.add(detection);
                        notifying++;
                    } else {
                        rest.add(detection);
                    }
                }
            }
            int room = Math.min(rest.size(), Math.max(0, KEPT - notifying));
            kept.addAll(rest.subList(0, room));
            List<Detection> folded = rest.subList(room, rest.size());
            if (!folded.isEmpty()) {
                kept.add(summary(picture, rule, folded));
            }
        });
        return kept;
    }

    /** The labels that divide the problems into a few groups, as a team or a zone does, with the size of each group. */
    private static Map<String, Map<String, Integer>> groupings(List<Detection> detections) {
        Map<String, Map<String, Integer>> counts = new TreeMap<>();
        for (Detection detection : detections) {
            detection.finding().labels().forEach((name, value) -> {
                Map<String, Integer> values = counts.computeIfAbsent(name, first -> new TreeMap<>());
                if (values.size() <= GROUPS_MAX) {
                    values.merge(value, 1, Integer::sum);
                }
            });
        }
        counts.values().removeIf(values -> values.size() > GROUPS_MAX);
        return counts;
    }

    /**
     * Judges the {@code many_alerts} alert of a rule that no longer folds anything. The rule's own alerts stand for the folded
     * problems: while one of them cannot be judged, nor can the others.
     */
    static Verdict judge(
            MeshPicture picture, String rule, List<Detection> detections, Function<String, Verdict> judgeKey) {
        Set<String> found = detections.stream()
                .map(Detection::finding)
                .filter(finding -> finding.kind().equals(rule))
                .map(Finding::key)
                .collect(Collectors.toSet());
        boolean unknown = picture.control().open().values().stream()
                .anyMatch(alert -> alert.getRule().equals(rule)
                        && !found.contains(alert.getKey())
                        && !(judgeKey.apply(alert.getKey()) instanceof Verdict.Cleared));
        return unknown || picture.isYoung()
                ? Verdict.blind()
                : Verdict.cleared("every problem that is still known has an alert of its own");
    }

    private static boolean isSilenced(MeshPicture picture, String severity, Detection detection, long stateNanos) {
        if (picture.control().silences().isEmpty() && picture.control().drains().isEmpty()) {
            return false;
        }
        Finding finding = detection.finding();
        AlertRecord alert = AlertRecord.newBuilder()
                .setRule(finding.kind())
                .setKey(finding.key())
                .setSubject(finding.subject())
                .setSeverity(severity)
                .putAllLabels(finding.labels())
                .build();
        return !Silences.silencedBy(picture.control(), alert, Optional.of(detection), stateNanos)
                .isEmpty();
    }

    /** It has the labels that all folded problems share, so that routes by team or zone still apply. */
    private static Detection summary(MeshPicture picture, String rule, List<Detection> folded) {
        Map<String, String> labels = new TreeMap<>(folded.get(0).finding().labels());
        folded.forEach(
                each -> labels.entrySet().retainAll(each.finding().labels().entrySet()));
        labels.put("of_rule", rule);
        List<Finding> named =
                folded.stream().limit(NAMED_MAX).map(Detection::finding).toList();
        String text = folded.size() + " more " + rule + " problems have no alert of their own, such as "
                + named.stream().map(Finding::subject).collect(Collectors.joining(", "));
        Stream<String> counts = groupings(folded).entrySet().stream()
                .filter(grouping -> !labels.containsKey(grouping.getKey()))
                .limit(GROUPINGS_SHOWN_MAX)
                .map(grouping -> "By " + grouping.getKey() + ": "
                        + grouping.getValue().entrySet().stream()
                                .map(group -> group.getKey() + " " + group.getValue())
                                .collect(Collectors.joining(", ")));
        List<Finding.Evidence> evidence = Stream.concat(counts, named.stream().map(Finding::summary))
                .map(statement -> new Finding.Evidence(picture.self(), statement, false))
                .toList();
        return new Detection(
                new Finding(Rules.MANY_ALERTS, rule, rule, text, labels, evidence),
                folded.stream().anyMatch(Detection::ripe));
    }
}
