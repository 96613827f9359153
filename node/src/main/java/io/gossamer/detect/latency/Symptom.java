package io.gossamer.detect.latency;

import io.gossamer.proto.Excursion;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** What is wrong with the latency of one series. */
public record Symptom(Type type, Excursion excursion) {
    /** The alert's {@code cause} label, in upper case. */
    public enum Type {
        DELAY,
        JITTER,
        RAMP
    }

    public String label() {
        return type.name().toLowerCase(Locale.ROOT);
    }

    /** A sentence; {@code where} is a phrase such as "between zones eu and us". */
    public String describe(String where) {
        String levels =
                "from %s to %s".formatted(millis(excursion.getBeforeSeconds()), millis(excursion.getNowSeconds()));
        return switch (type) {
            case DELAY -> "RTT " + where + " rose " + levels;
            case JITTER -> "Jitter " + where + " rose " + levels;
            case RAMP ->
                "RTT %s is rising steadily, %s so far, and will reach %s in about %d min"
                        .formatted(
                                where,
                                levels,
                                millis(excursion.getThresholdSeconds()),
                                Math.max(1, Math.round(excursion.getSecondsToThreshold() / 60)));
        };
    }

    /** The median one of the most frequent type. The collection must not be empty. */
    public static Symptom typical(Collection<Symptom> symptoms) {
        List<Symptom> most = Arrays.stream(Type.values())
                .map(type -> symptoms.stream()
                        .filter(symptom -> symptom.type() == type)
                        .sorted(Comparator.comparingDouble(
                                symptom -> symptom.excursion().getNowSeconds()))
                        .toList())
                .max(Comparator.comparingInt(List::size))
                .orElseThrow();
        return most.get(most.size() / 2);
    }

    /** Formats seconds as milliseconds. */
    public static String millis(double seconds) {
        return String.format(Locale.ROOT, seconds < 0.01 ? "%.2f ms" : "%.1f ms", seconds * 1e3);
    }
}
