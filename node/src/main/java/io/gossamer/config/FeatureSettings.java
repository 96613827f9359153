package io.gossamer.config;

import io.gossamer.config.value.RawValue.Place;
import io.gossamer.config.value.ValueType.WrongValueException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The bound feature sections of a {@link GossamerConfig}. Two are equal when every key has the same value. */
public final class FeatureSettings {
    /** Every section at its defaults. */
    public static final FeatureSettings DEFAULTS = new FeatureSettings(Map.of(), defaults(List.of()), List.of());

    /** Collects the warnings of binders. */
    record Binding(GossamerConfig core, List<String> warnings) implements ConfigSection.Context {
        @Override
        public void warn(String message) {
            warnings.add(message);
        }
    }

    private final Map<ConfigSection<?>, Object> bound;
    private final Map<ConfigKey<?>, Optional<?>> nonDefault = new LinkedHashMap<>();
    private final ConfigValues values;
    private final List<String> warnings;

    FeatureSettings(Map<ConfigSection<?>, Object> bound, ConfigValues values, List<String> warnings) {
        this.bound = Map.copyOf(bound);
        this.values = values;
        this.warnings = List.copyOf(warnings);
        for (ConfigSection<?> section : bound.keySet()) {
            ConfigValues defaults = defaults(section.keys());
            for (ConfigKey<?> key : section.keys()) {
                if (!values.find(key).equals(defaults.find(key))) {
                    nonDefault.put(key, values.find(key));
                }
            }
        }
    }

    @SuppressWarnings("unchecked") // stored by the same section's binder
    <T> T get(ConfigSection<T> section, GossamerConfig core) {
        if (bound.containsKey(section)) {
            return (T) bound.get(section);
        }
        try {
            return section.bind(defaults(section.keys()), new Binding(core, new ArrayList<>()));
        } catch (WrongValueException wrong) {
            throw invalidDefault(wrong);
        }
    }

    ConfigValues values() {
        return bound.isEmpty() ? defaults(ConfigRegistry.INSTALLED.declared()) : values;
    }

    /** Binds again the sections that read {@code changed}, or may depend on them. Earlier warnings about those keys no longer apply. */
    FeatureSettings rebind(List<ConfigKey<?>> changed, ConfigValues merged, GossamerConfig core, Problems problems) {
        List<String> next = new ArrayList<>(warnings);
        next.removeIf(warning -> changed.stream().anyMatch(key -> warning.contains(key.path())));
        Set<String> roots = changed.stream().map(ConfigKey::section).collect(Collectors.toSet());
        Map<ConfigSection<?>, Object> sections = new LinkedHashMap<>(bound);
        for (ConfigSection<?> section : ConfigRegistry.INSTALLED.sections()) {
            try {
                if (!bound.containsKey(section)
                        || section.keys().stream().anyMatch(key -> roots.contains(key.section()))) {
                    sections.put(section, section.bind(merged, new Binding(core, next)));
                }
            } catch (WrongValueException wrong) {
                problems.add(wrong);
            }
        }
        return new FeatureSettings(sections, merged, next.stream().distinct().toList());
    }

    List<String> warnings() {
        return warnings;
    }

    /** The keys that differ from {@code before} and are not reloadable. */
    List<String> needingRestart(FeatureSettings before) {
        Map<ConfigKey<?>, Optional<?>> changed = new LinkedHashMap<>(nonDefault);
        before.nonDefault.forEach((key, value) -> {
            if (!changed.remove(key, value)) {
                changed.put(key, value);
            }
        });
        return changed.keySet().stream()
                .filter(key -> !key.isReloadable())
                .map(ConfigKey::path)
                .toList();
    }

    private static ConfigValues defaults(List<ConfigKey<?>> keys) {
        return new ConfigValues(keys, Map.of(), Place.DEFAULT, wrong -> {
            throw invalidDefault(wrong);
        });
    }

    private static IllegalStateException invalidDefault(WrongValueException wrong) {
        return new IllegalStateException("Invalid default for " + wrong.part() + ": " + wrong.getMessage(), wrong);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof FeatureSettings that && nonDefault.equals(that.nonDefault);
    }

    @Override
    public int hashCode() {
        return nonDefault.hashCode();
    }

    /** Key names only, because values may be secret. */
    @Override
    public String toString() {
        return nonDefault.keySet().stream().map(ConfigKey::path).toList().toString();
    }
}
