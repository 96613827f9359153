package io.gossamer.config;

import io.gossamer.config.value.Nearest;
import io.gossamer.config.value.RawValue.Place;
import io.gossamer.config.value.ValueType.WrongValueException;
import io.gossamer.text.Escape;
import io.gossamer.text.YamlInput;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** What is wrong with a configuration so far: collected, so that a person mends everything in one go. */
final class Problems {
    /** A file of the wrong kind would otherwise fill the terminal. */
    static final int LINES_MAX = 40;

    /** Characters that look like a space or like nothing, typically pasted from a web page. */
    private final List<String> lines = new ArrayList<>();

    private int dropped;

    void add(Place place, String key, String what) {
        add(place.where() + ": " + (key.isEmpty() ? "" : key + ": ") + what);
    }

    void add(WrongValueException wrong) {
        add(wrong.place(), wrong.part(), wrong.getMessage());
    }

    void unknownVariable(Place place, String name, Collection<String> variables) {
        add(
                place,
                name,
                "unknown variable"
                        + Nearest.of(name.toLowerCase(java.util.Locale.ROOT), lowered(variables))
                                .map(word -> " (did you mean '" + word.toUpperCase(java.util.Locale.ROOT) + "'?)")
                                .orElse(""));
    }

    private static List<String> lowered(Collection<String> words) {
        return words.stream()
                .map(word -> word.toLowerCase(java.util.Locale.ROOT))
                .toList();
    }

    void unknown(Place place, String key, Collection<String> valid) {
        add(place, key, "unknown key" + Nearest.hint(key, valid));
    }

    private void add(String line) {
        if (lines.size() < LINES_MAX) {
            lines.add(YamlInput.INVISIBLE
                    .matcher(Escape.line(line))
                    .replaceAll(found -> String.format("<U+%04X>", found.group().codePointAt(0))));
        } else {
            dropped++;
        }
    }

    boolean isEmpty() {
        return lines.isEmpty();
    }

    /** Includes each warning about a line that also has an error, since it often names the cause. */
    void throwIfAny(List<String> warnings) throws ConfigException {
        if (lines.isEmpty()) {
            return;
        }
        List<String> all = new ArrayList<>(lines);
        for (String warning : warnings) {
            String place = warning.split(": ", 2)[0] + ": ";
            if (lines.stream().anyMatch(line -> line.startsWith(place))) {
                all.add(warning);
            }
        }
        if (dropped > 0) {
            all.add("and " + dropped + " more");
        }
        throw new ConfigException(all);
    }
}
