package io.gossamer.logs.logql;

import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The labels that a query reads, so that parsers can skip the others. */
public final class WantedLabels {
    public static final WantedLabels ALL = new WantedLabels(null);

    private final @Nullable Set<String> names;

    private WantedLabels(@Nullable Set<String> names) {
        this.names = names;
    }

    static WantedLabels of(Set<String> read) {
        Set<String> names = new HashSet<>(read);
        read.forEach(name -> names.add(LogLine.withoutSuffix(name)));
        return new WantedLabels(names);
    }

    KeyFilter keys() {
        return names == null ? KeyFilter.ALL : KeyFilter.of(names);
    }

    boolean contains(String name) {
        return names == null || names.contains(name);
    }

    /** Null for all. */
    @Nullable
    Set<String> names() {
        return names;
    }
}
