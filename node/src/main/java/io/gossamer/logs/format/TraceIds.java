package io.gossamer.logs.format;

import com.google.protobuf.ByteString;
import java.util.HexFormat;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the trace and span that a line belongs to. */
final class TraceIds {
    private static final int SEARCHED_CHARS = 2_000;
    private static final Pattern TRACE = Pattern.compile("(?i)trace[_.-]?id\"?[=:] ?\"?([0-9a-f]{32})\\b");
    private static final Pattern SPAN = Pattern.compile("(?i)\\bspan[_.-]?id\"?[=:] ?\"?([0-9a-f]{16})\\b");
    /** W3C's traceparent, and Spring's {@code [TRACE-SPAN]}. */
    private static final Pattern BOTH = Pattern.compile("(?:00-|[\\[,])([0-9a-f]{32})[-,]([0-9a-f]{16})\\b");

    private TraceIds() {}

    /** Reads a field that may hold an id, and returns whether the field can be dropped. */
    static boolean set(ParsedLine line, String key, String value) {
        switch (key) {
            case "trace_id", "traceId", "trace.id", "@tr" -> {
                return setId(value, 32, line.log::setTraceId);
            }
            case "span_id", "spanId", "span.id", "@sp" -> {
                return setId(value, 16, line.log::setSpanId);
            }
            case "traceID", "TraceId", "otel_trace_id", "otelTraceID", "mdc.traceId" ->
                setId(value, 32, line.log::setTraceId);
            case "spanID", "SpanId", "otel_span_id", "otelSpanID", "mdc.spanId" ->
                setId(value, 16, line.log::setSpanId);
            case "traceparent", "http_traceparent" -> search(line, value);
            default -> {}
        }
        return false;
    }

    private static boolean setId(String value, int digits, Consumer<ByteString> setter) {
        boolean valid = value.length() == digits && value.chars().allMatch(HexFormat::isHexDigit);
        if (valid && value.chars().anyMatch(digit -> digit != '0')) {
            setter.accept(ByteString.fromHex(value));
        }
        return valid;
    }

    /** Searches a line's text. Only one that has 32 hexadecimal digits in a row costs a regular expression. */
    static void find(ParsedLine line, int from) {
        int end = Math.min(line.text.length(), from + SEARCHED_CHARS);
        int run = 0;
        for (int at = from; at < end && run < 32; at++) {
            run = HexFormat.isHexDigit(line.text.charAt(at)) ? run + 1 : 0;
        }
        if (run == 32) {
            search(line, line.text.substring(from, end));
        }
    }

    private static void search(ParsedLine line, String text) {
        Matcher id = TRACE.matcher(text);
        if (id.find()) {
            setId(id.group(1), 32, line.log::setTraceId);
            setId(id.usePattern(SPAN).find(0) ? id.group(1) : "", 16, line.log::setSpanId);
        } else if (id.usePattern(BOTH).find(0)) {
            setId(id.group(1), 32, line.log::setTraceId);
            setId(id.group(2), 16, line.log::setSpanId);
        }
    }
}
