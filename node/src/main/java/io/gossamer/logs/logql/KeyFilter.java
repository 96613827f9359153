package io.gossamer.logs.logql;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossamer.storage.trace.internal.LogText;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/** Rules out, without decoding them, the keys of a line whose {@link LogText#labelName} is none of some names. Immutable. */
final class KeyFilter {
    static final KeyFilter ALL = new KeyFilter(null, -1);

    /** What a name has in place of each ASCII character of a key. */
    private static final byte[] IN_NAME = new byte[128];

    static {
        for (char c = 0; c < IN_NAME.length; c++) {
            IN_NAME[c] = (byte) (LogText.isWordPart(c) ? c : '_');
        }
    }

    private final byte @Nullable [][] names;

    /** A bit for each length, modulo 64, that a wanted key can have. */
    private final long lengths;

    private KeyFilter(byte @Nullable [][] names, long lengths) {
        this.names = names;
        this.lengths = lengths;
    }

    static KeyFilter of(Collection<String> names) {
        long lengths = 0;
        for (String name : names) {
            // A name gains an underscore if its key starts with a digit.
            lengths |= (1L << name.length()) | (name.startsWith("_") ? 1L << (name.length() - 1) : 0);
        }
        return new KeyFilter(names.stream().map(name -> name.getBytes(UTF_8)).toArray(byte[][]::new), lengths);
    }

    /**
     * Tests a key that is ASCII and has no escapes.
     *
     * @param prefixLength of what the keys of enclosing objects add to its name
     */
    boolean mayWant(byte[] bytes, int from, int to, int prefixLength) {
        if (names == null) {
            return true;
        }
        int length = prefixLength + to - from;
        if ((lengths & (1L << length)) != 0) {
            for (byte[] name : names) {
                if ((name.length == length || name.length == length + 1) && endsWith(name, bytes, from, to)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** A bit for each name. If there are too many, it has one that {@link #bitOf} never gives. */
    long allBits() {
        return names == null || names.length >= Long.SIZE ? -1 : (1L << names.length) - 1;
    }

    /** The bit of the name that an ASCII key certainly has, or zero. */
    long bitOf(byte[] bytes, int from, int to) {
        for (int i = 0; names != null && i < Math.min(names.length, Long.SIZE - 1); i++) {
            if (names[i].length == to - from && endsWith(names[i], bytes, from, to)) {
                return 1L << i;
            }
        }
        return 0;
    }

    private static boolean endsWith(byte[] name, byte[] bytes, int from, int to) {
        for (int at = from; at < to; at++) {
            if (IN_NAME[bytes[at]] != name[name.length - to + at]) {
                return false;
            }
        }
        return true;
    }
}
