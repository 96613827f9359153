package io.gossamer.tracing.query;

import io.gossamer.core.time.TimeRange;
import io.gossamer.proto.QueryCursor;
import io.gossamer.proto.ShardRequest.Find;
import io.gossamer.proto.TraceQlMatch;
import io.gossamer.proto.TraceQlReply;
import io.gossamer.storage.trace.SpanView;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.telemetry.query.HeapSize;
import io.gossamer.telemetry.query.PageTokens;
import io.gossamer.telemetry.query.QueryRun;
import io.gossamer.telemetry.spans.SpanNode;
import io.gossamer.traceql.Query;
import io.gossamer.traceql.QueryTrace;
import io.gossamer.traceql.SpanCondition;
import io.gossamer.traceql.TraceMatcher;
import io.gossamer.tracing.blame.ProbeHistory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** Runs a TraceQL query on whole traces. Nodes name candidates by the query's conditions on single spans; each is assembled here. */
@NullMarked
final class TraceQlSearch {
    private final QueryRun run;
    private final String pageToken;
    private final boolean needsVerdicts;
    private final List<Find> conditions = new ArrayList<>();
    /** The range in which candidates are looked for. */
    private final TimeRange searched;

    private final TraceMatcher matcher;

    TraceQlSearch(QueryRun run, Query query, TimeRange range, String pageToken) {
        this.run = run;
        this.pageToken = pageToken;
        needsVerdicts = query.needsVerdicts();
        List<SpanCondition> context = query.contextConditions();
        long margin = context.isEmpty() ? 0 : TraceMatcher.CONTEXT_NANOS;
        // Later pages take their range from the token.
        QueryCursor cursor = PageTokens.read(
                pageToken, new TimeRange(Math.max(0, range.fromNanos() - margin), range.toNanos() + margin));
        searched = new TimeRange(cursor.getFromNanos(), cursor.getToNanos());
        long from = searched.fromNanos() == 0 ? 0 : searched.fromNanos() + margin;
        long to = searched.toNanos() - margin;
        matcher = new TraceMatcher(query, from, to);
        conditions.add(
                find(query.resultCondition()).setFromNanos(from).setToNanos(to).build());
        context.forEach(condition -> conditions.add(find(condition).build()));
    }

    private static Find.Builder find(SpanCondition condition) {
        return Find.newBuilder().setTraceql(condition.toString());
    }

    TraceQlReply.Builder page(int limit, int spansPerSet) {
        TraceSearch.Results<TraceQlMatch> page =
                TraceSearch.page(run, conditions, searched, limit, pageToken, traces -> select(traces, spansPerSet));
        matcher.warnings().forEach(run::warn);
        return TraceQlReply.newBuilder()
                .setType("search")
                .addAllTraces(page.traces())
                .setNextPageToken(page.nextPageToken());
    }

    TraceQlReply.Builder slowest(int limit, int spansPerSet) {
        List<TraceQlMatch> slowest =
                new SlowestTraces(run, conditions, searched, limit).find(traces -> select(traces, spansPerSet));
        matcher.warnings().forEach(run::warn);
        return TraceQlReply.newBuilder().setType("search").addAllTraces(slowest);
    }

    /** Passes every resulting span. Returns zero or, if time ran out, a time: all traces that began from then on were checked. */
    long forEachSpan(Consumer<SpanView> sink) {
        long uncheckedBefore = TraceSearch.forEach(run, conditions, searched, traces -> {
            ProbeHistory probes = new FetchedProbes(run, needsVerdicts ? traces : List.of());
            traces.forEach(trace -> matcher.forEachSpan(prepare(trace, probes), sink));
        });
        matcher.warnings().forEach(run::warn);
        return uncheckedBefore;
    }

    private Map<TraceId, TraceQlMatch> select(List<AssembledTrace> traces, int spansPerSet) {
        ProbeHistory probes = new FetchedProbes(run, needsVerdicts ? traces : List.of());
        Map<AssembledTrace, List<TraceQlMatch.SpanSet>> matching = new LinkedHashMap<>();
        for (AssembledTrace trace : traces) {
            List<TraceQlMatch.SpanSet> sets = matcher.match(prepare(trace, probes), spansPerSet);
            if (!sets.isEmpty()) {
                run.memory()
                        .charge(sets.stream()
                                .mapToLong(set -> 4L * set.getSerializedSize())
                                .sum());
                matching.put(trace, sets);
            }
        }
        ProbeHistory shown = needsVerdicts ? probes : new FetchedProbes(run, List.copyOf(matching.keySet()));
        Map<TraceId, TraceQlMatch> matches = new HashMap<>();
        matching.forEach((trace, sets) -> matches.put(
                trace.id(),
                TraceQlMatch.newBuilder()
                        .setSummary(new TraceView(trace, shown, false).summary(Set.of()))
                        .addAllSpanSets(sets)
                        .addAllServices(services(trace))
                        .build()));
        return matches;
    }

    private QueryTrace prepare(AssembledTrace trace, ProbeHistory probes) {
        if (trace.isPartial()) {
            run.warn("The query saw only part of trace " + trace.id()
                    + ", so matches in it may be missing or miscounted.");
        }
        if (!needsVerdicts) {
            return new QueryTrace(trace.tree(), QueryTrace.Verdicts.NONE);
        }
        TraceView view = new TraceView(trace, probes, false);
        return new QueryTrace(
                trace.tree(), new QueryTrace.Verdicts(view.summary(Set.of()).getVerdict(), view.calls()));
    }

    private List<TraceQlMatch.Service> services(AssembledTrace trace) {
        Map<String, TraceQlMatch.Service.Builder> services = new TreeMap<>();
        for (SpanNode span : trace.outline().spans()) {
            TraceQlMatch.Service.Builder service = services.computeIfAbsent(
                    span.service, name -> TraceQlMatch.Service.newBuilder().setName(name));
            service.setSpans(service.getSpans() + 1).setErrors(service.getErrors() + (span.error ? 1 : 0));
        }
        run.memory()
                .charge(services.keySet().stream()
                        .mapToLong(name -> 2 * HeapSize.of(name))
                        .sum());
        return services.values().stream()
                .map(TraceQlMatch.Service.Builder::build)
                .toList();
    }
}
