package io.gossamer.traceql;

import io.gossamer.proto.TraceQlValue;
import io.gossamer.storage.trace.Attributes;
import io.opentelemetry.proto.common.v1.AnyValue;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Operations on values. A value is a String, Long, Double, Boolean or {@link Keyword}, a list of those, or null for nil. */
final class Values {
    /** The differing values of several events or links, as opposed to an array that one of them has. */
    static final class Several extends ArrayList<Object> {
        private static final long serialVersionUID = 1L;
    }

    private Values() {}

    /** Bytes, maps and nested arrays become their text. */
    static @Nullable Object of(@Nullable AnyValue value) {
        if (value == null || !value.hasArrayValue()) {
            return value == null ? null : scalar(value);
        }
        List<Object> elements = new ArrayList<>();
        for (AnyValue element : value.getArrayValue().getValuesList()) {
            Object converted = scalar(element);
            if (converted != null) {
                elements.add(converted);
            }
        }
        return elements;
    }

    private static @Nullable Object scalar(AnyValue value) {
        return switch (value.getValueCase()) {
            case STRING_VALUE -> value.getStringValue();
            case INT_VALUE -> value.getIntValue();
            case DOUBLE_VALUE -> value.getDoubleValue();
            case BOOL_VALUE -> value.getBoolValue();
            case VALUE_NOT_SET -> null;
            default -> Attributes.text(value);
        };
    }

    static @Nullable String unlessEmpty(String text) {
        return text.isEmpty() ? null : text;
    }

    /** A field of a span's events or links: nil if none has it, its value if they agree, and otherwise an array. */
    static <T> @Nullable Object each(List<T> items, Function<T, @Nullable Object> field) {
        Object all = null;
        for (int i = 0; i < items.size(); i++) {
            Object value = field.apply(items.get(i));
            if (all == null) {
                all = value;
            } else if (value != null && !value.equals(all)) {
                List<Object> both = new Several();
                both.addAll(elements(all));
                both.addAll(elements(value));
                all = both;
            }
        }
        return all;
    }

    static List<?> elements(Object value) {
        return value instanceof List<?> list ? list : List.of(value);
    }

    static boolean any(Object value, Predicate<Object> test) {
        return value instanceof List<?> list ? list.stream().anyMatch(test) : test.test(value);
    }

    /** Nil and values of different types meet no comparison. An array differs from a value if none of its elements equals it. */
    static boolean compare(Operator operator, @Nullable Object left, @Nullable Object right) {
        if (left instanceof Long a && right instanceof Long b) {
            return operator.holds(Long.compare(a, b));
        }
        if (left instanceof String a && right instanceof String b) {
            return operator.holds(a.compareTo(b));
        }
        if (left == null || right == null) {
            return false;
        }
        if (left instanceof Number a && right instanceof Number b) {
            double x = a.doubleValue();
            double y = b.doubleValue();
            return Double.isNaN(x) || Double.isNaN(y)
                    ? operator == Operator.NOT_EQUAL
                    : operator.holds(Double.compare(x + 0.0, y + 0.0));
        }
        if (left instanceof List || right instanceof List) {
            return operator == Operator.NOT_EQUAL
                    ? isComparable(left, right) && !compare(Operator.EQUAL, left, right)
                    : any(left, a -> any(right, b -> compare(operator, a, b)));
        }
        return operator.isEquality()
                && left.getClass() == right.getClass()
                && operator.holds(left.equals(right) ? 0 : 1);
    }

    /** Whether some elements of the two have the same type. An empty array has every type. */
    static boolean isComparable(Object left, Object right) {
        return elements(left).isEmpty()
                || elements(right).isEmpty()
                || any(
                        left,
                        a -> any(right, b -> a instanceof Number ? b instanceof Number : a.getClass() == b.getClass()));
    }

    /** Nil unless both are numbers and the result is finite. Division gives a fraction. */
    static @Nullable Object calculate(Operator operator, @Nullable Object left, @Nullable Object right) {
        if (!(left instanceof Number a) || !(right instanceof Number b)) {
            return null;
        }
        double result = switch (operator) {
            case PLUS -> a.doubleValue() + b.doubleValue();
            case MINUS -> a.doubleValue() - b.doubleValue();
            case TIMES -> a.doubleValue() * b.doubleValue();
            case DIVIDE, WHOLE_DIVIDE -> a.doubleValue() / b.doubleValue();
            case REMAINDER -> a.doubleValue() % b.doubleValue();
            default -> Math.pow(a.doubleValue(), b.doubleValue());
        };
        if (!Double.isFinite(result)) {
            return null;
        }
        if (a instanceof Long x && b instanceof Long y && Math.abs(result) < 9e18) {
            return switch (operator) {
                case PLUS -> Long.valueOf(x + y);
                case MINUS -> Long.valueOf(x - y);
                case TIMES -> Long.valueOf(x * y);
                case WHOLE_DIVIDE -> Long.valueOf(x / y);
                case REMAINDER -> Long.valueOf(x % y);
                default -> (Object) result;
            };
        }
        return result;
    }

    static String literal(@Nullable Object value) {
        if (value instanceof String text) {
            return '"'
                    + text.replace("\\", "\\\\")
                            .replace("\"", "\\\"")
                            .replace("\n", "\\n")
                            .replace("\r", "\\r")
                            .replace("\t", "\\t")
                    + '"';
        }
        if (value instanceof List<?> list) {
            return list.stream().map(Values::literal).collect(Collectors.joining(",", "[", "]"));
        }
        if (value instanceof Double number && Double.isFinite(number) && Math.abs(Math.getExponent(number)) < 64) {
            String plain = BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
            return plain.contains(".") ? plain : plain + ".0";
        }
        return value == null ? "nil" : value.equals(Long.MIN_VALUE) ? "minInt" : value.toString();
    }

    static TraceQlValue describe(Expression field, @Nullable Object value) {
        return describe(field.toString(), field.type(), value);
    }

    static TraceQlValue describe(String field, Type type, @Nullable Object value) {
        TraceQlValue.Builder described = TraceQlValue.newBuilder().setField(field);
        if (type == Type.DURATION && value instanceof Number number) {
            String text = duration(number.longValue());
            return described.setType("duration").setText(text).setLiteral(text).build();
        }
        boolean writable = !(value instanceof List) && !(value instanceof Double number && !Double.isFinite(number));
        return described
                .setType(typeName(value))
                .setText(value instanceof String || value instanceof Long ? value.toString() : literal(value))
                .setLiteral(writable ? literal(value) : "")
                .build();
    }

    private static String duration(long nanos) {
        int scale = Math.min(9, (Long.toString(nanos).replace("-", "").length() - 1) / 3 * 3);
        return BigDecimal.valueOf(nanos, scale).stripTrailingZeros().toPlainString()
                + List.of("ns", "us", "ms", "s").get(scale / 3);
    }

    private static String typeName(@Nullable Object value) {
        if (value instanceof Number) {
            return value instanceof Long ? "int" : "float";
        }
        if (value instanceof String || value instanceof Keyword) {
            return value instanceof String ? "string" : "keyword";
        }
        return value == null ? "nil" : value instanceof Boolean ? "bool" : "array";
    }
}
