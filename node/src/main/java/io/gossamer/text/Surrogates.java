package io.gossamer.text;

/** An escape in JSON can name half of a surrogate pair, which UTF-8 cannot encode. */
public final class Surrogates {
    private static final int REPLACEMENT = 0xFFFD;

    private Surrogates() {}

    /** Replaces each surrogate that is not part of a pair with U+FFFD. */
    public static String repair(String text) {
        for (int at = 0; at < text.length(); at++) {
            if (Character.isSurrogate(text.charAt(at))) {
                StringBuilder repaired = new StringBuilder(text.length());
                text.codePoints()
                        .map(point -> Character.getType(point) == Character.SURROGATE ? REPLACEMENT : point)
                        .forEach(repaired::appendCodePoint);
                return repaired.toString();
            }
        }
        return text;
    }
}
