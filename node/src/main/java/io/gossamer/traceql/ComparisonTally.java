package io.gossamer.traceql;

import io.gossamer.proto.SpanAggregate;
import io.gossamer.proto.TraceQlComparison;
import io.gossamer.proto.TraceQlReply;
import io.gossamer.proto.TraceQlValue;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.SpanView;
import io.gossamer.traceql.Attribute.Scope;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.trace.v1.Span;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Counts the values of every field in a selection of spans and in the rest, the baseline. */
final class ComparisonTally implements Tally {
    private static final int FIELDS_MAX = 2_000;
    /** For each group apart, so that a large baseline cannot crowd out the selection's values. */
    private static final int COUNTED_VALUES_MAX = 1_000;

    private static final int SENT_VALUES_MAX = 200;
    /** Longer texts, such as stack traces, are not compared. */
    private static final int TEXT_LENGTH_MAX = 1_024;

    private static final int PENDING_ORIGINS_MAX = 1_024;
    private static final int BASELINE = 0;
    private static final int SELECTION = 1;
    private static final List<Intrinsic> INTRINSICS =
            List.of(Intrinsic.NAME, Intrinsic.KIND, Intrinsic.STATUS, Intrinsic.NODE);

    /** Counts are pairs of baseline and selection. */
    private static final class Field {
        final String name;
        final long[] spans = new long[2];
        final int[] admitted = new int[2];
        /** A key is a value or, after merging, its description. */
        final Map<Object, long[]> values = new HashMap<>();

        boolean incomplete;

        Field(String name) {
            this.name = name;
        }
    }

    private final Metric.Compare compare;
    private final long bytesMax;
    private final boolean withValues;
    private final Evaluator evaluator = new Evaluator();
    private final Predicate<SpanView> selected;
    /** By expression or, after merging, by name. */
    private final Map<Object, Field> fields = new HashMap<>();
    /** Many spans share a resource, whose attributes are counted once for all of them. */
    private final IdentityHashMap<Origin, long[]> pendingOrigins = new IdentityHashMap<>();

    private final long[] spans = new long[2];
    private long bytes;
    private long uncounted;

    ComparisonTally(Metric.Compare compare, long bytesMax, boolean withValues) {
        this.compare = compare;
        this.bytesMax = bytesMax;
        this.withValues = withValues;
        selected = evaluator.condition(compare.selection());
    }

    @Override
    public void add(SpanView span) {
        boolean inWindow = span.startNanos() >= compare.fromNanos() && span.startNanos() < compare.toNanos();
        int group = inWindow && selected.test(span) ? SELECTION : BASELINE;
        spans[group]++;
        for (Intrinsic intrinsic : INTRINSICS) {
            count(intrinsic, intrinsic.read(span), group, 1);
        }
        count(Scope.SPAN, span.attributes(), group, 1);
        Span details = span.details();
        count(Intrinsic.STATUS_MESSAGE, Values.unlessEmpty(details.getStatus().getMessage()), group, 1);
        if (details.getEventsCount() + details.getLinksCount() > 0) {
            count(Intrinsic.EVENT_NAME, Intrinsic.EVENT_NAME.read(span), group, 1);
            Stream.concat(
                            details.getEventsList().stream()
                                    .flatMap(event -> named(Scope.EVENT, event.getAttributesList())),
                            details.getLinksList().stream()
                                    .flatMap(link -> named(Scope.LINK, link.getAttributesList())))
                    .distinct()
                    .forEach(attribute -> count(attribute, attribute.read(span), group, 1));
        }
        pendingOrigins.computeIfAbsent(span.origin(), origin -> new long[2])[group]++;
        if (pendingOrigins.size() > PENDING_ORIGINS_MAX) {
            countOrigins();
        }
    }

    private static Stream<Attribute> named(Scope scope, List<KeyValue> attributes) {
        return attributes.stream()
                .filter(attribute -> !attribute.getKey().isEmpty())
                .map(attribute -> new Attribute(scope, attribute.getKey()));
    }

    private void countOrigins() {
        pendingOrigins.forEach((origin, counts) -> {
            for (int group = BASELINE; group <= SELECTION; group++) {
                if (counts[group] > 0) {
                    count(Scope.RESOURCE, origin.resource().getAttributesList(), group, counts[group]);
                    count(Scope.INSTRUMENTATION, origin.scope().getAttributesList(), group, counts[group]);
                    count(
                            Intrinsic.SCOPE_NAME,
                            Values.unlessEmpty(origin.scope().getName()),
                            group,
                            counts[group]);
                    count(
                            Intrinsic.SCOPE_VERSION,
                            Values.unlessEmpty(origin.scope().getVersion()),
                            group,
                            counts[group]);
                }
            }
        });
        pendingOrigins.clear();
    }

    private void count(Scope scope, List<KeyValue> attributes, int group, long count) {
        for (KeyValue attribute : attributes) {
            if (!attribute.getKey().isEmpty()) {
                count(new Attribute(scope, attribute.getKey()), Values.of(attribute.getValue()), group, count);
            }
        }
    }

    /** Each distinct element of an array counts as a value. */
    private void count(Expression expression, @Nullable Object value, int group, long count) {
        Field field = value == null ? null : field(expression);
        if (field == null || value == null) {
            return;
        }
        field.spans[group] += count;
        if (withValues && value instanceof List<?> elements) {
            elements.stream().distinct().forEach(element -> count(field, element, group, count));
        } else if (withValues) {
            count(field, value, group, count);
        }
    }

    private void count(Field field, Object value, int group, long count) {
        long[] counts = field.values.get(value);
        if (counts == null) {
            int length = value instanceof String text ? text.length() : 0;
            // The baseline may fill only half of the memory, which leaves room for the selection.
            if (length > TEXT_LENGTH_MAX
                    || field.admitted[group] == COUNTED_VALUES_MAX
                    || bytes > bytesMax / (2 - group)) {
                field.incomplete = true;
                return;
            }
            counts = new long[2];
            field.values.put(value, counts);
            field.admitted[group]++;
            bytes += 128 + 2L * length;
        }
        counts[group] += count;
    }

    private @Nullable Field field(Object key) {
        Field field = fields.get(key);
        if (field == null && fields.size() < FIELDS_MAX) {
            field = new Field(key.toString());
            fields.put(key, field);
        }
        uncounted += field == null ? 1 : 0;
        return field;
    }

    @Override
    public SpanAggregate.Builder partial(boolean withExemplars) {
        countOrigins();
        TraceQlComparison.Builder comparison = totals();
        for (Field field : fields.values()) {
            TraceQlComparison.Field.Builder out = describe(field, mostFrequent(field, SENT_VALUES_MAX));
            comparison.addFields(out.setLowerBounds(out.getMoreValues()));
        }
        return SpanAggregate.newBuilder().setComparison(comparison).setDroppedSpans(uncounted);
    }

    private TraceQlComparison.Builder totals() {
        return TraceQlComparison.newBuilder().setBaseline(spans[BASELINE]).setSelection(spans[SELECTION]);
    }

    /** The most frequent values of the selection, then those of the baseline. */
    private static List<Map.Entry<Object, long[]>> mostFrequent(Field field, int most) {
        Set<Map.Entry<Object, long[]>> top = new LinkedHashSet<>();
        for (int group : new int[] {SELECTION, BASELINE}) {
            field.values.entrySet().stream()
                    .filter(entry -> entry.getValue()[group] > 0)
                    .sorted(Comparator.<Map.Entry<Object, long[]>>comparingLong(entry -> -entry.getValue()[group])
                            .thenComparing(
                                    entry -> entry.getKey() instanceof TraceQlValue value ? value.getText() : ""))
                    .limit(most)
                    .forEach(top::add);
        }
        return new ArrayList<>(top);
    }

    private static TraceQlComparison.Field.Builder describe(Field field, List<Map.Entry<Object, long[]>> values) {
        TraceQlComparison.Field.Builder out = TraceQlComparison.Field.newBuilder()
                .setField(field.name)
                .setBaseline(field.spans[BASELINE])
                .setSelection(field.spans[SELECTION])
                .setMoreValues(field.incomplete || values.size() < field.values.size())
                .setLowerBounds(field.incomplete);
        for (Map.Entry<Object, long[]> entry : values) {
            out.addValuesBuilder()
                    .setValue(
                            entry.getKey() instanceof TraceQlValue described
                                    ? described
                                    : Values.describe(field.name, Type.ANY, entry.getKey()))
                    .setBaseline(entry.getValue()[BASELINE])
                    .setSelection(entry.getValue()[SELECTION]);
        }
        return out;
    }

    @Override
    public List<String> warnings() {
        return evaluator.warnings();
    }

    @Override
    public void merge(SpanAggregate partial) {
        uncounted += partial.getDroppedSpans();
        spans[BASELINE] += partial.getComparison().getBaseline();
        spans[SELECTION] += partial.getComparison().getSelection();
        for (TraceQlComparison.Field sent : partial.getComparison().getFieldsList()) {
            Field field = field(sent.getField());
            if (field == null) {
                continue;
            }
            field.spans[BASELINE] += sent.getBaseline();
            field.spans[SELECTION] += sent.getSelection();
            field.incomplete |= sent.getLowerBounds();
            for (TraceQlComparison.Value value : sent.getValuesList()) {
                if (value.getSelection() > 0) {
                    count(field, value.getValue(), SELECTION, value.getSelection());
                }
                if (value.getBaseline() > 0) {
                    count(field, value.getValue(), BASELINE, value.getBaseline());
                }
            }
        }
    }

    @Override
    public void finish(TraceQlReply.Builder reply, int exemplars, Consumer<String> warnings) {
        if (uncounted > 0) {
            warnings.accept("The spans have more than " + FIELDS_MAX
                    + " different fields, so some are missing or counted too low. Narrow the filter.");
        }
        List<TraceQlComparison.Field> ranked = new ArrayList<>();
        for (Field field : fields.values()) {
            List<Map.Entry<Object, long[]>> values = mostFrequent(field, compare.topValues());
            values.sort(Comparator.comparingDouble(entry -> -excess(entry.getValue())));
            double score = values.stream()
                    .mapToDouble(entry -> Math.abs(excess(entry.getValue())))
                    .max()
                    .orElse(0);
            ranked.add(describe(field, values).setScore(score).build());
        }
        ranked.sort(Comparator.comparingDouble(TraceQlComparison.Field::getScore)
                .reversed()
                .thenComparing(field -> field.getField()));
        reply.setType("compare").setComparison(totals().addAllFields(ranked));
    }

    /** A value's share of the selection minus its share of the baseline; zero if either is empty. */
    private double excess(long[] counts) {
        return spans[SELECTION] == 0 || spans[BASELINE] == 0
                ? 0
                : (double) counts[SELECTION] / spans[SELECTION] - (double) counts[BASELINE] / spans[BASELINE];
    }
}
