package io.gossamer.traceql;

import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.SpanView;
import io.opentelemetry.proto.trace.v1.Span;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The parts of which a span can have several, each with its own fields. */
enum SubRecord {
    EVENT(Attribute.Scope.EVENT, List.of(Intrinsic.EVENT_NAME, Intrinsic.EVENT_TIME)),
    LINK(Attribute.Scope.LINK, List.of(Intrinsic.LINK_TRACE_ID, Intrinsic.LINK_SPAN_ID));

    /** Bounds the groups that one span with very many events and links falls into. */
    private static final int KEYS_MAX = 1_024;

    private final Attribute.Scope scope;

    @SuppressWarnings("ImmutableEnumChecker") // List.of
    private final List<Intrinsic> intrinsics;

    SubRecord(Attribute.Scope scope, List<Intrinsic> intrinsics) {
        this.scope = scope;
        this.intrinsics = intrinsics;
    }

    /** The kind that all fields of an expression belong to; null if they differ or there are none. */
    static @Nullable SubRecord ofAllFields(Expression expression) {
        List<Expression> fields = expression.parts().filter(Expression::isField).toList();
        for (SubRecord record : values()) {
            if (!fields.isEmpty() && fields.stream().allMatch(record::has)) {
                return record;
            }
        }
        return null;
    }

    private boolean has(Expression field) {
        return field instanceof Attribute attribute
                ? attribute.scope() == scope
                : field instanceof Intrinsic intrinsic && intrinsics.contains(intrinsic);
    }

    /** For each event or link, a span that has nothing else. */
    List<SpanView> views(SpanView span) {
        Span details = span.details();
        List<SpanView> views = new ArrayList<>();
        for (int i = 0; i < (this == EVENT ? details.getEventsCount() : details.getLinksCount()); i++) {
            Span.Builder part = Span.newBuilder().setStartTimeUnixNano(span.timed() ? span.startNanos() : 0);
            part = this == EVENT ? part.addEvents(details.getEvents(i)) : part.addLinks(details.getLinks(i));
            views.add(new RecordView(new SpanRecord(span.origin(), part.build()), ""));
        }
        return views;
    }

    /** Takes a span's values of the grouping fields apart into the distinct combinations that single events, links and elements have. */
    static Set<List<@Nullable Object>> split(List<Expression> fields, List<@Nullable Object> values, SpanView span) {
        Set<List<@Nullable Object>> keys = Set.of(new ArrayList<>(values));
        for (SubRecord record : values()) {
            Map<Integer, Expression> own = new HashMap<>();
            for (int i = 0; i < fields.size(); i++) {
                Expression field =
                        fields.get(i) instanceof Attribute attribute ? attribute.resolved(span) : fields.get(i);
                if (record.has(field)) {
                    own.put(i, field);
                }
            }
            if (own.keySet().stream().anyMatch(i -> values.get(i) instanceof Values.Several)) {
                keys = record.expand(keys, own, span);
            }
        }
        for (int i = 0; i < fields.size(); i++) {
            keys = withElements(keys, i);
        }
        return keys;
    }

    /** Replaces an array at this place of the keys by each of its elements. An empty one counts as nil. */
    private static Set<List<@Nullable Object>> withElements(Set<List<@Nullable Object>> keys, int place) {
        Set<List<@Nullable Object>> expanded = new LinkedHashSet<>();
        for (List<@Nullable Object> key : keys) {
            Object value = key.get(place);
            List<?> elements = !(value instanceof List<?> array)
                    ? Collections.singletonList(value)
                    : array.isEmpty() ? Collections.singletonList(null) : array;
            for (int i = 0; i < elements.size() && expanded.size() < KEYS_MAX; i++) {
                List<@Nullable Object> variant = new ArrayList<>(key);
                variant.set(place, elements.get(i));
                expanded.add(variant);
            }
        }
        return expanded;
    }

    private Set<List<@Nullable Object>> expand(
            Set<List<@Nullable Object>> keys, Map<Integer, Expression> own, SpanView span) {
        Set<List<@Nullable Object>> expanded = new LinkedHashSet<>();
        for (SpanView view : views(span)) {
            for (List<@Nullable Object> key : keys) {
                List<@Nullable Object> variant = new ArrayList<>(key);
                own.forEach((i, field) -> variant.set(
                        i,
                        field instanceof Attribute attribute ? attribute.read(view) : ((Intrinsic) field).read(view)));
                if (expanded.size() < KEYS_MAX && own.keySet().stream().anyMatch(i -> variant.get(i) != null)) {
                    expanded.add(variant);
                }
            }
        }
        return expanded;
    }
}
