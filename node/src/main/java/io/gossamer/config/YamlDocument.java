package io.gossamer.config;

import io.gossamer.config.value.RawValue;
import io.gossamer.config.value.ValueType.WrongValueException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Reads YAML files other than the node's configuration, with the same encodings, placeholders and line-accurate errors. */
public final class YamlDocument {
    /** Converts the document. */
    @FunctionalInterface
    public interface Reader<T> {
        /** Passes an error to {@code errors} where reading can continue, so that the user sees all of them at once. */
        T read(RawValue.Mapping root, Consumer<WrongValueException> errors) throws WrongValueException;
    }

    private YamlDocument() {}

    /** Expands placeholders from {@code environment} if {@code expand} is set, and otherwise adds a warning for each. */
    public static <T> T read(
            Path file, Map<String, String> environment, boolean expand, List<String> warnings, Reader<T> reader)
            throws ConfigException {
        Problems problems = new Problems();
        RawValue root = YamlSource.read(file, problems)
                .orElseGet(() ->
                        new RawValue.Mapping(Map.of(), new RawValue.Place(RawValue.Origin.FILE, file.toString())));
        root = new Placeholders(environment, expand, "pass --expand-env", problems, warnings).apply("", root);
        problems.throwIfAny(warnings);
        Optional<T> value = Optional.empty();
        try {
            value = Optional.of(reader.read((RawValue.Mapping) root, problems::add));
        } catch (WrongValueException wrong) {
            problems.add(wrong);
        }
        problems.throwIfAny(warnings);
        return value.orElseThrow();
    }
}
