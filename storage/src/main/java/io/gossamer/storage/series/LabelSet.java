package io.gossamer.storage.series;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The labels of a series, as alternating names and values in the order of their names. Nobody may change the array. */
final class LabelSet {
    static final String NAME = "__name__";

    final String[] pairs;
    private final int hash;

    LabelSet(String[] pairs) {
        this.pairs = pairs;
        int mixed = 1;
        for (String text : pairs) {
            mixed = (mixed + text.hashCode()) * 0x9e3779b1;
        }
        hash = mixed;
    }

    static LabelSet read(Bytes in) {
        String[] pairs = new String[2 * in.getCount(SeriesLimits.LABELS_MAX)];
        Arrays.setAll(pairs, i -> in.getString());
        return new LabelSet(pairs);
    }

    Bytes writeTo(Bytes out) {
        out.putVarint(pairs.length / 2);
        for (String text : pairs) {
            out.putString(text);
        }
        return out;
    }

    /** A copy that shares its strings with other series. */
    LabelSet interned() {
        return new LabelSet(Arrays.stream(pairs).map(String::intern).toArray(String[]::new));
    }

    String get(String name) {
        for (int i = 0; i < pairs.length; i += 2) {
            if (pairs[i].equals(name)) {
                return pairs[i + 1];
            }
        }
        return "";
    }

    int characters() {
        return Arrays.stream(pairs).mapToInt(String::length).sum();
    }

    /** Whether the names ascend, nothing is empty, and the limits are kept. */
    boolean isValid() {
        boolean valid = pairs.length > 0
                && pairs.length <= 2 * SeriesLimits.LABELS_MAX
                && characters() <= SeriesLimits.LABEL_CHARACTERS_MAX;
        for (int i = 0; valid && i < pairs.length; i += 2) {
            valid = !pairs[i].isEmpty() && !pairs[i + 1].isEmpty() && (i == 0 || pairs[i - 2].compareTo(pairs[i]) < 0);
        }
        return valid;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof LabelSet that && Arrays.equals(pairs, that.pairs);
    }

    /** Part of a stored key, so it must never change. */
    @Override
    public int hashCode() {
        return hash;
    }
}
