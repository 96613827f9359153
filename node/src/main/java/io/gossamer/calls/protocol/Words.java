package io.gossamer.calls.protocol;

/** A fixed set of keywords. Only these become names of operations, so that nothing else that a client sent can. */
final class Words {
    private static final int LENGTH_MAX = 24;

    /** An open hash table. */
    private final String[] table;

    /** @param words in upper case, with white space between them */
    Words(String words) {
        String[] all = words.strip().replace('\n', ' ').split(" ", -1);
        table = new String[4 * Integer.highestOneBit(all.length)];
        for (String word : all) {
            int slot = word.hashCode();
            while (table[slot & (table.length - 1)] != null) {
                slot++;
            }
            table[slot & (table.length - 1)] = word;
        }
    }

    /** The keyword that stands at this place in any case, or empty. It allocates nothing. */
    String at(Segment data, int start) {
        int hash = 0;
        int length = 0;
        for (int c = upper(data, start); isPartOfWord(c) && length <= LENGTH_MAX; c = upper(data, start + length)) {
            hash = 31 * hash + c;
            length++;
        }
        for (int slot = hash; table[slot & (table.length - 1)] != null; slot++) {
            String word = table[slot & (table.length - 1)];
            if (word.length() == length && matches(data, start, word)) {
                return word;
            }
        }
        return "";
    }

    /** Whether the text stands at this place in any case. */
    static boolean matches(Segment data, int start, String upperCase) {
        return data.hasInAnyCase(start, upperCase);
    }

    private static boolean isPartOfWord(int c) {
        return (c >= 'A' && c <= 'Z') || c == '_' || c == '.';
    }

    private static int upper(Segment data, int index) {
        int c = data.u8(index);
        return c >= 'a' && c <= 'z' ? c - ('a' - 'A') : c;
    }
}
