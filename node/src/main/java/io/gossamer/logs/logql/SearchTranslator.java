package io.gossamer.logs.logql;

import io.gossamer.core.rpc.CallFailure;
import io.gossamer.promql.model.Formats;
import io.gossamer.promql.model.Matcher;
import io.gossamer.promql.syntax.QueryException;
import io.gossamer.proto.SearchLogsRequest;
import io.gossamer.telemetry.query.TraceIdParser;
import io.gossamer.traceql.AttributeFilter;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Translates plain words and the filters of {@code gossamer logs} and of rules to LogQL. */
public final class SearchTranslator {
    private static final Pattern COMMENTS = Pattern.compile("\\A(?:\\s*+#.*+\\R)++");
    private static final Pattern LOG_QUERY = Pattern.compile("[\\s(]*+\\{(?!\\s*+\")");
    private static final Pattern METRIC_QUERY =
            Pattern.compile("[^\"`{|(]*+\\([^\"`{|]*+\\{(?!\\s*+\")|[\\s(]*+vector\\s*+\\(");

    private SearchTranslator() {}

    /** Whether a search starts with a stream selector. A piece of JSON does not. */
    public static boolean isLogQuery(String search) {
        return LOG_QUERY.matcher(COMMENTS.matcher(search).replaceFirst("")).lookingAt();
    }

    public static boolean isMetricQuery(String search) {
        return !isLogQuery(search)
                && METRIC_QUERY
                        .matcher(COMMENTS.matcher(search).replaceFirst(""))
                        .lookingAt();
    }

    /** Throws {@link QueryException} or {@link CallFailure}. */
    public static LogPipeline translate(SearchLogsRequest request) {
        // These two have more helpful errors than the parser would pass on.
        AttributeFilter.parse(request.getAttributes());
        String trace = request.getTraceId().isEmpty()
                ? ""
                : TraceIdParser.parse(request.getTraceId()).toString();
        List<Matcher> service = request.getService().isEmpty() ? List.of() : List.of(service(request.getService()));
        return LogPipeline.parse(search(request.getQuery())
                .textWith(
                        service,
                        severity(request.getSeverity())
                                + stage(SearchStages.TRACE, trace)
                                + stage(SearchStages.TEXT, request.getText())
                                + stage(SearchStages.ATTRIBUTES, request.getAttributes())
                                + stage(SearchStages.PATTERN, request.getPattern())));
    }

    private static LogPipeline search(String search) {
        if (isLogQuery(search)) {
            return LogPipeline.parse(search);
        }
        if (isMetricQuery(search)) {
            throw CallFailure.invalid(
                    "this needs words or a log query, not a metric query",
                    "start with the stream selector, or quote the text");
        }
        int end = SearchTerm.endOfWords(search);
        try {
            return LogPipeline.parse(
                    "{}" + stage(SearchStages.WORDS, search.substring(0, end).strip()) + " " + search.substring(end));
        } catch (QueryException invalid) {
            // Its position is one in the translation.
            throw new QueryException(invalid.kind(), invalid.getMessage().replaceFirst("^\\d+:\\d+: ", ""));
        }
    }

    private static Matcher service(String name) {
        try {
            return new Matcher(LogStream.SERVICE, Matcher.Type.REGEX, "(?i)" + com.google.re2j.Pattern.quote(name));
        } catch (IllegalArgumentException longerThanAnyName) {
            return Matcher.equal(LogStream.SERVICE, name);
        }
    }

    private static String severity(String name) {
        int level = LogLine.LEVELS.indexOf(name.toLowerCase(Locale.ROOT).replace("warning", "warn"));
        if (level < 0 && !name.isEmpty()) {
            throw CallFailure.invalid("unknown severity", "use trace, debug, info, warn, error or fatal");
        }
        return level < 0 ? "" : " | severity_number >= " + (4 * level + 1);
    }

    private static String stage(String label, String value) {
        return value.isEmpty() ? "" : " | " + label + "=" + Formats.quote(value);
    }
}
