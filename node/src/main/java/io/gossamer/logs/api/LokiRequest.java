package io.gossamer.logs.api;

import com.google.protobuf.util.Timestamps;
import io.gossamer.core.http.message.HttpCall;
import io.gossamer.core.time.TimeRange;
import io.gossamer.logs.logql.LogPipeline;
import io.gossamer.promql.api.ApiParameters;
import io.gossamer.promql.syntax.Steps;
import io.gossamer.proto.SearchLogsRequest;
import io.gossamer.time.Clock;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The parameters of a request to Loki's API. Methods throw {@link QueryException} or {@link CallFailure} for bad values. */
record LokiRequest(HttpCall call, ApiParameters parameters, long nowNanos) {
    private static final int DEFAULT_POINTS = 250;

    LokiRequest(HttpCall call, Clock clock) {
        this(call, new ApiParameters(call), clock.wallMillis() * 1_000_000);
    }

    String query() {
        return parameters.text("query").orElseThrow(() -> ApiParameters.invalid("query", "it is missing"));
    }

    /** Unix nanoseconds, Unix seconds if it has a fraction or at most ten digits, or RFC 3339. */
    Optional<Long> nanos(String name) {
        return parameters.text(name).map(text -> {
            try {
                long nanos = text.matches("\\d{11,}")
                        ? Long.parseLong(text)
                        : text.matches("\\d{1,10}(\\.\\d{0,30})?")
                                ? new BigDecimal(text)
                                        .movePointRight(9)
                                        .toBigInteger()
                                        .longValueExact()
                                : Duration.between(
                                                Instant.EPOCH,
                                                OffsetDateTime.parse(text).toInstant())
                                        .toNanos();
                return Math.max(1, Math.min(TimeRange.ALL.toNanos() - 1, nanos));
            } catch (NumberFormatException | ArithmeticException | DateTimeException malformed) {
                throw ApiParameters.invalid(name, "expected Unix nanoseconds or seconds, or an RFC 3339 time");
            }
        });
    }

    TimeRange range(Duration usual) {
        long end = nanos("end").orElse(nowNanos);
        long since = TimeUnit.MILLISECONDS.toNanos(parameters.duration("since").orElse(usual.toMillis()));
        long start = nanos("start").orElse(Math.max(1, Math.min(end, nowNanos) - since));
        if (end < start) {
            throw ApiParameters.invalid("end", "it is before the start");
        }
        return new TimeRange(start, Math.max(end, start + 1));
    }

    Steps steps() {
        TimeRange range = range(Duration.ofHours(1));
        return new Steps(
                range.startMillis(),
                range.endMillis(),
                parameters.duration("step").orElse(Math.max(1, range.lengthMillis() / 1000 / DEFAULT_POINTS) * 1000));
    }

    int count(String name, int usual, int max) {
        String text = parameters.text(name).orElse("0");
        if (!text.matches("\\d{1,9}") || Integer.parseInt(text) > max) {
            throw ApiParameters.invalid(name, "it must be a whole number up to " + max);
        }
        return Integer.parseInt(text) == 0 ? usual : Integer.parseInt(text);
    }

    /** Plain words are refused here. */
    SearchLogsRequest.Builder search(String logQl, Duration usual) {
        TimeRange range = range(usual);
        return SearchLogsRequest.newBuilder()
                .setQuery(LogPipeline.parse(logQl).toString())
                .setLabels(true)
                .setStart(Timestamps.fromNanos(range.fromNanos()))
                .setEnd(Timestamps.fromNanos(range.toNanos()));
    }

    boolean isForward() {
        return switch (parameters.text("direction").orElse("backward").toLowerCase(Locale.ROOT)) {
            case "forward" -> true;
            case "backward" -> false;
            default -> throw ApiParameters.invalid("direction", "it must be forward or backward");
        };
    }

    /** Whether the client wants metadata and extracted labels with each line, and not as part of its stream. */
    boolean categorizesLabels() {
        return call.header("x-loki-response-encoding-flags").orElse("").contains(LokiJson.CATEGORIZE);
    }
}
