package io.gossamer.cli.mcp;

import io.gossamer.cli.command.ReadVerb;
import io.gossamer.cli.exit.CommandException;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.text.Escape;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * A query command offered as a tool.
 *
 * @param lists the lists of the reply that may be cut
 * @param narrowing how to ask for less, as a sentence
 */
record Tool(
        String name,
        Supplier<ReadVerb<?>> command,
        String description,
        List<Argument> arguments,
        List<ItemList> lists,
        String narrowing) {

    /** In place of {@code --}, which picocli would refuse as the value of an option. */
    static final String END_OF_OPTIONS = "\0--";

    Map<String, Object> inputSchema() {
        Map<String, Object> properties = new LinkedHashMap<>();
        arguments.forEach(argument -> properties.put(argument.name(), argument.schema()));
        List<String> required = arguments.stream()
                .filter(argument -> argument.role() == Argument.Role.REQUIRED_PARAMETER)
                .map(Argument::name)
                .toList();
        return Map.of("type", "object", "properties", properties, "required", required, "additionalProperties", false);
    }

    /** The command's arguments for a call. No value can become an option. */
    List<String> words(Map<String, Object> given) {
        List<String> names = arguments.stream().map(Argument::name).toList();
        for (String key : given.keySet()) {
            if (!names.contains(key)) {
                throw new CommandException(
                        ExitCode.USAGE,
                        "unknown argument '" + Escape.truncate(key, 64) + "'; " + name + " takes "
                                + (names.isEmpty() ? "none" : String.join(", ", names)));
            }
        }
        List<String> options = new ArrayList<>();
        List<String> parameters = new ArrayList<>(List.of(END_OF_OPTIONS));
        for (Argument argument : arguments) {
            Object value = given.get(argument.name());
            List<String> words = value == null ? List.of() : argument.words(value);
            if (words.isEmpty() && argument.role() == Argument.Role.REQUIRED_PARAMETER) {
                throw new CommandException(ExitCode.USAGE, "'" + argument.name() + "' is required");
            }
            (argument.role() == Argument.Role.OPTION ? options : parameters).addAll(words);
        }
        options.addAll(parameters);
        return options;
    }
}
