package io.gossamer.cli.mcp;

import com.google.gson.Gson;
import com.google.gson.JsonParseException;
import io.gossamer.cli.exit.CommandException;
import io.gossamer.cli.exit.ExitCode;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** One argument of a tool. It sets the command's option of the same name, or its one positional parameter. */
record Argument(String name, Type type, Role role, String description) {
    private static final int LENGTH_MAX = 8_192;

    enum Type {
        TEXT("a string"),
        TEXTS("an array of strings"),
        FLAG("true or false"),
        COUNT("a whole number");

        private final String expected;

        Type(String expected) {
            this.expected = expected;
        }
    }

    enum Role {
        OPTION,
        PARAMETER,
        REQUIRED_PARAMETER
    }

    static Argument text(String name, String description) {
        return new Argument(name, Type.TEXT, Role.OPTION, description);
    }

    static Argument texts(String name, String description) {
        return new Argument(name, Type.TEXTS, Role.OPTION, description);
    }

    static Argument flag(String name, String description) {
        return new Argument(name, Type.FLAG, Role.OPTION, description);
    }

    static Argument count(String name, String description) {
        return new Argument(name, Type.COUNT, Role.OPTION, description);
    }

    static Argument parameter(String name, String description) {
        return new Argument(name, Type.TEXT, Role.PARAMETER, description);
    }

    static Argument required(String name, String description) {
        return new Argument(name, Type.TEXT, Role.REQUIRED_PARAMETER, description);
    }

    Map<String, Object> schema() {
        return switch (type) {
            case TEXT -> Map.of("type", "string", "description", description);
            case TEXTS -> Map.of("type", "array", "items", Map.of("type", "string"), "description", description);
            case FLAG -> Map.of("type", "boolean", "description", description);
            case COUNT -> Map.of("type", "integer", "minimum", 1, "description", description);
        };
    }

    /** The words of the command line for this value. Empty text and false mean that the argument is not given. */
    List<String> words(Object given) {
        Object value = coerced(given);
        String option = "--" + name.replace('_', '-');
        if (type == Type.FLAG && value instanceof Boolean set) {
            return set ? List.of(option) : List.of();
        }
        if (type == Type.COUNT && value instanceof Integer count && count > 0) {
            return List.of(option + "=" + count);
        }
        if (type == Type.TEXT && value instanceof String text) {
            return text.isEmpty() ? List.of() : List.of((role == Role.OPTION ? option + "=" : "") + bounded(text));
        }
        if (type == Type.TEXTS
                && value instanceof List<?> texts
                && texts.stream().allMatch(String.class::isInstance)) {
            return texts.stream()
                    .map(text -> option + "=" + bounded((String) text))
                    .toList();
        }
        throw new CommandException(
                ExitCode.USAGE, "'" + name + "' must be " + type.expected + (type == Type.COUNT ? ", 1 or more" : ""));
    }

    /** Some clients send every value as text, and models write a number where text is wanted. */
    private Object coerced(Object value) {
        if (!(value instanceof String text)) {
            return type == Type.TEXT && (value instanceof Integer || value instanceof Long) ? value.toString() : value;
        }
        return switch (type) {
            case TEXT -> text;
            case TEXTS -> texts(text);
            case FLAG -> text.matches("(?i)true|false|") ? Boolean.valueOf(text) : text;
            case COUNT -> text.matches("\\d{1,9}") ? Integer.valueOf(text) : text;
        };
    }

    /** One text, or a JSON array of them. */
    private static Object texts(String text) {
        if (!text.startsWith("[")) {
            return text.isEmpty() ? List.of() : List.of(text);
        }
        try {
            return Arrays.asList(new Gson().fromJson(text, String[].class));
        } catch (JsonParseException malformed) {
            return text;
        }
    }

    private String bounded(String text) {
        if (text.length() > LENGTH_MAX) {
            throw new CommandException(ExitCode.USAGE, "'" + name + "' is longer than " + LENGTH_MAX + " characters");
        }
        return text;
    }
}
