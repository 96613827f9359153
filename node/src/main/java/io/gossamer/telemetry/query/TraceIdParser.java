package io.gossamer.telemetry.query;

import io.gossamer.core.rpc.CallFailure;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.text.Escape;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the trace ids that users type. */
public final class TraceIdParser {
    private static final Pattern TRACEPARENT =
            Pattern.compile("\\p{XDigit}{2}-(\\p{XDigit}{32})-\\p{XDigit}{16}-\\p{XDigit}{2}");

    private TraceIdParser() {}

    /** Accepts hex digits, a UUID or a W3C traceparent. */
    public static TraceId parse(String text) {
        Matcher traceparent = TRACEPARENT.matcher(text.strip());
        try {
            return TraceId.parse(
                    traceparent.matches() ? traceparent.group(1) : text.strip().replace("-", ""));
        } catch (IllegalArgumentException malformed) {
            throw CallFailure.invalid(
                    "'" + Escape.truncate(text, 64) + "' is not a trace id", "a trace id has up to 32 hex digits");
        }
    }
}
