package io.gossamer.logs.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.core.os.IdleCores;
import io.gossamer.promql.syntax.Steps;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.Origin;
import io.gossamer.tracing.query.TestMesh;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
class ScanThreadsTest {
    private final List<Runnable> started = new ArrayList<>();
    private int idleCores = 4;
    private long nanos;
    private final ScanThreads threads = new ScanThreads(3, started::add, () -> idleCores, () -> nanos);

    @TempDir
    Path directory;

    private void offerLater(ScanThreads.Loan loan) {
        nanos += ScanThreads.PERIOD.toNanos();
        loan.offer(() -> () -> {});
    }

    @Test
    void theShareIsHalfOfTheHostFromTwoToEightCores() {
        assertThat(IntStream.of(1, 2, 3, 4, 6, 16, 128).map(ScanThreads::shareOf))
                .containsExactly(1, 2, 2, 2, 3, 8, 8);
    }

    @Test
    void aScanGetsThreadsOnlyAfterAWhileOnIdleCoresAndWithinTheShare() {
        ScanThreads.Loan loan = threads.open();
        loan.offer(() -> () -> {});
        idleCores = 0;
        offerLater(loan);
        assertThat(started).isEmpty();
        idleCores = 4;
        nanos += ScanThreads.PERIOD.toNanos();
        loan.offer(() -> null);
        IntStream.range(0, 5).forEach(attempt -> offerLater(loan));
        assertThat(started).hasSize(2);
        started.remove(0).run();
        offerLater(loan);
        assertThat(started).hasSize(2);
    }

    @Test
    void aLentThreadYieldsToAnotherScanAndToTheHost() {
        ScanThreads.Loan loan = threads.open();
        offerLater(loan);
        offerLater(loan);
        idleCores = 0;
        assertThat(loan.mustYield()).isFalse();
        ScanThreads.Loan second = threads.open();
        assertThat(loan.mustYield()).isTrue();
        second.close();
        assertThat(loan.mustYield()).isFalse();
        idleCores = -1;
        nanos += ScanThreads.PERIOD.toNanos();
        assertThat(loan.mustYield()).isTrue();
    }

    @Test
    void aRuleBorrowsNoThreadAndNeitherDoesAFunctionThatNeedsTheOrder() throws Exception {
        try (TestMesh mesh = new TestMesh(directory, 1)) {
            mesh.threads = new ScanThreads(2, started::add, () -> 1, () -> nanos += ScanThreads.PERIOD.toNanos());
            mesh.stores
                    .get("n1")
                    .appendLogs(IntStream.range(0, 3 * 4_096)
                            .mapToObj(line -> new LogEntry(
                                    Origin.of("shop"),
                                    LogRecord.newBuilder()
                                            .setTimeUnixNano(TestMesh.NOW_MILLIS * 1_000_000 - line)
                                            .setBody(AnyValue.newBuilder().setStringValue("n=1"))
                                            .build()))
                            .toList());
            Steps now = Steps.instant(TestMesh.NOW_MILLIS);
            mesh.logs.metric("count_over_time({} |= `n` [1m])", now, true);
            mesh.logs.metric("last_over_time({} | logfmt | unwrap n [1m])", now, false);
            assertThat(started).isEmpty();
            mesh.logs.metric("count_over_time({} |= `n` [1m])", now, false);
            assertThat(started).hasSize(1);
        }
    }

    @Test
    void idleCoresAreThoseThatNoThreadWants() throws Exception {
        assertThat(new IdleCores(directory).getAsInt()).isOne();
        Files.writeString(directory.resolve("stat"), "cpu  4 0\ncpu0 1 0\ncpu1 1 0\ncpu2 1 0\ncpu3 1 0\nctxt 7\n");
        IdleCores cores = new IdleCores(directory);
        Files.writeString(directory.resolve("loadavg"), "9.20 0.18 0.12 1/80 11206\n");
        assertThat(cores.getAsInt()).isEqualTo(3);
        Files.writeString(directory.resolve("loadavg"), "0.20 0.18 0.12 12/80 11206\n");
        assertThat(cores.getAsInt()).isEqualTo(-8);
    }
}
