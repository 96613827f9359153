package io.gossamer.tracing.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.logs.query.LogShard;
import io.gossamer.proto.ShardReply;
import io.gossamer.proto.ShardRequest;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.Ids;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.StoreLimits;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.storage.trace.TraceStore;
import io.gossamer.telemetry.ingest.SkewedLogs;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.trace.v1.Span;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads are bounded in bytes, even when the bytes are in the origins of small records. */
class LargeRecordsTest {
    private static final long NOW = TestMesh.NOW_MILLIS * 1_000_000;
    private static final TraceId TRACE = new TraceId(0, 1);

    private TraceStore store;

    @BeforeEach
    void open(@TempDir Path directory) throws Exception {
        store = TraceStore.open(directory, StoreLimits.DEFAULT, () -> TestMesh.NOW_MILLIS);
    }

    @AfterEach
    void close() {
        store.close();
    }

    private static Origin mebibyteOrigin(int number) {
        Origin small = Origin.of("shop");
        return new Origin(
                small.resource(),
                "",
                small.scope().toBuilder()
                        .addAttributes(Attributes.of("k" + number, "x".repeat(1 << 20)))
                        .build(),
                "");
    }

    private ShardReply read(ShardRequest.Builder request) {
        LocalShard shard = new LocalShard(() -> Optional.of(store), minute -> List.of(), () -> "");
        shard.readLogsWith(new LogShard(() -> "n1", new SkewedLogs(), () -> 0));
        return shard.read(request.setLimit(100).setMaxBytes(2 << 20).build());
    }

    @Test
    void aLogSearchStopsEarlyAndCanBeContinued() throws Exception {
        for (int i = 1; i <= 12; i++) {
            store.appendLogs(List.of(new LogEntry(
                    mebibyteOrigin(i),
                    LogRecord.newBuilder().setTimeUnixNano(NOW - i).build())));
        }
        ShardRequest.Builder request = ShardRequest.newBuilder();
        request.getLogsBuilder().setService("shop");
        ShardReply first = read(request.setToNanos(NOW));
        assertThat(first.getLogsCount()).isEqualTo(8);
        assertThat(first.getTruncated()).isTrue();
        ShardReply rest = read(request.setToNanos(NOW - 8));
        assertThat(rest.getLogsCount()).isEqualTo(4);
        assertThat(rest.getTruncated()).isFalse();
    }

    @Test
    void aLargeTraceIsFetchedInPartAndKeptWhole() throws Exception {
        for (int i = 1; i <= 12; i++) {
            store.appendSpans(List.of(new SpanRecord(
                    mebibyteOrigin(i),
                    Span.newBuilder()
                            .setTraceId(TRACE.bytes())
                            .setSpanId(Ids.toBytes(i))
                            .build())));
        }
        ShardRequest.Builder request = ShardRequest.newBuilder();
        request.getFetchBuilder().addTraceIds(TRACE.bytes());
        ShardReply reply = read(request);
        assertThat(reply.getResourceSpansCount()).isEqualTo(2);
        assertThat(reply.getTruncated()).isTrue();
        assertThat(store.keep(List.of(TRACE))).isEqualTo(12);
        assertThat(store.usage().keptSpans()).isEqualTo(12);
    }
}
