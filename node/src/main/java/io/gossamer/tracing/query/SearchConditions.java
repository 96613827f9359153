package io.gossamer.tracing.query;

import io.gossamer.core.rpc.CallFailure;
import io.gossamer.proto.SearchTracesRequest;
import io.gossamer.proto.ShardRequest.Find;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.SpanFilter;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.SpanView;
import io.gossamer.tracing.traceql.RecordView;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Splits a search into conditions that are each met by a single span, and can therefore be looked up in one node's index. */
public final class SearchConditions {
    private static final int ATTRIBUTES_MAX = 16;

    private SearchConditions() {}

    /** At least one condition. {@code attributes} adds Zipkin's tests of a tag's text, or of its presence if the text is empty. */
    public static List<Find> of(SearchTracesRequest request, Map<String, String> attributes) {
        long min = Math.round(request.getMinDurationSeconds() * 1e9);
        long max = Math.round(request.getMaxDurationSeconds() * 1e9);
        if (min < 0 || max < 0 || (max > 0 && max < min)) {
            throw CallFailure.invalid(
                    "the duration range is empty", "give a minimum of 0 or more that is not above the maximum");
        }
        if (attributes.size() > ATTRIBUTES_MAX) {
            throw CallFailure.invalid("too many attribute conditions", "use at most " + ATTRIBUTES_MAX);
        }
        Find service = Find.newBuilder().setService(request.getService()).build();
        List<Find> conditions = new ArrayList<>();
        new TreeMap<>(attributes)
                .forEach((key, value) -> conditions.add(
                        service.toBuilder().putAttributes(key, value).build()));
        for (AttributeFilter filter : AttributeFilter.parse(request.getAttributes())) {
            conditions.add(service.toBuilder()
                    .setAttributeCondition(filter.toString())
                    .putAllAttributes(filter.forOlderNodes())
                    .build());
        }
        conditions.add(service.toBuilder().setError(request.getErrors()).build());
        conditions.add(service.toBuilder()
                .setMinDurationNanos(min)
                .setMaxDurationNanos(max)
                .build());
        conditions.add(service.toBuilder().setOperation(request.getOperation()).build());
        conditions.add(
                service.toBuilder().setRemoteService(request.getRemoteService()).build());
        conditions.removeIf(service::equals);
        if (conditions.isEmpty()) {
            conditions.add(service);
        }
        return conditions;
    }

    /** Whether a node evaluates the condition with {@link SpanFinder}. */
    static boolean needsScan(Find find) {
        return !find.getTraceql().isEmpty() || !find.getAttributeCondition().isEmpty();
    }

    /** Agrees with a node's evaluation. A TraceQL condition passes every span, as its whole query is run afterwards. */
    static Predicate<SpanRecord> test(Find find) {
        if (find.getAttributeCondition().isEmpty()) {
            return span -> !find.getTraceql().isEmpty() || matches(find, span);
        }
        Predicate<SpanView> test = attributeTest(find);
        return span -> test.test(new RecordView(span, ""));
    }

    static Predicate<SpanView> attributeTest(Find find) {
        AttributeFilter filter =
                AttributeFilter.parse(find.getAttributeCondition()).get(0);
        return span -> matches(find.getService(), span.service()) && filter.matches(span);
    }

    private static boolean matches(Find find, SpanRecord span) {
        return matches(find.getService(), span.service())
                && matches(find.getOperation(), span.span().getName())
                && (find.getRemoteService().isEmpty() || matches(find.getRemoteService(), span.remoteService()))
                && (!find.getError() || span.error())
                && span.durationNanos() >= find.getMinDurationNanos()
                && (find.getMaxDurationNanos() == 0 || span.durationNanos() <= find.getMaxDurationNanos())
                && find.getAttributesMap().entrySet().stream()
                        .allMatch(wanted -> has(span, wanted.getKey(), wanted.getValue()));
    }

    private static boolean matches(String wanted, String name) {
        return wanted.isEmpty() || wanted.toLowerCase(Locale.ROOT).equals(name.toLowerCase(Locale.ROOT));
    }

    private static boolean has(SpanRecord span, String key, String value) {
        if (value.isEmpty()
                && ((key.equals("error") && span.error())
                        || span.span().getEventsList().stream()
                                .anyMatch(event -> event.getName().equals(key)))) {
            return true;
        }
        return Stream.concat(
                        span.span().getAttributesList().stream(), span.origin().resource().getAttributesList().stream())
                .anyMatch(attribute -> attribute.getKey().equals(key)
                        && (value.isEmpty() || value.equals(Attributes.text(attribute.getValue()))));
    }

    static SpanFilter filter(Find find) {
        return new SpanFilter(
                find.getService(),
                find.getOperation(),
                find.getRemoteService(),
                find.getError(),
                find.getMinDurationNanos(),
                find.getMaxDurationNanos(),
                find.getAttributesMap());
    }
}
