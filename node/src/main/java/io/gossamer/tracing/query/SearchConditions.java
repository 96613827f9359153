package io.gossamer.tracing.query;

import io.gossamer.core.rpc.CallFailure;
import io.gossamer.proto.SearchTracesRequest;
import io.gossamer.proto.ShardRequest.Find;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.SpanFilter;
import io.gossamer.storage.trace.SpanRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Splits a search into conditions that are each met by a single span, and can therefore be looked up in one node's index. */
public final class SearchConditions {
    private static final int ATTRIBUTES_MAX = 16;
    private static final Pattern TERM = Pattern.compile(
            "\\G([^=]+?)(?:\\s*+=\\s*+(?:\"([^\"]*)\"|(.*?)))?(?:\\s++(?i:and)\\s++|\\z)", Pattern.DOTALL);

    private SearchConditions() {}

    /** At least one condition. The request's own {@code attributes} text is not read. */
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

    /** Parses {@code key=value and key and key="a and b"}; a bare key maps to the empty string. */
    static Map<String, String> parseAttributes(String text) {
        String terms = text.strip();
        if (terms.length() > 2_048) {
            throw CallFailure.invalid("the attribute filter is too long", "use at most 2,048 characters");
        }
        Map<String, String> attributes = new TreeMap<>();
        Matcher term = TERM.matcher(terms);
        for (int at = 0; at < terms.length(); at = term.end()) {
            if (!term.find() || term.group(1).matches(".*[!<>~]")) {
                throw CallFailure.invalid(
                        "cannot read the attribute filter at character " + (at + 1),
                        "write key=value or key, joined by 'and'");
            }
            String value = Objects.requireNonNullElse(term.group(2), Objects.requireNonNullElse(term.group(3), ""));
            if (attributes.put(term.group(1), value) != null) {
                throw CallFailure.invalid("the attribute filter repeats '" + term.group(1) + "'", "give each key once");
            }
        }
        return attributes;
    }

    /** Agrees with the store's evaluation of {@link #filter}. */
    static boolean matches(Find find, SpanRecord span) {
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
