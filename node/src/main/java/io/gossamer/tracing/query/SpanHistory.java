package io.gossamer.tracing.query;

import com.google.protobuf.util.Timestamps;
import io.gossamer.core.time.TimeRange;
import io.gossamer.proto.DependencyError;
import io.gossamer.proto.DependencyHistoryReply;
import io.gossamer.proto.ServiceDependency;
import io.gossamer.services.requests.SpanOutcome;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.telemetry.query.QueryRun;
import io.gossamer.telemetry.spans.SpanNode;
import io.gossamer.text.Escape;
import io.opentelemetry.proto.trace.v1.Span;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The calls of some edges over time, from the spans that were paired for the map, and the errors of a sample of them. */
@NullMarked
final class SpanHistory {
    private static final int STEPS_MAX = 120;

    /** Each is a trace that has to be read whole. */
    private static final int SAMPLE_MAX = 24;

    private static final int ERRORS_MAX = 8;
    private static final int TEXT_LENGTH_MAX = 200;

    private SpanHistory() {}

    static DependencyHistoryReply.Builder of(QueryRun run, SpanMap map, Collection<ServiceDependency> edges) {
        List<CallGraph.Timed> calls = edges.stream()
                .flatMap(edge -> map.graph.calls(edge).stream())
                .sorted(Comparator.comparingLong(CallGraph.Timed::startNanos))
                .toList();
        DependencyHistoryReply.Builder reply = DependencyHistoryReply.newBuilder()
                .setMeasuredBy("spans")
                .setAccuracy(map.graph.estimate == null ? "exact" : "estimated");
        addSeries(calls, map.period, reply);
        addErrors(run, calls.stream().filter(call -> call.failed() != null).toList(), reply);
        return reply;
    }

    private static void addSeries(List<CallGraph.Timed> calls, TimeRange period, DependencyHistoryReply.Builder reply) {
        long seconds = LongStream.of(10, 30, 60, 300, 900, 3_600, 6 * 3_600)
                .filter(step -> period.lengthMillis() <= 1_000 * step * STEPS_MAX)
                .findFirst()
                .orElse(86_400);
        long stepNanos = seconds * 1_000_000_000;
        Map<Long, RequestTally> steps = new TreeMap<>();
        calls.forEach(
                call -> steps.computeIfAbsent(call.startNanos() / stepNanos * stepNanos, first -> new RequestTally())
                        .add(call.trace(), call.nanos(), call.failed(), call.times()));
        reply.setStepSeconds((int) seconds);
        steps.forEach((start, tally) -> reply.addSeries(tally.describe(
                        (Math.min(period.toNanos(), start + stepNanos) - Math.max(period.fromNanos(), start)) / 1e9)
                .setStart(Timestamps.fromNanos(start))));
    }

    private static void addErrors(QueryRun run, List<CallGraph.Timed> failed, DependencyHistoryReply.Builder reply) {
        int size = Math.min(SAMPLE_MAX, failed.size());
        Map<TraceId, List<CallGraph.Timed>> sample = IntStream.range(0, size)
                .mapToObj(at -> failed.get(failed.size() - 1 - (int) ((long) at * failed.size() / size)))
                .collect(Collectors.groupingBy(call -> Objects.requireNonNull(call.failed())));
        Map<List<String>, DependencyError.Builder> errors = new HashMap<>();
        TraceFetcher.many(run, List.copyOf(sample.keySet()), traces -> {
            for (AssembledTrace trace : traces) {
                for (CallGraph.Timed call : sample.getOrDefault(trace.id(), List.of())) {
                    describe(trace.tree().spans(), call.spanId()).ifPresent(found -> {
                        // Messages that differ only in ids and numbers are one error.
                        DependencyError.Builder error = errors.computeIfAbsent(
                                List.of(
                                        found.getCode(),
                                        found.getOperation(),
                                        found.getText().replaceAll("\\w*\\d\\w*", "")),
                                first -> found.setTraceId(trace.id().toString()));
                        error.setCount(error.getCount() + 1);
                    });
                }
            }
        });
        long read = errors.values().stream()
                .mapToLong(DependencyError.Builder::getCount)
                .sum();
        long total = failed.stream().mapToLong(CallGraph.Timed::times).sum();
        reply.setErrorsSampled(read < total ? (int) read : 0);
        errors.values().stream()
                .sorted(Comparator.comparingLong(DependencyError.Builder::getCount)
                        .reversed()
                        .thenComparing(DependencyError.Builder::getText))
                .limit(ERRORS_MAX)
                .forEach(
                        error -> reply.addErrors(error.setCount(Math.round((double) error.getCount() * total / read))));
    }

    /** The server's own words say more than its client's. */
    private static Optional<DependencyError.Builder> describe(List<SpanNode> spans, long spanId) {
        List<SpanNode> halves = spans.stream()
                .filter(span -> span.id == spanId)
                .flatMap(span -> Stream.concat(
                        Stream.of(span), Stream.ofNullable(span.parent()).filter(SpanNode::isClient)))
                .filter(span -> span.error)
                .sorted(Comparator.comparing(SpanNode::isClient))
                .toList();
        List<SpanRecord> records =
                halves.stream().flatMap(span -> span.records.stream()).toList();
        return halves.stream()
                .findFirst()
                .map(span -> DependencyError.newBuilder()
                        .setOutcome("error")
                        .setOperation(Escape.truncate(span.operation, TEXT_LENGTH_MAX))
                        .setCode(records.stream()
                                .map(record ->
                                        SpanOutcome.number(record, "http.response.status_code", "http.status_code"))
                                .filter(status -> status > 0)
                                .findFirst()
                                .map(String::valueOf)
                                .orElse(""))
                        .setText(records.stream()
                                .flatMap(record -> messages(record.span()))
                                .filter(text -> !text.isEmpty() && !text.equals("true"))
                                .findFirst()
                                .map(text -> Escape.truncate(text, TEXT_LENGTH_MAX))
                                .orElse("")));
    }

    private static Stream<String> messages(Span span) {
        return Stream.of(
                        Stream.of(span.getStatus().getMessage()),
                        span.getEventsList().stream()
                                .map(event -> Attributes.text(event.getAttributesList(), "exception.message")),
                        Stream.of("error", "error.type").map(key -> Attributes.text(span.getAttributesList(), key)))
                .flatMap(texts -> texts);
    }
}
