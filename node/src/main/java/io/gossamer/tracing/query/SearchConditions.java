package io.gossamer.tracing.query;

import io.gossamer.core.rpc.CallFailure;
import io.gossamer.proto.SearchTracesRequest;
import io.gossamer.proto.ShardRequest.Find;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.traceql.AttributeFilter;
import io.gossamer.traceql.RecordView;
import io.gossamer.traceql.SearchTerms;
import io.gossamer.traceql.SpanCondition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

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
            conditions.add(
                    service.toBuilder().setAttributeCondition(filter.toString()).build());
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

    static SpanCondition condition(Find find) {
        if (!find.getTraceql().isEmpty()) {
            return SpanCondition.parse(find.getTraceql());
        }
        SearchTerms terms = new SearchTerms()
                .names(find.getService(), find.getOperation(), find.getRemoteService())
                .error(find.getError())
                .duration(find.getMinDurationNanos(), find.getMaxDurationNanos());
        if (find.getAttributeCondition().isEmpty()) {
            find.getAttributesMap().forEach(terms::zipkinTag);
        }
        return AttributeFilter.addTo(terms, find.getAttributeCondition()).condition();
    }

    /** Agrees with a node's evaluation. A TraceQL condition passes every span, as its whole query is run afterwards. */
    static Predicate<SpanRecord> test(Find find) {
        if (!find.getTraceql().isEmpty()) {
            return span -> true;
        }
        SpanCondition condition = condition(find);
        return span -> condition.test(new RecordView(span, ""));
    }
}
