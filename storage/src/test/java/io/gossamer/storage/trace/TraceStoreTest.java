package io.gossamer.storage.trace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Status;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TraceStoreTest {
    private static final long START_MILLIS = 1_800_000_000_000L;
    private static final long START = START_MILLIS * 1_000_000;
    private static final List<Origin> ORIGINS = List.of(Origin.of("Web"), Origin.of("cart"), Origin.of("db"));
    private static final List<String> ZONES = List.of("a", "b", "ab", "a".repeat(200));

    @TempDir
    Path directory;

    private final AtomicLong now = new AtomicLong(START_MILLIS);
    private final Random random = new Random(1);
    private final StoreLimits limits = new StoreLimits(Duration.ofDays(1), Duration.ofDays(10), 32 << 20, 0, 2);
    private TraceStore store;

    @BeforeEach
    void open() throws Exception {
        store = TraceStore.open(directory.resolve("traces"), limits, now::get);
    }

    @AfterEach
    void close() {
        store.close();
    }

    private void reopen() throws Exception {
        close();
        open();
    }

    private void advance(Duration time) throws Exception {
        now.addAndGet(time.toMillis());
        store.maintain(limits);
    }

    private static TraceId id(long trace) {
        return new TraceId(trace % 2, trace);
    }

    private SpanRecord span(long trace) {
        long start = START + random.nextInt(200_000) * 1_000_000L + random.nextInt(2);
        Span.Builder span = Span.newBuilder()
                .setTraceId(id(trace).bytes())
                .setSpanId(Ids.toBytes(random.nextLong()))
                .setParentSpanId(Ids.toBytes(random.nextInt(3)))
                .setName("op" + random.nextInt(5))
                .setKindValue(random.nextInt(8))
                .setStartTimeUnixNano(start)
                .setEndTimeUnixNano(start + random.nextInt(1000) * 1000L)
                .addAttributes(Attributes.of("user", random.nextInt(500)))
                .addAttributes(Attributes.of("zone", ZONES.get(random.nextInt(4))));
        if (random.nextInt(20) == 0) {
            span.setStatus(Status.newBuilder().setCodeValue(2))
                    .addEvents(Span.Event.newBuilder().setName("exception"));
        }
        return new SpanRecord(ORIGINS.get(random.nextInt(3)), span.build());
    }

    /** "zone" is stored by column, "user" has too many values for that, and "late" is in few rows, some of them in an event. */
    @Test
    void scansSeeEveryAttributeAndSkipOnlyRowsThatCannotMatch() throws Exception {
        List<SpanRecord> all = new ArrayList<>();
        for (int i = 0; i < 9_000; i++) {
            SpanRecord plain = span(i + 1);
            Span.Builder span = plain.span().toBuilder().addAttributes(Attributes.of("path", "/" + i));
            if (i % 1_000 == 999) {
                span.addAttributes(Attributes.of("late", "first")).addAttributes(Attributes.of("late", "second"));
            } else if (i == 5_000) {
                span.addEventsBuilder().addAttributes(Attributes.of("late", "first"));
            }
            all.add(new SpanRecord(plain.origin(), span.build()));
        }
        store.appendSpans(all);
        for (int pass = 0; pass < 2; pass++) {
            for (String key : List.of("zone", "user", "path", "late", "absent", "")) {
                Map<TraceId, String> seen = scan(key, scan -> {});
                assertThat(seen).hasSize(all.size());
                all.forEach(span -> assertThat(seen.get(span.traceId()))
                        .isEqualTo(Attributes.text(span.span().getAttributesList(), key)));
            }
            assertThat(scan("path", scan -> scan.requireAttribute("path", List.of("/7", "/8999"), true)))
                    .containsOnlyKeys(id(8), id(9_000));
            assertThat(scan("late", scan -> scan.requireAttribute("late", List.of("first"), false)))
                    .hasSize(9);
            assertThat(scan("late", scan -> scan.requireAttribute("late", List.of("first"), true)))
                    .containsKeys(id(1_000), id(5_001));
            assertThat(scan("user", scan -> scan.requireAttribute("user", List.of("7"), false)))
                    .containsValue("7");
            reopen();
        }
    }

    private Map<TraceId, String> scan(String key, Consumer<SpanScan> narrow) throws Exception {
        Map<TraceId, String> seen = new HashMap<>();
        SpanScan scan = new SpanScan("n1", 0, Long.MAX_VALUE, new SpanScan.Visitor() {
            @Override
            public boolean proceed(long latestStartNanos) {
                return true;
            }

            @Override
            public void visit(SpanView span) {
                var value = span.attribute(key);
                seen.put(span.traceId(), value == null ? "" : Attributes.text(value));
            }
        });
        narrow.accept(scan);
        store.scan(scan);
        return seen;
    }

    @Test
    void queriesEqualBruteForceAcrossSegmentsIndexGroupsAndRestarts() throws Exception {
        List<SpanRecord> all = new ArrayList<>();
        for (int round = 0; round < 70; round++) {
            now.addAndGet(600_000);
            if (round < 68) {
                store.maintain(limits);
            }
            List<SpanRecord> batch = Stream.generate(() -> span(1 + random.nextInt(2000)))
                    .limit(round == 3 ? 5000 : 20)
                    .toList();
            assertThat(store.appendSpans(batch)).isEqualTo(batch.size());
            all.addAll(batch);
        }
        for (int pass = 0; pass < 2; pass++) {
            Map<TraceId, List<SpanRecord>> expected = all.stream().collect(Collectors.groupingBy(SpanRecord::traceId));
            assertThat(store.get(expected.keySet())).isEqualTo(expected);
            for (int i = all.size() - 1; i > 0; i -= 97) {
                TraceId trace = all.get(i).traceId();
                assertThat(store.get(List.of(trace))).isEqualTo(Map.of(trace, expected.get(trace)));
            }

            List<Long> scanned = new ArrayList<>();
            store.scan(0, Long.MAX_VALUE, span -> scanned.add(span.spanId()));
            assertThat(scanned).isEqualTo(all.stream().map(SpanRecord::spanId).toList());
            assertThat(store.spansPerMinute(0, Long.MAX_VALUE))
                    .isEqualTo(all.stream()
                            .collect(Collectors.groupingBy(
                                    span -> span.startNanos() / 60_000_000_000L, Collectors.counting())));
            assertThat(store.names()).hasSize(15);
            reopen();
        }
    }

    @Test
    void duplicatesAreDroppedOnlyWhileTheOriginalIsStored() throws Exception {
        SpanRecord span = span(1);
        SpanRecord part = new SpanRecord(
                span.origin(),
                span.span().toBuilder()
                        .clearStartTimeUnixNano()
                        .clearEndTimeUnixNano()
                        .build());
        assertThat(store.appendSpans(List.of(span, span, part))).isEqualTo(2);
        reopen();
        assertThat(store.appendSpans(List.of(span, part))).isZero();
        assertThat(store.get(List.of(id(1))).get(id(1))).containsExactly(span, part);
        advance(Duration.ofDays(2));
        assertThat(store.names()).isEmpty();
        assertThat(store.appendSpans(List.of(span))).isOne();
    }

    @Test
    void aBatchThatSpansThreeSegmentsIsRecognisedAfterARestart() throws Exception {
        List<SpanRecord> spans = IntStream.rangeClosed(1, 2 * SegmentBuilder.ROWS_MAX + 1)
                .mapToObj(n -> span(n))
                .toList();
        store.appendSpans(spans);
        reopen();
        assertThat(store.appendSpans(spans.subList(SegmentBuilder.ROWS_MAX - 1, spans.size())))
                .isZero();
    }

    @Test
    void keptTracesOutliveRetentionAndPinnedOnesStayUntilUnpinned() throws Exception {
        List<TraceId> ids = List.of(id(1), id(2), id(3));
        store.appendSpans(List.of(span(1), span(2), span(3)));
        store.keep(List.of(id(2)));
        store.setPinned(id(3), true);
        advance(Duration.ofDays(2));
        assertThat(store.get(ids)).containsOnlyKeys(id(2), id(3));
        reopen();
        advance(Duration.ofDays(20));
        advance(Duration.ofDays(20));
        assertThat(store.get(ids)).containsOnlyKeys(id(3));
        store.setPinned(id(3), false);
        advance(Duration.ofDays(20));
        assertThat(store.get(ids)).isEmpty();
    }

    @Test
    void diskBudgetHoldsByDeletingTheOldest() throws Exception {
        byte[] noise = new byte[100_000];
        for (int trace = 1; trace <= 450; trace++) {
            random.nextBytes(noise);
            Span large = span(trace).span().toBuilder()
                    .addAttributes(Attributes.of(
                            "noise",
                            AnyValue.newBuilder()
                                    .setBytesValue(ByteString.copyFrom(noise))
                                    .build()))
                    .build();

            store.appendSpans(List.of(new SpanRecord(ORIGINS.get(0), large)));
            assertThat(store.usage().diskBytes()).isLessThanOrEqualTo(limits.diskBytes());
        }
        assertThat(store.get(List.of(id(1), id(350), id(450)))).containsOnlyKeys(id(350), id(450));
    }

    @Test
    void lowFreeSpaceRefusesWritesUntilItEnds() throws Exception {
        store.maintain(
                new StoreLimits(limits.retention(), limits.keptRetention(), limits.diskBytes(), Long.MAX_VALUE, 2));
        List<SpanRecord> batch = List.of(span(1));
        assertThatThrownBy(() -> store.appendSpans(batch)).hasMessageContaining("disk space");
        store.maintain(limits);
        assertThat(store.appendSpans(batch)).isOne();
    }

    @Test
    void readPositionsSurviveARestartAndReportGaps() throws Exception {
        List<SpanRecord> spans = List.of(span(1), span(2), span(3));
        store.appendSpans(spans);
        long position = store.read(Tier.RECENT, 0, 2).next();
        reopen();
        TraceStore.Page rest = store.read(Tier.RECENT, position, 10);
        assertThat(rest.records()).containsExactly(spans.get(2));
        assertThat(store.remaining(Tier.RECENT, position)).isOne();
        advance(Duration.ofDays(2));
        assertThat(store.read(Tier.RECENT, position, 10).gap()).isTrue();
        assertThat(store.read(Tier.RECENT, rest.next(), 10).gap()).isFalse();
    }

    @Test
    void logsAreFoundByServiceSeverityTextAndTrace() throws Exception {
        LogEntry info = new LogEntry(
                ORIGINS.get(0),
                LogRecord.newBuilder()
                        .setTimeUnixNano(START)
                        .setSeverityNumberValue(9)
                        .setBody(AnyValue.newBuilder().setStringValue("Cache Miss"))
                        .build());
        LogEntry error = new LogEntry(
                ORIGINS.get(1),
                LogRecord.newBuilder()
                        .setObservedTimeUnixNano(START + 1)
                        .setSeverityText("ERROR")
                        .setTraceId(id(1).bytes())
                        .build());
        store.appendLogs(List.of(info, error));
        reopen();
        assertThat(store.logs(LogFilter.ANY, 0, Long.MAX_VALUE, 10)).containsExactly(error, info);
        assertThat(store.logs(new LogFilter("web", 0, "", null), 0, Long.MAX_VALUE, 10))
                .containsExactly(info);
        assertThat(store.logs(new LogFilter("", 13, "", null), 0, Long.MAX_VALUE, 10))
                .containsExactly(error);
        assertThat(store.logs(new LogFilter("", 0, "e miss", null), 0, Long.MAX_VALUE, 10))
                .containsExactly(info);
        assertThat(store.logs(new LogFilter("", 0, "", id(1)), 0, Long.MAX_VALUE, 10))
                .containsExactly(error);
        assertThat(store.get(List.of(id(1)))).isEmpty();
    }

    @Test
    void newerFormatIsRefusedAndALostManifestLosesNoSpan() throws Exception {
        store.appendSpans(List.of(span(1)));
        close();
        Files.writeString(directory.resolve("traces/FORMAT"), "2");
        assertThatThrownBy(this::open).hasMessageContaining("format 2");
        Files.writeString(directory.resolve("traces/FORMAT"), "1");
        Files.writeString(directory.resolve("traces/CURRENT"), "garbage");
        open();
        assertThat(store.usage().spans()).isOne();
        assertThat(directory).isDirectoryContaining("glob:**traces.corrupt-*");
    }
}
