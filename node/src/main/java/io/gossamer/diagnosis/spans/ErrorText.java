package io.gossamer.diagnosis.spans;

import io.gossamer.telemetry.query.Templates;
import io.gossamer.text.ErrorMeaning;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the error message of a span, and says what it means for a call. */
final class ErrorText {
    private static final Pattern GENERIC = Pattern.compile("(HTTP )?\\d*|(?i:error|internal server error)");

    private ErrorText() {}

    static boolean isClientGone(String message) {
        return ErrorMeaning.isAny(message, ErrorMeaning.CLIENT_GONE);
    }

    static boolean isUnreachable(String message) {
        return ErrorMeaning.isAny(
                message,
                ErrorMeaning.REFUSED,
                ErrorMeaning.UNRESOLVED,
                ErrorMeaning.BROKEN_PIPE,
                ErrorMeaning.DISCONNECTED);
    }

    static boolean isTimeout(String message) {
        return ErrorMeaning.isAny(message, ErrorMeaning.TIMEOUT, ErrorMeaning.CANCELLED);
    }

    static boolean isGeneric(String message) {
        return GENERIC.matcher(message).matches();
    }

    static boolean isPool(String message) {
        return ErrorMeaning.isAny(message, ErrorMeaning.POOL)
                && !ErrorMeaning.isAny(message, ErrorMeaning.REFUSED, ErrorMeaning.HARMLESS);
    }

    static boolean isOutOfMemory(String message) {
        return ErrorMeaning.isAny(message, ErrorMeaning.MEMORY);
    }

    /** What a failed span, or else the spans and log lines around it in the same request, says about its failure. */
    static String of(SampledSpan span) {
        if (!GENERIC.matcher(span.message).matches()) {
            return span.message;
        }
        List<SampledSpan> around = new ArrayList<>();
        addLocal(span, around);
        // What a caller logs about a callee's answer says nothing new.
        if (span.status == 0 || !span.isCall()) {
            span.waiting()
                    .skip(1)
                    .takeWhile(each -> each.request().equals(span.request()))
                    .forEach(around::add);
        }
        List<SampledSpan.Log> logs = around.stream()
                .flatMap(each -> each.logs.stream())
                .filter(log -> log.severity() >= Templates.WARNING)
                .sorted(Comparator.comparingInt(log -> -log.severity()))
                .toList();
        return Stream.of(
                        logs.stream().map(SampledSpan.Log::exception),
                        around.stream().filter(each -> !each.isCall()).map(each -> each.message),
                        logs.stream().map(SampledSpan.Log::example))
                .flatMap(texts -> texts)
                .filter(text -> !GENERIC.matcher(text).matches())
                .findFirst()
                .orElse(span.message.isEmpty() && span.status >= 400 ? "HTTP " + span.status : span.message);
    }

    private static void addLocal(SampledSpan span, List<SampledSpan> spans) {
        spans.add(span);
        span.children.stream().filter(child -> !child.isRemoteChildOf(span)).forEach(child -> addLocal(child, spans));
    }
}
