package io.gossamer.promql.model;

import com.google.re2j.Pattern;
import io.gossamer.text.Regexes;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A condition on one label. A missing label counts as empty. Immutable. */
public final class Matcher {
    /** The four ways to compare. */
    public enum Type {
        EQUAL("="),
        NOT_EQUAL("!="),
        REGEX("=~"),
        NOT_REGEX("!~");

        private final String symbol;

        Type(String symbol) {
            this.symbol = symbol;
        }

        public String symbol() {
            return symbol;
        }
    }

    private final String name;
    private final Type type;
    private final String value;
    private final @Nullable Set<String> literals;
    private final Predicate<String> test;

    /** Throws {@link IllegalArgumentException} for an invalid regular expression. */
    public Matcher(String name, Type type, String value) {
        this.name = name;
        this.type = type;
        this.value = value;
        literals = type == Type.EQUAL || type == Type.NOT_EQUAL ? Set.of(value) : alternatives(value);
        if (literals != null) {
            test = literals::contains;
        } else if (value.equals(".*")) {
            test = text -> true;
        } else if (value.equals(".+")) {
            test = text -> !text.isEmpty();
        } else {
            Pattern pattern = Regexes.compile(value);
            test = pattern::matches;
        }
    }

    public static Matcher equal(String name, String value) {
        return new Matcher(name, Type.EQUAL, value);
    }

    /** The values of an expression such as {@code (a|b\.c)}, which dashboards generate at any length, or null for any other. */
    private static @Nullable Set<String> alternatives(String regex) {
        String list = regex.startsWith("(") && regex.endsWith(")") ? regex.substring(1, regex.length() - 1) : regex;
        Set<String> values = new HashSet<>();
        StringBuilder current = new StringBuilder();
        for (int i = 0; i < list.length(); i++) {
            char c = list.charAt(i);
            if (c == '|') {
                values.add(current.toString());
                current.setLength(0);
            } else if (c == '\\' && i + 1 < list.length() && "\\.+*?()|[]{}^$-/:".indexOf(list.charAt(i + 1)) >= 0) {
                current.append(list.charAt(++i));
            } else if ("\\.+*?()[]{}^$".indexOf(c) >= 0) {
                return null;
            } else {
                current.append(c);
            }
        }
        values.add(current.toString());
        return Set.copyOf(values);
    }

    public String name() {
        return name;
    }

    public Type type() {
        return type;
    }

    public String value() {
        return value;
    }

    /** All values that match, if they can be listed, so that an index can look them up. */
    public Optional<Set<String>> onlyValues() {
        return isNegated() ? Optional.empty() : Optional.ofNullable(literals);
    }

    public boolean isNegated() {
        return type == Type.NOT_EQUAL || type == Type.NOT_REGEX;
    }

    public boolean matches(String text) {
        return test.test(text) != isNegated();
    }

    public static boolean allMatch(List<Matcher> matchers, Labels labels) {
        for (Matcher matcher : matchers) {
            if (!matcher.matches(labels.get(matcher.name))) {
                return false;
            }
        }
        return true;
    }

    @Override
    public String toString() {
        return (Formats.isClassicLabelName(name) ? name : Formats.quote(name)) + type.symbol + Formats.quote(value);
    }
}
