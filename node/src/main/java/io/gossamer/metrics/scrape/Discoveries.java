package io.gossamer.metrics.scrape;

import io.gossamer.config.ConfigValues;
import io.gossamer.config.value.ValueType;
import io.gossamer.inventory.targets.Discovery;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The open discoveries of this node's jobs. Thread-safe. */
final class Discoveries {
    /** One entry under a key such as {@code file_sd_configs}. */
    record Entry(String key, ConfigValues values) {
        /** A prefix that tells it from a job's other entries under this key, if any. A URL's path would too, but may be a secret. */
        String positionIn(List<Entry> entries) {
            List<Entry> sameKey =
                    entries.stream().filter(other -> other.key.equals(key)).toList();
            return sameKey.size() == 1 ? "" : "entry " + (sameKey.indexOf(this) + 1) + " of " + key + ": ";
        }
    }

    private final Map<String, Discovery.Factory> factories = new ConcurrentHashMap<>();
    private final Map<Entry, Discovery> open = new ConcurrentHashMap<>();

    void add(String key, Discovery.Factory factory) {
        factories.put(key, factory);
    }

    Discovery get(Entry entry) {
        return open.computeIfAbsent(entry, absent -> {
            try {
                return Objects.requireNonNull(factories.get(entry.key()), entry.key())
                        .open(entry.values());
            } catch (ValueType.WrongValueException invalid) {
                return problems -> {
                    problems.accept(entry.key() + ": " + invalid.part() + " " + invalid.getMessage());
                    return List.of();
                };
            }
        });
    }

    /** Closes all others. */
    void retain(Set<Entry> entries) {
        open.forEach((entry, discovery) -> {
            if (!entries.contains(entry) && open.remove(entry, discovery)) {
                discovery.close();
            }
        });
    }
}
