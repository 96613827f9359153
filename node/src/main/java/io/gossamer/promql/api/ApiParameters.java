package io.gossamer.promql.api;

import io.gossamer.core.http.message.HttpCall;
import io.gossamer.promql.model.Formats;
import io.gossamer.promql.syntax.DurationParser;
import io.gossamer.promql.syntax.QueryException;
import io.gossamer.promql.syntax.Steps;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.nio.charset.StandardCharsets;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The parameters of a request to Prometheus' API, from its form and its URL. Methods throw {@link QueryException} for bad values. */
public final class ApiParameters {
    private final Map<String, List<String>> values = new HashMap<>();

    public ApiParameters(HttpCall call) {
        try {
            new QueryStringDecoder(call.body(), StandardCharsets.UTF_8, false, 1024, true)
                    .parameters()
                    .forEach(this::add);
        } catch (IllegalArgumentException malformed) {
            throw new QueryException(QueryException.Kind.INVALID, "the body is not a valid form");
        }
        call.parameters().forEach(this::add);
    }

    private void add(String name, List<String> more) {
        values.computeIfAbsent(name, absent -> new ArrayList<>()).addAll(more);
    }

    public static QueryException invalid(String name, String problem) {
        return new QueryException(QueryException.Kind.INVALID, "invalid parameter \"" + name + "\": " + problem);
    }

    public List<String> all(String name) {
        return values.getOrDefault(name, List.of());
    }

    public Optional<String> text(String name) {
        return all(name).stream().findFirst().filter(text -> !text.isEmpty());
    }

    /** Unix seconds or RFC 3339, as milliseconds. Clients send absurd years to mean "no limit", so those count as not given. */
    public Optional<Long> time(String name) {
        return text(name).filter(text -> !text.matches("[-+]?\\d{6,}-.*")).map(text -> {
            try {
                return seconds(text)
                        .orElseGet(() -> OffsetDateTime.parse(text).toInstant().toEpochMilli());
            } catch (DateTimeParseException malformed) {
                throw invalid(name, "cannot parse " + Formats.quote(text) + " to a valid timestamp");
            }
        });
    }

    /** Seconds or a duration such as 5m, as milliseconds. */
    public Optional<Long> duration(String name) {
        return text(name).map(text -> {
            long millis = seconds(text)
                    .orElseGet(() -> DurationParser.parseLiteral(text).orElse(0));
            if (millis <= 0) {
                throw invalid(name, "cannot parse " + Formats.quote(text) + " to a positive duration");
            }
            return millis;
        });
    }

    private static Optional<Long> seconds(String text) {
        return Formats.parse(text).stream()
                .filter(Double::isFinite)
                .mapToObj(
                        seconds -> Math.max(-Steps.MILLIS_MAX, Math.min(Steps.MILLIS_MAX, Math.round(seconds * 1000))))
                .findAny();
    }

    public long require(String name, Function<String, Optional<Long>> parse) {
        return parse.apply(name).orElseThrow(() -> invalid(name, "it is missing"));
    }

    /** Zero means no limit. */
    public int limit() {
        String text = text("limit").orElse("0");
        if (!text.matches("\\d{1,9}")) {
            throw invalid("limit", "it must be a whole number, 0 or more");
        }
        return Integer.parseInt(text) == 0 ? Integer.MAX_VALUE : Integer.parseInt(text);
    }
}
