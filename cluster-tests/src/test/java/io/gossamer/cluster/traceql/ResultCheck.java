package io.gossamer.cluster.traceql;

import static io.gossamer.cluster.traceql.ModelSpan.MINUTE;
import static io.gossamer.cluster.traceql.ModelSpan.pick;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.google.common.collect.Lists;
import com.google.protobuf.util.Timestamps;
import io.gossamer.cluster.traceql.RandomQueries.Condition;
import io.gossamer.cluster.traceql.RandomQueries.Field;
import io.gossamer.cluster.traceql.RandomQueries.Search;
import io.gossamer.proto.ShardRequest;
import io.gossamer.proto.TraceQlComparison;
import io.gossamer.proto.TraceQlMatch;
import io.gossamer.proto.TraceQlReply;
import io.gossamer.proto.TraceQlRequest;
import io.gossamer.proto.TraceQlSeries;
import io.gossamer.proto.TraceQlValue;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.StoreLimits;
import io.gossamer.storage.trace.Tier;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.storage.trace.TraceStore;
import io.gossamer.telemetry.query.Shards;
import io.gossamer.tracing.query.LocalShard;
import io.gossamer.tracing.query.TraceQlQueries;
import io.gossamer.tracing.query.TraceQueries;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs random queries on three real stores, joined by direct calls, and compares each result with the brute-force one. */
final class ResultCheck implements Shards, AutoCloseable {
    private final Map<String, TraceStore> stores = new TreeMap<>();
    private final TraceQlQueries queries = new TraceQlQueries(new TraceQueries(this, () -> 0, () -> 0), () -> 0);
    private final List<List<ModelSpan>> traces;
    private final long firstStart;
    private long from;
    private long to;

    ResultCheck(List<List<ModelSpan>> traces, long firstStart) {
        this.traces = traces;
        this.firstStart = firstStart;
    }

    static List<SpanRecord> records(List<List<ModelSpan>> traces, String node) {
        return traces.stream()
                .flatMap(List::stream)
                .filter(span -> span.node.equals(node))
                .map(ModelSpan::record)
                .toList();
    }

    /** Adds a node whose store has its spans already. */
    TraceStore open(String node, Path directory) throws Exception {
        TraceStore store = TraceStore.open(directory, StoreLimits.DEFAULT, System::currentTimeMillis);
        stores.put(node, store);
        return store;
    }

    /** Adds a node with two sealed segments and an open one, kept copies of its own, and second copies for n3. */
    void write(String node, Path directory) throws Exception {
        List<SpanRecord> records = records(traces, node);
        for (int part = 0; part < 3; part++) {
            TraceStore store = open(node, directory);
            store.appendSpans(records.subList(part * records.size() / 3, (part + 1) * records.size() / 3));
            if (part < 2) {
                store.close();
            } else {
                store.keep(List.of(new TraceId(0, 1), new TraceId(0, 2)));
                List<SpanRecord> copies = records(traces.subList(0, 5), "n3").stream()
                        .map(span -> new SpanRecord(span.origin().withNode("n3"), span.span()))
                        .toList();
                store.append(Tier.KEPT, copies, duplicate -> {});
            }
        }
    }

    void run(long firstSeed, int count) {
        int withResults = 0;
        for (long seed = firstSeed; seed < firstSeed + count; seed++) {
            Random random = new Random(new Random(seed).nextLong());
            from = firstStart + random.nextInt(20) * MINUTE + random.nextInt(2) * 1_000_000L;
            to = from + (1 + random.nextInt(30)) * MINUTE;
            RandomQueries generator = new RandomQueries(random, false);
            Search search = generator.search();
            try {
                switch (random.nextInt(5)) {
                    case 0, 1 -> checkSearch(search, 2 + random.nextInt(30));
                    case 2, 3 -> checkSeries(search, generator, random);
                    default -> checkComparison(search, generator.condition(1));
                }
            } catch (AssertionError | RuntimeException failed) {
                throw new AssertionError("Seed " + seed + ": " + search.text() + "\n" + failed.getMessage(), failed);
            }
            withResults += spans(search).isEmpty() ? 0 : 1;
        }
        assertThat(withResults).as("queries that match a span").isGreaterThan(count / 2);
    }

    private boolean isWithin(ModelSpan span, long margin) {
        return span.start >= from - margin && span.start < to + margin;
    }

    private List<Set<ModelSpan>> sets(Search search, List<ModelSpan> trace) {
        return search
                .sets()
                .apply(trace.stream()
                        .filter(span -> isWithin(span, 10 * MINUTE))
                        .collect(Collectors.toSet()))
                .stream()
                .filter(set -> set.stream().anyMatch(span -> isWithin(span, 0)))
                .toList();
    }

    private List<ModelSpan> spans(Search search) {
        return traces.stream()
                .flatMap(trace -> RandomQueries.union(sets(search, trace)).stream())
                .filter(span -> isWithin(span, 0))
                .toList();
    }

    private TraceQlRequest.Builder request(String query) {
        return TraceQlRequest.newBuilder()
                .setQ(query)
                .setStart(Timestamps.fromNanos(from))
                .setEnd(Timestamps.fromNanos(to));
    }

    private TraceQlReply ask(TraceQlRequest.Builder request) {
        TraceQlReply reply = queries.run(request.build());
        assertThat(reply.getCoverage().getMissingList()).isEmpty();
        assertThat(reply.getCoverage().getWarningsList()).allMatch(warning -> warning.contains("in some spans"));
        return reply;
    }

    private void checkSearch(Search search, int pageSize) {
        List<String> expected = traces.stream()
                .filter(trace -> !sets(search, trace).isEmpty())
                .sorted(Comparator.comparingLong(trace ->
                        -trace.stream().mapToLong(span -> span.start).min().orElseThrow()))
                .map(trace -> describe(
                        trace.get(0).traceId,
                        sets(search, trace).stream().map(set -> set.stream().map(span -> span.id))))
                .toList();
        List<String> found = new ArrayList<>();
        TraceQlRequest.Builder request =
                request(search.text()).setLimit(pageSize).setSpansPerSet(100);
        do {
            TraceQlReply page = ask(request);
            for (TraceQlMatch match : page.getTracesList()) {
                found.add(describe(
                        Long.parseLong(match.getSummary().getTraceId(), 16),
                        match.getSpanSetsList().stream()
                                .map(set -> set.getSpansList().stream()
                                        .map(span -> Long.parseLong(span.getSpanId(), 16)))));
            }
            request.setPageToken(page.getNextPageToken());
        } while (!request.getPageToken().isEmpty());
        assertThat(found).isEqualTo(expected);
    }

    private static String describe(long trace, Stream<Stream<Long>> sets) {
        return trace + " "
                + sets.map(set -> set.sorted().toList().toString()).sorted().toList();
    }

    private void checkSeries(Search search, RandomQueries generator, Random random) {
        String function = pick(random, List.of("rate", "count", "sum", "min", "max", "avg", "quantile", "histogram"));
        boolean counts = function.equals("rate") || function.equals("count");
        Field field = counts ? new Field("", span -> 1) : generator.numberField();
        double unit = field.text().equals("duration") ? 1e9 : 1;
        List<Field> by =
                Stream.generate(generator::groupField).limit(random.nextInt(3)).toList();
        long step = pick(random, List.of(1, 7, 60)) * MINUTE;
        Map<String, List<ModelSpan>> groups = new HashMap<>();
        for (ModelSpan span : spans(search)) {
            if (field.read().apply(span) instanceof Number value) {
                List<List<String>> choices = new ArrayList<>(by.stream()
                        .map(key -> RandomQueries.groups(key.read().apply(span)))
                        .toList());
                if (function.equals("histogram") || function.equals("quantile")) {
                    choices.add(List.of(
                            Double.toString(function.equals("quantile") ? 0.75 : bucket(value.doubleValue()) / unit)));
                }
                for (List<String> labels : Lists.cartesianProduct(choices)) {
                    groups.computeIfAbsent(labels + " " + span.start / step * step, key -> new ArrayList<>())
                            .add(span);
                }
            }
        }
        String metric = (function.equals("rate") ? "rate(" : function + "_over_time(")
                + field.text()
                + (function.equals("quantile") ? ", .75)" : ")")
                + (by.isEmpty() ? "" : by.stream().map(Field::text).collect(Collectors.joining(", ", " by (", ")")));
        for (TraceQlSeries series : ask(request(search.text() + " | " + metric)
                        .setStepSeconds(step / 1e9)
                        .setExemplars(10_000))
                .getSeriesList()) {
            List<String> labels =
                    series.getLabelsList().stream().map(ResultCheck::label).toList();
            for (TraceQlSeries.Point point : series.getPointsList()) {
                long start = Timestamps.toNanos(point.getTime());
                List<ModelSpan> spans = Objects.requireNonNullElse(groups.remove(labels + " " + start), List.of());
                double[] values = RandomQueries.numbers(spans, field);
                double expected = switch (function) {
                    case "rate" -> values.length * 1e9 / (Math.min(to, start + step) - Math.max(from, start));
                    case "count", "histogram" -> values.length;
                    case "quantile" -> values[(int) Math.ceil(0.75 * values.length) - 1] / unit;
                    default ->
                        RandomQueries.reduce(function, Arrays.stream(values).summaryStatistics()) / unit;
                };
                assertThat(point.getValue())
                        .as("%s %s", metric, labels)
                        .isCloseTo(
                                expected, within(Math.abs(expected) * (function.equals("quantile") ? 0.016 : 1e-12)));
                assertThat(series.getExemplarsList().stream()
                                .filter(exemplar -> Timestamps.toNanos(exemplar.getTime()) / step == start / step))
                        .hasSize(Math.min(1, spans.size()))
                        .allMatch(exemplar -> spans.stream()
                                .anyMatch(span -> span.traceId == Long.parseLong(exemplar.getTraceId(), 16)));
            }
        }
        assertThat(groups.keySet()).as("points missing from %s", metric).isEmpty();
    }

    private static String label(TraceQlValue label) {
        return label.getType().equals("float")
                ? Double.toString(Double.parseDouble(label.getText()))
                : label.getType().equals("string") ? label.getLiteral() : label.getText();
    }

    private static double bucket(double value) {
        double bound = 0.25;
        while (bound < value) {
            bound *= 2;
        }
        return value <= 0 ? 0 : bound;
    }

    private void checkComparison(Search search, Condition selection) {
        long until = from + 10 * MINUTE;
        Map<String, Long> expected = new TreeMap<>();
        for (ModelSpan span : spans(search)) {
            String group = selection.test().test(span) && span.start < until ? "selection" : "baseline";
            List<String> values = new ArrayList<>(List.of(
                    "",
                    "name=" + RandomQueries.literal(span.name),
                    "kind=" + span.kind,
                    "status=" + span.status,
                    "span:node=\"" + span.node + '"',
                    "resource.service.name=\"" + span.service + '"',
                    "instrumentation:name=\"library\""));
            span.events.forEach(event -> values.add("event:name=\"exception\""));
            Map.of(
                            "span",
                            List.of(span.attributes),
                            "resource",
                            List.of(span.resource),
                            "instrumentation",
                            List.of(span.scope),
                            "event",
                            span.events,
                            "link",
                            span.links)
                    .forEach((scope, maps) -> maps.forEach(map -> map.forEach((key, value) -> RandomQueries.elements(
                                    value)
                            .forEach(element -> values.add(scope + "." + (key.contains(" ") ? '"' + key + '"' : key)
                                    + "=" + RandomQueries.literal(element))))));
            values.stream().distinct().forEach(value -> expected.merge(group + " " + value, 1L, Long::sum));
        }
        TraceQlComparison comparison = ask(request(
                        search.text() + " | compare({" + selection.text() + "}, 100, " + from + ", " + until + ")"))
                .getComparison();
        Map<String, Long> found =
                new TreeMap<>(Map.of("selection ", comparison.getSelection(), "baseline ", comparison.getBaseline()));
        for (TraceQlComparison.Field field : comparison.getFieldsList()) {
            for (TraceQlComparison.Value value : field.getValuesList()) {
                found.put(
                        "selection " + field.getField() + "=" + value.getValue().getLiteral(), value.getSelection());
                found.put(
                        "baseline " + field.getField() + "=" + value.getValue().getLiteral(), value.getBaseline());
            }
        }
        found.values().removeIf(count -> count == 0);
        assertThat(found).as("compare({%s})", selection.text()).isEqualTo(expected);
    }

    @Override
    public Set<String> nodes() {
        return stores.keySet();
    }

    @Override
    public Replies ask(Set<String> nodes, ShardRequest request) {
        Replies replies = new Replies(new HashMap<>(), Map.of());
        nodes.forEach(node -> replies.answers()
                .put(
                        node,
                        new LocalShard(() -> Optional.ofNullable(stores.get(node)), minute -> List.of(), () -> node)
                                .read(request)));
        return replies;
    }

    @Override
    public void close() {
        stores.values().forEach(TraceStore::close);
    }
}
