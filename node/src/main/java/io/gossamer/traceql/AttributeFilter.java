package io.gossamer.traceql;

import io.gossamer.core.rpc.CallFailure;
import io.gossamer.text.Escape;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The terms of an {@code attributes} parameter that concern one key, such as {@code status>=400 and status<500}. One span or log record
 * must meet them all.
 */
@NullMarked
public final class AttributeFilter {
    private static final int LENGTH_MAX = 2_048;
    private static final int TERMS_MAX = 16;
    private static final Pattern TERM = Pattern.compile(
            "\\G(?:\"(?<quotedKey>[^\"]++)\"|(?<key>[^=!<>~]+?))"
                    + "(?:\\s*+(?<operator>!=|>=|<=|=~|!~|=(?![=>])|>|<)\\s*+(?:\"(?<quoted>[^\"]*)\"|(?<value>.*?)))?"
                    + "(?:\\s++(?i:and)\\s++|\\z)",
            Pattern.DOTALL);
    private static final Pattern OTHER_CONNECTIVE = Pattern.compile("(?:\\s(?i:or)\\s|&&|\\|\\|)[^=<>]*+[=<>]");

    /** An empty operator tests presence. */
    private record Term(String text, String operator, String value) {}

    private final String key;
    private final List<Term> terms = new ArrayList<>();

    private AttributeFilter(String key) {
        this.key = key;
    }

    /** Parses terms joined by {@code and}, and groups them by key. Throws {@link CallFailure}. */
    public static List<AttributeFilter> parse(String text) {
        String all = text.strip();
        if (all.length() > LENGTH_MAX) {
            throw CallFailure.invalid("the attribute filter is too long", "use at most 2,048 characters");
        }
        Map<String, AttributeFilter> filters = new TreeMap<>();
        Matcher term = TERM.matcher(all);
        for (int at = 0, count = 1; at < all.length(); at = term.end(), count++) {
            if (!term.find() || hasOtherConnective(term)) {
                throw CallFailure.invalid(
                        "cannot read the attribute filter at character " + (at + 1),
                        "write key, or key and value around one of = != < <= > >= =~ !~, joined by 'and'; quote anything else, or use TraceQL");
            }
            if (count > TERMS_MAX) {
                throw CallFailure.invalid("too many attribute conditions", "use at most " + TERMS_MAX);
            }
            String key = first(term.group("quotedKey"), term.group("key"));
            filters.computeIfAbsent(key, AttributeFilter::new).add(term);
        }
        return List.copyOf(filters.values());
    }

    private static boolean hasOtherConnective(Matcher term) {
        return OTHER_CONNECTIVE.matcher(first(term.group("value"), null)).find()
                || OTHER_CONNECTIVE
                        .matcher(first(term.group("key"), null) + "=")
                        .find();
    }

    private static String first(@Nullable String text, @Nullable String otherwise) {
        return text != null ? text : Objects.requireNonNullElse(otherwise, "");
    }

    private void add(Matcher term) {
        String value = first(term.group("quoted"), term.group("value"));
        String written = first(term.group("operator"), null);
        String operator = written.equals("=") && value.isEmpty() ? "" : written;
        if (operator.equals("=") && terms.stream().anyMatch(other -> other.operator.equals("="))) {
            throw CallFailure.invalid(
                    "the attribute filter repeats '" + Escape.truncate(key, 64) + "'",
                    "give each key one value, or use =~ with a|b");
        }
        int end = Math.max(
                Math.max(term.end("quotedKey") + 1, term.end("key")),
                Math.max(term.end("quoted") + 1, term.end("value")));
        String text = term.group().substring(0, end - term.start());
        try {
            var unused = new SearchTerms().attribute(key, operator, value).condition();
        } catch (IllegalArgumentException wrong) {
            throw CallFailure.invalid(
                    String.valueOf(wrong.getMessage()),
                    operator.endsWith("~") ? "the syntax is RE2's" : "leave out units");
        }
        terms.add(new Term(text, operator, value));
    }

    /** Parses terms joined by {@code and}, and adds them to a search. Throws {@link CallFailure}. */
    public static SearchTerms addTo(SearchTerms search, String text) {
        for (AttributeFilter filter : parse(text)) {
            filter.terms.forEach(term -> search.attribute(filter.key, term.operator, term.value));
        }
        return search;
    }

    /** Text that parses to this filter. */
    @Override
    public String toString() {
        return terms.stream().map(Term::text).collect(Collectors.joining(" and "));
    }
}
