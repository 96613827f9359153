package io.gossamer.storage.trace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import com.google.protobuf.ByteString;
import io.gossamer.storage.database.TableFiles;
import io.gossamer.time.Clock;
import io.gossamer.wire.internal.ByteSink;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.metrics.v1.Gauge;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.trace.v1.Span;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clock steps, damaged files and noisy neighbours. */
@Tag("slow")
class TraceStoreFaultsTest {
    private static final long START_MILLIS = 1_800_000_000_000L;
    private static final StoreLimits LIMITS = new StoreLimits(Duration.ofDays(3), Duration.ofDays(30), 32 << 20, 0, 10);

    @TempDir
    Path root;

    private final Random random = new Random(1);
    private long elapsedMillis;
    private long stepMillis;
    private TraceStore store;

    private final Clock clock = new Clock() {
        @Override
        public long monotonicNanos() {
            return elapsedMillis * 1_000_000;
        }

        @Override
        public long wallNanos() {
            return (START_MILLIS + elapsedMillis + stepMillis) * 1_000_000;
        }
    };

    @BeforeEach
    void open() throws Exception {
        store = TraceStore.open(root.resolve("traces"), LIMITS, clock);
    }

    @AfterEach
    void close() {
        store.close();
    }

    private void run(Duration time) throws Exception {
        store.maintain(LIMITS);
        elapsedMillis += time.toMillis();
        store.maintain(LIMITS);
    }

    private static TraceId id(long trace) {
        return new TraceId(0, trace);
    }

    private SpanRecord span(String service, long trace, String name, int noiseBytes) {
        byte[] noise = new byte[noiseBytes];
        random.nextBytes(noise);
        return new SpanRecord(
                Origin.of(service),
                Span.newBuilder()
                        .setTraceId(id(trace).bytes())
                        .setSpanId(Ids.toBytes(trace))
                        .setName(name)
                        .setStartTimeUnixNano(START_MILLIS * 1_000_000)
                        .setEndTimeUnixNano(START_MILLIS * 1_000_000 + 1)
                        .addAttributes(Attributes.of(
                                "noise",
                                AnyValue.newBuilder()
                                        .setBytesValue(ByteString.copyFrom(noise))
                                        .build()))
                        .build());
    }

    private void add(String service, long trace) throws Exception {
        store.appendSpans(List.of(span(service, trace, "op", 0)));
    }

    /** One point, as release 0.3 stored it. */
    private void oldGauge() throws Exception {
        Metric metric = Metric.newBuilder()
                .setName("queue")
                .setGauge(Gauge.getDefaultInstance())
                .build();
        int hour = (int) (START_MILLIS / 3_600_000);
        TraceDatabase database = store.database;
        database.put(
                database.metrics,
                MetricStore.seriesKey(1),
                new ByteSink()
                        .varint(hour)
                        .bytes(metric.toByteArray())
                        .bytes(new byte[0])
                        .bytes(Origin.of("shop").encode())
                        .toArray());
        database.put(
                database.metrics,
                MetricStore.pointKey(hour, 1, 0),
                NumberDataPoint.newBuilder()
                        .setTimeUnixNano(START_MILLIS * 1_000_000)
                        .setAsInt(1)
                        .build()
                        .toByteArray());
    }

    private List<MetricSample> oldPoints() throws Exception {
        List<MetricSample> points = new ArrayList<>();
        store.metricSamples(0, points::addAll);
        return points;
    }

    @Test
    void aClockStepDeletesNothingAndDelaysNoExpiry() throws Exception {
        add("shop", 1);
        add("shop", 2);
        store.keep(List.of(id(2)));
        oldGauge();
        for (int days : new int[] {40, -40}) {
            stepMillis = Duration.ofDays(days).toMillis();
            run(Duration.ofSeconds(10));
            add("shop", 100 + days);
            close();
            open();
            run(Duration.ofSeconds(10));
            stepMillis = 0;
            run(Duration.ofSeconds(10));
        }
        add("shop", 3);
        run(Duration.ofHours(2));
        List<TraceId> all = List.of(id(1), id(2), id(3), id(60), id(140));
        assertThat(store.get(all)).hasSize(5);
        assertThat(oldPoints()).hasSize(1);

        run(Duration.ofDays(3));
        assertThat(store.get(all)).containsOnlyKeys(id(2));
        assertThat(oldPoints()).isEmpty();
        assertThat(new MetricStore(store.database).seriesIds()).isEmpty();
    }

    @Test
    void aClockThatStaysAheadIsFollowedAfterAnHour() throws Exception {
        add("shop", 1);
        run(Duration.ofMinutes(20));
        stepMillis = Duration.ofDays(4).toMillis();
        add("shop", 2);
        run(Duration.ofMinutes(59));
        assertThat(store.get(List.of(id(1), id(2)))).hasSize(2);
        run(Duration.ofMinutes(2));
        assertThat(store.get(List.of(id(1), id(2)))).containsOnlyKeys(id(2));
    }

    /** Three table files of 100 traces each, an open segment, a pin and a metric. */
    private void fill() throws Exception {
        store.setPinned(id(7), true);
        oldGauge();
        for (int trace = 1; trace <= 310; trace++) {
            store.appendSpans(List.of(span("shop", trace, "op", 1_000)));
            if (trace % 100 == 0) {
                run(Duration.ofMinutes(61));
            }
        }
    }

    private int found() throws Exception {
        return store.get(LongStream.rangeClosed(1, 310)
                        .mapToObj(TraceStoreFaultsTest::id)
                        .toList())
                .size();
    }

    private static void copy(Path from, Path to) throws Exception {
        Files.createDirectories(to);
        try (Stream<Path> files = Files.list(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(file.getFileName()));
            }
        }
    }

    @Test
    void anyOneDamagedFileCostsOnlyItsOwnRecords() throws Exception {
        fill();
        close();
        List<Path> tables = TableFiles.list(root.resolve("traces"));
        assertThat(tables).hasSizeGreaterThan(4);
        for (Path table : tables) {
            for (boolean delete : List.of(false, true)) {
                Path copy = root.resolve(table.getFileName() + "-" + delete).resolve("traces");
                copy(root.resolve("traces"), copy);
                String family = TableFiles.family(table);
                Files.delete(copy.resolve(table.getFileName()));
                if (!delete) {
                    Files.write(
                            copy.resolve(table.getFileName()),
                            Arrays.copyOf(Files.readAllBytes(table), (int) Files.size(table) / 2));
                }
                store = TraceStore.open(copy, LIMITS, clock);
                assertThat(found())
                        .as(family)
                        .isGreaterThanOrEqualTo(family.equals("recent") ? 210 : family.equals("journal") ? 300 : 310);
                assertThat(store.pinned()).containsExactly(id(7));
                assertThat(oldPoints()).hasSize(family.equals("metrics") ? 0 : 1);
                assertThat(store.damage().orElseThrow()).contains("rebuilt with " + found() + " spans");
                add("shop", 999);
                assertThat(store.contains(id(999))).isTrue();
                close();
            }
        }
    }

    @Test
    void damageFoundByAQueryIsRepairedWithTheUnflushedRecords() throws Exception {
        fill();
        store.sync();
        Path crashed = root.resolve("crashed/traces");
        copy(root.resolve("traces"), crashed);
        close();
        Path table = TableFiles.list(crashed).stream()
                .filter(file -> TableFiles.family(file).equals("recent"))
                .findFirst()
                .orElseThrow();
        byte[] bytes = Files.readAllBytes(table);
        bytes[bytes.length / 2] ^= 1;
        Files.write(table, bytes);
        Path unopened = root.resolve("unopened/traces");
        copy(crashed, unopened);
        Files.write(unopened.resolve(table.getFileName()), new byte[10]);

        store = TraceStore.open(crashed, LIMITS, clock);
        assertThatThrownBy(this::found).hasMessageContaining("checksum");
        assertThat(store.hasFailed()).isTrue();
        close();
        for (Path directory : List.of(crashed, unopened)) {
            store = TraceStore.open(directory, LIMITS, clock);
            assertThat(found()).isEqualTo(210);
            assertThat(store.contains(id(310))).isTrue();
            close();
        }
    }

    @Test
    void aFloodEvictsOnlyItsOwnRecordsAndMovedOnesStillExpire() throws Exception {
        add("quiet", 1);
        add("quiet", 2);
        store.keep(List.of(id(2)));
        long position = store.read(Tier.RECENT, 0, 10).next();
        run(Duration.ofDays(2));
        for (int trace = 10; trace < 600; trace++) {
            store.appendSpans(List.of(span("noisy", trace, "op", 100_000)));
            store.keep(List.of(id(trace)));
            for (TraceStore.Page page = store.read(Tier.RECENT, position, 100);
                    page.next() != position;
                    page = store.read(Tier.RECENT, position, 100)) {
                assertThat(page.records()).allMatch(record -> record.service().equals("noisy"));
                position = page.next();
            }
        }
        close();
        open();
        assertThat(store.usage().diskBytes()).isLessThanOrEqualTo(LIMITS.diskBytes());
        assertThat(store.get(List.of(id(1), id(2), id(10), id(599)))).containsOnlyKeys(id(1), id(2), id(599));
        assertThat(store.records(Tier.KEPT, List.of(id(2)), false)).hasSize(1);
        assertThat(store.usageByService(Tier.RECENT, 10))
                .extracting(ServiceUsage::service, ServiceUsage::oldestMillis)
                .containsExactly(tuple("noisy", START_MILLIS + elapsedMillis), tuple("quiet", START_MILLIS));

        run(Duration.ofHours(25));
        assertThat(store.get(List.of(id(1), id(2), id(599)))).containsOnlyKeys(id(2), id(599));
        run(Duration.ofDays(27));
        assertThat(store.get(List.of(id(2), id(599)))).containsOnlyKeys(id(599));
    }

    @Test
    void aFloodOfNamesLeavesRoomForOthers() throws Exception {
        add("quiet", 1);
        store.appendSpans(IntStream.range(2, 12_000)
                .mapToObj(i -> span("noisy", i, "x".repeat(1_000) + i, 0))
                .toList());
        assertThat(store.names()).hasSizeLessThan(7_000).contains(new SpanName("quiet", "op", ""));
    }

    @Test
    void spansWithOneTimestampAreEachReadOnceByAnExport() throws Exception {
        store.appendSpans(IntStream.rangeClosed(1, 40_000)
                .mapToObj(i -> span("shop", i, "op", 0))
                .toList());
        AtomicLong reads = new AtomicLong();
        Set<Long> seen = new HashSet<>();
        long after = -1;
        for (int page = 0; page < 10; page++) {
            for (SpanPage.Entry<Long> entry :
                    store.earliest(START_MILLIS * 1_000_000, after, Long.MAX_VALUE, 4_000, span -> {
                        reads.incrementAndGet();
                        return span.spanId();
                    })) {
                seen.add(entry.value());
                after = entry.position();
            }
        }
        assertThat(seen.size()).isEqualTo(40_000);
        assertThat(reads).hasValue(40_000);
    }
}
