package io.gossamer.alerting.match;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A condition on one label. As in Alertmanager, regular expressions are anchored and a missing label equals "". Immutable. */
public final class LabelMatcher {
    private static final int VALUE_MAX = 8_192;

    /** RE2/J expands counted repetitions and has no size limit of its own. */
    private static final long EXPANDED_MAX = 20_000;

    /** How the value is compared. {@code PREFIX} is an unquoted value with a trailing {@code *}; it requires the label. */
    public enum Operator {
        MATCHES("=~"),
        NOT_MATCHES("!~"),
        NOT_EQUAL("!="),
        EQUAL("="),
        PREFIX("=");

        final String symbol;

        Operator(String symbol) {
            this.symbol = symbol;
        }
    }

    private final String name;
    private final Operator operator;
    private final String value;
    private final @Nullable Pattern pattern;

    /** Throws IllegalArgumentException with a message for the user. Severities are compared without regard to case. */
    public LabelMatcher(String name, Operator operator, String value) {
        if (!name.matches("[^\\s\\p{Cntrl}{}!=~,\"'\\\\]{1,128}")) {
            throw new IllegalArgumentException("'" + name + "' is not a label name");
        }
        if (value.length() > VALUE_MAX) {
            throw new IllegalArgumentException(
                    "the value for " + name + " is longer than " + VALUE_MAX + " characters");
        }
        boolean regex = operator == Operator.MATCHES || operator == Operator.NOT_MATCHES;
        boolean ignoreCase = name.equals("severity");
        this.name = name;
        this.operator = operator;
        this.value = ignoreCase && !regex ? value.toLowerCase(Locale.ROOT) : value;
        this.pattern = regex ? compile(value, ignoreCase) : null;
    }

    private static Pattern compile(String regex, boolean ignoreCase) {
        if (RegexSize.exceeds(regex, EXPANDED_MAX)) {
            throw new IllegalArgumentException("the regular expression '" + regex + "' is too complex");
        }
        try {
            return Pattern.compile(regex, ignoreCase ? Pattern.CASE_INSENSITIVE : 0);
        } catch (PatternSyntaxException wrong) {
            throw new IllegalArgumentException(
                    "'" + regex + "' is not a valid regular expression: " + wrong.getDescription(), wrong);
        }
    }

    /** An exact value, or a prefix if it ends in {@code *}. */
    public static LabelMatcher simple(String name, String value) {
        return value.endsWith("*")
                ? new LabelMatcher(name, Operator.PREFIX, value.substring(0, value.length() - 1))
                : new LabelMatcher(name, Operator.EQUAL, value);
    }

    /** As {@link #simple}. Unlike Alertmanager's {@code zone=""}, an unquoted empty value matches only alerts that have the label. */
    public static List<LabelMatcher> unquoted(String name, String value) {
        return value.isEmpty() ? List.of(simple(name, ""), simple(name, "*")) : List.of(simple(name, value));
    }

    public String name() {
        return name;
    }

    public Operator operator() {
        return operator;
    }

    public String value() {
        return value;
    }

    public boolean isNegative() {
        return operator == Operator.NOT_EQUAL || operator == Operator.NOT_MATCHES;
    }

    public boolean isRegex() {
        return pattern != null;
    }

    /** {@code actual} is null where the label is missing. */
    public boolean matches(@Nullable String actual) {
        if (operator == Operator.PREFIX) {
            return actual != null && actual.startsWith(value);
        }
        String text = actual == null ? "" : actual;
        return (pattern == null ? text.equals(value) : pattern.matches(text)) != isNegative();
    }

    /** The same condition without the prefix operator, which Alertmanager lacks. */
    public LabelMatcher withoutPrefix() {
        return operator == Operator.PREFIX
                ? new LabelMatcher(name, Operator.MATCHES, value.isEmpty() ? ".+" : Pattern.quote(value) + ".*")
                : this;
    }

    /** The text that {@link Matchers#parse} reads back. */
    @Override
    public String toString() {
        if (operator == Operator.PREFIX) {
            return name + "=" + value + "*";
        }
        return name
                + operator.symbol
                + '"'
                + value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n")
                + '"';
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof LabelMatcher that
                && name.equals(that.name)
                && operator == that.operator
                && value.equals(that.value);
    }

    @Override
    public int hashCode() {
        return Objects.hash(name, operator, value);
    }
}
