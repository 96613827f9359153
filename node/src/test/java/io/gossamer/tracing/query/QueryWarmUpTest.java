package io.gossamer.tracing.query;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.gossamer.proto.GetTraceReply;
import io.gossamer.proto.GetTraceRequest;
import io.gossamer.proto.SearchTracesReply;
import io.gossamer.proto.ServiceStatsReply;
import io.gossamer.storage.trace.SpanRecord;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class QueryWarmUpTest {
    private final TestSpan span = new TestSpan(1, 1, 0, "web", SpanKind.SPAN_KIND_SERVER)
            .with("url.path", "/a/1", "db.statement", "a=1 or b=\"2");
    private final List<Message> replies = new ArrayList<>();
    private TestMesh mesh;

    @BeforeEach
    void open(@TempDir Path directory) throws Exception {
        mesh = new TestMesh(directory, 2);
    }

    @AfterEach
    void close() {
        mesh.close();
    }

    @Test
    void everyRehearsalFindsTheSpanWithoutAskingTheMesh() throws Exception {
        assertThat(rounds(stored(span), 0)).isEqualTo(QueryWarmUp.ROUNDS_MAX);

        assertThat(replies(GetTraceReply.class)).hasSizeGreaterThan(640).allMatch(reply -> reply.getSpansCount() == 1);
        assertThat(replies(SearchTracesReply.class)).isNotEmpty().allMatch(reply -> reply.getTracesCount() == 1);
        assertThat(replies(ServiceStatsReply.class)).isNotEmpty().allMatch(reply -> reply.getServicesCount() == 1);
        assertThat(mesh.asked).containsExactly("n1");
    }

    @Test
    void aValueThatLaterTracesShareIsSearchedOnlyOnce() throws Exception {
        SpanRecord first = stored(span.with("http.route", "/a"));
        SpanRecord later = new TestSpan(2, 1, 0, "web", SpanKind.SPAN_KIND_SERVER)
                .with("http.route", "/a")
                .build();
        long start = first.startNanos() + 1_000_000;
        mesh.stores
                .get("n1")
                .appendSpans(List.of(new SpanRecord(
                        later.origin(),
                        later.span().toBuilder()
                                .setStartTimeUnixNano(start)
                                .setEndTimeUnixNano(start + 1)
                                .build())));
        rounds(first, 0);

        assertThat(replies(SearchTracesReply.class))
                .extracting(reply -> reply.getTraces(0).getTraceId())
                .containsOnlyOnce(later.traceId().toString());
    }

    @Test
    void slowRoundsEndItEarly() throws Exception {
        assertThat(rounds(stored(span), QueryWarmUp.TIME_MAX.toNanos() / 2)).isEqualTo(2);
    }

    @Test
    void aSpanWithoutATimeIsStillLookedUp() throws Exception {
        rounds(stored(span.at(0, 5)), 0);
        assertThat(replies(GetTraceReply.class)).isNotEmpty();
    }

    @Test
    void aSpanThatHasExpiredEndsItQuietly() {
        assertThat(rounds(span.build(), 0)).isEqualTo(1);
        assertThat(replies).isEmpty();
    }

    private SpanRecord stored(TestSpan sent) throws Exception {
        mesh.stores.get("n1").appendSpans(List.of(sent.build()));
        return sent.build();
    }

    private int rounds(SpanRecord record, long nanosPerRound) {
        AtomicLong now = new AtomicLong();
        QueryWarmUp warmUp = new QueryWarmUp(
                mesh.queries,
                "n1",
                record,
                (id, handler) -> replies.add(handler.apply(
                        GetTraceRequest.newBuilder().setTraceId(id.toString()).build())),
                replies::add,
                () -> now.addAndGet(nanosPerRound));
        int rounds = 1;
        while (warmUp.round()) {
            rounds++;
        }
        return rounds;
    }

    private <T> List<T> replies(Class<T> type) {
        return replies.stream().filter(type::isInstance).map(type::cast).toList();
    }
}
