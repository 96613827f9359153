package io.gossamer.core.http.message;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Timestamps;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.text.Durations;
import io.gossamer.text.Times;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Reads a request message from the parameters of a URL. Names are those of query.proto, in snake_case or in the
 * lowerCamelCase of the JSON mapping; times are RFC 3339 or Unix seconds; a bool without a value is true; a repeated
 * field is given once per value.
 */
public final class QueryParameters {
    private QueryParameters() {}

    /** Throws {@link CallFailure} (INVALID) that names the parameter and, for an unknown one, those that exist. */
    public static <Q extends Message> Q read(Q empty, Map<String, List<String>> parameters) {
        Message.Builder request = empty.newBuilderForType();
        parameters.forEach((name, values) -> {
            FieldDescriptor field = field(empty.getDescriptorForType(), name);
            if (field.isRepeated()) {
                values.forEach(text -> request.addRepeatedField(field, value(field, text)));
                return;
            }
            if (values.size() != 1) {
                throw CallFailure.invalid(
                        "'" + field.getName() + "' is given " + values.size() + " times", "give it once");
            }
            request.setField(field, value(field, values.get(0)));
        });
        @SuppressWarnings("unchecked") // built by the builder of the same type
        Q built = (Q) request.build();
        return built;
    }

    private static FieldDescriptor field(Descriptor type, String name) {
        for (FieldDescriptor field : type.getFields()) {
            if ((field.getName().equals(name) || field.getJsonName().equals(name)) && isScalar(field)) {
                return field;
            }
        }
        String known = type.getFields().stream()
                .filter(QueryParameters::isScalar)
                .map(FieldDescriptor::getName)
                .collect(Collectors.joining(", "));
        throw CallFailure.invalid(
                "unknown parameter '" + (name.length() > 64 ? name.substring(0, 64) + "…" : name) + "'",
                known.isEmpty() ? "this call takes no parameters" : "this call takes: " + known);
    }

    private static boolean isScalar(FieldDescriptor field) {
        return field.getJavaType() != FieldDescriptor.JavaType.MESSAGE || isTime(field);
    }

    private static boolean isTime(FieldDescriptor field) {
        return field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                && field.getMessageType().equals(Timestamp.getDescriptor());
    }

    private static Object value(FieldDescriptor field, String text) {
        try {
            return switch (field.getJavaType()) {
                case STRING -> text;
                case BOOLEAN -> bool(text);
                case INT -> Integer.parseUnsignedInt(text);
                case LONG -> Long.parseUnsignedLong(text);
                case DOUBLE -> number(field, text);
                case MESSAGE -> time(text);
                case ENUM ->
                    field.getEnumType().getValues().stream()
                            .filter(value -> value.getName().equalsIgnoreCase(text))
                            .findFirst()
                            .orElseThrow(() -> new IllegalArgumentException(text));
                default -> throw new IllegalArgumentException("it cannot be given in a URL");
            };
        } catch (IllegalArgumentException malformed) {
            String shown = text.length() > 64 ? text.substring(0, 64) + "…" : text;
            String cause = String.valueOf(malformed.getMessage());
            String hint = cause.contains("is ambiguous") ? cause : "expected " + kind(field);
            throw CallFailure.invalid("'" + field.getName() + "' cannot be '" + shown + "'", hint);
        }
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

    /** A bare number is Unix seconds, unless it also reads as a date. Times without an offset are UTC. */
    private static Timestamp time(String text) {
        boolean unix = text.matches("\\d{1,11}") && !text.matches("20\\d\\d[01]\\d[0-3]\\d");
        // The plus sign of an offset that was not percent-encoded arrives as a space.
        String written = text.replaceFirst("(?<=:\\d\\d|\\.\\d{1,9}) (?=\\d\\d:?\\d\\d$)", "+");
        Instant time = Times.parse(unix ? "@" + text : written, Instant.now(), ZoneOffset.UTC);
        return Timestamps.checkValid(
                Timestamp.newBuilder().setSeconds(time.getEpochSecond()).setNanos(time.getNano()));
    }

    private static double number(FieldDescriptor field, String text) {
        boolean duration = field.getName().contains("seconds") && !text.matches("[-+.\\deE]+");
        return duration ? Durations.parse(text).toNanos() / 1e9 : finite(Double.parseDouble(text));
    }

    private static String kind(FieldDescriptor field) {
        return switch (field.getJavaType()) {
            case BOOLEAN -> "true or false";
            case INT, LONG -> "a whole number, 0 or more";
            case DOUBLE -> "a number";
            case MESSAGE -> "a time: RFC 3339 (2030-01-31T23:59:00Z), Unix seconds or an age such as 2h";
            case ENUM -> "one of " + field.getEnumType().getValues();
            default -> "text";
        };
    }
}
