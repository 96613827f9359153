package io.gossamer.core.http.message;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.text.Durations;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Reads a request message from the parameters of a URL. Names are those of its fields, in snake_case or in the lowerCamelCase of the
 * JSON mapping; a bool without a value is true; a repeated field is given once per value. A time range has the same
 * {@link RangeParameters} in every request.
 */
@NullMarked
public final class QueryParameters {
    private final Message.Builder request;
    private final Descriptor type;
    private final Instant now = Instant.now();
    /** The name under which each field was given. */
    private final Map<FieldDescriptor, String> given = new HashMap<>();

    private final Map<String, Instant> times = new HashMap<>();

    private QueryParameters(Message empty) {
        request = empty.newBuilderForType();
        type = empty.getDescriptorForType();
    }

    /** Throws {@link CallFailure} (INVALID) that names the parameter and, for an unknown one, those that exist. */
    public static <Q extends Message> Q read(Q empty, Map<String, List<String>> parameters) {
        QueryParameters reader = new QueryParameters(empty);
        parameters.forEach((name, values) -> {
            if (!reader.isLookback(name)) {
                reader.set(name, values);
            }
        });
        reader.checkOrder("since", "until");
        reader.checkOrder("baseline_since", "baseline_until");
        // A lookback counts from the end, so it is read last.
        parameters.forEach((name, values) -> {
            if (reader.isLookback(name)) {
                reader.setLookback(name, once(name, values));
            }
        });
        @SuppressWarnings("unchecked") // built by the builder of the same type
        Q built = (Q) reader.request.build();
        return built;
    }

    /** The fields of a request that a URL can set. */
    public static List<FieldDescriptor> fields(Descriptor type) {
        return type.getFields().stream()
                .filter(field ->
                        field.getJavaType() != FieldDescriptor.JavaType.MESSAGE || RangeParameters.isTimestamp(field))
                .toList();
    }

    /** The preferred name of the parameter that sets this field. */
    public static String name(FieldDescriptor field) {
        return RangeParameters.name(field).orElse(field.getName());
    }

    private void set(String name, List<String> values) {
        FieldDescriptor field = field(name);
        if (field.isRepeated()) {
            values.forEach(text -> request.addRepeatedField(field, value(field, name, text)));
            return;
        }
        String text = once(name, values);
        if (!text.isEmpty() || RangeParameters.name(field).isEmpty()) {
            claim(field, name);
            request.setField(field, value(field, name, text));
        }
    }

    private void checkOrder(String start, String end) {
        if (times.getOrDefault(start, Instant.MIN).isAfter(times.getOrDefault(end, Instant.MAX))) {
            throw CallFailure.invalid("the time range ends before it starts", "give a start that is before the end");
        }
    }

    private static String once(String name, List<String> values) {
        if (values.size() != 1) {
            throw CallFailure.invalid("'" + name + "' is given " + values.size() + " times", "give it once");
        }
        return values.get(0);
    }

    private void claim(FieldDescriptor field, String name) {
        String earlier = given.put(field, name);
        if (earlier != null) {
            throw CallFailure.invalid(
                    "'" + earlier + "' and '" + name + "' set the same value", "give only '" + name(field) + "'");
        }
    }

    private boolean isLookback(String name) {
        return RangeParameters.snakeCase(name).equals(RangeParameters.LOOKBACK)
                && RangeParameters.field(type, "since").isPresent();
    }

    private void setLookback(String name, String text) {
        FieldDescriptor since = RangeParameters.field(type, "since").orElseThrow();
        FieldDescriptor own = type.findFieldByName(RangeParameters.LOOKBACK);
        claim(since, name);
        if (own != null) {
            request.setField(own, value(own, name, text));
            return;
        }
        try {
            Duration lookback = Durations.parseOrSeconds(text);
            if (!lookback.isZero()) {
                Instant start = times.getOrDefault("until", now).minus(lookback);
                request.setField(since, RangeParameters.value(since, start.toString(), start));
            }
        } catch (IllegalArgumentException malformed) {
            throw malformed(name, text, "expected seconds, or a duration such as 15m");
        }
    }

    private FieldDescriptor field(String name) {
        FieldDescriptor scalar = type.findFieldByName(name);
        if (scalar != null && scalar.getJavaType() != FieldDescriptor.JavaType.MESSAGE) {
            return scalar;
        }
        List<FieldDescriptor> fields = fields(type);
        return fields.stream()
                .filter(field ->
                        field.getName().equals(name) || field.getJsonName().equals(name))
                .findFirst()
                .or(() -> RangeParameters.field(type, name))
                .orElseThrow(() -> CallFailure.invalid(
                        "unknown parameter '" + shown(name) + "'",
                        fields.isEmpty()
                                ? "this call takes no parameters"
                                : fields.stream()
                                        .map(QueryParameters::name)
                                        .collect(Collectors.joining(", ", "this call takes: ", ""))));
    }

    private static boolean isTime(FieldDescriptor field) {
        return RangeParameters.isTimestamp(field)
                || (RangeParameters.name(field).isPresent() && !name(field).equals("step"));
    }

    private Object value(FieldDescriptor field, String name, String text) {
        try {
            if (isTime(field)) {
                Instant time = RangeParameters.time(field, text, now);
                times.put(name(field), time);
                return RangeParameters.value(field, text, time);
            }
            return switch (field.getJavaType()) {
                case STRING -> name(field).equals("step") && text.matches("[\\d.]+") ? text + "s" : text;
                case BOOLEAN -> bool(text);
                case INT -> Integer.parseUnsignedInt(text);
                case LONG -> Long.parseUnsignedLong(text);
                case DOUBLE -> number(field, text);
                case ENUM ->
                    field.getEnumType().getValues().stream()
                            .filter(value -> value.getName().equalsIgnoreCase(text))
                            .findFirst()
                            .orElseThrow(() -> new IllegalArgumentException(text));
                default -> throw new IllegalArgumentException("it cannot be given in a URL");
            };
        } catch (IllegalArgumentException malformed) {
            String cause = String.valueOf(malformed.getMessage());
            throw malformed(name, text, cause.contains("is ambiguous") ? cause : "expected " + kind(field));
        }
    }

    private static CallFailure malformed(String name, String text, String hint) {
        return CallFailure.invalid("'" + name + "' cannot be '" + shown(text) + "'", hint);
    }

    private static String shown(String text) {
        return text.length() > 64 ? text.substring(0, 64) + "…" : text;
    }

    private static boolean bool(String text) {
        return switch (text) {
            case "", "true", "1" -> true;
            case "false", "0" -> false;
            default -> throw new IllegalArgumentException(text);
        };
    }

    private static double finite(double value) {
        if (!Double.isFinite(value)) {
            throw new IllegalArgumentException("not finite");
        }
        return value;
    }

    private static double number(FieldDescriptor field, String text) {
        boolean duration = field.getName().contains("seconds") && !text.matches("[-+.\\deE]+");
        return duration ? Durations.parse(text).toNanos() / 1e9 : finite(Double.parseDouble(text));
    }

    private static String kind(FieldDescriptor field) {
        if (isTime(field)) {
            return "a time: " + RangeParameters.TIME_FORMS;
        }
        return switch (field.getJavaType()) {
            case BOOLEAN -> "true or false";
            case INT, LONG -> "a whole number, 0 or more";
            case DOUBLE -> "a number";
            case ENUM -> "one of " + field.getEnumType().getValues();
            default -> "text";
        };
    }
}
