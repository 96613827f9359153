package io.gossamer.traceql;

import com.google.protobuf.util.Timestamps;
import io.gossamer.proto.TraceQlMatch;
import io.gossamer.proto.TraceQlValue;
import io.gossamer.storage.trace.SpanView;
import io.gossamer.traceql.Expression.Aggregate;
import io.gossamer.traceql.Expression.Binary;
import io.gossamer.traceql.Expression.Literal;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs a query's stages on assembled traces. Not thread-safe. */
public final class TraceMatcher {
    /** Filters also see spans that start this close to the range, so that its edges do not cut traces apart. */
    public static final long CONTEXT_NANOS = 600_000_000_000L;

    /** Never empty. {@code spans} holds indexes into the trace's spans. */
    private record SpanSet(BitSet spans, List<TraceQlValue> fields) {
        SpanSet(BitSet spans) {
            this(spans, List.of());
        }

        SpanSet with(BitSet others, List<TraceQlValue> more) {
            return new SpanSet(
                    others,
                    Stream.concat(fields.stream(), more.stream()).distinct().toList());
        }
    }

    private final Query query;
    private final List<Expression> shownFields;
    private final long from;
    private final long to;
    private final Evaluator evaluator = new Evaluator();

    public TraceMatcher(Query query, long fromNanos, long toNanos) {
        this.query = query;
        shownFields = query.fields().stream()
                .filter(field -> field != Intrinsic.NAME && field != Intrinsic.DURATION)
                .toList();
        from = fromNanos;
        to = toNanos;
    }

    /** About the traces matched so far. */
    public List<String> warnings() {
        return evaluator.warnings();
    }

    /** The resulting sets that have a span in the range, with up to {@code spansPerSet} spans each. */
    public List<TraceQlMatch.SpanSet> match(QueryTrace trace, int spansPerSet) {
        List<TraceQlMatch.SpanSet> described = new ArrayList<>();
        for (SpanSet set : run(trace)) {
            if (set.spans.stream().anyMatch(span -> isWithin(trace.spans.get(span), 0))) {
                TraceQlMatch.SpanSet.Builder out = TraceQlMatch.SpanSet.newBuilder()
                        .setMatched(set.spans.cardinality())
                        .addAllFields(set.fields);
                set.spans.stream().limit(spansPerSet).forEach(span -> out.addSpans(describe(trace.spans.get(span))));
                described.add(out.build());
            }
        }
        return described;
    }

    /** Passes each resulting span that is in the range once. */
    public void forEachSpan(QueryTrace trace, Consumer<SpanView> sink) {
        union(run(trace)).stream()
                .mapToObj(trace.spans::get)
                .filter(span -> isWithin(span, 0))
                .forEach(sink);
    }

    private boolean isWithin(SpanView span, long margin) {
        return !span.timed() || (span.startNanos() >= from - margin && span.startNanos() < to + margin);
    }

    private TraceQlMatch.Span describe(TreeSpan span) {
        TraceQlMatch.Span.Builder out = TraceQlMatch.Span.newBuilder()
                .setSpanId(Intrinsic.hex(span.spanId()))
                .setService(span.service())
                .setName(span.operation())
                .setNode(span.node())
                .setDurationNanos(span.durationNanos())
                .setError(span.error())
                .setSharesId(span.sharesIdWithParent());
        if (span.timed()) {
            out.setStart(Timestamps.fromNanos(span.startNanos()));
        }
        for (Expression field : shownFields) {
            Object value = evaluator.function(field).apply(span);
            Expression scoped =
                    field instanceof Attribute attribute && value != null ? attribute.resolved(span) : field;
            SubRecord record = value == null ? null : SubRecord.ofAllFields(scoped);
            if (record != null) {
                Function<SpanView, @Nullable Object> read = evaluator.function(field)::apply;
                value = Stream.concat(Stream.of(shownOf(record, span)), record.views(span).stream())
                        .map(read)
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElse(null);
            }
            if (value != null) {
                out.addFields(Values.describe(field, value));
            }
        }
        return out.build();
    }

    /** Fields show one event or link, as in Tempo: the last of those that meet the most conditions, and then have the most shown fields. */
    private SpanView shownOf(SubRecord record, SpanView span) {
        List<Expression> conditions = query.conditionsOn(record);
        Comparator<SpanView> fitness = Comparator.<SpanView>comparingLong(view -> conditions.stream()
                        .filter(each -> evaluator.condition(each).test(view))
                        .count())
                .thenComparingLong(view -> shownFields.stream()
                        .filter(field -> field instanceof Attribute attribute && attribute.read(view) != null)
                        .count());
        return record.views(span).stream()
                .reduce((best, next) -> fitness.compare(next, best) >= 0 ? next : best)
                .orElse(span);
    }

    private List<SpanSet> run(QueryTrace trace) {
        BitSet visible = new BitSet();
        for (int span = 0; span < trace.spans.size(); span++) {
            visible.set(span, isWithin(trace.spans.get(span), CONTEXT_NANOS));
        }
        return apply(query.spans, trace, unlessEmpty(new SpanSet(visible)));
    }

    private List<SpanSet> apply(Stage stage, QueryTrace trace, List<SpanSet> input) {
        if (stage instanceof Stage.Pipeline pipeline) {
            List<SpanSet> sets = input;
            for (Stage next : pipeline.stages()) {
                sets = apply(next, trace, sets);
            }
            return sets;
        }
        if (stage instanceof Stage.Coalesce) {
            return unlessEmpty(new SpanSet(union(input)));
        }
        List<SpanSet> output = new ArrayList<>();
        input.forEach(set -> output.addAll(applyToSet(stage, trace, set)));
        return output;
    }

    private List<SpanSet> applyToSet(Stage stage, QueryTrace trace, SpanSet set) {
        if (stage instanceof Stage.Filter filter) {
            Predicate<SpanView> condition = evaluator.condition(filter.condition());
            BitSet matching = new BitSet();
            set.spans.stream()
                    .filter(span -> condition.test(trace.spans.get(span)))
                    .forEach(matching::set);
            return unlessEmpty(new SpanSet(matching, set.fields));
        }
        if (stage instanceof Stage.Combine combine) {
            BitSet left = union(apply(combine.left(), trace, List.of(set)));
            BitSet right = union(apply(combine.right(), trace, List.of(set)));
            if (combine.both() && (left.isEmpty() || right.isEmpty())) {
                return List.of();
            }
            left.or(right);
            return unlessEmpty(new SpanSet(left, set.fields));
        }
        if (stage instanceof Stage.Structural structural) {
            return unlessEmpty(new SpanSet(relate(structural, trace, set), set.fields));
        }
        if (stage instanceof Stage.GroupBy group) {
            Map<@Nullable Object, BitSet> groups = new LinkedHashMap<>();
            set.spans.stream()
                    .forEach(span -> keys(group.key(), trace.spans.get(span))
                            .forEach(key -> groups.computeIfAbsent(key.get(0), first -> new BitSet())
                                    .set(span)));
            List<SpanSet> sets = new ArrayList<>();
            groups.forEach((key, spans) -> sets.add(set.with(
                    spans,
                    List.of(Values.describe(
                            "by(" + group.key() + ")", group.key().type(), key)))));
            return sets;
        }
        if (stage instanceof Stage.Having having) {
            List<TraceQlValue> aggregates = new ArrayList<>();
            List<TreeSpan> spans = set.spans.stream().mapToObj(trace.spans::get).toList();
            return holds(having.condition(), spans, aggregates) ? List.of(set.with(set.spans, aggregates)) : List.of();
        }
        return List.of(set);
    }

    private Set<List<@Nullable Object>> keys(Expression field, SpanView span) {
        List<@Nullable Object> value = new ArrayList<>();
        value.add(evaluator.function(field).apply(span));
        return value.get(0) instanceof List ? SubRecord.split(List.of(field), value, span) : Set.of(value);
    }

    private BitSet relate(Stage.Structural structural, QueryTrace trace, SpanSet set) {
        BitSet left = union(apply(structural.left(), trace, List.of(set)));
        BitSet right = union(apply(structural.right(), trace, List.of(set)));
        BitSet related = trace.related(structural.relation(), left);
        if (structural.mode() == Stage.Mode.NEGATED) {
            right.andNot(related);
            return right;
        }
        right.and(related);
        if (structural.mode() == Stage.Mode.UNION) {
            left.and(trace.related(structural.relation().inverse(), right));
            right.or(left);
        }
        return right;
    }

    private boolean holds(Expression condition, List<TreeSpan> spans, List<TraceQlValue> aggregates) {
        return scalar(condition, spans, aggregates) instanceof Boolean result && result;
    }

    /** Evaluates an expression on a set of spans, and adds the value of each aggregate to a list. */
    private @Nullable Object scalar(Expression expression, List<TreeSpan> spans, List<TraceQlValue> aggregates) {
        if (expression instanceof Aggregate aggregate) {
            Object value = aggregate(aggregate, spans);
            aggregates.add(Values.describe(aggregate, value));
            return value;
        }
        if (expression instanceof Binary binary) {
            Object left = scalar(binary.left(), spans, aggregates);
            Object right = scalar(binary.right(), spans, aggregates);
            return binary.operator().isComparison()
                    ? Values.compare(binary.operator(), left, right)
                    : Values.calculate(binary.operator(), left, right);
        }
        if (expression instanceof Expression.Logical logical) {
            long met = logical.operands().stream()
                    .filter(operand -> holds(operand, spans, aggregates))
                    .count();
            return logical.all() ? met == logical.operands().size() : met > 0;
        }
        return expression instanceof Expression.Not not
                ? (Object) !holds(not.operand(), spans, aggregates)
                : ((Literal) expression).value();
    }

    /** Spans whose value is not a number are left out; nil if that is all of them. */
    private @Nullable Object aggregate(Aggregate aggregate, List<TreeSpan> spans) {
        if (aggregate.operands().isEmpty()) {
            return (long) spans.size();
        }
        Expression argument = aggregate.operands().get(0);
        Object result = null;
        long count = 0;
        for (TreeSpan span : spans) {
            Object value = evaluator.function(argument).apply(span);
            if (value instanceof Number number && Double.isFinite(number.doubleValue())) {
                result = count++ == 0 ? value : fold(aggregate.function(), result, value);
            } else if (value instanceof String) {
                evaluator.noteMistyped(argument, true);
            } else if (value instanceof List) {
                evaluator.noteSeveral(argument);
            }
        }
        return aggregate.function().equals("avg") ? Values.calculate(Operator.DIVIDE, result, count) : result;
    }

    private static @Nullable Object fold(String function, @Nullable Object result, Object value) {
        return switch (function) {
            case "min" -> Values.compare(Operator.LESS, value, result) ? value : result;
            case "max" -> Values.compare(Operator.GREATER, value, result) ? value : result;
            default -> Values.calculate(Operator.PLUS, result, value);
        };
    }

    private static BitSet union(List<SpanSet> sets) {
        BitSet all = new BitSet();
        sets.forEach(set -> all.or(set.spans));
        return all;
    }

    private static List<SpanSet> unlessEmpty(SpanSet set) {
        return set.spans.isEmpty() ? List.of() : List.of(set);
    }
}
