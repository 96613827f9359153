package io.gossamer.config;

import io.gossamer.config.value.Plurals;
import io.gossamer.config.value.RawValue;
import io.gossamer.config.value.ValueType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A nested mapping with a fixed set of typed fields. */
final class MappingType implements ValueType<ConfigValues> {
    private final Supplier<List<ConfigKey<?>>> fields;

    MappingType(Supplier<List<ConfigKey<?>>> fields) {
        this.fields = fields;
    }

    @Override
    public ConfigValues read(RawValue raw) throws WrongValueException {
        if (!(raw instanceof RawValue.Mapping mapping)) {
            throw new WrongValueException(raw, "expected " + describe());
        }
        Map<String, RawValue> given = mapping.fields();
        Plurals.requireKnown(given, writable().map(ConfigKey::path).toList());
        List<WrongValueException> errors = new ArrayList<>();
        ConfigValues values = new ConfigValues(fields.get(), given, raw.place(), errors::add);
        if (!errors.isEmpty()) {
            throw errors.get(0);
        }
        return values;
    }

    @Override
    public String show(ConfigValues values) {
        return render(values, false);
    }

    @Override
    public String showMasked(ConfigValues values) {
        return render(values, true);
    }

    @Override
    public String describe() {
        return fields.get().stream().map(ConfigKey::path).collect(Collectors.joining(", ", "a mapping of {", "}"));
    }

    @Override
    public boolean hasParts() {
        return true;
    }

    private String render(ConfigValues values, boolean masked) {
        return writable()
                .filter(field -> values.isSet(field) && !(field.secret() && values.isSet(field.fileKey())))
                .map(field -> field.path() + ": " + values.show(field, masked))
                .collect(Collectors.joining(", ", "{", "}"));
    }

    private Stream<ConfigKey<?>> writable() {
        return fields.get().stream().flatMap(field -> field.withCompanion().stream());
    }
}
