package io.gossamer.cli.convert;

import io.gossamer.config.value.RawValue;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A mapping that is being taken apart or put together. */
final class Fields {
    final Map<String, RawValue> all = new LinkedHashMap<>();
    final RawValue.Place place;

    /** Anything but a mapping has no fields. */
    Fields(RawValue value) {
        place = value.place();
        if (value instanceof RawValue.Mapping mapping) {
            all.putAll(mapping.fields());
        }
    }

    Fields(RawValue.Place place) {
        this.place = place;
    }

    static List<RawValue> items(RawValue value) {
        return value instanceof RawValue.Sequence sequence ? sequence.items() : List.of(value);
    }

    static String text(@Nullable RawValue value) {
        return value instanceof RawValue.Scalar scalar ? scalar.text() : "";
    }

    static RawValue list(List<? extends RawValue> items) {
        return new RawValue.Sequence(
                List.copyOf(items),
                items.isEmpty() ? RawValue.Place.DEFAULT : items.get(0).place());
    }

    boolean has(String name) {
        return all.containsKey(name);
    }

    String get(String name) {
        return text(all.get(name));
    }

    Optional<RawValue> take(String name) {
        return Optional.ofNullable(all.remove(name));
    }

    String takeText(String name) {
        return text(all.remove(name));
    }

    Fields takeFields(String name) {
        return take(name).map(Fields::new).orElseGet(() -> new Fields(place));
    }

    List<RawValue> takeItems(String name) {
        return take(name).map(Fields::items).orElse(List.of());
    }

    Fields put(String name, RawValue value) {
        all.put(name, value);
        return this;
    }

    Fields put(String name, String text) {
        return put(name, new RawValue.Scalar(text, place));
    }

    /** Takes a field and its {@code _file} form from another mapping. */
    Fields move(Fields source, String from, String to) {
        source.take(from).ifPresent(value -> put(to, value));
        source.take(from + "_file").ifPresent(value -> put(to + "_file", value));
        return this;
    }

    Fields copy() {
        return new Fields(build());
    }

    RawValue build() {
        return new RawValue.Mapping(new LinkedHashMap<>(all), place);
    }
}
