package io.gossamer.logs.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.core.module.Registry;
import io.gossamer.core.rpc.WorkerPool;
import io.gossamer.logs.query.LogQueries;
import io.gossamer.model.Tally;
import io.gossamer.promql.QueryResult;
import io.gossamer.proto.SearchLogsReply;
import io.gossamer.proto.SummarizeLogsReply;
import io.gossamer.proto.TraceSummary;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.telemetry.query.QueryRoutes;
import io.gossamer.telemetry.query.QueryRun;
import io.gossamer.telemetry.query.ReadMemory;
import io.gossamer.telemetry.query.StoreQueries;
import io.gossamer.time.ManualClock;
import io.gossamer.tracing.query.TestMesh;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
class LogWarmUpTest {
    private static final long LINE_NANOS = TestMesh.NOW_MILLIS * 1_000_000 - 1_234_567;

    private final ManualClock clock = new ManualClock();
    private final List<Object> results = new ArrayList<>();
    private Duration perQuery = Duration.ZERO;

    @TempDir
    Path directory;

    /** Notes the result of each query, and lets time pass. */
    private final class Observed implements StoreQueries {
        private final StoreQueries queries;

        Observed(StoreQueries queries) {
            this.queries = queries;
        }

        @Override
        public <R> R run(Function<QueryRun, R> query) {
            R result = queries.run(query);
            results.add(result);
            clock.advance(perQuery.toNanos());
            return result;
        }

        @Override
        public ReadMemory memory() {
            return queries.memory();
        }

        @Override
        public Optional<String> nodeAt(String address) {
            return queries.nodeAt(address);
        }

        @Override
        public List<TraceSummary> summaries(List<TraceId> ids, Set<String> link) {
            return queries.summaries(ids, link);
        }
    }

    private int rounds() throws Exception {
        try (TestMesh mesh = new TestMesh(directory, 2);
                WorkerPool pool = new WorkerPool(Thread::new, 1, new Tally("test"))) {
            LogRecord line = LogRecord.newBuilder()
                    .setTimeUnixNano(LINE_NANOS)
                    .setBody(AnyValue.newBuilder().setStringValue("any text"))
                    .build();
            mesh.stores.get("n1").appendLogs(List.of(new LogEntry(Origin.of("shop"), line)));
            StoreQueries own = new Observed(mesh.queries.onlyOn(() -> "n1"));
            LogWarmUp warmUp = new LogWarmUp(
                    new LogQueries(own, () -> TestMesh.NOW_MILLIS),
                    new QueryRoutes(new Registry(), pool, pool, pool, own.memory()),
                    clock,
                    LINE_NANOS);
            int rounds = 1;
            while (warmUp.round()) {
                rounds++;
            }
            assertThat(mesh.asked).containsExactly("n1");
            return rounds;
        }
    }

    private <T> List<T> results(Class<T> type) {
        return results.stream().filter(type::isInstance).map(type::cast).toList();
    }

    @Test
    void itsQueriesReachAStoredLineWithoutAskingTheMesh() throws Exception {
        assertThat(rounds()).isEqualTo(20);
        assertThat(results(SearchLogsReply.class))
                .extracting(SearchLogsReply::getLogsCount)
                .startsWith(0, 1, 1);
        assertThat(results(SummarizeLogsReply.class)).hasSize(20).allMatch(reply -> reply.getRecords() == 1);
        assertThat(results(QueryResult.class))
                .hasSize(20)
                .allMatch(result -> result.series().size() == 1);
    }

    @Test
    void slowRoundsEndItEarly() throws Exception {
        perQuery = Duration.ofSeconds(1);
        assertThat(rounds()).isOne();
    }
}
