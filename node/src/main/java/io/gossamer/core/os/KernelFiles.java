package io.gossamer.core.os;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Parses the text files of /proc and /sys. What is missing, forbidden or malformed is absent, never zero and never an error. */
@NullMarked
final class KernelFiles {
    private static final int BYTES_MAX = 1 << 20;
    private static final Pattern SPACE = Pattern.compile("\\s+");

    private KernelFiles() {}

    static List<String> lines(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(BYTES_MAX), UTF_8).lines().toList();
        } catch (IOException unavailable) {
            return List.of();
        }
    }

    static List<String> words(String line) {
        return List.of(SPACE.split(line.strip(), -1));
    }

    /** The words of each line. */
    static List<List<String>> rows(Path file) {
        return lines(file).stream().map(KernelFiles::words).toList();
    }

    static OptionalLong number(List<String> words, int index, int radix) {
        try {
            return index >= 0 && index < words.size()
                    ? OptionalLong.of(Long.parseLong(words.get(index), radix))
                    : OptionalLong.empty();
        } catch (NumberFormatException malformed) {
            return OptionalLong.empty();
        }
    }

    /** A word of the file's first line. */
    static OptionalLong number(Path file, int index) {
        List<List<String>> rows = rows(file);
        return rows.isEmpty() ? OptionalLong.empty() : number(rows.get(0), index, 10);
    }

    /** The values of a file whose lines are "name value". */
    static Map<String, Long> pairs(Path file, String... names) {
        Map<String, Long> values = new HashMap<>();
        for (String line : lines(file)) {
            for (String name : names) {
                if (line.startsWith(name + " ")) {
                    number(words(line), 1, 10).ifPresent(value -> values.put(name, value));
                }
            }
        }
        return values;
    }

    static OptionalLong pair(Path file, String name) {
        Long value = pairs(file, name).get(name);
        return value == null ? OptionalLong.empty() : OptionalLong.of(value);
    }

    /** A value of /proc/net/snmp or netstat, where a line of names precedes each line of values. */
    static OptionalLong column(List<List<String>> rows, String section, String name) {
        List<List<String>> both =
                rows.stream().filter(row -> row.get(0).equals(section)).toList();
        return both.size() < 2
                ? OptionalLong.empty()
                : number(both.get(1), both.get(0).indexOf(name), 10);
    }

    /** The microseconds in which some task stalled, from a pressure file. */
    static OptionalLong stalledMicros(Path file) {
        return rows(file).stream()
                .filter(row -> row.get(0).equals("some"))
                .flatMap(List::stream)
                .filter(word -> word.startsWith("total="))
                .flatMapToLong(word -> number(List.of(word.substring("total=".length())), 0, 10).stream())
                .findFirst();
    }
}
