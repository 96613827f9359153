package io.gossamer.alerting.state;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.alerting.mute.Silences;
import io.gossamer.alerting.rule.AlertRules;
import io.gossamer.control.ControlLimits;
import io.gossamer.detect.Detection;
import io.gossamer.detect.Rules;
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
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps a fault that affects thousands of hosts or targets within the alert limit. When a rule finds more than {@value #FLOOD} problems,
 * those that are inhibited or silenced open no alert, {@value #KEPT} of the others do, and one {@code many_alerts} alert counts the rest.
 */
@NullMarked
final class Floods {
    static final int FLOOD = 50;
    static final int KEPT = 10;

    private static final int NAMED_MAX = 8;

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
            int notifying = 0;
            for (AlertRecord alert : picture.control().open().values()) {
                if (alert.getRule().equals(rule)) {
                    open.add(alert.getKey());
                    notifying += alert.getInhibitedBy().isEmpty()
                                    && alert.getSilencedBy().isEmpty()
                            ? 1
                            : 0;
                }
            }
            List<Detection> folded = new ArrayList<>();
            for (Detection detection : ofRule) {
                String key = detection.finding().key();
                if (open.contains(key)) {
                    kept.add(detection);
                } else if (inhibitedBy.apply(rule, key).isEmpty()
                        && !isSilenced(picture, rules.rule(rule).severity(), detection, stateNanos)) {
                    (notifying++ < KEPT ? kept : folded).add(detection);
                }
            }
            if (!folded.isEmpty()) {
                kept.add(summary(picture, rule, folded));
            }
        });
        return kept;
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
        List<Finding.Evidence> evidence = named.stream()
                .map(finding -> new Finding.Evidence(picture.self(), finding.summary(), false))
                .toList();
        return new Detection(
                new Finding(Rules.MANY_ALERTS, rule, rule, text, labels, evidence),
                folded.stream().anyMatch(Detection::ripe));
    }
}
