package io.gossamer.history.series;

import io.gossamer.proto.SeriesEnd;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Selects nodes or targets by comma-separated conditions, all of which must hold: a name, {@code zone=eu} or {@code tag=role=db}. */
public final class EndSelector {
    public static final EndSelector ALL = parse("");
    private static final int LENGTH_MAX = 1000;

    private final String text;
    private final List<Predicate<SeriesEnd>> conditions;

    private EndSelector(String text, List<Predicate<SeriesEnd>> conditions) {
        this.text = text;
        this.conditions = conditions;
    }

    /** An empty text selects everything. Throws IllegalArgumentException with a message for the user. */
    public static EndSelector parse(String text) {
        if (text.length() > LENGTH_MAX) {
            throw new IllegalArgumentException("a selector has at most " + LENGTH_MAX + " characters");
        }
        return new EndSelector(
                text.strip(),
                text.isBlank()
                        ? List.of()
                        : Stream.of(text.split(",", -1))
                                .map(String::strip)
                                .map(EndSelector::condition)
                                .toList());
    }

    private static Predicate<SeriesEnd> condition(String text) {
        String[] parts = text.split("=", 3);
        String value = parts[parts.length - 1];
        if (!value.isEmpty() && (parts.length == 1 || (parts.length == 2 && parts[0].equals("node")))) {
            return value.endsWith("*")
                    ? end -> end.getName().startsWith(value.substring(0, value.length() - 1))
                    : end -> end.getName().equals(value) || end.getId().equals(value);
        }
        if (parts.length == 2 && parts[0].equals("zone")) {
            return end -> (end.getZone() + "/").startsWith(value + "/");
        }
        if (parts.length > 1 && parts[0].equals("tag") && !parts[1].isEmpty()) {
            return end -> parts.length == 2
                    ? end.containsTags(value)
                    : value.equals(end.getTagsMap().get(parts[1]));
        }
        throw new IllegalArgumentException(
                "invalid selector '" + text + "': use NAME, PREFIX*, zone=ZONE or tag=KEY=VALUE");
    }

    public boolean matches(SeriesEnd end) {
        return conditions.stream().allMatch(condition -> condition.test(end));
    }

    public boolean isAll() {
        return conditions.isEmpty();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof EndSelector selector && text.equals(selector.text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }

    @Override
    public String toString() {
        return text;
    }
}
