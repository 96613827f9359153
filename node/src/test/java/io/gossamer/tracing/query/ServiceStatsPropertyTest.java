package io.gossamer.tracing.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.google.protobuf.util.Timestamps;
import io.gossamer.core.time.TimeRange;
import io.gossamer.proto.RequestStats;
import io.gossamer.proto.ServiceStatsReply;
import io.gossamer.proto.ServiceStatsRequest;
import io.gossamer.proto.ShardRequest;
import io.gossamer.proto.SpanTotals;
import io.gossamer.proto.SpanTotalsRequest;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.StoreLimits;
import io.gossamer.storage.trace.Telemetry;
import io.gossamer.storage.trace.Tier;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.storage.trace.TraceStore;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** After any history, statistics from summaries and from paired spans both equal a count over the spans that the stores hold. */
@Tag("slow")
final class ServiceStatsPropertyTest {
    private static final long MINUTE = TimeRange.MINUTE_NANOS;
    private static final List<String> NODES = List.of("n1", "n2", "n3");

    private record Held(String node, SpanRecord span) {}

    private final Map<String, Path> directories = new HashMap<>();
    private final Map<String, List<SpanRecord>> lastBatch = new HashMap<>();
    private Random random;
    private SummaryMesh mesh;
    private long traces;
    private int evictions;
    private int filesSeen;

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void statisticsEqualABruteForceCount(long seed, @TempDir Path directory) throws Exception {
        random = new Random(seed);
        try (SummaryMesh opened = new SummaryMesh(directory)) {
            mesh = opened;
            NODES.forEach(node -> directories.put(node, directory.resolve(node)));
            for (int step = 0; step < 400; step++) {
                change(NODES.get(random.nextInt(3)), directory.resolve("crash-" + step));
                if (step % 8 == 7) {
                    check("seed " + seed + ", step " + step);
                }
            }
            checkMerging();
        }
        assertThat(evictions).as("evictions").isPositive();
        assertThat(filesSeen).as("summary files").isPositive();
    }

    private void change(String node, Path spare) throws Exception {
        TraceStore store = mesh.stores.get(node);
        List<SpanRecord> last = lastBatch.getOrDefault(node, List.of());
        int choice = random.nextInt(100);
        if (choice < 72) {
            List<SpanRecord> batch =
                    Stream.generate(this::span).limit(1 + random.nextInt(30)).toList();
            store.appendSpans(batch);
            lastBatch.put(node, batch);
            if (random.nextInt(5) > 0) {
                // Seals the segment.
                mesh.storeMillis += Duration.ofMinutes(11).toMillis();
                store.maintain(StoreLimits.DEFAULT);
            }
        } else if (choice < 76) {
            store.appendSpans(last);
        } else if (choice < 80) {
            store.keep(last.stream().map(SpanRecord::traceId).toList());
            mesh.stores
                    .get(NODES.get((NODES.indexOf(node) + 1) % 3))
                    .append(
                            Tier.KEPT,
                            last.stream()
                                    .map(span -> new SpanRecord(span.origin().withNode(node), span.span()))
                                    .toList(),
                            duplicate -> {});
        } else if (choice < 91) {
            store.summaries().update();
        } else if (choice < 94) {
            long before = store.usage().spans();
            StoreLimits usual = StoreLimits.DEFAULT;
            store.maintain(new StoreLimits(
                    Duration.ofHours(12 + random.nextInt(12)),
                    usual.keptRetention(),
                    usual.diskBytes(),
                    usual.freeBytesMin(),
                    usual.seriesMax()));
            evictions += store.usage().spans() < before ? 1 : 0;
        } else {
            restart(node, choice < 97 ? spare : directories.get(node));
        }
    }

    /** A copy of the files of an open store is what a crash leaves. Summary files are then lost, cut short, zeroed or intact. */
    private void restart(String node, Path next) throws Exception {
        Path previous = directories.put(node, next);
        while (!next.equals(previous) && !copy(previous, next)) {
            next = Path.of(next + "-again");
            directories.put(node, next);
        }
        mesh.stores.get(node).close();
        for (Path file : list(next.resolve("summaries"))) {
            filesSeen++;
            byte[] bytes = Files.readAllBytes(file);
            switch (random.nextInt(5)) {
                case 0 -> Files.delete(file);
                case 1 -> Files.write(file, Arrays.copyOf(bytes, random.nextInt(Math.max(1, bytes.length))));
                case 2 -> Files.write(file, new byte[bytes.length]);
                default -> {}
            }
        }
        mesh.open(node, next);
        // The store recognizes repeats only of its newest segment after a restart.
        lastBatch.remove(node);
    }

    /** False if a compaction changed the files meanwhile. */
    private static boolean copy(Path from, Path to) throws IOException {
        Map<Path, Long> before = sizes(from);
        try {
            Files.createDirectories(to.resolve("summaries"));
            for (Path file : before.keySet()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        } catch (NoSuchFileException compacted) {
            return false;
        }
        return before.equals(sizes(from));
    }

    private static Map<Path, Long> sizes(Path store) throws IOException {
        return Stream.concat(list(store).stream(), list(store.resolve("summaries")).stream())
                .filter(file -> !Files.isDirectory(file))
                .collect(Collectors.toMap(file -> file, file -> file.toFile().length()));
    }

    private static List<Path> list(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.sorted().toList();
        }
    }

    /** Spans arrive in any order of time, and many start on the edge of a minute. */
    private SpanRecord span() {
        long start = TestSpan.BASE_NANOS
                + random.nextInt(20) * MINUTE
                + List.of(0L, -1L, random.nextLong(MINUTE)).get(random.nextInt(3));
        return new TestSpan(
                        ++traces,
                        2,
                        random.nextInt(3) == 0 ? 0 : 1,
                        "s" + random.nextInt(3),
                        SpanKind.forNumber(random.nextInt(6)))
                .named("op" + random.nextInt(4))
                .at(start, (long) Math.pow(10, 4 + 7 * random.nextDouble()))
                .failed(random.nextInt(6) == 0)
                .with("server.address", "host" + random.nextInt(2))
                .resource("deployment.environment.name", random.nextBoolean() ? "production" : "staging")
                .resource("service.version", "v" + random.nextInt(2))
                .build();
    }

    private void check(String when) throws Exception {

        long from = TestSpan.BASE_NANOS + (random.nextInt(12) - 1) * MINUTE + random.nextInt(3) - 1;
        long to = from + (1 + random.nextInt(14)) * MINUTE;
        ServiceStatsRequest.Builder request = ServiceStatsRequest.newBuilder()
                .setStart(Timestamps.fromNanos(from))
                .setEnd(Timestamps.fromNanos(to))
                .setService(random.nextBoolean() ? "" : "S" + random.nextInt(3))
                .setEnvironment(random.nextInt(3) == 0 ? "staging" : "")
                .setVersion(random.nextInt(4) == 0 ? "v1" : "");
        List<Held> inMinutes = held().stream()
                .filter(held -> minute(held) >= from / MINUTE && minute(held) * MINUTE < to)
                .filter(held -> request.getService().isEmpty()
                        || request.getService().equalsIgnoreCase(held.span().service()))
                .filter(held -> has(held, "deployment.environment.name", request.getEnvironment()))
                .filter(held -> has(held, "service.version", request.getVersion()))
                .toList();
        boolean one = !request.getService().isEmpty();
        for (int pairedSpansMax : List.of(0, 1_000_000)) {
            ServiceStatsReply reply = mesh.stats(request, pairedSpansMax);
            List<Held> matching = inMinutes.stream()
                    .filter(held -> pairedSpansMax == 0
                            || new TimeRange(from, to).contains(held.span().startNanos()))
                    .toList();
            List<Held> requests = matching.stream()
                    .filter(held -> held.span().parentId() == 0
                            || Set.of(SpanKind.SPAN_KIND_SERVER, SpanKind.SPAN_KIND_CONSUMER)
                                    .contains(held.span().kind()))
                    .toList();
            long step = reply.getStepSeconds();
            String what = when + ", pairing up to " + pairedSpansMax + ", " + request;
            assertThat(reply.getCoverage().getMissingList()).as(what).isEmpty();
            assertThat(reply.getCoverage().getWarningsList()).as(what).isEmpty();
            compare(
                    what,
                    reply.getServicesList(),
                    RequestStats::getService,
                    requests,
                    held -> held.span().service());
            compare(
                    what,
                    reply.getOperationsList(),
                    RequestStats::getOperation,
                    one ? matching : List.of(),
                    held -> held.span().span().getName());
            compare(
                    what,
                    reply.getSeriesList(),
                    row -> "" + row.getStart().getSeconds(),
                    one ? requests : List.of(),
                    held -> "" + held.span().startNanos() / 1_000_000_000 / step * step);
        }
    }

    private List<Held> held() throws Exception {
        List<Held> all = new ArrayList<>();
        for (String node : NODES) {
            TraceStore.Page page = mesh.stores.get(node).read(Tier.RECENT, 0, 10_000);
            for (; !page.records().isEmpty(); page = mesh.stores.get(node).read(Tier.RECENT, page.next(), 10_000)) {
                for (Telemetry record : page.records()) {
                    all.add(new Held(node, (SpanRecord) record));
                }
            }
        }
        return all;
    }

    private static long minute(Held held) {
        return held.span().startNanos() / MINUTE;
    }

    private static boolean has(Held held, String key, String value) {
        return value.isEmpty()
                || Attributes.text(held.span().origin().resource().getAttributesList(), key)
                        .equals(value);
    }

    private static void compare(
            String what,
            List<RequestStats> rows,
            Function<RequestStats, String> rowKey,
            List<Held> spans,
            Function<Held, String> spanKey) {
        Map<String, List<Held>> expected =
                spans.stream().collect(Collectors.groupingBy(spanKey, TreeMap::new, Collectors.toList()));
        assertThat(rows.stream().map(rowKey)).as(what).containsExactlyInAnyOrderElementsOf(expected.keySet());
        for (RequestStats row : rows) {
            List<Held> group = expected.get(rowKey.apply(row));
            List<SpanRecord> sorted = group.stream()
                    .map(Held::span)
                    .sorted(Comparator.comparingLong(SpanRecord::durationNanos).thenComparing(SpanRecord::traceId))
                    .toList();
            List<TraceId> failed = sorted.stream()
                    .filter(SpanRecord::error)
                    .map(SpanRecord::traceId)
                    .sorted()
                    .toList();
            SpanRecord slowest = sorted.get(sorted.size() - 1);
            assertThat(List.<Object>of(
                            row.getCount(),
                            row.getErrors(),
                            row.getMaxSeconds(),
                            row.getSlowestTraceId(),
                            row.getErrorTraceId()))
                    .as(what)
                    .containsExactly(
                            (long) sorted.size(),
                            (long) failed.size(),
                            slowest.durationNanos() / 1e9,
                            slowest.traceId().toString(),
                            failed.isEmpty()
                                    ? ""
                                    : failed.get(failed.size() - 1).toString());
            Map.of(0.5, row.getP50Seconds(), 0.95, row.getP95Seconds(), 0.99, row.getP99Seconds())
                    .forEach((share, seconds) -> assertThat(seconds)
                            .as(what)
                            .isCloseTo(
                                    sorted.get((int) Math.ceil(share * sorted.size()) - 1)
                                                    .durationNanos()
                                            / 1e9,
                                    withinPercentage(3.2)));
            if (!row.hasStart()) {
                assertThat(row.getNodesList())
                        .as(what)
                        .isEqualTo(group.stream()
                                .map(Held::node)
                                .distinct()
                                .sorted()
                                .toList());
            }
        }
    }

    private void checkMerging() {

        for (SpanTotalsRequest.Builder view : List.of(
                SpanTotalsRequest.newBuilder().setCalls(true),
                SpanTotalsRequest.newBuilder().setService("s1"))) {
            ShardRequest request = TimeRange.ALL.request().setTotals(view).build();
            List<SpanTotals> parts = NODES.stream()
                    .map(node -> Totals.from(
                            node,
                            mesh.ask(Set.of(node), request).answers().get(node).getTotals()))
                    .toList();
            SpanTotals merged = Totals.merge(Totals.merge(parts.get(0), parts.get(1)), parts.get(2));
            assertThat(merged).isEqualTo(Totals.merge(parts.get(1), Totals.merge(parts.get(2), parts.get(0))));
            assertThat(spans(merged))
                    .isPositive()
                    .isEqualTo(parts.stream()
                            .mapToLong(ServiceStatsPropertyTest::spans)
                            .sum());
        }
    }

    private static long spans(SpanTotals totals) {
        return totals.getRowsList().stream()
                .mapToLong(row -> RequestTally.of(row).count())
                .sum();
    }
}
