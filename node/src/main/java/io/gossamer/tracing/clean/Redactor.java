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
        DROP,
        /** A database command, which may be a Redis AUTH in lower case. */
        COMMAND
    }

    private static final int CACHED_KEYS_MAX = 4096;
    private static final String PASSWORD = "password|passwd|passphrase";
    private static final String SECRET = PASSWORD + "|secret|(?:api|access|account|secret|private)[-_.]?key";
    private static final String ANY_SECRET = SECRET + "|token|credentials?|authorization|cookie";
    private static final Pattern PASSWORD_KEY = Pattern.compile("(?i)(?:" + PASSWORD + ")$");
    private static final Pattern SECRET_KEY = Pattern.compile("(?i)(?:" + ANY_SECRET + ")$");
    /** Not a placeholder of a prepared statement or a template. */
    private static final String VALUE = "(?!(?:\\?|\\$\\d++|%[sdv]|%\\(\\w++\\)s|[$#]?\\{[\\w.]*+})(?![^\\s,;)\"']))"
            + "(?:(?<=\")(?:[^\"\\\\]++|\\\\.)++|(?<=')[^']++|[^\\s&;\"']++)";

    private static final Pattern SQL = Pattern.compile("(?i)\\b(?:where|set|join|exec|call)\\s");

    /** Unquoted in SQL, these are a named parameter, another table's column, or NULL. */
    private static final Pattern SQL_REFERENCE =
            Pattern.compile("(?i)(?:[:@$][a-z_]\\w*+|:\\d++|\\w++\\.\\w*(?:" + ANY_SECRET + "|hash)|null)[,)]*+");

    /** How the cause begins in an error message such as "failed to read secret: connection refused". */
    private static final Pattern CAUSE = Pattern.compile(
            "(?i)(?:access|bad|cannot|connection|context|denied|dial|empty|eof|error|expired|failed|failure|forbidden"
                    + "|i/o|incorrect|invalid|malformed|missing|must|no|not|permission|required|rpc|timed|timeout|too|unable|unauthorized|unexpected|unknown)[.,:]?(?:\\s|$)");

    private static final Pattern FAILED_TO = Pattern.compile(
            "(?i)\\b(?:(?:failed|unable) to|cannot|can't|could ?n[o']t|error) (?:[\\w-]++ ){1,3}[\\w-]++: $");
    private static final Pattern WORDS = Pattern.compile("(?!basic |bearer |token )[a-z]++ [a-z\"/]");
    private static final String AUTH_ARGUMENTS = " (?:[^\\s]++ )?(?!\\?\\s*+$)(\"[^\"\\r\\n]++\"|\\S++) *+$";
    private static final Pattern AUTH_IN_ANY_CASE = Pattern.compile("(?im)^auth" + AUTH_ARGUMENTS);

    /** In each, group 1 is the secret. Quantifiers are possessive or bounded, so matching is linear. */
    private static final List<Pattern> CREDENTIALS = Stream.of(
                    "(?m)(?:^|: )AUTH" + AUTH_ARGUMENTS,
                    "(?i)\\b(?:hello \\d auth \\S++|config set (?:requirepass|masterauth)) (" + VALUE + ")",
                    "(?i)(?<!['\\w])(?:password(?: |\\(| \\()|identified (?:with \\w++ )?(?:by|as) )[EN]?+'((?:[^'\\\\]++|\\\\.|'')++)'(?!\\w)",
                    "\\bIDENTIFIED BY \"?+(?!PASSWORD |RANDOM |[:@])(" + VALUE + ")",
                    "(?i)(?<!\\S)--(?:[a-z]++-)?(?:" + SECRET + "|token) (?!-)[\"']?+(" + VALUE + ")",
                    "(?<![\\w.-])[\\w.-]{1,64}+:(?!//)(\\S{1,256}?)@(?:tcp[46]?\\(|unix\\(|/\\w)",
                    "jdbc:oracle:\\w++:\\w++/([^@\\s]++)@",
                    "://([^/\\s:@]{0,256}+:[^/\\s?#\"]{1,1024})@",
                    "(?i)(?:authorization|cookie): ?+([^\\r\\n]++)",
                    "(?i)\\b(?:bearer|(?<=authorization=)basic) ((?!(?-i:[a-z]{1,15}+)(?![\\w~+/=-]))[\\w.~+/=-]{8,}+)",
                    "(?i)(?:(?:" + ANY_SECRET + "|pwd|signature|accesskeyid|[?&]sig) ?=|(?:" + ANY_SECRET
                            + ")[\"'] ?:(?= ?[\"'])|(?:" + SECRET + "):) ?+[\"']?+(" + VALUE + ")",
                    // JSON within a JSON string: the value ends at a quote that has one backslash.
                    "(?i)(?:" + ANY_SECRET + ")\\\\\" ?: ?\\\\\"((?:[^\"\\\\]++|\\\\\\\\\\\\.|\\\\[^\"])++)",
                    "(?i)<[\\w:.-]{0,64}?(?:" + ANY_SECRET + ")(?: [^<>]{0,512}+(?<!/))?>([^<]++)(?=</)",
                    // Adjacent CDATA sections are one value, and a truncated one has no end.
                    "(?i)<(?!/)[\\w:.-]{0,64}?(?:" + ANY_SECRET
                            + ")(?: [^<>]{0,512}+(?<!/))?>\\s*+<!\\[CDATA\\[((?:[^\\]]++|\\](?!\\]>)|\\]\\]><!\\[CDATA\\[)++)",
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
                "auth",
                "ified",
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
        if (credentials && (key.equals("db.statement") || key.equals("db.query.text"))) {
            return Action.COMMAND;
        }
        return credentials && SECRET_KEY.matcher(key).find() ? Action.MASK_TEXT : Action.KEEP;
    }

    /** Whether a command-line argument announces that the next one is a secret, as {@code --password} does. */
    boolean isSecretOption(String argument) {
        return credentials
                && argument.startsWith("-")
                && SECRET_KEY.matcher(argument).find();
    }

    /** Returns the command itself if it holds no password. Other credentials are left to {@link #redact}. */
    static String redactCommand(String command) {
        return command.regionMatches(true, 0, "auth ", 0, 5) ? mask(AUTH_IN_ANY_CASE, 1, command) : command;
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

    /** Whether what stands where a secret would is part of a statement or of a sentence. */
    private static boolean isHarmless(String text, Matcher match) {
        int start = match.start(1);
        String before = text.substring(Math.max(0, start - 200), start);
        if (before.endsWith("=") || before.endsWith("= ")) {
            return match.end(1) - start < 100
                    && SQL_REFERENCE.matcher(match.group(1)).matches()
                    && SQL.matcher(text)
                            .region(Math.max(0, start - 4_096), start)
                            .find();
        }
        return (before.endsWith(": ") || before.endsWith("AUTH "))
                && (CAUSE.matcher(text).region(start, text.length()).lookingAt()
                        || (WORDS.matcher(text).region(start, text.length()).lookingAt()
                                && FAILED_TO.matcher(before).find()));
    }

    private static String mask(Pattern pattern, int group, String text) {
        StringBuilder result = new StringBuilder();
        int copied = 0;
        try {
            for (Matcher match = pattern.matcher(text); match.find(); ) {
                if (match.end(group) > match.start(group) && (group == 0 || !isHarmless(text, match))) {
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
