package io.gossamer.bench.release;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.util.Locale;
import java.util.Optional;
import java.util.function.DoublePredicate;
import java.util.function.Function;

/**
 * One row of the figures page: how to read a value from a benchmark's JSON result, and the target for it. A key may lead into nested
 * objects with dots. A value that the benchmark did not report misses its target.
 *
 * @param unit follows the number in the result and in the target, with its leading space if it needs one
 * @param headline its sentence in the README, with {@link Headlines#VALUE} for the value, if it is shown there
 */
record Figure(
        String label,
        String unit,
        Function<JsonObject, Optional<Reading>> reader,
        Optional<Target> target,
        Optional<String> headline) {
    private static final int SIGNIFICANT_DIGITS = 3;

    /** {@code value} is unrounded, and is what the target judges. */
    record Reading(double value, String text) {}

    record Target(String text, DoublePredicate isMetBy) {}

    private Figure(String label, String unit, Function<JsonObject, Optional<Reading>> reader) {
        this(label, unit, reader, Optional.empty(), Optional.empty());
    }

    static Figure of(String label, String key, String unit) {
        return scaled(label, key, 1, unit);
    }

    /** The reported value is multiplied by {@code factor} to give it in {@code unit}. */
    static Figure scaled(String label, String key, double factor, String unit) {
        return new Figure(label, unit, json -> number(json, key).map(value -> reading(value * factor, unit)));
    }

    static Figure ratio(String label, String key, String divisorKey) {
        return new Figure(label, "×", json -> divide(json, key, divisorKey).map(value -> reading(value, "×")));
    }

    /** Reads as "22 of 27". Its value is the quotient. */
    static Figure share(String label, String key, String totalKey) {
        return new Figure(
                label,
                "",
                json -> divide(json, key, totalKey)
                        .map(share -> new Reading(
                                share,
                                format(number(json, key).orElseThrow()) + " of "
                                        + format(number(json, totalKey).orElseThrow()))));
    }

    /** A boolean that should be true. */
    static Figure check(String label, String key) {
        return new Figure(
                        label,
                        "",
                        json -> primitive(json, key)
                                .filter(JsonPrimitive::isBoolean)
                                .map(value -> value.getAsBoolean() ? new Reading(1, "yes") : new Reading(0, "no")))
                .with("yes", value -> value == 1);
    }

    /** A text that lists names, and is empty if there are none. It has no target. */
    static Figure names(String label, String key) {
        return new Figure(
                label,
                "",
                json -> primitive(json, key)
                        .map(JsonPrimitive::getAsString)
                        .map(names -> new Reading(0, names.isEmpty() ? "none" : names)));
    }

    Figure inReadme(String sentence) {
        return new Figure(label, unit, reader, target, Optional.of(sentence));
    }

    Figure atMost(double limit) {
        return with("at most " + exact(limit) + unit, value -> value <= limit);
    }

    Figure atLeast(double limit) {
        return with("at least " + exact(limit) + unit, value -> value >= limit);
    }

    /** For an error, which may have either sign. */
    Figure within(double limit) {
        return with("within " + exact(limit) + unit, value -> Math.abs(value) <= limit);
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

    /** For a {@link #share}. */
    Figure atMostShare(int count, int total) {
        return with("at most " + count + " in " + total, share -> share <= (double) count / total);
    }

    Optional<Reading> read(JsonObject result) {
        return reader.apply(result);
    }

    String text(JsonObject result) {
        return read(result).map(Reading::text).orElse("not reported");
    }

    boolean isMissed(JsonObject result) {
        return target.isPresent()
                && read(result)
                        .filter(reading -> target.get().isMetBy().test(reading.value()))
                        .isEmpty();
    }

    private Figure with(String text, DoublePredicate isMetBy) {
        return new Figure(label, unit, reader, Optional.of(new Target(text, isMetBy)), headline);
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

    private static Optional<Double> divide(JsonObject json, String key, String divisorKey) {
        return number(json, key)
                .flatMap(value -> number(json, divisorKey).map(divisor -> value / divisor))
                .filter(Double::isFinite);
    }

    private static Optional<Double> number(JsonObject json, String key) {
        return primitive(json, key)
                .filter(JsonPrimitive::isNumber)
                .map(JsonPrimitive::getAsDouble)
                .filter(Double::isFinite);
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
