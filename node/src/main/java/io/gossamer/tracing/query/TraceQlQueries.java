package io.gossamer.tracing.query;

import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.Multisets;
import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Timestamps;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.time.TimeRange;
import io.gossamer.proto.TraceQlComparison;
import io.gossamer.proto.TraceQlCompletionRequest;
import io.gossamer.proto.TraceQlFieldsReply;
import io.gossamer.proto.TraceQlReply;
import io.gossamer.proto.TraceQlRequest;
import io.gossamer.proto.TraceQlValue;
import io.gossamer.proto.TraceQlValuesReply;
import io.gossamer.telemetry.query.PageTokens;
import io.gossamer.telemetry.query.QueryRun;
import io.gossamer.traceql.Completion;
import io.gossamer.traceql.Formula;
import io.gossamer.traceql.Query;
import io.gossamer.traceql.Steps;
import io.gossamer.traceql.TraceQlException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;

/** The handlers of the {@code TraceQl} service. They block, and any thread may call them. */
@NullMarked
public final class TraceQlQueries {
    public static final int LIMIT_MAX = PageTokens.LIMIT_MAX;
    /** Exemplars, fields or values. */
    public static final int ITEMS_MAX = 10_000;

    private static final int COMPLETION_SPANS = 200_000;
    private static final int COMPLETION_TRACES = 500;
    private static final int DEFAULT_STEPS_MAX = 120;
    private static final long SECOND = 1_000_000_000;
    private static final long DAY_SECONDS = 86_400;

    private final TraceQueries queries;
    private final LongSupplier wallMillis;

    public TraceQlQueries(TraceQueries queries, LongSupplier wallMillis) {
        this.queries = queries;
        this.wallMillis = wallMillis;
    }

    public TraceQlReply run(TraceQlRequest request) {
        Query query = Query.parse(request.getQ());
        if (query.isSearch()) {
            TimeRange range = range(request.getStart(), request.getEnd(), request.getLookbackSeconds());
            int limit = PageTokens.limit(request.getLimit(), 20);
            int spansPerSet = count("spans_per_set", request.getSpansPerSet(), 3, LIMIT_MAX);
            return queries.run(run -> {
                TraceQlSearch search = new TraceQlSearch(run, query, range, request.getPageToken());
                return (request.getSlowest() ? search.slowest(limit, spansPerSet) : search.page(limit, spansPerSet))
                        .setCoverage(run.coverage())
                        .build();
            });
        }
        // A step in the future would read as a drop to zero.
        Timestamp end = request.hasEnd() ? request.getEnd() : Timestamps.fromMillis(wallMillis.getAsLong());
        TimeRange range = range(request.getStart(), end, request.getLookbackSeconds());
        Steps steps = new Steps(
                range.fromNanos(),
                range.toNanos(),
                request.getInstant() || query.isComparison() ? 0 : stepNanos(request.getStepSeconds(), range));
        int requested = request.hasExemplars() ? count("exemplars", request.getExemplars(), 0, ITEMS_MAX) : 100;
        int exemplars = Math.min(ITEMS_MAX, query.exemplars().orElse(requested));
        return queries.run(run -> query.formula()
                .map(formula -> calculate(run, formula, steps, exemplars))
                .orElseGet(() -> new TraceQlMetrics(run, query, steps, exemplars).run(0))
                .setCoverage(run.coverage())
                .build());
    }

    private static TraceQlReply.Builder calculate(QueryRun run, Formula formula, Steps steps, int exemplars) {
        TraceQlReply.Builder reply = TraceQlReply.newBuilder().setType("metrics");
        Formula.Result result = formula.evaluate(operand -> {
            TraceQlMetrics metrics = new TraceQlMetrics(run, operand, steps, exemplars);
            TraceQlReply.Builder part = metrics.run(0);
            reply.setStepSeconds(part.getStepSeconds());
            return new Formula.Result(part.getSeriesList(), part.getUnit(), metrics.hasAllSeries());
        });
        return reply.addAllSeries(result.series()).setUnit(result.unit());
    }

    private static long stepNanos(double seconds, TimeRange range) {
        if (seconds != 0) {
            if (!(seconds >= 0.001 && seconds <= 3_650 * DAY_SECONDS)) {
                throw CallFailure.invalid("the step must be from 1 ms to ten years", "leave it out to have one chosen");
            }
            return Math.round(seconds * 1e3) * 1_000_000;
        }
        long least = (range.toNanos() - range.fromNanos() - 1) / SECOND / DEFAULT_STEPS_MAX + 1;
        return SECOND
                * LongStream.of(1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1_800, 3_600, 7_200, 21_600, 43_200)
                        .filter(step -> step >= least)
                        .findFirst()
                        .orElse((least + DAY_SECONDS - 1) / DAY_SECONDS * DAY_SECONDS);
    }

    public TraceQlFieldsReply fields(TraceQlCompletionRequest request) {
        int limit = count("limit", request.getLimit(), 1_000, ITEMS_MAX);
        return queries.run(run -> {
            List<String> names = sample(run, request, Completion::fieldsQuery).getComparison().getFieldsList().stream()
                    .map(TraceQlComparison.Field::getField)
                    .toList();
            return TraceQlFieldsReply.newBuilder()
                    .addAllFields(first(run, Completion.fields(names), limit))
                    .setCoverage(run.coverage())
                    .build();
        });
    }

    public TraceQlValuesReply values(TraceQlCompletionRequest request) {
        int limit = count("limit", request.getLimit(), 1_000, ITEMS_MAX);
        Completion field = new Completion(request.getField());
        return queries.run(run -> {
            List<TraceQlValue> values = field.fixedValues()
                    .or(() -> rootValues(run, request, field))
                    .orElseGet(() -> sample(run, request, field::valuesQuery).getSeriesList().stream()
                            .map(series -> series.getLabels(0).toBuilder()
                                    .setField(field.toString())
                                    .build())
                            .toList());
            return TraceQlValuesReply.newBuilder()
                    .addAllValues(first(run, values, limit))
                    .setCoverage(run.coverage())
                    .build();
        });
    }

    /** The roots of the newest traces in which any span meets the filter. */
    private Optional<List<TraceQlValue>> rootValues(QueryRun run, TraceQlCompletionRequest request, Completion field) {
        Optional<Query> search;
        try {
            search = field.rootSearch(request.getQ());
        } catch (TraceQlException unfinished) {
            return Optional.empty(); // the usual way warns of it
        }
        TimeRange range = range(request.getStart(), request.getEnd(), request.getLookbackSeconds());
        return search.map(query -> {
            TraceQlReply.Builder page = new TraceQlSearch(run, query, range, "").page(COMPLETION_TRACES, 1);
            if (!page.getNextPageToken().isEmpty()) {
                run.warn("Only the newest " + page.getTracesCount() + " matching traces were read.");
            }
            Multiset<TraceQlValue> values = LinkedHashMultiset.create();
            page.getTracesList()
                    .forEach(trace -> values.add(trace.getSpanSets(0).getFields(0).toBuilder()
                            .setField(field.toString())
                            .build()));
            return Multisets.copyHighestCountFirst(values).elementSet().stream()
                    .filter(value -> !value.getType().equals("nil"))
                    .toList();
        });
    }

    private TraceQlReply.Builder sample(
            QueryRun run, TraceQlCompletionRequest request, Function<String, Query> withFilter) {
        TimeRange range = range(request.getStart(), request.getEnd(), request.getLookbackSeconds());
        Query query;
        try {
            query = withFilter.apply(request.getQ());
        } catch (TraceQlException unfinished) {
            run.warn("The filter is ignored. " + unfinished.getMessage());
            query = withFilter.apply("");
        }
        return new TraceQlMetrics(run, query, new Steps(range.fromNanos(), range.toNanos(), 0), 0)
                .run(run.share(COMPLETION_SPANS, 1_000));
    }

    private static <T> List<T> first(QueryRun run, List<T> all, int limit) {
        if (all.size() > limit) {
            run.warn("Only " + limit + " of " + all.size() + " are listed.");
        }
        return all.subList(0, Math.min(limit, all.size()));
    }

    private static int count(String name, int requested, int ifZero, int most) {
        if (requested < 0 || requested > most) {
            throw CallFailure.invalid(name + " must be at most " + most, "");
        }
        return requested == 0 ? ifZero : requested;
    }

    private TimeRange range(Timestamp start, Timestamp end, double lookbackSeconds) {
        return TimeRange.of(start, end, lookbackSeconds, wallMillis.getAsLong());
    }
}
