package io.gossamer.alerting.state;

import io.gossamer.alerting.route.InhibitRule;
import io.gossamer.control.ControlView;
import io.gossamer.notify.AlertLabels;
import io.gossamer.proto.AlertPhase;
import io.gossamer.proto.AlertRecord;
import io.gossamer.text.Severities;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * Applies the user's inhibit rules. The semantics are Alertmanager's, with one more guarantee: following an alert's inhibitors always
 * leads to an alert that somebody is notified of. A source that notifies nobody therefore inhibits nothing, and one alert of a cycle
 * stays uninhibited. Used by one thread.
 */
@NullMarked
final class RuleInhibition {

    private static final Comparator<AlertRecord> MOST_URGENT_FIRST = Comparator.comparingInt(
                    (AlertRecord alert) -> -Severities.rank(alert.getSeverity()))
            .thenComparingLong(alert -> alert.getFiringAt().getStateNanos())
            .thenComparing(AlertRecord::getId);

    /** The alerts on one side of a rule that agree in its {@code equal} labels, and in whether they match its other side too. */
    private record Side(int rule, List<String> key, boolean matchesBoth) {}

    private final List<InhibitRule> rules;
    /** The sources that somebody is notified of, directly or through their own inhibitors. */
    private final Map<Side, List<AlertRecord>> sources = new HashMap<>();
    /** Of every alert that was firing at {@link #prepare}: its inhibitor, or "". */
    private final Map<String, String> inhibitors = new HashMap<>();

    RuleInhibition(List<InhibitRule> rules) {
        this.rules = rules;
    }

    /**
     * Called once before the alerts of an evaluation.
     *
     * @param builtIn by rule and key, the inhibitor under the built-in rules, or ""
     * @param notifies whether somebody has been notified of an alert, or will be unless it is inhibited
     */
    void prepare(ControlView view, BiFunction<String, String, String> builtIn, Predicate<AlertRecord> notifies) {
        sources.clear();
        inhibitors.clear();
        if (rules.isEmpty()) {
            return;
        }
        Search search = new Search();
        List<AlertRecord> candidates = new ArrayList<>();
        for (AlertRecord alert : view.open().values()) {
            if (alert.getPhase() == AlertPhase.PHASE_FIRING) {
                inhibitors.put(alert.getId(), "");
                String inhibitor = builtIn.apply(alert.getRule(), alert.getKey());
                if (inhibitor.isEmpty()) {
                    candidates.add(alert);
                    sides(alert, false).forEach(side -> add(search.targets, side, alert));
                } else {
                    add(search.builtInTargets, inhibitor, alert);
                }
            }
        }
        candidates.sort(MOST_URGENT_FIRST);
        for (AlertRecord alert : candidates) {
            if (!search.reached.contains(alert.getId()) && notifies.test(alert)) {
                search.from(alert);
            }
        }
    }

    /** The id of an alert that inhibits this one, or "". */
    String inhibitedBy(AlertRecord alert) {
        if (sources.isEmpty() || inhibitors.containsKey(alert.getId())) {
            return inhibitors.getOrDefault(alert.getId(), "");
        }
        return opposite(sides(alert, false)).stream()
                .flatMap(side -> sources.getOrDefault(side, List.of()).stream())
                .filter(source -> mayInhibit(source, alert))
                .map(AlertRecord::getId)
                .findFirst()
                .orElse("");
    }

    /** A breadth-first search from each alert that notifies. An earlier start that is reached from a later one becomes inhibited. */
    private final class Search {
        final Map<Side, List<AlertRecord>> targets = new HashMap<>();
        final Map<String, List<AlertRecord>> builtInTargets = new HashMap<>();
        final Set<String> reached = new HashSet<>();
        private final Deque<AlertRecord> queue = new ArrayDeque<>();

        void from(AlertRecord start) {
            reach(start);
            while (!queue.isEmpty()) {
                AlertRecord source = queue.remove();
                builtInTargets.getOrDefault(source.getId(), List.of()).forEach(this::reach);
                List<Side> sides = sides(source, true);
                sides.forEach(side -> add(sources, side, source));
                for (Side side : opposite(sides)) {
                    List<AlertRecord> remaining = new ArrayList<>();
                    for (AlertRecord target : targets.getOrDefault(side, List.of())) {
                        if (target.getId().equals(start.getId()) || !mayInhibit(source, target)) {
                            remaining.add(target);
                        } else if (inhibitors.replace(target.getId(), "", source.getId())) {
                            reach(target);
                        }
                    }
                    targets.put(side, remaining);
                }
            }
        }

        private void reach(AlertRecord alert) {
            if (reached.add(alert.getId())) {
                queue.add(alert);
            }
        }
    }

    /** An alert may be withheld for its cause, so it must not inhibit that. */
    private static boolean mayInhibit(AlertRecord source, AlertRecord target) {
        return !source.getId().equals(target.getId()) && !source.getCauseId().equals(target.getId());
    }

    private List<Side> sides(AlertRecord alert, boolean asSource) {
        Map<String, String> labels = AlertLabels.of(alert);
        List<Side> sides = new ArrayList<>();
        for (int i = 0; i < rules.size(); i++) {
            InhibitRule rule = rules.get(i);
            if ((asSource ? rule.source() : rule.target()).matches(labels)) {
                sides.add(new Side(i, rule.key(labels), (asSource ? rule.target() : rule.source()).matches(labels)));
            }
        }
        return sides;
    }

    /** Alerts that match both sides of a rule do not inhibit each other. */
    private static List<Side> opposite(List<Side> sides) {
        List<Side> opposite = new ArrayList<>();
        for (Side side : sides) {
            opposite.add(new Side(side.rule(), side.key(), false));
            if (!side.matchesBoth()) {
                opposite.add(new Side(side.rule(), side.key(), true));
            }
        }
        return opposite;
    }

    private static <K> void add(Map<K, List<AlertRecord>> lists, K key, AlertRecord alert) {
        lists.computeIfAbsent(key, first -> new ArrayList<>()).add(alert);
    }
}
