package io.gossamer.telemetry.clean;

import io.gossamer.text.CredentialMasker;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Applies {@link RedactionRules} to keys and text. Not thread-safe. */
final class Redactor {
    static final String MASK = CredentialMasker.MASK;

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

    /** A listed name with more parts matches only a whole path. */
    private static final int NESTED_KEYS_MAX = 4;

    private static final Pattern INDEX = Pattern.compile("(?:\\.\\d{1,9}){1,4}$");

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
            action = action == Action.KEEP ? classify(withoutIndex(key)) : action;
            actions.put(key, action);
        }
        return action;
    }

    /** Whether the configuration names a key. */
    boolean isListed(String key) {
        String name = action(key) == Action.KEEP ? "" : withoutIndex(key);
        return !name.isEmpty() && Stream.of(key, name).anyMatch(masked.or(dropped));
    }

    /** Whether the configuration names a JSON field or an object around it, at any depth. The path has dots between its keys. */
    boolean isListedWithin(String path) {
        List<String> keys = path.indexOf('.') < 0 ? List.of() : List.of(path.split("\\.", -1));
        for (int from = 0; from < keys.size(); from++) {
            for (int to = from + 1; to <= Math.min(keys.size(), from + NESTED_KEYS_MAX); to++) {
                if (isListed(String.join(".", keys.subList(from, to)))) {
                    return true;
                }
            }
        }
        return isListed(path);
    }

    /** The elements of a JSON array become fields such as {@code X-Api-Key.0}. */
    private static String withoutIndex(String key) {
        return INDEX.matcher(key).replaceFirst("");
    }

    /** The value of a field that cannot be removed. */
    String redact(String key, String value) {
        return switch (key.isEmpty() ? Action.KEEP : action(key)) {
            case KEEP -> redact(value);
            case COMMAND -> redactCommand(redact(value));
            case MASK, MASK_TEXT, DROP -> MASK;
        };
    }

    private Action classify(String key) {
        if (dropped.test(key)) {
            return Action.DROP;
        }
        if (masked.test(key) || credentials && CredentialMasker.isPasswordName(key)) {
            return Action.MASK;
        }
        if (credentials && (key.equals("db.statement") || key.equals("db.query.text"))) {
            return Action.COMMAND;
        }
        return credentials && CredentialMasker.isSecretName(key) ? Action.MASK_TEXT : Action.KEEP;
    }

    /** Whether a command-line argument announces that the next one is a secret, as {@code --password} does. */
    boolean isSecretOption(String argument) {
        return credentials && argument.startsWith("-") && CredentialMasker.isSecretName(argument);
    }

    /** Returns the command itself if it holds no password. Other credentials are left to {@link #redact}. */
    static String redactCommand(String command) {
        return CredentialMasker.maskRedisAuth(command);
    }

    String redact(String text) {
        String result = credentials ? CredentialMasker.mask(text) : text;
        for (int i = 0; i < patterns.size(); i++) {
            result = mask(patterns.get(i), result);
        }
        return result;
    }

    private static String mask(Pattern pattern, String text) {
        StringBuilder result = new StringBuilder();
        int copied = 0;
        try {
            for (Matcher match = pattern.matcher(text); match.find(); ) {
                if (match.end() > match.start()) {
                    result.append(text, copied, match.start()).append(MASK);
                    copied = match.end();
                }
            }
        } catch (StackOverflowError e) {
            // A configured pattern recursed too deeply on a long value. What cannot be checked is not stored.
            return MASK;
        }
        return copied == 0 ? text : result.append(text, copied, text.length()).toString();
    }
}
