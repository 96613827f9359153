package io.gossamer.control;

import com.google.protobuf.Message;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/** Rewrites the sentences in an alert, an incident or a notification, at any depth. What identifies it, and its labels and annotations, stay. */
@NullMarked
public final class AlertTexts {
    private static final List<String> KEPT = List.of(
            "id",
            "key",
            "rule",
            "subject",
            "identity",
            "mechanism",
            "notifications",
            "decisions",
            "episode",
            "victim",
            "escalated_from",
            "by",
            "acknowledged_by");

    private AlertTexts() {}

    @SuppressWarnings("unchecked") // a builder builds its own type
    public static <M extends Message> M rewrite(M message, UnaryOperator<String> change) {
        Message.Builder result = message.toBuilder();
        message.getAllFields().forEach((field, value) -> {
            if (!field.isMapField() && !KEPT.contains(field.getName())) {
                result.setField(field, rewriteValue(value, change));
            }
        });
        return (M) result.build();
    }

    private static Object rewriteValue(Object value, UnaryOperator<String> change) {
        if (value instanceof List<?> items) {
            return items.stream().map(item -> rewriteValue(item, change)).toList();
        }
        if (value instanceof Message nested) {
            return rewrite(nested, change);
        }
        return value instanceof String text ? change.apply(text) : value;
    }
}
