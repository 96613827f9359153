package io.gossamer.diagnosis.spans;

import io.gossamer.telemetry.query.Templates;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads error messages. Libraries word them differently, but the words of the operating system and of pools come through. */
final class ErrorText {
    private static final Pattern UNREACHABLE = Pattern.compile(
            "(?i)refused|ECONNRESET|connection reset|unreach|no route to host|ENOTFOUND|EAI_AGAIN|UnknownHost|not known|name resolution"
                    + "|hang up|broken pipe|EPIPE|connection (is |was |has been )?(closed|terminated|lost|aborted)|closed the connection"
                    + "|other side closed|terminating connection|shutting down|starting up|\\bUNAVAILABLE:|no connection established"
                    + "|(could not|cannot|failed to|unable to) (connect|establish)|connection (attempt )?failed|(?<!Transient)Connect(ion)?(Exception|Error)"
                    + "|ClosedChannel|Disconnected|EOFException|administrator command|fetch failed");

    private static final Pattern TIMEOUT = Pattern.compile("(?i)time[d ]{0,2}out|ETIMEDOUT|deadline|abort|cancel");

    private static final Pattern POOL = Pattern.compile(
            "(?i)connection is not available|timeout exceeded when trying to connect|pool.{0,20}(exhausted|timeout|timed out|limit|full)"
                    + "|(get|acquire|obtain|lease) a? ?(connection|resource)|waiting for (a |idle )?(connection|object)");

    private static final Pattern MEMORY = Pattern.compile("OutOfMemory|(?i:out of memory)|MemoryError");
    private static final Pattern GENERIC = Pattern.compile("(HTTP )?\\d*|(?i:error|internal server error)");

    private static final Pattern CLIENT_GONE =
            Pattern.compile("HttpClosedException|ClientAbort|ClientDisconnect|AsyncRequestNotUsable|context canceled");

    private ErrorText() {}

    static boolean isClientGone(String message) {
        return CLIENT_GONE.matcher(message).find();
    }

    static boolean isUnreachable(String message) {
        return UNREACHABLE.matcher(message).find();
    }

    static boolean isTimeout(String message) {
        return TIMEOUT.matcher(message).find();
    }

    static boolean isGeneric(String message) {
        return GENERIC.matcher(message).matches();
    }

    static boolean isPool(String message) {
        return POOL.matcher(message).find() && !message.contains("refused");
    }

    static boolean isOutOfMemory(String message) {
        return MEMORY.matcher(message).find();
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
