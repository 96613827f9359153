package io.gossamer.storage.trace;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.storage.trace.internal.SpanBatch;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each cache, index and grouping must agree with the plain way to the same result. */
final class IngestShortcutsTest {

    private static final List<String> KEYS = List.of(
            "server.address",
            "server.port",
            "url.full",
            "db.system",
            "net.peer.name",
            "peer.service",
            Attributes.REMOTE_SERVICE,
            Attributes.SHARED);
    private static final List<String> VALUES = List.of("", "true", "http://a/1", "http://b/1");
    private static final List<Origin> ORIGINS = List.of(
            Origin.of("web"),
            new Origin(
                    Resource.getDefaultInstance(),
                    "",
                    InstrumentationScope.newBuilder()
                            .setName(Origin.ZIPKIN_SCOPE)
                            .build(),
                    ""));
    private static final List<Span> RESTS = List.of(
            Span.getDefaultInstance(),
            Span.newBuilder().setFlags(1).build(),
            Span.newBuilder().setFlags(2).build(),
            Span.newBuilder()
                    .addEvents(Span.Event.newBuilder().setName("retry"))
                    .build());

    private final Random random = new Random(1);

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private SpanRecord span() {
        EncodedAttribute[] attributes = new EncodedAttribute[random.nextInt(4)];
        Arrays.setAll(
                attributes,
                i -> random.nextInt(40) == 0
                        ? EncodedAttribute.of("user", random.nextLong())
                        : EncodedAttribute.of(any(KEYS), any(VALUES)));
        return new SpanRecord(
                any(ORIGINS),
                new FlatSpan(
                        new TraceId(1, random.nextLong()),
                        7,
                        random.nextInt(2),
                        any(VALUES),
                        random.nextInt(6),
                        1_000,
                        1_000L + random.nextInt(500),
                        attributes,
                        any(RESTS)));
    }

    private List<SpanRecord> spans(int count) {
        return Stream.generate(this::span).limit(count).toList();
    }

    @Test
    void aFlatSpanHasThePeerAndTheRowOfItsMessage() {
        RowTemplate.Cache templates = new RowTemplate.Cache();
        for (SpanRecord flat : spans(10_000)) {
            SpanRecord message = new SpanRecord(flat.origin(), flat.span());
            Row row = new Row(flat, id -> 0, templates);
            Row plain = new Row(message, id -> 0);

            assertThat(Peer.of(flat)).isEqualTo(Peer.of(message));
            assertThat(row.name).isEqualTo(plain.name);
            assertThat(row.flags).isEqualTo(plain.flags);
            assertThat(row.contentHash).isEqualTo(plain.contentHash);
        }
    }

    @Test
    void anIntegerIsEncodedAsProtobufDoes() {
        for (String key : List.of("", "größe", "k".repeat(300))) {
            for (long value : new long[] {0, 127, 128, -1, Long.MIN_VALUE, Long.MAX_VALUE}) {
                assertThat(EncodedAttribute.of(key, value).bytes)
                        .isEqualTo(Attributes.of(key, value).toByteArray());
                assertThat(EncodedAttribute.of(key, value).toMessage()).isEqualTo(Attributes.of(key, value));
            }
        }
    }

    @Test
    void everySpanIsInOneGroupThatDescribesIt() {
        List<SpanRecord> spans = spans(2_000);
        SpanBatch batch = new SpanBatch(spans);
        List<SpanRecord> grouped = new ArrayList<>();
        for (SpanBatch.Group group : batch.groups()) {
            for (SpanRecord span : group.spans()) {
                grouped.add(span);
                assertThat(group.shape().origin()).isSameAs(span.origin());
                assertThat(group.shape().name()).isEqualTo(span.span().getName());
                assertThat(group.shape().kind()).isEqualTo(span.kind());
                assertThat(group.shape().root()).isEqualTo(span.parentId() == 0 && !span.shared());
                assertThat(group.longest().durationNanos()).isGreaterThanOrEqualTo(span.durationNanos());
                if (span.kind() == SpanKind.SPAN_KIND_CLIENT) {
                    assertThat(group.shape().peer()).isEqualTo(Peer.of(span));
                }
            }
        }

        assertThat(grouped.stream().distinct().count())
                .isEqualTo(grouped.size())
                .isEqualTo(spans.size());
        assertThat(batch.groups()).hasSizeLessThan(spans.size() / 2);
        assertThat(batch.withEvents())
                .isEqualTo(spans.stream()
                        .filter(span -> span.span().getEventsCount() > 0)
                        .toList());
    }

    @Test
    void rowsReadTheSameWithAndWithoutSeekPoints() throws Exception {
        SegmentBuilder builder = new SegmentBuilder(0);
        for (int rows : new int[] {1, 640, 641, SegmentBuilder.ROWS_MAX}) {
            List<SpanRecord> spans = spans(rows);
            spans.forEach(span -> builder.add(new Row(span, id -> 0)));
            Segment.Source older = builder.columns()::get;
            Segment.Source seekable = new Segment.Source() {
                @Override
                public ByteBuffer load(int part) {
                    return builder.columns().get(part);
                }

                @Override
                public ByteBuffer seekPoints() {
                    return ByteBuffer.wrap(builder.seekPoints());
                }
            };
            for (Segment.Source source : List.of(older, seekable)) {
                for (int step : new int[] {1, 63, 64, 65, rows}) {
                    for (Segment segment = new Segment(source); segment.next(); ) {
                        if ((segment.row() + 1) % step == 0) {
                            assertThat(segment.span()).isEqualTo(spans.get(segment.row()));
                        }
                    }
                }
            }
            builder.startNext();
        }
    }

    @Test
    void keysOfAnyWidthAreSorted() {
        for (int bits = 0; bits < 63; bits++) {
            long[] keys = random.longs(5L * bits, 0, 1L << bits).toArray();
            long[] expected = Arrays.stream(keys).sorted().toArray();

            assertThat(RadixSort.sorted(keys)).isEqualTo(expected);
        }
    }
}
