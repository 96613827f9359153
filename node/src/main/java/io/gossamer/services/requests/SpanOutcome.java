package io.gossamer.services.requests;

import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.EncodedAttribute;
import io.gossamer.storage.trace.FlatSpan;
import io.gossamer.storage.trace.SpanRecord;
import io.opentelemetry.proto.trace.v1.Span;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads how a span ended, by current and earlier OpenTelemetry conventions, without building its OTLP message. */
public final class SpanOutcome {
    /** The HTTP status that corresponds to each gRPC code. */
    private static final int[] HTTP_BY_GRPC = {
        200, 499, 500, 400, 504, 404, 409, 403, 429, 400, 409, 400, 501, 500, 503, 500, 401
    };

    /** The rejection threshold of consistent probability sampling, in the {@code ot} entry of a W3C trace state. */
    private static final Pattern THRESHOLD = Pattern.compile("(?:^|,)\\s*ot=(?:[^,]*;)?th:([0-9a-f]{1,14})(?:[;,]|$)");

    private static final int WEIGHT_MAX = 100_000;

    private SpanOutcome() {}

    /** The HTTP status, or the equivalent of a gRPC code; 0 if the span has neither. */
    public static int status(SpanRecord span) {
        int http = number(span, "http.response.status_code", "http.status_code");
        if (http > 0) {
            return http;
        }
        int grpc = number(span, "rpc.grpc.status_code", "grpc.status_code");
        return grpc >= 0 && grpc < HTTP_BY_GRPC.length ? HTTP_BY_GRPC[grpc] : 0;
    }

    /** Whether the server declined the request. A client that hung up is not counted. */
    public static boolean isRefusal(int status) {
        return status >= 400 && status < 499;
    }

    /** How many requests the span stands for, if its sender samples and says so. */
    public static int weight(SpanRecord span) {
        String state = rest(span).getTraceState();
        if (state.isEmpty()) {
            return 1;
        }
        Matcher threshold = THRESHOLD.matcher(state);
        if (!threshold.find()) {
            return 1;
        }
        String digits = threshold.group(1);
        double rejected = Long.parseLong(digits, 16) / Math.pow(16, digits.length());
        return (int) Math.min(WEIGHT_MAX, Math.round(1 / (1 - rejected)));
    }

    /** The span's events, status and trace state; its other fields may be missing. */
    public static Span rest(SpanRecord span) {
        FlatSpan flat = span.flat();
        return flat == null ? span.span() : flat.rest();
    }

    public static String name(SpanRecord span) {
        FlatSpan flat = span.flat();
        return flat == null ? span.span().getName() : flat.name();
    }

    /** The whole number under either key, or -1. */
    public static int number(SpanRecord span, String key, String otherKey) {
        String text = "";
        FlatSpan flat = span.flat();
        if (flat == null) {
            text = Attributes.text(span.span().getAttributesList(), key);
            text = text.isEmpty() ? Attributes.text(span.span().getAttributesList(), otherKey) : text;
        } else {
            for (EncodedAttribute attribute : flat.attributes()) {
                if (attribute.key().equals(key) || attribute.key().equals(otherKey)) {
                    text = attribute.text();
                    break;
                }
            }
        }
        int value = text.isEmpty() || text.length() > 9 ? -1 : 0;
        for (int i = 0; i < text.length() && value >= 0; i++) {
            int digit = Character.digit(text.charAt(i), 10);
            value = digit < 0 ? -1 : 10 * value + digit;
        }
        return value;
    }
}
