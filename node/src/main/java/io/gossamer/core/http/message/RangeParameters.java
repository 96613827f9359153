package io.gossamer.core.http.message;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Timestamps;
import io.gossamer.text.Times;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * The URL parameters of a time range. Request messages differ in what they call these fields, and in whether a time is a string or a
 * timestamp. In a URL they all have the same names and take the same values.
 */
@NullMarked
public final class RangeParameters {
    public static final String TIME_FORMS =
            "RFC 3339 (2030-01-31T23:59:00Z), a date, Unix seconds or milliseconds, or an age such as 2h";

    static final String LOOKBACK = "lookback_seconds";

    /** Each preferred name, with the other name of the same parameter. */
    private static final List<List<String>> NAMES = List.of(
            List.of("since", "start"),
            List.of("until", "end"),
            List.of("baseline_since", "baseline_start"),
            List.of("baseline_until", "baseline_end"),
            List.of("step", "step_seconds"));

    private static final Pattern CAPITAL = Pattern.compile("[A-Z]");

    private RangeParameters() {}

    /** The preferred name of a field of a range, or empty for any other field. */
    public static Optional<String> name(FieldDescriptor field) {
        boolean fits = field.getJavaType() == FieldDescriptor.JavaType.STRING
                || (field.getName().startsWith("step")
                        ? field.getJavaType() == FieldDescriptor.JavaType.DOUBLE
                        : isTimestamp(field));
        return fits && !field.isRepeated() ? preferred(field.getName()) : Optional.empty();
    }

    /** The second name of the parameter with this preferred name. */
    public static String synonym(String name) {
        return NAMES.stream()
                .filter(names -> names.get(0).equals(name))
                .findFirst()
                .orElseThrow()
                .get(1);
    }

    /** Whether this field is {@code lookback_seconds}, which {@code since} has replaced. */
    public static boolean isLookback(FieldDescriptor field) {
        return field.getName().equals(LOOKBACK);
    }

    /** The field that a range parameter sets, under either of its names. */
    static Optional<FieldDescriptor> field(Descriptor type, String parameter) {
        Optional<String> wanted = preferred(snakeCase(parameter));
        return type.getFields().stream()
                .filter(field -> wanted.isPresent() && name(field).equals(wanted))
                .findFirst();
    }

    static String snakeCase(String parameter) {
        return CAPITAL.matcher(parameter).replaceAll("_$0").toLowerCase(Locale.ROOT);
    }

    private static Optional<String> preferred(String name) {
        for (List<String> names : NAMES) {
            if (names.contains(name)) {
                return Optional.of(names.get(0));
            }
        }
        return Optional.empty();
    }

    static boolean isTimestamp(FieldDescriptor field) {
        return field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                && field.getMessageType().equals(Timestamp.getDescriptor());
    }

    /** Reads a time, in UTC unless it has an offset. Throws {@link IllegalArgumentException}. */
    static Instant time(FieldDescriptor field, String text, Instant now) {
        if (text.strip().equalsIgnoreCase("all") && name(field).orElse("").endsWith("since")) {
            // Imported traces may be older than any retention. A timestamp of zero would mean the default.
            return field.getContainingType().findFieldByName(LOOKBACK) != null
                    ? Instant.ofEpochSecond(0, 1)
                    : Times.parseStart(text, now, ZoneOffset.UTC);
        }
        if (text.matches("\\d{1,9}|\\d{11}") && !text.matches("20\\d\\d[01]\\d[0-3]\\d")) {
            throw new IllegalArgumentException(
                    "it is ambiguous: write " + text + "s for an age, or @" + text + " for a Unix time");
        }
        return Times.parse(withPlus(text), now, ZoneOffset.UTC);
    }

    /** The value of a field that holds a time. Text stays relative, for the handler to resolve by the node's clock. */
    static Object value(FieldDescriptor field, String text, Instant time) {
        return isTimestamp(field)
                ? Timestamps.checkValid(
                        Timestamp.newBuilder().setSeconds(time.getEpochSecond()).setNanos(time.getNano()))
                : withPlus(text);
    }

    /** The plus sign of an offset that was not percent-encoded arrives as a space. */
    private static String withPlus(String text) {
        return text.replaceFirst("(?<=:\\d\\d|\\.\\d{1,9}) (?=\\d\\d:?\\d\\d$)", "+");
    }
}
