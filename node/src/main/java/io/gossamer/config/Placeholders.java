package io.gossamer.config;

import io.gossamer.config.value.RawValue;
import io.gossamer.config.value.RawValue.Mapping;
import io.gossamer.config.value.RawValue.Origin;
import io.gossamer.config.value.RawValue.Scalar;
import io.gossamer.config.value.RawValue.Sequence;
import io.gossamer.config.value.Scalars;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Expands <code>${NAME}</code> in the values of a file if the user opted in, and warns about placeholders that stay literal.
 * Expansion follows parsing, so a variable's content cannot change the document's structure.
 */
final class Placeholders {
    static final ConfigKey<Boolean> EXPAND = ConfigKey.of(
            "config.expand_env",
            Scalars.toggle(),
            "false",
            "Replace ${NAME} and ${NAME:-default} in this file's values with environment variables. $${ is a literal ${.");

    private static final Pattern VARIABLE = Pattern.compile("\\$\\$\\{|\\$\\{(?:env:)?([A-Za-z_]\\w*)(?::-([^}]*))?}");
    /** Whole values in the syntax of shells, Kubernetes and Windows. */
    private static final Pattern FOREIGN =
            Pattern.compile("\\$[A-Z_][A-Z0-9_]+|\\$\\(.+\\)|\\$\\{.+}|%[A-Z_][A-Z0-9_]+%");
    /** Template syntax is legitimate in notification text, so it is suspicious only in a credential. */
    private static final Pattern TEMPLATE = Pattern.compile("\\{\\{.+}}|<.+>");

    /** In relabelling, <code>${1}</code> and <code>${name}</code> stand for the groups of the rule's regex. */
    private static final Pattern GROUP = Pattern.compile("\\$\\{(\\w+)}");

    private final Map<String, String> environment;
    private final boolean expand;
    private final String optIn;
    private final Problems problems;
    private final List<String> warnings;

    /** {@code optIn} tells the user how to turn expansion on. */
    Placeholders(
            Map<String, String> environment, boolean expand, String optIn, Problems problems, List<String> warnings) {
        this.environment = environment;
        this.expand = expand;
        this.optIn = optIn;
        this.problems = problems;
        this.warnings = warnings;
    }

    /** Whether a placeholder anywhere in {@code raw} names the variable. */
    static boolean mentions(RawValue raw, String variable) {
        if (raw instanceof Mapping mapping) {
            return mapping.fields().values().stream().anyMatch(value -> mentions(value, variable));
        }
        if (raw instanceof Sequence sequence) {
            return sequence.items().stream().anyMatch(item -> mentions(item, variable));
        }
        return raw instanceof Scalar scalar
                && VARIABLE.matcher(scalar.text()).results().anyMatch(match -> variable.equals(match.group(1)));
    }

    RawValue apply(String key, RawValue raw) {
        if (raw instanceof Mapping mapping) {
            Map<String, RawValue> fields = new LinkedHashMap<>();
            mapping.fields()
                    .forEach((name, value) -> fields.put(
                            name,
                            key.endsWith("relabel_configs") && refersOnlyToGroups(mapping, value)
                                    ? value
                                    : apply(key.isEmpty() ? name : key + "." + name, value)));
            return new Mapping(fields, raw.place());
        }
        if (raw instanceof Sequence sequence) {
            return new Sequence(
                    sequence.items().stream().map(item -> apply(key, item)).toList(), raw.place());
        }
        return raw instanceof Scalar scalar ? scalar(key, scalar) : raw;
    }

    private boolean refersOnlyToGroups(Mapping rule, RawValue value) {
        String regex = rule.fields().get("regex") instanceof Scalar written ? written.text() : "";
        if (!(value instanceof Scalar scalar)
                || (expand && VARIABLE.matcher(scalar.text()).find())) {
            return false;
        }
        String rest = GROUP.matcher(scalar.text())
                .replaceAll(group ->
                        group.group(1).matches("\\d+") || regex.contains("<" + group.group(1) + ">") ? "" : "$0");
        return !rest.equals(scalar.text()) && !rest.contains("${");
    }

    private Scalar scalar(String key, Scalar scalar) {
        String text = scalar.text();
        Matcher variables = VARIABLE.matcher(text);
        boolean inFile = scalar.place().origin() == Origin.FILE;
        boolean found = variables.find();
        if (found && expand && inFile) {
            return new Scalar(
                    variables.replaceAll(match -> Matcher.quoteReplacement(value(key, scalar, match))), scalar.place());
        }
        boolean credential = key.matches(".*(secret|key|password|token)");
        if (found
                || FOREIGN.matcher(text).matches()
                || (credential && TEMPLATE.matcher(text).matches())) {
            // The text is not repeated: it may be the secret in use.
            warnings.add(scalar.place().where() + ": " + key
                    + " looks like an unexpanded placeholder and is used literally; "
                    + (inFile ? "write ${NAME} and " + optIn : "check the quoting where it is set")
                    + (credential ? ", or use " + key + "_file" : ""));
        }
        return scalar;
    }

    private String value(String key, Scalar scalar, MatchResult match) {
        String name = match.group(1);
        if (name == null) {
            return "${";
        }
        String value = environment.getOrDefault(name, "");
        if (!value.isEmpty()) {
            return value;
        }
        if (match.group(2) != null) {
            return match.group(2);
        }
        problems.add(
                scalar.place(),
                key,
                "environment variable " + name + " is unset or empty; set it or write ${" + name + ":-default}");
        return match.group();
    }
}
