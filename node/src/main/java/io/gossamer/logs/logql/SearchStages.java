package io.gossamer.logs.logql;

import io.gossamer.storage.trace.TraceId;
import io.gossamer.telemetry.query.TraceIdParser;
import io.gossamer.traceql.AttributeFilter;
import io.gossamer.traceql.SearchTerms;
import io.gossamer.traceql.SpanCondition;
import java.util.List;
import java.util.Set;

/**
 * The searches that LogQL has no syntax for. Each is written as a filter on a reserved label, such as {@code | __words__="a -b"}, so that other
 * tools accept the query. They test the record as it is stored.
 */
final class SearchStages {
    static final String WORDS = "__words__";
    static final String TEXT = "__text__";
    static final String ATTRIBUTES = "__attributes__";
    static final String PATTERN = "__pattern__";
    static final String TRACE = "__trace__";
    static final Set<String> NAMES = Set.of(WORDS, TEXT, ATTRIBUTES, PATTERN, TRACE);

    private SearchStages() {}

    static Stage parse(QueryText in, String name, LogPipeline pipeline) {
        in.countCondition();
        in.expect("=");
        return in.string(value -> switch (name) {
            case WORDS -> terms(in, SearchTerm.parse(value), pipeline);
            case TEXT -> terms(in, List.of(new SearchTerm(value, false, false, false)), pipeline);
            case ATTRIBUTES -> attributes(value);
            case TRACE -> trace(TraceIdParser.parse(value), pipeline);
            default -> pattern(value);
        });
    }

    private static Stage terms(QueryText in, List<SearchTerm> terms, LogPipeline pipeline) {
        for (SearchTerm term : terms) {
            in.countCondition();
            if (!term.excluded) {
                pipeline.required.add(List.of(term.needle));
            }
        }
        return line -> {
            for (SearchTerm term : terms) {
                if (!term.accepts(line.row())) {
                    return false;
                }
            }
            return true;
        };
    }

    private static Stage attributes(String text) {
        SpanCondition condition = AttributeFilter.addTo(new SearchTerms(), text).condition();
        return line -> condition.test(line.row().entry());
    }

    private static Stage trace(TraceId id, LogPipeline pipeline) {
        pipeline.trace = id;
        return line -> line.row().traceId().equals(id);
    }

    private static Stage pattern(String id) {
        return line -> id.equals(LogPatterns.idOf(line.row().severity(), LogPatterns.of(line.row())));
    }
}
