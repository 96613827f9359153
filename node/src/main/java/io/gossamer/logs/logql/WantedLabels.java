package io.gossamer.logs.logql;

import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The labels that a query reads, so that parsers can skip the others. */
public final class WantedLabels {
    public static final WantedLabels ALL = new WantedLabels(null, false);

    private final @Nullable Set<String> names;
    private final boolean severalParsers;

    private WantedLabels(@Nullable Set<String> names, boolean severalParsers) {
        this.names = names;
        this.severalParsers = severalParsers;
    }

    static WantedLabels of(Set<String> read, boolean severalParsers) {
        Set<String> names = new HashSet<>(read);
        read.forEach(name -> names.add(LogLine.withoutSuffix(name)));
        return new WantedLabels(names, severalParsers);
    }

    /** If so, it matters which of them finds a label, because the first value stays. */
    boolean hasSeveralParsers() {
        return severalParsers;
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
