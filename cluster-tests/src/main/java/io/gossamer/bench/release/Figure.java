package io.gossamer.bench.release;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.DoublePredicate;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One row of the figures page: how to read a value from a benchmark's JSON results, and its target if it has one. There is one result for
 * each piece of a {@link Part}, and their numbers are added unless a factory says otherwise. A key may lead into nested objects with dots.
 * A value that the benchmark did not report misses its target.
 *
 * @param unit follows the number in the result and in the target, with its leading space if it needs one
 */
record Figure(
        String label, String unit, Function<List<JsonObject>, Optional<Reading>> reader, Optional<Target> target) {
    private static final int SIGNIFICANT_DIGITS = 3;

    /** {@code value} is unrounded, and is what the target judges. */
    record Reading(double value, String text) {}

    record Target(String text, DoublePredicate isMetBy) {}

    private Figure(String label, String unit, Function<List<JsonObject>, Optional<Reading>> reader) {
        this(label, unit, reader, Optional.empty());
    }

    static Figure of(String label, String key, String unit) {
        return scaled(label, key, 1, unit);
    }

    /** The reported value is multiplied by {@code factor} to give it in {@code unit}. */
    static Figure scaled(String label, String key, double factor, String unit) {
        return new Figure(label, unit, results -> sum(results, key).map(value -> reading(value * factor, unit)));
    }

    /** The largest value of the pieces that report one. */
    static Figure largest(String label, String key, String unit) {
        return new Figure(
                label,
                unit,
                results -> numbers(results, key).stream().max(Double::compare).map(value -> reading(value, unit)));
    }

    /** Reads as "19 to 22 s" if the pieces differ. It is for medians, which cannot be combined. */
    static Figure range(String label, String key, String unit) {
        return new Figure(label, unit, results -> rangeOf(numbers(results, key), unit));
    }

    static Figure ratio(String label, String key, String divisorKey) {
        return new Figure(
                label, "×", results -> divide(results, key, divisorKey).map(value -> reading(value, "×")));
    }

    /** Reads as "22 of 27". Its value is the quotient. */
    static Figure share(String label, String key, String totalKey) {
        return new Figure(
                label,
                "",
                results -> divide(results, key, totalKey)
                        .map(share -> new Reading(
                                share,
                                format(sum(results, key).orElseThrow()) + " of "
                                        + format(sum(results, totalKey).orElseThrow()))));
    }

    /** A boolean, which reads as "yes" if it is true in every piece. */
    static Figure check(String label, String key) {
        return new Figure(
                label,
                "",
                results -> primitives(results, key)
                        .filter(JsonPrimitive::isBoolean)
                        .map(JsonPrimitive::getAsBoolean)
                        .reduce(Boolean::logicalAnd)
                        .map(holds -> holds ? new Reading(1, "yes") : new Reading(0, "no")));
    }

    /** A text that lists names, and is empty if there are none. It has no target. */
    static Figure names(String label, String key) {
        return new Figure(
                label,
                "",
                results -> joined(
                        primitives(results, key).map(JsonPrimitive::getAsString).toList()));
    }

    Figure atMost(double limit) {
        return with("at most " + exact(limit) + unit, value -> value <= limit);
    }

    Figure none() {
        return with("none", value -> value == 0);
    }

    /** For a {@link #share}. */
    Figure all() {
        return with("all", share -> share == 1);
    }

    /** For a {@link #share}. */
    Figure atLeastShare(int count, int total) {
        return with("at least " + count + " in " + total, share -> share >= (double) count / total);
    }

    Figure withoutTarget() {
        return new Figure(label, unit, reader);
    }

    String text(List<JsonObject> results) {
        return reader.apply(results).map(Reading::text).orElse("not reported");
    }

    boolean isMissed(List<JsonObject> results) {
        return target.isPresent()
                && reader.apply(results)
                        .filter(reading -> target.get().isMetBy().test(reading.value()))
                        .isEmpty();
    }

    private Figure with(String text, DoublePredicate isMetBy) {
        return new Figure(label, unit, reader, Optional.of(new Target(text, isMetBy)));
    }

    private static Optional<Reading> rangeOf(List<Double> ascending, String unit) {
        if (ascending.isEmpty()) {
            return Optional.empty();
        }
        String low = format(ascending.getFirst());
        String high = format(ascending.getLast());
        return Optional.of(new Reading(ascending.getLast(), (low.equals(high) ? high : low + " to " + high) + unit));
    }

    private static Optional<Reading> joined(List<String> lists) {
        if (lists.isEmpty()) {
            return Optional.empty();
        }
        String names = lists.stream().filter(list -> !list.isEmpty()).collect(Collectors.joining(", "));
        return Optional.of(new Reading(0, names.isEmpty() ? "none" : names));
    }

    private static Reading reading(double value, String unit) {
        return new Reading(value, format(value) + unit);
    }

    /** Three significant digits, but every digit before the point. */
    private static String format(double value) {
        BigDecimal decimal = BigDecimal.valueOf(value);
        BigDecimal rounded = Math.abs(value) >= 100
                ? decimal.setScale(0, RoundingMode.HALF_UP)
                : decimal.round(new MathContext(SIGNIFICANT_DIGITS));
        return exact(rounded.doubleValue());
    }

    private static String exact(double value) {
        return new DecimalFormat("#,##0.#########", DecimalFormatSymbols.getInstance(Locale.ROOT)).format(value);
    }

    private static Optional<Double> divide(List<JsonObject> results, String key, String divisorKey) {
        return sum(results, key)
                .flatMap(value -> sum(results, divisorKey).map(divisor -> value / divisor))
                .filter(Double::isFinite);
    }

    /** Empty unless every piece reports the number. */
    private static Optional<Double> sum(List<JsonObject> results, String key) {
        List<Double> values = numbers(results, key);
        return values.size() == results.size() ? values.stream().reduce(Double::sum) : Optional.empty();
    }

    /** In ascending order. */
    private static List<Double> numbers(List<JsonObject> results, String key) {
        return primitives(results, key)
                .filter(JsonPrimitive::isNumber)
                .map(JsonPrimitive::getAsDouble)
                .filter(Double::isFinite)
                .sorted()
                .toList();
    }

    private static Stream<JsonPrimitive> primitives(List<JsonObject> results, String key) {
        return results.stream().flatMap(json -> primitive(json, key).stream());
    }

    private static Optional<JsonPrimitive> primitive(JsonObject json, String key) {
        Optional<JsonElement> found = Optional.of(json);
        for (String name : key.split("\\.", -1)) {
            found = found.filter(JsonElement::isJsonObject)
                    .map(parent -> parent.getAsJsonObject().get(name));
        }
        return found.filter(JsonElement::isJsonPrimitive).map(JsonElement::getAsJsonPrimitive);
    }
}
