package io.gossamer.alerting.config;

import io.gossamer.alerting.match.LabelMatcher;
import io.gossamer.alerting.match.Matchers;
import io.gossamer.alerting.route.Routing;
import io.gossamer.alerting.threshold.Threshold;
import io.gossamer.config.ConfigValues;
import io.gossamer.config.RuleNames;
import io.gossamer.config.value.Nearest;
import io.gossamer.config.value.RawValue;
import io.gossamer.config.value.ValueType.WrongValueException;
import io.gossamer.text.Severities;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Warns of a mistyped matcher, which would silently send alerts elsewhere. Tags, target labels and the rules of plug-ins are not known
 * here, so a label or rule is reported only if it is one slip away from a known one.
 */
final class MatcherCheck {

    private static final List<String> SEVERITIES = Severities.NAMES;
    /** Short names such as rule and node are one letter away from plausible tags, such as role and mode. */
    private static final List<String> LONG_LABELS =
            List.of("severity", "alertname", "from_zone", "operation", "receiver", "direction", "component");

    private final Set<String> rules = new TreeSet<>(RuleNames.CONFIGURABLE.names());
    private final Set<String> severities = new TreeSet<>(SEVERITIES);
    private final Consumer<String> warn;

    MatcherCheck(List<Threshold> thresholds, Set<String> ruleSeverities, Consumer<String> warn) {
        severities.addAll(ruleSeverities);
        this.warn = warn;
        rules.addAll(
                List.of(Routing.RECEIVER_FAILING, "service_errors", "service_latency", "service_absent", "root_cause"));
        thresholds.forEach(threshold -> rules.add(threshold.name()));
    }

    /** Reads the conditions and warns about them under {@code key}. */
    Matchers read(MatcherFields fields, ConfigValues values, String key) throws WrongValueException {
        Matchers matchers = fields.read(values);
        for (LabelMatcher matcher : matchers.all()) {
            String where = fields.place(values).where() + ": " + key + ": ";
            labels(List.of(matcher.name()), fields.place(values), key);
            for (LabelMatcher each : alternatives(matcher)) {
                if (each.name().equals("severity") && namesNone(each, severities)) {
                    warn.accept(where + "no alert has the severity '" + each.value() + "'"
                            + Nearest.hint(each.value(), SEVERITIES)
                            + "; the severities are info, warning and critical, and those of your rules");
                } else if (List.of("rule", "alertname").contains(each.name()) && namesNone(each, rules)) {
                    slip(each.value(), rules)
                            .ifPresent(rule -> warn.accept(
                                    where + "there is no rule '" + each.value() + "' (did you mean '" + rule + "'?)"));
                }
            }
        }
        return matchers;
    }

    void labels(List<String> names, RawValue.Place place, String key) {
        names.forEach(name -> slip(name, LONG_LABELS)
                .ifPresent(label -> warn.accept(place.where() + ": " + key + ": no built-in alert has the label '"
                        + name + "' (did you mean '" + label + "'?)")));
    }

    /** A regular expression such as {@code warning|critcal} is checked word by word. */
    private static List<LabelMatcher> alternatives(LabelMatcher matcher) {
        return matcher.isRegex() && matcher.value().matches("\\^?\\(?[\\w|]+\\)?\\$?")
                ? Stream.of(matcher.value().replaceAll("[^\\w|]", "").split("\\|", -1))
                        .map(word -> new LabelMatcher(matcher.name(), LabelMatcher.Operator.EQUAL, word))
                        .toList()
                : List.of(matcher);
    }

    private static boolean namesNone(LabelMatcher matcher, Collection<String> known) {
        return !matcher.value().isEmpty()
                && known.stream().noneMatch(value -> matcher.matches(value) != matcher.isNegative());
    }

    private static Optional<String> slip(String typed, Collection<String> known) {
        return known.contains(typed)
                ? Optional.empty()
                : Nearest.of(typed, known)
                        .filter(word -> Math.abs(word.length() - typed.length()) <= 1
                                && Character.toLowerCase(typed.charAt(0)) == word.charAt(0));
    }
}
