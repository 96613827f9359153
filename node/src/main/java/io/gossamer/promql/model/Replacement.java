package io.gossamer.promql.model;

import java.util.Objects;
import java.util.regex.Pattern;

/** Fills the groups of a regular expression into a template, as {@code label_replace} and relabelling do. */
public final class Replacement {
    private static final Pattern REFERENCE = Pattern.compile("\\$(?:\\$|\\{(\\w++)}|(\\w++))");

    private Replacement() {}

    /**
     * Expands {@code $1}, {@code $name} and {@code ${name}} as Go does: an unknown group is empty, and {@code $$} is a dollar sign. It stops
     * once the result is longer than {@code lengthMax}, so the caller must check for that.
     */
    public static String expand(String template, com.google.re2j.Matcher match, int lengthMax) {
        StringBuilder out = new StringBuilder();
        int copied = 0;
        for (java.util.regex.Matcher reference = REFERENCE.matcher(template);
                out.length() <= lengthMax && reference.find();
                copied = reference.end()) {
            String name = reference.group(1) != null ? reference.group(1) : reference.group(2);
            out.append(template, copied, reference.start()).append(name == null ? "$" : group(match, name));
        }
        return out.append(template, copied, template.length()).toString();
    }

    private static String group(com.google.re2j.Matcher match, String name) {
        int index = name.length() < 9 && name.chars().allMatch(Character::isDigit)
                ? Integer.parseInt(name)
                : match.pattern().namedGroups().getOrDefault(name, Integer.MAX_VALUE);
        return index > match.groupCount() ? "" : Objects.requireNonNullElse(match.group(index), "");
    }
}
