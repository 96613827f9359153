package io.gossamer.config;

import io.gossamer.config.value.RawValue;
import io.gossamer.config.value.RawValue.Place;
import io.gossamer.config.value.RawValue.Scalar;
import io.gossamer.config.value.ValueType;
import io.gossamer.config.value.ValueType.WrongValueException;
import io.gossamer.text.TextFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The checked values of a set of keys, each with the place it came from. Equality compares values only. */
public final class ConfigValues {
    private static final String MASK = "********";

    private final Map<String, Object> values = new HashMap<>();
    private final Map<String, Place> places = new HashMap<>();
    private final Map<String, RawValue> written = new HashMap<>();
    private final Place place;

    /** Reads all keys and reports each invalid one to {@code errors}. */
    ConfigValues(
            List<ConfigKey<?>> keys, Map<String, RawValue> raw, Place place, Consumer<WrongValueException> errors) {
        this.place = place;
        for (ConfigKey<?> key : keys) {
            try {
                read(key, key.secret() ? secret(key, raw) : given(key, raw));
            } catch (WrongValueException wrong) {
                errors.accept(wrong);
            }
        }
    }

    /** The type of a nested mapping with these fields. Wrap it in {@code Plurals.list} for a list of mappings. */
    public static ValueType<ConfigValues> mapping(ConfigKey<?>... fields) {
        List<ConfigKey<?>> all = List.of(fields);
        return mapping(() -> all);
    }

    /** A mapping whose fields are looked up on use, so that it can contain itself. */
    public static ValueType<ConfigValues> mapping(Supplier<List<ConfigKey<?>>> fields) {
        return new MappingType(fields);
    }

    /** Returns the value or its default; a key with neither is reported as required. */
    public <T> T get(ConfigKey<T> key) throws WrongValueException {
        return find(key).orElseThrow(() -> error(key, "is required"));
    }

    /** Returns the value or its default, if there is either. */
    @SuppressWarnings("unchecked") // stored by the same key's type
    public <T> Optional<T> find(ConfigKey<T> key) {
        return Optional.ofNullable((T) values.get(key.path()));
    }

    /** Whether the user gave a value. */
    public boolean isSet(ConfigKey<?> key) {
        return places.containsKey(key.path());
    }

    /** Where the key was set, or else where the enclosing mapping starts. */
    public Place place(ConfigKey<?> key) {
        return places.getOrDefault(key.path(), place);
    }

    /** An error at the key's line, for the caller to throw. */
    public WrongValueException error(ConfigKey<?> key, String message) {
        return new WrongValueException(place(key), key.path(), message);
    }

    /** An error at the first line of this mapping, for the caller to throw. */
    public WrongValueException error(String message) {
        return new WrongValueException(place, "", message);
    }

    /** What the user wrote for a key, with placeholders expanded. */
    Optional<RawValue> written(ConfigKey<?> key) {
        return Optional.ofNullable(written.get(key.path()));
    }

    /** These values, with {@code keys} taken from {@code upper}. */
    ConfigValues with(ConfigValues upper, List<ConfigKey<?>> keys) {
        ConfigValues merged = new ConfigValues(List.of(), Map.of(), place, wrong -> {});
        merged.values.putAll(values);
        merged.places.putAll(places);
        for (ConfigKey<?> key : keys) {
            merged.values.remove(key.path());
            merged.places.remove(key.path());
        }
        merged.values.putAll(upper.values);
        merged.places.putAll(upper.places);
        return merged;
    }

    <T> void setIfAbsent(ConfigKey<T> key, Supplier<T> value) {
        values.computeIfAbsent(key.path(), path -> value.get());
    }

    /** One line of YAML. A secret read from a file is shown as unset, so that the output can be loaded again. */
    <T> String show(ConfigKey<T> key, boolean masked) {
        Optional<T> value = find(key);
        if (value.isEmpty() || (key.secret() && isSet(key.fileKey()))) {
            return "\"\"";
        }
        if (!masked) {
            return key.type().show(value.get());
        }
        return key.secret() && !"".equals(value.get())
                ? '"' + MASK + '"'
                : key.type().showMasked(value.get());
    }

    private void read(ConfigKey<?> key, Optional<RawValue> given) throws WrongValueException {
        given.ifPresent(raw -> places.put(key.path(), raw.place()));
        if (given.isEmpty() && key.defaultText().isEmpty()) {
            return;
        }
        RawValue raw = given.orElseGet(() -> defaultOf(key));
        if (key.secret() && raw instanceof Scalar scalar && scalar.text().equals(MASK)) {
            throw error(key, "is the mask printed by `config dump`; replace it with the real value");
        }
        try {
            RawValue parsed = key.type().isCollection() ? YamlSource.inline(raw) : raw;
            values.put(key.path(), key.type().read(parsed));
            if (given.isPresent()) {
                written.put(key.path(), parsed);
            }
        } catch (WrongValueException wrong) {
            throw key.secret() ? error(key, "expected " + key.type().describe()) : wrong.within(key.path());
        }
    }

    /** A secret and its file are one setting: the stronger source wins, and one source may not set both. */
    private Optional<RawValue> secret(ConfigKey<?> key, Map<String, RawValue> raw) throws WrongValueException {
        ConfigKey<Path> fileKey = key.fileKey();
        Optional<RawValue> direct = given(key, raw);
        Optional<RawValue> named = given(fileKey, raw);
        if (named.isEmpty()) {
            return direct;
        }
        Place filePlace = named.get().place();
        if (direct.isPresent() && !isBlank(direct.get())) {
            int order = direct.get().place().origin().compareTo(filePlace.origin());
            if (order > 0) {
                return direct;
            }
            if (order == 0) {
                throw new WrongValueException(filePlace, fileKey.path(), "cannot be set together with " + key.path());
            }
        }
        read(fileKey, named);
        Path file = get(fileKey);
        try {
            String text = TextFiles.read(file).strip();
            if (text.isEmpty()) {
                throw error(fileKey, file + " is empty");
            }
            return Optional.of(new Scalar(text, filePlace));
        } catch (IOException unreadable) {
            throw error(fileKey, "cannot read " + file + ": " + unreadable.getMessage());
        }
    }

    private static Optional<RawValue> given(ConfigKey<?> key, Map<String, RawValue> raw) {
        return Optional.ofNullable(raw.get(key.path()))
                .filter(value -> !(value instanceof RawValue.Nothing))
                .filter(value -> !(key.defaultText().isEmpty() && isBlank(value)));
    }

    private static boolean isBlank(RawValue value) {
        return value instanceof Scalar scalar && scalar.text().isBlank();
    }

    private static RawValue defaultOf(ConfigKey<?> key) {
        return switch (key.defaultText()) {
            case "[]" -> new RawValue.Sequence(List.of(), Place.DEFAULT);
            case "{}" -> new RawValue.Mapping(Map.of(), Place.DEFAULT);
            default -> new Scalar(key.defaultText().replaceFirst("^\"(.*)\"$", "$1"), Place.DEFAULT);
        };
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ConfigValues that && values.equals(that.values);
    }

    @Override
    public int hashCode() {
        return values.hashCode();
    }

    /** Key names only, because values may be secret. */
    @Override
    public String toString() {
        return "ConfigValues" + new TreeSet<>(places.keySet());
    }
}
