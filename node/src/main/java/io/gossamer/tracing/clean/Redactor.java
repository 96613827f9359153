package io.gossamer.tracing.clean;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Applies {@link RedactionRules} to keys and text. Not thread-safe. */
final class Redactor {
    static final String MASK = "REDACTED";

    /** What happens to an attribute because of its key. */
    enum Action {
        KEEP,
        /** Masks all but numbers and booleans, which under a key such as {@code time_to_first_token} are no secrets. */
        MASK_TEXT,
        MASK,
        DROP
    }

    private static final int CACHED_KEYS_MAX = 4096;
    private static final String PASSWORD = "password|passwd|passphrase";
    private static final String SECRET = PASSWORD + "|secret|(?:api|access|account|secret|private)[-_.]?key";
    private static final String ANY_SECRET = SECRET + "|token|credentials?|authorization|cookie";
    private static final Pattern PASSWORD_KEY = Pattern.compile("(?i)(?:" + PASSWORD + ")$");
    private static final Pattern SECRET_KEY = Pattern.compile("(?i)(?:" + ANY_SECRET + ")$");
    /** Not a placeholder of a prepared statement. */
    private static final String VALUE =
            "(?!(?:\\?|\\$\\d++)(?![^\\s,;)]))(?:(?<=\")(?:[^\"\\\\]++|\\\\.)++|(?<=')[^']++|[^\\s&;\"']++)";
    /** In each, group 1 is the secret. Quantifiers are possessive or bounded, so matching is linear. */
    private static final List<Pattern> CREDENTIALS = Stream.of(
                    "://([^/\\s:@]{0,256}+:[^/\\s?#\"]{1,1024})@",
                    "(?i)(?:authorization|cookie): ?+([^\\r\\n]++)",
                    "(?i)\\b(?:bearer|(?<=authorization=)basic) ((?!(?-i:[a-z]{1,15}+)(?![\\w~+/=-]))[\\w.~+/=-]{8,}+)",
                    "(?i)(?:(?:" + ANY_SECRET + "|pwd|signature|accesskeyid|[?&]sig) ?=|(?:" + ANY_SECRET
                            + ")[\"'] ?:(?= ?[\"'])|(?:" + SECRET + "):) ?+[\"']?+(" + VALUE + ")",
                    "(?<![\\w-])(eyJ[\\w-]{8,}+\\.[\\w-]{8,}+\\.[\\w-]*+)")
            .map(Pattern::compile)
            .toList();
    /** Every match of {@link #CREDENTIALS} contains an @ or one of these words, which all begin with different letter pairs. */
    private static final @Nullable String[] HINTS_BY_PAIR = new String[32 * 32];

    static {
        for (String hint : List.of(
                "pass",
                "pwd",
                "secret",
                "key",
                "token",
                "credential",
                "authorization",
                "cookie",
                "bearer",
                "sig",
                "eyj")) {
            HINTS_BY_PAIR[nextPair(hint.charAt(0), hint.charAt(1))] = hint;
        }
    }

    private final boolean credentials;
    private final Predicate<String> masked;
    private final Predicate<String> dropped;
    private final List<Pattern> patterns;
    private final Map<String, Action> actions = new HashMap<>();

    Redactor(RedactionRules rules) {
        credentials = rules.credentials();
        masked = globs(rules.masked());
        dropped = globs(rules.dropped());
        patterns = rules.patterns().stream().map(Pattern::compile).toList();
    }

    private static Predicate<String> globs(List<String> globs) {
        String regex = globs.stream()
                .map(glob -> Pattern.quote(glob).replace("*", "\\E.*\\Q"))
                .collect(Collectors.joining("|"));
        return globs.isEmpty()
                ? key -> false
                : Pattern.compile(regex, Pattern.CASE_INSENSITIVE | Pattern.DOTALL)
                        .asMatchPredicate();
    }

    Action action(String key) {
        Action action = actions.get(key);
        if (action == null) {
            if (actions.size() >= CACHED_KEYS_MAX) {
                actions.clear();
            }
            action = classify(key);
            actions.put(key, action);
        }
        return action;
    }

    private Action classify(String key) {
        if (dropped.test(key)) {
            return Action.DROP;
        }
        if (masked.test(key) || credentials && PASSWORD_KEY.matcher(key).find()) {
            return Action.MASK;
        }
        return credentials && SECRET_KEY.matcher(key).find() ? Action.MASK_TEXT : Action.KEEP;
    }

    /** Whether a command-line argument announces that the next one is a secret, as {@code --password} does. */
    boolean isSecretOption(String argument) {
        return credentials
                && argument.startsWith("-")
                && SECRET_KEY.matcher(argument).find();
    }

    String redact(String text) {
        String result = text;
        if (credentials && mayHoldCredential(text)) {
            for (Pattern pattern : CREDENTIALS) {
                result = mask(pattern, 1, result);
            }
        }
        for (int i = 0; i < patterns.size(); i++) {
            result = mask(patterns.get(i), 0, result);
        }
        return result;
    }

    private static boolean mayHoldCredential(String text) {
        int pair = 0;
        for (int i = 0; i < text.length(); i++) {
            pair = nextPair(pair, text.charAt(i));
            String hint = HINTS_BY_PAIR[pair];
            if (hint != null && text.regionMatches(true, i - 1, hint, 0, hint.length())) {
                return true;
            }
        }
        return text.indexOf('@') >= 0;
    }

    /** The low five bits of two consecutive characters, which ignores the case of letters. */
    private static int nextPair(int pair, char next) {
        return (pair & 31) << 5 | next & 31;
    }

    private static String mask(Pattern pattern, int group, String text) {
        StringBuilder result = new StringBuilder();
        int copied = 0;
        try {
            for (Matcher match = pattern.matcher(text); match.find(); ) {
                if (match.end(group) > match.start(group)) {
                    result.append(text, copied, match.start(group)).append(MASK);
                    copied = match.end(group);
                }
            }
        } catch (StackOverflowError e) {
            // A configured pattern recursed too deeply on a long value. What cannot be checked is not stored.
            return MASK;
        }
        return copied == 0 ? text : result.append(text, copied, text.length()).toString();
    }
}
