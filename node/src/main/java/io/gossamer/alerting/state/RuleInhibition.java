package io.gossamer.alerting.state;

import io.gossamer.alerting.route.InhibitRule;
import io.gossamer.control.ControlView;
import io.gossamer.notify.AlertLabels;
import io.gossamer.proto.AlertPhase;
import io.gossamer.proto.AlertRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Applies the user's inhibit rules, with Alertmanager's semantics. Used by one thread. */
@NullMarked
final class RuleInhibition {

    private record Source(AlertRecord alert, boolean isAlsoTarget) {}

    private final List<InhibitRule> rules;
    /** For each rule: its firing sources, by the values of its {@code equal} labels. */
    private final Map<InhibitRule, Map<List<String>, List<Source>>> sources = new HashMap<>();

    RuleInhibition(List<InhibitRule> rules) {
        this.rules = rules;
    }

    /** Called once before the alerts of an evaluation. */
    void prepare(ControlView view) {
        sources.clear();
        for (AlertRecord alert :
                rules.isEmpty() ? List.<AlertRecord>of() : view.open().values()) {
            Map<String, String> labels = AlertLabels.of(alert);
            for (InhibitRule rule : rules) {
                if (alert.getPhase() == AlertPhase.PHASE_FIRING && rule.source().matches(labels)) {
                    sources.computeIfAbsent(rule, first -> new HashMap<>())
                            .computeIfAbsent(rule.key(labels), first -> new ArrayList<>())
                            .add(new Source(alert, rule.target().matches(labels)));
                }
            }
        }
    }

    /**
     * The id of an alert that inhibits this one, or "". Alerts that match both sides of a rule do not inhibit each other, and no alert
     * inhibits its own inhibitor or cause, since both would then be silent.
     */
    String inhibitedBy(AlertRecord alert) {
        if (sources.isEmpty()) {
            return "";
        }
        Map<String, String> labels = AlertLabels.of(alert);
        for (InhibitRule rule : rules) {
            if (rule.target().matches(labels)) {
                boolean isAlsoSource = rule.source().matches(labels);
                for (Source source : sources.getOrDefault(rule, Map.of()).getOrDefault(rule.key(labels), List.of())) {
                    if (!(isAlsoSource && source.isAlsoTarget())
                            && !List.of(
                                            source.alert().getId(),
                                            source.alert().getInhibitedBy(),
                                            source.alert().getCauseId())
                                    .contains(alert.getId())) {
                        return source.alert().getId();
                    }
                }
            }
        }
        return "";
    }
}
