package io.gossamer.alerting.match;

import io.gossamer.alerting.match.LabelMatcher.Operator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Conditions that must all hold. An empty list matches everything. */
public record Matchers(List<LabelMatcher> all) {
    public static final Matchers ANY = new Matchers(List.of());

    private static final int TEXT_MAX = 16_384;

    public Matchers {
        all = all.stream().distinct().toList();
    }

    /** Each text holds one or more matchers. Throws IllegalArgumentException with a message for the user. */
    public static Matchers parse(List<String> texts) {
        if (texts.stream().mapToLong(String::length).sum() > TEXT_MAX) {
            throw new IllegalArgumentException("the matchers are longer than " + TEXT_MAX + " characters");
        }
        return new Matchers(texts.stream()
                .flatMap(text -> new MatcherParser(text).parse().stream())
                .toList());
    }

    /** From each label's exact value or prefix. Throws IllegalArgumentException with a message for the user. */
    public static Matchers of(Map<String, String> values) {
        return new Matchers(values.entrySet().stream()
                .flatMap(entry -> LabelMatcher.unquoted(entry.getKey(), entry.getValue()).stream())
                .toList());
    }

    /** Throws IllegalArgumentException for contradictions such as {@code node=a node=b}. */
    public Matchers requireSatisfiable() {
        for (LabelMatcher one : all) {
            for (LabelMatcher other : all) {
                if (one.name().equals(other.name()) && excludes(one, other)) {
                    String hint = other.isNegative()
                            ? ""
                            : "; to match either, use %s=~\"%s|%s\""
                                    .formatted(
                                            one.name(),
                                            one.withoutPrefix().value(),
                                            other.withoutPrefix().value());
                    throw new IllegalArgumentException(one + " and " + other + " cannot both match" + hint);
                }
            }
        }
        return this;
    }

    private static boolean excludes(LabelMatcher one, LabelMatcher other) {
        if (one.operator() == Operator.PREFIX && other.operator() == Operator.PREFIX) {
            return !one.matches(other.value()) && !other.matches(one.value());
        }
        return one.operator() == Operator.EQUAL && !other.matches(one.value());
    }

    /** If a link alert has no single direction, its ends may be named in either order, unless an end is excluded. */
    public boolean matches(Map<String, String> labels) {
        return matches(labels, UnaryOperator.identity())
                || (isReversible(labels) && matches(labels, Matchers::otherEnd));
    }

    private boolean matches(Map<String, String> labels, UnaryOperator<String> rename) {
        for (LabelMatcher matcher : all) {
            boolean holds = matcher.matches(labels.get(rename.apply(matcher.name())));
            // An alert has both its severity and the word that its rule wrote, such as "page".
            String written = matcher.name().equals("severity") ? labels.get("rule_severity") : null;
            if (written != null && holds == matcher.isNegative()) {
                holds = matcher.matches(written.toLowerCase(Locale.ROOT));
            }
            if (!holds) {
                return false;
            }
        }
        return true;
    }

    private boolean isReversible(Map<String, String> labels) {
        return !labels.getOrDefault("direction", "one_way").equals("one_way")
                && all.stream()
                        .noneMatch(matcher -> matcher.isNegative()
                                && !otherEnd(matcher.name()).equals(matcher.name()));
    }

    private static String otherEnd(String label) {
        return switch (label) {
            case "from" -> "to";
            case "to" -> "from";
            default -> label;
        };
    }

    public List<String> texts() {
        return all.stream().map(LabelMatcher::toString).toList();
    }

    @Override
    public String toString() {
        return String.join(" ", texts());
    }
}
