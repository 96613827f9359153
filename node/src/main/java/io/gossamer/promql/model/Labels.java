package io.gossamer.promql.model;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** An immutable set of labels, sorted by name. An empty value is the same as no label. */
public final class Labels implements Comparable<Labels> {
    public static final String NAME = "__name__";
    public static final Labels EMPTY = new Labels(new String[0]);

    /** Names and values, alternating. */
    private final String[] pairs;

    private int hash;

    private Labels(String[] pairs) {
        this.pairs = pairs;
    }

    /** From alternating names and values in any order. Of a repeated name, the last value counts. */
    public static Labels of(String... pairs) {
        boolean ready = true;
        for (int i = 0; ready && i < pairs.length; i += 2) {
            ready = !pairs[i + 1].isEmpty() && (i == 0 || pairs[i - 2].compareTo(pairs[i]) < 0);
        }
        Labels given = new Labels(pairs.clone());
        return ready ? given : of(given.toMap());
    }

    public static Labels of(Map<String, String> labels) {
        List<String> pairs = new ArrayList<>();
        new TreeMap<>(labels).forEach((name, value) -> {
            if (!value.isEmpty()) {
                pairs.add(name);
                pairs.add(value);
            }
        });
        return new Labels(pairs.toArray(String[]::new));
    }

    /** Takes over an array of alternating names and values that is already sorted and has no empty value. */
    public static Labels wrap(String[] sortedPairs) {
        return new Labels(sortedPairs);
    }

    public int size() {
        return pairs.length / 2;
    }

    public String[] toArray() {
        return pairs.clone();
    }

    public Map<String, String> toMap() {
        Map<String, String> map = new LinkedHashMap<>();
        for (int i = 0; i < pairs.length; i += 2) {
            map.put(pairs[i], pairs[i + 1]);
        }
        return map;
    }

    /** Returns the empty string if there is no such label. */
    public String get(String name) {
        for (int i = 0; i < pairs.length; i += 2) {
            if (pairs[i].equals(name)) {
                return pairs[i + 1];
            }
        }
        return "";
    }

    public String metricName() {
        return get(NAME);
    }

    /** Sets a label, or removes it if the value is empty. */
    public Labels with(String name, String value) {
        if (get(name).equals(value)) {
            return this;
        }
        Map<String, String> map = toMap();
        map.put(name, value);
        return of(map);
    }

    /** Only the labels whose names pass the test. */
    public Labels filter(Predicate<String> names) {
        String[] kept = new String[pairs.length];
        int size = 0;
        for (int i = 0; i < pairs.length; i += 2) {
            if (names.test(pairs[i])) {
                kept[size++] = pairs[i];
                kept[size++] = pairs[i + 1];
            }
        }
        return size == pairs.length ? this : new Labels(Arrays.copyOf(kept, size));
    }

    /** Without the metric's name, type and unit, which no longer hold once its values have been changed. */
    public Labels withoutMetadata() {
        return filter(name -> !isMetadata(name));
    }

    public static boolean isMetadata(String name) {
        return name.equals(NAME) || name.equals("__type__") || name.equals("__unit__");
    }

    /** Any non-empty Unicode text is a valid name. */
    public static boolean isValidName(String name) {
        return !name.isEmpty() && name.codePoints().noneMatch(c -> Character.getType(c) == Character.SURROGATE);
    }

    /** A hash that is the same on every node. Nodes compare it, so it must never change. */
    public long fingerprint() {
        return fingerprint(pairs);
    }

    /** FNV-1a over the characters, with MurmurHash3's finalizer. */
    public static long fingerprint(String... texts) {
        long hash = 0xcbf29ce484222325L;
        for (String text : texts) {
            for (int i = 0; i < text.length(); i++) {
                hash = (hash ^ text.charAt(i)) * 0x100000001b3L;
            }
            hash = (hash ^ 0x10000) * 0x100000001b3L;
        }
        hash = (hash ^ hash >>> 33) * 0xff51afd7ed558ccdL;
        hash = (hash ^ hash >>> 33) * 0xc4ceb9fe1a85ec53L;
        return hash ^ hash >>> 33;
    }

    @Override
    public int compareTo(Labels other) {
        return Arrays.compare(pairs, other.pairs);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Labels labels && Arrays.equals(pairs, labels.pairs);
    }

    @Override
    public int hashCode() {
        if (hash == 0) {
            // A multiplier of 31 would make sets that differ in two numbered values collide.
            int mixed = 1;
            for (String text : pairs) {
                mixed = (mixed + text.hashCode()) * 0x9e3779b1;
            }
            hash = mixed;
        }
        return hash;
    }

    /** As a selector, such as {@code {__name__="up", job="api"}}. */
    @Override
    public String toString() {
        StringJoiner text = new StringJoiner(", ", "{", "}");
        for (int i = 0; i < pairs.length; i += 2) {
            String name = Formats.isClassicLabelName(pairs[i]) ? pairs[i] : Formats.quote(pairs[i]);
            text.add(name + "=" + Formats.quote(pairs[i + 1]));
        }
        return text.toString();
    }
}
