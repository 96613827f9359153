package io.gossamer.config;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.Set;

/** The core keys together with the keys of all registered sections. */
final class ConfigRegistry {
    static final ConfigRegistry INSTALLED =
            new ConfigRegistry(ServiceLoader.load(ConfigSection.Provider.class, ConfigRegistry.class.getClassLoader()));

    private final List<ConfigSection<?>> sections = new ArrayList<>();
    private final Set<String> otherVariables = new HashSet<>();
    private final List<ConfigKey<?>> declared = new ArrayList<>(ConfigSchema.keys());
    private final List<ConfigKey<?>> writable;

    ConfigRegistry(Iterable<ConfigSection.Provider> providers) {
        declared.add(Placeholders.EXPAND);
        for (ConfigSection.Provider provider : providers) {
            sections.add(provider.section());
            declared.addAll(provider.section().keys());
            otherVariables.addAll(provider.otherVariables());
        }
        writable = grouped(
                declared.stream().flatMap(key -> key.withCompanion().stream()).toList(), 0);
    }

    List<ConfigSection<?>> sections() {
        return sections;
    }

    boolean isOtherVariable(String name) {
        return otherVariables.contains(name);
    }

    List<ConfigKey<?>> declared() {
        return declared;
    }

    /** Every key a user can write, including {@code _file} companions, in document order. */
    List<ConfigKey<?>> writable() {
        return writable;
    }

    /** Makes keys with a common prefix adjacent, since YAML allows each heading only once. */
    private static List<ConfigKey<?>> grouped(List<ConfigKey<?>> keys, int depth) {
        if (keys.size() == 1) {
            return keys;
        }
        Map<String, List<ConfigKey<?>>> groups = new LinkedHashMap<>();
        for (ConfigKey<?> key : keys) {
            String[] levels = key.path().split("\\.", -1);
            if (levels.length < 2 || depth == levels.length) {
                throw new IllegalStateException("Configuration key " + key.path()
                        + " has no section, is declared twice or is a prefix of another key");
            }
            groups.computeIfAbsent(levels[depth], level -> new ArrayList<>()).add(key);
        }
        return groups.values().stream()
                .flatMap(group -> grouped(group, depth + 1).stream())
                .toList();
    }
}
